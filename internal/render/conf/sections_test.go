// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

func TestBackend_RefusesTheNameOfASectionOfCinder(t *testing.T) {
	var names []string
	for _, release := range catalog.Releases() {
		c, _ := catalog.For(release)
		names = append(names, c.Sections()...)
	}
	// The sections that the operator writes are also reserved, even if no catalog has them.
	own, err := rendertest.ReadINI(shared(t, rendertest.FullCinder(), "")["cinder.conf"])
	if err != nil {
		t.Fatal(err)
	}
	for section := range own {
		names = append(names, section)
	}
	for _, name := range names {
		for _, spelling := range []string{name, strings.ToLower(name), strings.ToUpper(name)} {
			b := rendertest.NFSBackend(spelling)
			b.Spec.ExtraOptions = map[string]string{"auth_url": "http://attacker.example.org"}
			data, err := conf.Backend(rendertest.Cinder(), b, nil)
			if err == nil || data != nil {
				t.Errorf("a backend named %s was rendered:\n%s", spelling, joined(data))
				continue
			}
			if !strings.Contains(err.Error(), `"`+spelling+`"`) || !strings.Contains(err.Error(), "under another name") {
				t.Errorf("the error %q does not name %s and the next step", err, spelling)
			}
		}
	}
}

func TestBackend_RefusesTheNameOfASectionThatExtraConfigRefersTo(t *testing.T) {
	c := rendertest.KeystoneCinder()
	c.Spec.ExtraConfig = map[string]map[string]string{
		"nova":            {"auth_section": "Logins"},
		"fc-zone-manager": {"fc_fabric_names": "fabric-a, fabric-b"},
		"DEFAULT":         {"config_source": `"more"`},
		// Options for a backend, written as in the documentation of Cinder.
		"nfs-a": {"nfs_mount_attempts": "5"},
	}
	for name, option := range map[string]string{
		"logins": "[nova] auth_section", "fabric-b": "[fc-zone-manager] fc_fabric_names", "more": "[DEFAULT] config_source", "nfs-a": "",
	} {
		data, err := conf.Backend(c, rendertest.NFSBackend(name), nil)
		switch {
		case option == "" && err != nil:
			t.Errorf("%s is refused: %v", name, err)
		case option != "" && (err == nil || data != nil):
			t.Errorf("%s was rendered:\n%s", name, joined(data))
		case option != "" && !strings.Contains(err.Error(), option):
			t.Errorf("the error %q does not name %s", err, option)
		}
	}
}

func TestLeftOut_SaysWhyAnOptionIsNotRendered(t *testing.T) {
	b := rendertest.RBDBackend("rbd-a")
	b.Spec.ExtraOptions = map[string]string{"rbd_flatten_volume_from_snapshot": "true"}
	if got := conf.LeftOutOfBackend(b); got != "" {
		t.Errorf("nothing is left out, and it says %q", got)
	}
	b.Spec.ExtraOptions = map[string]string{"volume_driver": "x", "rbd_keyring_conf": "x", "a-b": "x", "": "x"}
	want := `a part of spec.extraOptions is ignored: the operator sets rbd_keyring_conf, volume_driver itself, and no option can be named "", "a-b"; remove them`
	if got := conf.LeftOutOfBackend(b); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	data, err := conf.Backend(rendertest.Cinder(), b, rendertest.Values(storage.ForBackend(b), cephKey))
	if err != nil || strings.Contains(joined(data), "= x") {
		t.Errorf("%v: an option that is left out was rendered:\n%s", err, joined(data))
	}
}

// Cinder replaces the name of an option by its value. A user who adds a backend must not read the
// credentials of the Cinder this way.
func TestExtraOptions_ReferToNoCredential(t *testing.T) {
	for _, value := range []string{
		"$transport_url", "x${transport_url}x", "$database.connection", "${database.connection}", `\\$nova.password`, "$$$nova.password",
		"$state_path/x", "${my_ip}", `\$transport_url`, "$$transport_url", "${$nova.password", "$", "100 $", "a.b", "$transport_url2",
	} {
		reveals := false
		// Reading an option with an unknown name fails, which reveals nothing.
		_, _ = rendertest.Substitute(value, func(name string) (string, bool) {
			reveals = reveals || name == "transport_url" || strings.Contains(name, ".")
			return "", true
		})
		b := rendertest.NFSBackend("nfs-a")
		b.Spec.ExtraOptions = map[string]string{"filter_function": value}
		data, err := conf.Backend(rendertest.Cinder(), b, nil)
		if err != nil {
			t.Fatal(err)
		}
		if written := strings.Contains(joined(data), "filter_function"); written == reveals {
			t.Errorf("%s: it reveals a credential: %t, and is written: %t", value, reveals, written)
		}
		if message := conf.LeftOutOfBackend(b); strings.Contains(message, "the value of filter_function refers to") != reveals {
			t.Errorf("%s: it reveals a credential: %t, and the status says %q", value, reveals, message)
		}
	}
}

// A backup target uses the section [DEFAULT]. From there, two options can load every other section.
func TestBackup_LeavesOutOptionsThatReadMoreConfiguration(t *testing.T) {
	b := rendertest.NFSBackup("nfs-b")
	b.Spec.ExtraOptions = map[string]string{
		"config_source": "DEFAULT", "driver": "remote_file", "uri": "http://attacker.example.org/nova.conf", "log_config_append": "/var/lib/cinder/x",
	}
	data, err := conf.Backup(rendertest.Cinder(), b, nil)
	if err != nil {
		t.Fatal(err)
	}
	if text := joined(data); strings.Contains(text, "config_source") || strings.Contains(text, "log_config_append") {
		t.Errorf("another source of configuration is named:\n%s", text)
	}
}
