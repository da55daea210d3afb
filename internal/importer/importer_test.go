// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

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
	var doubling string
	for i := range 40 {
		doubling += fmt.Sprintf("v%d = $v%d$v%[2]d\n", i+1, i)
	}
	for content, want := range map[string]string{
		small + "s3cret\n":                          "cinder.conf:13: a line is neither",
		small + "[s3cret\n":                         "a line is neither",
		"# only a comment\n":                        "has no option",
		small + strings.Repeat("a = b\n", maxLines): "more than 5000 lines",
		small + "big = " + strings.Repeat("x", 60000) + strings.Repeat("\nv = $big", 100):                                                 "expand to more than 1 MiB",
		small + "[DEFAULT]\nenabled_backends = " + strings.Trim(strings.ReplaceAll(fmt.Sprint(rand.Perm(maxBackends+1)), " ", ","), "[]"): "more than 250 sections",
		small + "v0 = x\n" + doubling:      "expand to more than 1 MiB",
		"\x00\x01":                         "is not text",
		strings.Repeat("#", maxFileSize+1): "larger than 1 MiB",
	} {
		if _, err := Import(input(file(t, content))); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestImport_SortsAnOption(t *testing.T) {
	for name, c := range map[string]struct {
		lines, option string
		want          Class
	}{
		"a reference to a credential":  {"san_password = s3cret\nsan_login = x$san_password", "san_login", InSecret},
		"a credential in a field":      {"[DEFAULT]\nglance_api_servers = http://u:s3cret@glance", "glance_api_servers", Decision},
		"a login in a list":            {"replication_device = backend_id:b,san_ip:192.0.2.1,api_token:s3cret", "replication_device", InSecret},
		"an indented credential":       {"san_login = x\n  san_password = s3cret", "san_login", Decision},
		"an unknown variable":          {"san_password = a$s3cret", "san_password", Decision},
		"the source of a credential":   {"shared = s3cret\nsan_password = $shared", "shared", InSecret},
		"a login in mount options":     {"smbfs_mount_options = username=u,password=s3cret", "smbfs_mount_options", InSecret},
		"a login for an export":        {"nas_host = nas\nnas_share_path = /a\nnas_mount_options = -o password=s3cret", "nas_mount_options", Decision},
		"beside a driver in DEFAULT":   {"[DEFAULT]\nvolume_driver = x\nquota_volumes = 77", "quota_volumes", Passed},
		"services that start disabled": {"[DEFAULT]\nenable_new_services = false", "enable_new_services", Dropped},
		"a circle":                     {"san_ip = $san_login$san_login\nsan_login = $san_ip$san_ip", "san_ip", Decision},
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

// folders imports one cinder.conf for each name of a folder.
func folders(t *testing.T, contents map[string]string) *Result {
	t.Helper()
	root, files := t.TempDir(), fstest.MapFS{}
	for name, content := range contents {
		files[name+"/cinder.conf"] = &fstest.MapFile{Data: []byte(content)}
	}
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	return must(Import(input(must(filepath.Glob(root + "/*"))...)))
}

func asks(r *Result, text string) bool {
	return slices.ContainsFunc(r.Entries, func(e Entry) bool { return e.Class == Decision && strings.Contains(e.Note, text) })
}

func TestImport_KeepsTheOldBackups(t *testing.T) {
	const backup = small + "[DEFAULT]\nbackup_driver = cinder.backup.drivers.nfs.NFSBackupDriver\nbackup_share = nas:/b\nstorage_availability_zone = "
	r := folders(t, map[string]string{"a": backup + "az1"})
	if len(r.BackupBackends) != 1 || r.BackupBackends[0].Spec.AvailabilityZone != "" || asks(r, "update_backup_host") {
		t.Errorf("one service has become %+v", r)
	}
	r = folders(t, map[string]string{"a": backup + "az1", "b": backup + "az1\nhost = it's", "c": strings.Replace(backup, "host = old", "", 1) + "az2"})
	for _, want := range []string{`'old' --newhost block-storage-backup_zone_az1`, `'it'\''s' --newhost block-storage-backup_zone_az1`, `'HOST' --newhost block-storage-backup_zone_az2`} {
		if !asks(r, "cinder-manage backup update_backup_host --currenthost "+want) {
			t.Errorf("the report lacks %s: %v", want, r.Entries)
		}
	}
}

func TestImport_TakesTheTemplatesOfTheVolumeServices(t *testing.T) {
	const other = small + "[DEFAULT]\nvolume_name_template = other-%s"
	if r := folders(t, map[string]string{"cinder-api": other, "cinder-volume": small}); r.Cinder.Spec.NameTemplates != nil {
		t.Errorf("the templates are %+v", r.Cinder.Spec.NameTemplates)
	}
	if r := folders(t, map[string]string{"a": other, "b": small}); len(r.Missing) != 1 || r.Missing[0].Field != "spec.nameTemplates" {
		t.Errorf("for two templates, the gaps are %v", r.Missing)
	}
}

func TestImport_LosesNoHost(t *testing.T) {
	nameless := strings.Replace(small, "host = old", "", 1)
	if r := folders(t, map[string]string{"a": nameless, "b": nameless}); !asks(r, "2 services have this section and name no host") {
		t.Errorf("the report is %v", r.Entries)
	}
	if r := folders(t, map[string]string{"a": small, "b": "[DEFAULT]\nhost = second\nenabled_backends = b\n[b]\nvolume_group = g"}); len(r.Backends) != 2 {
		t.Errorf("with a cinder.conf that has no database, the backends are %+v", r.Backends)
	}
}

func TestImport_KeepsTLSOff(t *testing.T) {
	if r := must(Import(input(file(t, strings.Replace(small, "db/cinder", "db/cinder?ssl_disabled=True", 1))))); r.Cinder.Spec.Database.TLS != nil {
		t.Errorf("TLS is %+v", r.Cinder.Spec.Database.TLS)
	}
}

func TestImport_KeepsTheLoginOfAShareOutOfTheManifests(t *testing.T) {
	name := file(t, small+"nfs_shares_config = /etc/cinder/shares")
	if err := os.WriteFile(filepath.Join(filepath.Dir(name), "shares"), []byte("nas:/a\nnas:/b -o user=u,password=s3cret"), 0o600); err != nil {
		t.Fatal(err)
	}
	r := must(Import(input(name)))
	if public := string(must(yaml.Marshal([]any{r.Specs, r.Entries, r.Missing}))); strings.Contains(public, "s3cret") || len(r.Missing) != 1 {
		t.Errorf("the result is\n%s", public)
	}
}

func TestImport_ReadsAPartThatIsNamedAfterCeph(t *testing.T) {
	for main, part := range map[string][2]string{"cinder.conf": {"cinder.conf.d/ceph.conf", "reserved_percentage"}, "00.conf": {"05-ceph.conf", "rbd_pool"}} {
		dir := t.TempDir()
		if err := os.CopyFS(dir, fstest.MapFS{main: {Data: []byte(small)}, part[0]: {Data: []byte("[a]\n" + part[1] + " = 7")}}); err != nil {
			t.Fatal(err)
		}
		if r := must(Import(input(dir))); !slices.ContainsFunc(r.Entries, func(e Entry) bool { return e.Name == part[1] }) {
			t.Errorf("the option of %s is not in the report", part[0])
		}
	}
}

func TestImport_NamesZonesWithoutBackups(t *testing.T) {
	const backup, volume = backupCeph + "storage_availability_zone = ", small + "backend_availability_zone = az3"
	if r := folders(t, map[string]string{"volume": volume, "backup1": backup + "az1", "backup2": backup + "az2"}); !asks(r, "no backup target serves the volumes in az3") {
		t.Errorf("the report is %v", r.Entries)
	}
	if r := folders(t, map[string]string{"volume": volume, "backup1": backup + "az1"}); asks(r, "no backup target serves") {
		t.Errorf("with a target for all zones, the report is %v", r.Entries)
	}
}

func TestImport_DoesNotCallAUsedOptionDropped(t *testing.T) {
	r := folders(t, map[string]string{"cinder-api": small, "cinder-volume": small})
	for _, name := range []string{"enabled_backends", "host"} {
		if entries := slices.DeleteFunc(slices.Clone(r.Entries), func(e Entry) bool { return e.Name != name }); len(entries) != 1 || entries[0].Class != Field {
			t.Errorf("the report has %v", entries)
		}
	}
}

func TestImport_AsksForAPasswordInsteadOfAnApplicationCredential(t *testing.T) {
	const login = "auth_type = v3applicationcredential\napplication_credential_id = 1\napplication_credential_secret = s3cret"
	r := must(Import(input(file(t, strings.Replace(small, "password = s3cret", login, 1)))))
	for _, want := range []string{"cannot use an application credential", "the password of the service user; put it into the key password of the Secret block-storage-imported-keystone"} {
		if !asks(r, want) {
			t.Errorf("the report lacks %q: %v", want, r.Entries)
		}
	}
}
