// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/catalog"
)

const small = `[DEFAULT]
host = old
enabled_backends = a
transport_url = rabbit://user:s3cret@bus/old
[database]
connection = mysql+pymysql://user:s3cret@db/cinder
[keystone_authtoken]
auth_url = https://keystone.example.org
password = s3cret
memcached_servers = cache:11211
[a]
volume_driver = cinder.volume.drivers.pure.PureISCSIDriver
`

func file(t *testing.T, content string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "cinder.conf")
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// oslo.config gives these values for testdata/syntax.conf, except that it keeps the line break in the list.
func TestRead_AsOsloConfig(t *testing.T) {
	want := map[string]string{
		"plain": "a = b ; c # d", "colon": "x", "quoted": " a ", "inner": `a" "b`, "backtick": "`a` b", "triple": `""a""`, "backslash": `a\`, "percent": "%(plain)s",
		"dollars": "$a $b $ 1$", "repeated": "last", "emptied": "", "own": "x/x", "shared": "/state/y", "other": "z", "later": "reopened", "listed": "a,b",
	}
	c := &converter{Input: input("testdata/syntax.conf")}
	c.catalog, _ = catalog.For("2026.1")
	if err := c.read(); err != nil {
		t.Fatal(err)
	}
	got := map[string]string{}
	for name := range c.services[0].sections["mixed"] {
		got[name] = c.services[0].get("mixed", name)
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the options are\n%q\nwant\n%q", got, want)
	}
}

func TestImport_ReadsFilesAsPeopleSaveThem(t *testing.T) {
	want := must(Import(input(file(t, small))))
	for name, content := range map[string]string{
		"CRLF":               strings.ReplaceAll(small, "\n", "\r\n"),
		"BOM":                "\ufeff" + small,
		"UTF-16":             must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(small)),
		"Latin-1 in comment": "# caf\xe9\n" + small,
		"white lines":        strings.ReplaceAll(small, "\n", " \n\t\n"),
	} {
		if got := must(Import(input(file(t, content)))); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the result is %+v", name, got)
		}
	}
}

func TestImport_RefusesOtherFiles(t *testing.T) {
	for content, want := range map[string]string{
		small + "s3cret\n":                 "cinder.conf:13: a line is neither",
		small + "[s3cret\n":                "a line is neither",
		"# only a comment\n":               "has no option",
		"\x00\x01":                         "is not text",
		strings.Repeat("#", maxFileSize+1): "larger than 1 MiB",
	} {
		if _, err := Import(input(file(t, content))); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestImport_SortsAnOption(t *testing.T) {
	var doubling string
	for i := range 40 {
		doubling += fmt.Sprintf("v%d = $v%d$v%[2]d\n", i+1, i)
	}
	for name, c := range map[string]struct {
		lines, option string
		want          Class
	}{
		"a reference to a credential":  {"san_password = s3cret\nsan_login = x$san_password", "san_login", InSecret},
		"a credential in a field":      {"[DEFAULT]\nglance_api_servers = http://u:s3cret@glance", "glance_api_servers", Decision},
		"a login in a list":            {"replication_device = backend_id:b,san_ip:192.0.2.1,api_token:s3cret", "replication_device", InSecret},
		"an indented credential":       {"san_login = x\n  san_password = s3cret", "san_login", Decision},
		"an unknown variable":          {"san_password = a$s3cret", "san_password", Decision},
		"a circle":                     {"san_ip = $san_login$san_login\nsan_login = $san_ip$san_ip", "san_ip", Decision},
		"a value that doubles":         {"v0 = x\n" + doubling, "v40", Decision},
		"a path that the pods lack":    {"[DEFAULT]\nscheduler_json_config_location = /etc/cinder/scheduler.json", "scheduler_json_config_location", Decision},
		"an invalid value":             {"[DEFAULT]\nquota_gigabytes = 5TB", "quota_gigabytes", Decision},
		"several values":               {"[DEFAULT]\nosapi_volume_extension = a\nosapi_volume_extension = b", "osapi_volume_extension", Decision},
		"a short service_down_time":    {"[DEFAULT]\nservice_down_time = 90", "service_down_time", Dropped},
		"Swift with the user's tokens": {"[DEFAULT]\nbackup_driver = cinder.backup.drivers.swift.SwiftBackupDriver", "backup_driver", Decision},
		"events on the old bus":        {"[oslo_messaging_notifications]\ndriver = messagingv2\ntransport_url = rabbit://user:s3cret@bus/old", "driver", Decision},
		"a domain's ID":                {"[keystone_authtoken]\nuser_domain_id = 1234", "user_domain_id", Decision},
	} {
		t.Run(name, func(t *testing.T) {
			r := must(Import(input(file(t, small+c.lines))))
			if i := slices.IndexFunc(r.Entries, func(e Entry) bool { return e.Name == c.option }); i < 0 || r.Entries[i].Class != c.want {
				t.Errorf("the report is %v, want the class %d for %s", r.Entries, c.want, c.option)
			}
			if public := string(must(yaml.Marshal([]any{r.Specs, r.Entries, r.Missing}))); strings.Contains(public, "s3cret") {
				t.Errorf("a credential is in\n%s", public)
			}
		})
	}
}

func TestImport_NamesServicesThatDiffer(t *testing.T) {
	first := file(t, small+"[DEFAULT]\nquota_volumes = 20")
	r := must(Import(input(first, file(t, small+"[DEFAULT]\nquota_volumes = 10"))))
	want := Entry{defaults, "quota_volumes", Decision, "the services have different values, and the import took that of " + first}
	if !slices.Contains(r.Entries, want) || r.Cinder.Spec.ExtraConfig[defaults]["quota_volumes"] != "20" || len(r.Backends) != 1 {
		t.Errorf("the result is %+v", r)
	}
}

func TestImport_ChangesTheVirtualHost(t *testing.T) {
	r := must(Import(input(file(t, strings.Replace(small, "bus/old", "bus/openstack-block-storage", 1)))))
	if got := r.Secrets[r.Cinder.Spec.Messaging.SecretRef.Name]["transport_url"]; got != "rabbit://user:s3cret@bus/openstack-block-storage-new" {
		t.Errorf("the URL is %q", got)
	}
}
