// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/roles"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/users"
	corev1 "k8s.io/api/core/v1"
)

// logIn gets a token of Keystone's administrator.
func (f *fixture) logIn(t *testing.T) {
	t.Helper()
	endpoint := f.serviceURL(t, "keystone") + "/v3/"
	provider, err := openstack.AuthenticatedClient(t.Context(), gophercloud.AuthOptions{
		IdentityEndpoint: endpoint, Username: "admin", Password: "admin", DomainID: "default", TenantName: "service",
	})
	if err != nil {
		t.Fatal(err)
	}
	// An open connection would stay with an API pod that stops.
	provider.HTTPClient = http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true}}
	f.keystone = &gophercloud.ServiceClient{ProviderClient: provider, Endpoint: endpoint}
}

// createServiceUser does the first step of docs/how-to/use-keystone.md.
func (f *fixture) createServiceUser(t *testing.T) {
	t.Helper()
	user, err := users.Create(t.Context(), f.keystone, users.CreateOpts{Name: "cinder", Password: "first", DomainID: "default"}).Extract()
	if err != nil {
		t.Fatal(err)
	}
	assignment := roles.AssignOpts{UserID: user.ID, ProjectID: f.keystoneID(t, "projects", "service")}
	if err := roles.Assign(t.Context(), f.keystone, f.keystoneID(t, "roles", "admin"), assignment).ExtractErr(); err != nil {
		t.Fatal(err)
	}
}

// keystoneID returns the ID of a project, a role or a user.
func (f *fixture) keystoneID(t *testing.T, resource, name string) string {
	t.Helper()
	var answer struct{ Projects, Roles, Users []struct{ ID string } }
	_, err := f.keystone.Get(t.Context(), f.keystone.ServiceURL(resource)+"?name="+name, &answer, nil) //nolint:bodyclose // Get closes it
	found := slices.Concat(answer.Projects, answer.Roles, answer.Users)
	if err != nil || len(found) != 1 {
		t.Fatalf("%s with the name %s: %v, %v", resource, name, found, err)
	}
	return found[0].ID
}

// createCephUser creates a user for one pool, and writes its key into the Secret ceph-USER.
func (f *fixture) createCephUser(t *testing.T, user, pool string) {
	t.Helper()
	profile := "profile rbd pool=" + pool
	key := f.exec(t, "ceph-0", "ceph", "auth", "get-or-create-key", "client."+user, "mon", "profile rbd", "osd", profile, "mgr", profile)
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("ceph-" + user), StringData: map[string]string{"userKey": key}})
}

// sql runs statements as the administrator of MariaDB.
func (f *fixture) sql(t *testing.T, statements string) string {
	t.Helper()
	return f.exec(t, "mariadb-0", "mariadb", "--user=root", "--password=root", "--skip-column-names", "--execute", statements)
}

// export returns the folder that stands for the NFS export of a backend.
func (f *fixture) export(backend string) string {
	return f.lab.Path("exports", "nfs.example.org", backend)
}

// fill writes 32 MiB of random data into a volume. It writes to the storage, as a hypervisor does.
func (f *fixture) fill(t *testing.T, v volume) {
	t.Helper()
	if v.onCeph() {
		f.exec(t, "ceph-0", "python3", "-c", `
import os, rados, rbd, sys
with rados.Rados(conffile="") as ceph, rbd.Image(ceph.open_ioctx("volumes"), sys.argv[1]) as image:
    image.write(os.urandom(32 << 20), 64 << 20)`, v.storageName())
		return
	}
	command(t, "dd", "if=/dev/urandom", "of="+filepath.Join(f.export(v.backend), v.storageName()), "bs=1M", "count=32", "seek=64", "conv=notrunc")
}

// checksum reads a whole volume from the storage.
func (f *fixture) checksum(t *testing.T, v volume) string {
	t.Helper()
	if v.onCeph() {
		return f.exec(t, "ceph-0", "bash", "-o", "pipefail", "-c", `rbd export --no-progress "volumes/$0" - | cksum`, v.storageName())
	}
	return command(t, "sh", "-c", `cksum <"$0"`, filepath.Join(f.export(v.backend), v.storageName()))
}

// command runs a program on this machine.
func command(t *testing.T, name string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", name, args, err, out)
	}
	return strings.TrimSpace(string(out))
}
