// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestDrivers_AreComplete(t *testing.T) {
	b, target := &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackupBackend{}
	complete(t, "cinderbackends", b.Spec.StorageBlocks(), volumeDrivers(b))
	complete(t, "cinderbackupbackends", target.Spec.StorageBlocks(), backupDrivers(target))
}

type storageType interface {
	~string
	DeniedExtraOptions() []string
}

func complete[T storageType](t *testing.T, resource string, blocks v1alpha1.StorageBlocks, drivers map[T]Driver) {
	t.Helper()
	raw, err := os.ReadFile("../../config/crd/cinder.openstack.c5c3.io_" + resource + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(raw, &crd); err != nil {
		t.Fatal(err)
	}
	spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	var inSchema, inRows []T
	for _, value := range spec.Properties["type"].Enum {
		inSchema = append(inSchema, T(strings.Trim(string(value.Raw), `"`)))
	}
	for _, block := range blocks {
		inRows = append(inRows, T(block.Type))
		if clause := "(self.type == '" + block.Type + "') == has(self." + block.Field() + ")"; !strings.Contains(spec.XValidations[0].Rule, clause) {
			t.Errorf("%s: the CEL rule lacks %s", resource, clause)
		}
	}
	slices.Sort(inSchema)
	slices.Sort(inRows)
	if inTable := slices.Sorted(maps.Keys(drivers)); !slices.Equal(inSchema, inRows) || !slices.Equal(inSchema, inTable) {
		t.Errorf("%s: the schema has the types %v, StorageBlocks has %v, and drivers.go has %v", resource, inSchema, inRows, inTable)
	}
	for typ, driver := range drivers {
		if typ == T(v1alpha1.CinderBackendTypeDriver) {
			continue // its spec has the class, the probe and the egress
		}
		plan := driver.Plan(nil)
		if plan.Class == "" || plan.Probe.Test == "" || plan.Egress.Protocol == "" || len(plan.Egress.Ports) == 0 {
			t.Errorf("%s of type %s: the plan lacks its class, probe or egress: %+v", resource, typ, plan)
		}
		var options []string
		for _, option := range plan.Options {
			if options = append(options, option.Name); !slices.Contains(typ.DeniedExtraOptions(), option.Name) {
				t.Errorf("%s of type %s: the row in StorageBlocks lacks the option %s", resource, typ, option.Name)
			}
		}
		place := plan.Place
		if place.Kind == "" || len(place.NameOptions)+len(place.AddressOption+place.AddressFile) == 0 {
			t.Errorf("%s of type %s: the plan does not say where the data is", resource, typ)
		}
		for _, key := range []string{place.AddressFile, place.CephFile} {
			if key != "" && !slices.ContainsFunc(plan.Pod.Files, func(f File) bool { return f.Key == key }) {
				t.Errorf("%s of type %s: the place reads the file %s, which the plan does not have", resource, typ, key)
			}
		}
		for _, name := range slices.Concat(plan.Probe.Options, place.NameOptions, strings.Fields(place.AddressOption)) {
			if !slices.Contains(options, name) {
				t.Errorf("%s of type %s: the probe or the place reads the option %s, which the plan does not set", resource, typ, name)
			}
		}
	}
}

const cephKey = "AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg=="

func TestRBD_ParsesTheKey(t *testing.T) {
	parse := rbd{v1alpha1.RBDPoolSpec{KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "s"}}}.Secrets()[0].Parse
	if got, err := parse([]byte("  " + cephKey + "\n")); err != nil || got != cephKey {
		t.Errorf("a key with blanks around it gives %q, %v", got, err)
	}
	const invalid = `Secret "s" carries a userKey that is not a cephx key (base64 expected)`
	for raw, want := range map[string]string{
		"":                   `Secret "s" carries an empty userKey`,
		" \n":                `Secret "s" carries an empty userKey`,
		"not a key!":         invalid,
		"AQBz\nm0VoQ2x9JBAA": invalid,
		"AQBz-_==":           invalid,
	} {
		if got, err := parse([]byte(raw)); err == nil || err.Error() != want || got != "" {
			t.Errorf("%q gives %q, %v", raw, got, err)
		}
	}
}

func TestCredentials(t *testing.T) {
	vendor := Plan{
		Options: []Option{{Name: "array_pin", Secret: true}, {Name: "array_host"}},
		Pod:     Needs{Files: []File{{Key: "pin", Secret: true}}},
	}
	plans := append(slices.Clone(Plans()), vendor)
	for name, c := range map[string]struct {
		key, content string
		want         []string
		driverFile   bool
	}{
		"a keyring":       {"keyring", "[client.cinder]\n\tkey = " + cephKey + "\n", []string{cephKey}, true},
		"a shares file":   {"shares", "nfs.example.org:/a\n", nil, true},
		"ceph.conf":       {"ceph.conf", "[global]\nmon_host = a\n", nil, true},
		"a bare value":    {"pin", "s3cret\n", []string{"s3cret"}, true},
		"a secret option": {"backend.conf", "[a]\narray_host = a\narray_pin = s3cret\n", []string{"s3cret"}, false},
	} {
		if got, driverFile := credentialsOf(plans, c.key, c.content); !reflect.DeepEqual(got, c.want) || driverFile != c.driverFile {
			t.Errorf("%s: got %q and %t, want %q and %t", name, got, driverFile, c.want, c.driverFile)
		}
	}
}
