// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// The names that the import gives to the storage of old-cinder.sh.
const importedBackend, importedBackups = "ceph-ssd", "backups"

var newVirtualHost = regexp.MustCompile(`rabbitmqctl add_vhost .*`)

// importOldCinder runs `kubectl cinder import` on the files of the running old Cinder, and creates the Secrets. It
// sets f.cinder, and returns the backends and the printed command for RabbitMQ. It creates nothing on the hub.
func (f *fixture) importOldCinder(t *testing.T, release string, more ...string) (*v1alpha1.CinderBackend, *v1alpha1.CinderBackupBackend, string) {
	t.Helper()
	dir := t.TempDir()
	for _, file := range []string{"cinder/cinder.conf", "ceph/ceph.conf", "ceph/ceph.client.volumes.keyring", "ceph/ceph.client.backups.keyring"} {
		if err := os.WriteFile(filepath.Join(dir, filepath.Base(file)), []byte(f.exec(t, "old-cinder", "cat", "/etc/"+file)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var report bytes.Buffer
	args := append([]string{
		"import", dir, "--name", "cinder", "--image", "registry.example.org/openstack/cinder:" + release, "--ceph-network", "198.18.0.0/24",
		"--output-dir", dir + "/site", "--secrets", dir + "/secrets.yaml",
	}, more...)
	code := plugin.Main(t.Context(), cli.New(genericiooptions.IOStreams{Out: &report, ErrOut: &report}), args)
	t.Logf("$ kubectl cinder %s\n%s", strings.Join(args, " "), &report)
	text, err := os.ReadFile(dir + "/site/cinder.yaml")
	documents := strings.Split(string(text), "---\n")
	if code != 0 || err != nil || len(documents) != 3 {
		t.Fatalf("the import has ended with %d and %d manifests: %v", code, len(documents), err)
	}
	f.kubectl(t, "apply", "--server-side", "--filename", dir+"/secrets.yaml")
	backend, backups := &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackupBackend{}
	*f.cinder = v1alpha1.Cinder{}
	for i, object := range []any{f.cinder, backend, backups} {
		if err := yaml.UnmarshalStrict([]byte(documents[i]), object); err != nil {
			t.Fatal(err)
		}
	}
	f.cinder.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}} // it starts sooner
	return backend, backups, newVirtualHost.FindString(report.String())
}
