// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

// Cinder loads the class of each sample, and reads each option with the type that the driver gives it.
// No driver connects to anything: the process has no network.
func TestDriverSamples_AreReadByCinder(t *testing.T) {
	if os.Getenv("CINDER_E2E_FLEET") == "" {
		t.Skip("this test needs root on Debian; `make e2e-real` runs it")
	}
	files, err := filepath.Glob("../../../config/samples/drivers/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no samples: %v", err)
	}
	rendered := map[string]map[string]string{}
	for _, file := range files {
		b := &v1alpha1.CinderBackend{}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if err := yaml.UnmarshalStrict(text, b); err != nil {
			t.Fatal(err)
		}
		values := rendertest.Values(storage.ForBackend(b), arrayPassword)
		if b.Name == "powerstore" {
			for _, name := range []string{"first", "second"} {
				ref := v1alpha1.KeyRefSpec{Name: "replication", Key: name}
				b.Spec.Driver.SecretOptions = append(b.Spec.Driver.SecretOptions, v1alpha1.DriverSecretOption{Name: "replication_device", SecretRef: ref})
				values[ref] = "backend_id:" + name
			}
		}
		if rendered[b.Name], err = conf.Backend(rendertest.Cinder(), b, values); err != nil {
			t.Fatal(err)
		}
	}
	input, inputErr := json.Marshal(rendered)
	script, err := os.ReadFile("testdata/read_options.py")
	if err != nil || inputErr != nil {
		t.Fatal(err, inputErr)
	}
	for _, release := range []string{release, nextRelease} {
		image, err := exec.CommandContext(t.Context(), "./images.sh", release).Output()
		if err != nil {
			t.Fatal(err)
		}
		// The tests share the image, so it is mounted read-only.
		cmd := exec.CommandContext(t.Context(), "unshare", "--mount", "--net", "sh", "-ec", `
			mount --bind -o ro "$1" "$1"; mount -t tmpfs tmpfs "$1/tmp"; mount --bind /dev "$1/dev"
			exec chroot "$1" env TMPDIR=/tmp python3 -B -W ignore -c "$2"`, "sh", strings.TrimSpace(string(image))+"/root", string(script))
		var log bytes.Buffer
		cmd.Stdin, cmd.Stderr = bytes.NewReader(input), &log
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v\n%s", release, err, &log)
		}
		for _, want := range []string{
			"netapp netapp_password " + arrayPassword, "pure pure_api_token " + arrayPassword, "hpe hpe3par_cpg ['openstack']",
			"fabric-a fc_fabric_password " + arrayPassword, "DEFAULT zoning_mode fabric",
			"powerstore driver_ssl_cert_path /etc/cinder/driver-powerstore/ca.crt",
			"powerstore replication_device [{'backend_id': 'first'}, {'backend_id': 'second'}]",
		} {
			if !slices.Contains(strings.Split(string(out), "\n"), want) {
				t.Errorf("Cinder %s has not read %q:\n%s", release, want, out)
			}
		}
	}
}
