// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func driverSample(t *testing.T, name string) *v1alpha1.CinderBackend {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "config", "samples", "drivers", name+".yaml"))
	if err != nil {
		t.Fatal(err)
	}
	b := &v1alpha1.CinderBackend{}
	type strict v1alpha1.CinderBackend // UnmarshalJSON would ignore unknown fields
	if err := yaml.UnmarshalStrict(text, (*strict)(b)); err != nil {
		t.Fatal(err)
	}
	return b
}

func TestDriver_SamplesGetNoWarning(t *testing.T) {
	for _, name := range []string{"dell", "hpe", "netapp", "pure"} {
		if warnings, errs := ValidateCinderBackend(driverSample(t, name), nil, CinderBackendFacts{}); len(warnings)+len(errs) > 0 {
			t.Errorf("%s: %q\n%s", name, warnings, list(errs))
		}
	}
}

func TestDriver_Warnings(t *testing.T) {
	type spec = v1alpha1.CinderBackendSpec
	for name, c := range map[string]struct {
		change func(*spec)
		want   string
	}{
		"a misspelled option":         {func(s *spec) { s.ExtraOptions["san_iq"] = "a" }, "no option san_iq for this driver"},
		"an option of another driver": {func(s *spec) { s.ExtraOptions["netapp_vserver"] = "a" }, "no option netapp_vserver for this driver"},
		"a misspelled secret option":  {func(s *spec) { s.Driver.SecretOptions[0].Name = "san_logn" }, "spec.driver.secretOptions: the cinder 2026.1 option catalog"},
		"an unknown class":            {func(s *spec) { s.Driver.Class = "vendor.Driver" }, "cinder 2026.1 has no such driver"},
		"an unsupported driver":       {func(s *spec) { s.Driver.Class = "cinder.volume.drivers.qnap.QnapISCSIDriver" }, "enable_unsupported_driver"},
		"an image of the next release": {
			func(s *spec) { s.Image = &v1alpha1.ImageSpec{Repository: "registry.example.org/cinder", Tag: "2026.2"} },
			"changes to this image only when the Cinder runs the same release",
		},
	} {
		b := driverSample(t, "dell")
		c.change(&b.Spec)
		parent := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{OpenStackRelease: "2026.1"}}
		warnings, errs := ValidateCinderBackend(b, nil, CinderBackendFacts{Parent: parent})
		if len(errs) > 0 || len(warnings) != 1 || !strings.Contains(warnings[0], c.want) {
			t.Errorf("%s: got %q, want one warning with %q\n%s", name, warnings, c.want, list(errs))
		}
	}
}

func TestDriver_RefusesCredentialsWithoutQuotingThem(t *testing.T) {
	for option, refused := range map[string]bool{
		"san_password": true, "pure_api_token": true, "lightos_jwt": true, "kioxia_token": true, "replication_device": true, "vendor_secret": true,
		"netapp_private_key_file": false, "san_private_key": false, "rbd_secret_uuid": false, "chap_password_len": false, "san_login": false,
	} {
		b := driverSample(t, "netapp")
		b.Spec.ExtraOptions[option] = "hunter2"
		if got := list(ValidateDriver(b)); strings.Contains(got, "spec.driver.secretOptions") != refused || strings.Contains(got, "hunter2") {
			t.Errorf("%s: the errors are %q", option, got)
		}
	}
}

func TestDriver_TellsTheLetterCaseOfASection(t *testing.T) {
	b := driverSample(t, "dell")
	b.Spec.Driver.ExtraSections = []v1alpha1.DriverSection{{Name: "default"}, {Name: "FC-Zone-Manager"}}
	wantErrors(t, ValidateDriver(b), []string{
		"spec.driver.extraSections[0].name: write DEFAULT",
		"spec.driver.extraSections[1].name: write fc-zone-manager",
	})
}
