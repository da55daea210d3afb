// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"context"
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/compute/v2/flavors"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	flavor = "small"
	// These two values are those of docs/openstack/connect-nova.md.
	novaPassword = "the-password-of-nova"
	libvirtUUID  = "457eb676-33da-42ec-9a8c-9293d545c337"
)

// cloud is a Cinder with Nova, Glance and Barbican. Its clients have the token of a user with the role member.
type cloud struct {
	*fixture

	admin *fixture
	nova  *gophercloud.ServiceClient
	// image is the ID of the guest's image.
	image string
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	f := newFleet(t, "glance", "tempest", "compute")
	f.prepareUnmanagedServers(t)
	f.deployFile(t, "cinder-for-servers.yaml")
	f.startGlance(t)
	f.startCompute(t)

	member := f.logInAs(t, "member", "member", "tenant")
	disk, err := f.slowKubectl(t, "exec", "compute", "--", "cat", "/run/guest.img").Output()
	if err != nil {
		t.Fatalf("read the image of the guest: %v", err)
	}
	image := uploadImage(t, f.glance(t, f.keystone), images.ImageVisibilityPublic, bytes.NewReader(disk))
	return &cloud{fixture: f.as(member), admin: f, nova: f.novaClient(t, member), image: image}
}

func (f *fixture) prepareUnmanagedServers(t *testing.T) {
	t.Helper()
	if !f.has(t, "secret/cinder-logins") {
		f.sql(t, "CREATE DATABASE cinder CHARACTER SET utf8mb3")
		f.rabbitmqctl(t, "add_vhost", "cinder")
		f.target.Create(t, &corev1.Secret{ObjectMeta: named("cinder-logins"), StringData: f.createLogins(t, "cinder", "cinder")})
	}
}

func (f *fixture) novaClient(t *testing.T, user *gophercloud.ServiceClient) *gophercloud.ServiceClient {
	t.Helper()
	return &gophercloud.ServiceClient{ProviderClient: user.ProviderClient, Endpoint: f.serviceURL(t, "compute") + "/v2.1/", Type: "compute", Microversion: "2.79"}
}

func (f *fixture) rabbitmqctl(t *testing.T, args ...string) {
	t.Helper()
	f.exec(t, "rabbitmq-server-0", append([]string{"rabbitmqctl"}, args...)...)
}

// createLogins creates a user for the database and the virtual host of a service, and returns the keys of its Secret.
func (f *fixture) createLogins(t *testing.T, user, service string) map[string]string {
	t.Helper()
	f.sql(t, "GRANT ALL ON "+service+".* TO "+user+" IDENTIFIED BY '"+user+"'")
	f.rabbitmqctl(t, "add_user", user, user)
	f.rabbitmqctl(t, "set_permissions", "--vhost", service, user, ".*", ".*", ".*")
	return map[string]string{"username": user, "password": user, "transport_url": "rabbit://" + user + ":" + user + "@rabbitmq.openstack.svc:5672/" + service}
}

func (f *fixture) startCompute(t *testing.T) {
	t.Helper()
	if !f.has(t, "secret/connect-nova") {
		f.prepareCompute(t)
	}
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/compute.yaml")
	pod := &corev1.Pod{ObjectMeta: named("compute")}
	harness.Eventually(t, 2*timeout, "Nova starts", harness.Seldom(func(context.Context) error {
		f.target.Get(t, client.ObjectKeyFromObject(pod), pod)
		if pod.Status.Phase == corev1.PodFailed {
			t.Fatal(f.kubectl(t, "logs", "--tail=50", pod.Name))
		}
		if len(pod.Status.ContainerStatuses) == 0 || !pod.Status.ContainerStatuses[0].Ready {
			return errors.New("its pod is not ready")
		}
		return nil
	}))
	nova := f.novaClient(t, f.keystone)
	if flavors.Get(t.Context(), nova, flavor).Err != nil {
		must(t, flavors.Create(t.Context(), nova, flavors.CreateOpts{ID: flavor, Name: flavor, RAM: 192, VCPUs: 1, Disk: new(1)}).Err)
	}
}

// prepareCompute creates what testdata/start/compute.sh needs.
func (f *fixture) prepareCompute(t *testing.T) {
	t.Helper()
	f.rabbitmqctl(t, "add_vhost", "nova")
	f.createLogins(t, "nova", "nova")
	for _, name := range []string{"nova", "nova_api", "nova_cell0", "placement", "barbican"} {
		f.sql(t, "CREATE DATABASE "+name+" CHARACTER SET utf8mb3; GRANT ALL ON "+name+".* TO nova")
	}
	f.createUser(t, "nova", novaPassword, "service", "admin")
	const host = "http://compute.openstack.svc"
	f.addToCatalog(t, "nova", "compute", host+":8774/v2.1")
	f.addToCatalog(t, "placement", "placement", host+":8778")
	f.addToCatalog(t, "barbican", "key-manager", host+":9311")
	f.addToCatalog(t, "neutron", "network", host+":9696")
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("connect-nova"), StringData: map[string]string{
		"nova.conf":   f.fromThePage(t, "ini", ""),
		"commands.sh": f.fromThePage(t, "console", ""),
		"cinder.key":  f.exec(t, "ceph-0", "ceph", "auth", "get-key", "client.volumes"),
	}})
}

// fromThePage joins the blocks of docs/openstack/connect-nova.md that have a language and contain a word. They get
// the addresses of the lab.
func (f *fixture) fromThePage(t *testing.T, language, word string) string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/openstack/connect-nova.md")
	must(t, err)
	var text strings.Builder
	for _, block := range regexp.MustCompile("(?s)```"+language+"(\n.*?)```").FindAllStringSubmatch(string(page), -1) {
		if strings.Contains(block[1], word) {
			text.WriteString(block[1])
		}
	}
	return strings.NewReplacer(
		"\n$ ", "\n",
		"https://keystone.example.org", "http://keystone.openstack.svc:5000",
	).Replace(text.String())
}

// addFromThePage sets the fields of the manifest that contains a word.
func (f *fixture) addFromThePage(t *testing.T, cinder *v1alpha1.Cinder, word string) {
	t.Helper()
	manifest := struct {
		Spec *v1alpha1.CinderSpec `json:"spec"`
	}{&cinder.Spec}
	must(t, yaml.UnmarshalStrict([]byte(f.fromThePage(t, "yaml", word)), &manifest))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
