// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/projects"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/imagedata"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"
)

func (f *fixture) startGlance(t *testing.T) {
	t.Helper()
	if !f.has(t, "secret/ceph-glance") {
		f.prepareGlance(t)
	}
	f.startPod(t, "glance")
}

// prepareGlance creates what Glance needs in MariaDB, Ceph and Keystone, and the user "member" of the project "tenant".
func (f *fixture) prepareGlance(t *testing.T) {
	t.Helper()
	f.sql(t, "CREATE DATABASE glance CHARACTER SET utf8mb3; GRANT ALL ON glance.* TO glance IDENTIFIED BY 'glance'")
	f.exec(t, "ceph-0", "sh", "-c", "ceph osd pool create images 4 && rbd pool init images")
	f.createOldCephUser(t, "glance", "images")
	// This is the command of docs/openstack/cache-images.md.
	f.exec(t, "ceph-0", "ceph", "auth", "caps", "client.volumes", "mon", "profile rbd", "mgr", "profile rbd pool=volumes",
		"osd", "profile rbd pool=volumes, profile rbd-read-only pool=images")
	f.createUser(t, "glance", "glance", "service", "service")
	f.addToCatalog(t, "glance", "image", "http://glance.openstack.svc:9292")
	if err := projects.Create(t.Context(), f.keystone, projects.CreateOpts{Name: "tenant", DomainID: "default"}).Err; err != nil {
		t.Fatal(err)
	}
	f.createUser(t, "member", "member", "tenant", "member")
}

// glance returns a client of Glance with the token of another client.
func (f *fixture) glance(t *testing.T, user *gophercloud.ServiceClient) *gophercloud.ServiceClient {
	t.Helper()
	return &gophercloud.ServiceClient{ProviderClient: user.ProviderClient, Endpoint: f.serviceURL(t, "glance") + "/v2/"}
}

// createImage uploads a raw image of 1 MiB, and returns its ID.
func createImage(t *testing.T, glance *gophercloud.ServiceClient, visibility images.ImageVisibility) string {
	t.Helper()
	return uploadImage(t, glance, visibility, bytes.NewReader(bytes.Repeat([]byte("data"), 1<<18)))
}

func uploadImage(t *testing.T, glance *gophercloud.ServiceClient, visibility images.ImageVisibility, data io.Reader) string {
	t.Helper()
	opts := images.CreateOpts{Name: string(visibility), Visibility: &visibility, DiskFormat: "raw", ContainerFormat: "bare"}
	image, err := images.Create(t.Context(), glance, opts).Extract()
	if err != nil {
		t.Fatal(err)
	}
	if err := imagedata.Upload(t.Context(), glance, image.ID, data).Err; err != nil {
		t.Fatal(err)
	}
	return image.ID
}

// A member cannot see where an image is stored. Cinder can, so Ceph clones the image.
func (f *fixture) clonesAnImage(t *testing.T, image string, member *gophercloud.ServiceClient) {
	glance := f.glance(t, member)
	var shown json.RawMessage
	if _, err := glance.Get(t.Context(), glance.ServiceURL("images", image), &shown, nil); err != nil { //nolint:bodyclose // Get closes it
		t.Fatal(err)
	}
	if strings.Contains(string(shown), "rbd://") {
		t.Errorf("Glance shows the location to a member: %s", shown)
	}
	_, err := glance.Get(t.Context(), glance.ServiceURL("images", image, "locations"), &shown, nil) //nolint:bodyclose // Get closes it
	if !gophercloud.ResponseCodeIs(err, http.StatusForbidden) {
		t.Errorf("a member asks for the locations and gets the error %v, want status 403", err)
	}

	asMember := f.as(member)
	v := asMember.requestVolume(t, "rbd-a", volumes.CreateOpts{ImageID: image})
	asMember.waitStatus(t, "available", v.resource)
	info := f.exec(t, "ceph-0", "rbd", "info", "volumes/"+f.storageName(v))
	if want := "parent: images/" + image + "@snap"; !strings.Contains(info, want) {
		t.Errorf("the volume is no clone, want %q in:\n%s", want, info)
	}
	asMember.delete(t, v.resource)
}
