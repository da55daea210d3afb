// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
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

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// logIn gets a token of Keystone's administrator.
func (f *fixture) logIn(t *testing.T) {
	t.Helper()
	f.keystone = f.logInAs(t, "admin", "admin", "service")
}

// logInAs returns a client of Keystone that has the token of a user for a project.
func (f *fixture) logInAs(t *testing.T, user, password, project string) *gophercloud.ServiceClient {
	t.Helper()
	endpoint := f.serviceURL(t, "keystone") + "/v3/"
	var provider *gophercloud.ProviderClient
	// The Service leads to the pod a moment after the pod is ready.
	harness.Eventually(t, time.Minute, "the login of "+user, harness.Seldom(func(ctx context.Context) (err error) {
		provider, err = openstack.AuthenticatedClient(ctx, gophercloud.AuthOptions{
			IdentityEndpoint: endpoint, Username: user, Password: password, DomainID: "default", TenantName: project,
		})
		return err
	}))
	provider.HTTPClient = http.Client{Timeout: time.Minute, Transport: &http.Transport{}}
	return &gophercloud.ServiceClient{ProviderClient: provider, Endpoint: endpoint}
}

// createServiceUser creates the user by hand, as a site does whose regions share it.
func (f *fixture) createServiceUser(t *testing.T) {
	t.Helper()
	f.createUser(t, "cinder", "first", "service", "service", "admin")
}

// createUser creates a user in Keystone, with roles in a project.
func (f *fixture) createUser(t *testing.T, name, password, project string, roleNames ...string) {
	t.Helper()
	user, err := users.Create(t.Context(), f.keystone, users.CreateOpts{Name: name, Password: password, DomainID: "default"}).Extract()
	if err != nil {
		t.Fatal(err)
	}
	assignment := roles.AssignOpts{UserID: user.ID, ProjectID: f.keystoneID(t, "projects", project)}
	for _, role := range roleNames {
		if err := roles.Assign(t.Context(), f.keystone, f.keystoneID(t, "roles", role), assignment).ExtractErr(); err != nil {
			t.Fatal(err)
		}
	}
}

// addToCatalog adds a service with a public and an internal endpoint to Keystone, unless it has one of that name.
func (f *fixture) addToCatalog(t *testing.T, name, serviceType, url string) {
	t.Helper()
	var answer struct {
		Services []struct{}
		Service  struct{ ID string }
	}
	if _, err := f.keystone.Get(t.Context(), f.keystone.ServiceURL("services")+"?name="+name, &answer, nil); err != nil { //nolint:bodyclose // Get closes it
		t.Fatal(err)
	}
	if len(answer.Services) > 0 {
		return
	}
	create := func(kind string, fields map[string]string) {
		if _, err := f.keystone.Post(t.Context(), f.keystone.ServiceURL(kind+"s"), map[string]any{kind: fields}, &answer, nil); err != nil { //nolint:bodyclose // Post closes it
			t.Fatal(err)
		}
	}
	create("service", map[string]string{"name": name, "type": serviceType})
	for _, audience := range []string{"public", "internal"} {
		create("endpoint", map[string]string{"service_id": answer.Service.ID, "interface": audience, "region_id": "RegionOne", "url": url})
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
func (f *fixture) createCephUser(t *testing.T, user, pool string, flags ...string) {
	t.Helper()
	profile := "profile rbd pool=" + pool
	create := []string{"ceph", "auth", "get-or-create-key", "client." + user, "mon", "profile rbd", "osd", profile, "mgr", profile}
	key := f.exec(t, "ceph-0", append(create, flags...)...)
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("ceph-" + user), StringData: map[string]string{"userKey": key}})
}

// createOldCephUser is createCephUser for the Ceph client of Debian trixie, which knows only the older type of keys.
func (f *fixture) createOldCephUser(t *testing.T, user, pool string) {
	t.Helper()
	f.exec(t, "ceph-0", "ceph", "mon", "set", "auth_allowed_ciphers", "aes,aes256k")
	f.exec(t, "ceph-0", "ceph", "config", "set", "mon", "mon_auth_allow_insecure_key", "true")
	f.createCephUser(t, user, pool, "--key-type", "aes")
}

// sql runs statements as the administrator of MariaDB.
func (f *fixture) sql(t *testing.T, statements string) string {
	t.Helper()
	return f.exec(t, "mariadb-0", "mariadb", "--user=root", "--password=root", "--skip-column-names", "--execute", statements)
}

// export returns the folder that stands for the NFS export of a backend.
func (f *fixture) export(backend string) string {
	return f.lab.Path("exports", "nfs.example.org", f.exportFolder, backend)
}

// fill writes 32 MiB of random data into a volume. It writes to the storage, as a hypervisor does.
// The data has a large hole, because a restore must not move the data after it.
func (f *fixture) fill(t *testing.T, v volume) {
	t.Helper()
	if v.onCeph() {
		f.exec(t, v.ceph(), "python3", "-c", `
import os, rados, rbd, sys
with rados.Rados(conffile="") as ceph, rbd.Image(ceph.open_ioctx(sys.argv[2]), sys.argv[1]) as image:
    for offset in 64, 512:
        image.write(os.urandom(16 << 20), offset << 20)`, f.storageName(v), v.pool())
		return
	}
	for _, offset := range []string{"64", "512"} {
		command(t, "dd", "if=/dev/urandom", "of="+filepath.Join(f.export(v.backend), f.storageName(v)), "bs=1M", "count=16", "seek="+offset, "conv=notrunc")
	}
}

// checksum returns the size of a volume and a hash of its data, as the storage has them.
func (f *fixture) checksum(t *testing.T, v volume) string {
	t.Helper()
	if v.onCeph() {
		return f.exec(t, v.ceph(), "sh", "-c", `rbd export --no-progress "$2/$0" "/run/$0" && python3 -c "$1" "/run/$0" && rm "/run/$0"`, f.storageName(v), sparseChecksum, v.pool())
	}
	return command(t, "python3", "-c", sparseChecksum, filepath.Join(f.export(v.backend), f.storageName(v)))
}

// sparseChecksum hashes the size of a file and each MiB that has data, with its offset. It does not
// read holes, because most of a volume is empty.
const sparseChecksum = `
import errno, hashlib, os, sys
file, zeros = os.open(sys.argv[1], os.O_RDONLY), bytes(1 << 20)
size, digest = os.fstat(file).st_size, hashlib.sha256()
try:
    for offset in range(0, size, len(zeros)):
        if os.lseek(file, offset, os.SEEK_DATA) < offset + len(zeros) and (data := os.pread(file, len(zeros), offset)) != zeros:
            digest.update(b"%d:" % offset + data)
except OSError as error:
    if error.errno != errno.ENXIO:  # the rest is a hole
        raise
print(size, digest.hexdigest())`

// command runs a program on this machine.
func command(t *testing.T, name string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", name, args, err, out)
	}
	return strings.TrimSpace(string(out))
}
