// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

func input(paths ...string) Input {
	c := &v1alpha1.Cinder{ObjectMeta: metav1.ObjectMeta{Name: "block-storage", Namespace: "openstack"}, Spec: v1alpha1.CinderSpec{OpenStackRelease: "2026.1"}}
	return Input{Paths: paths, Cinder: c, Host: "ctl1", CephNetworks: []string{"192.0.2.0/24"}}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// config has the effective options of a service by section and name.
type config map[string]map[string]string

// effective reads files with the reader of the renderer's tests, which shares no code with the import.
func effective(texts ...string) config {
	raw, out := config{}, config{}
	for _, text := range texts {
		for section, options := range must(rendertest.ReadINI(text)) {
			for name, value := range options {
				raw[catalog.SectionName(section)] = with(raw[catalog.SectionName(section)], name, value)
			}
		}
	}
	for section, options := range raw {
		for name, value := range options {
			out[section] = with(out[section], name, must(rendertest.Substitute(value, func(name string) (string, bool) {
				return cmp.Or(options[name], raw[defaults][name], map[string]string{"state_path": render.StateDir}[name]), true
			})))
		}
	}
	return out
}

// rendered returns the configuration of each new service: first the API, then the backends and the backup targets.
func rendered(r *Result) (services []config) {
	c := r.Cinder
	shared := must(assembly.SharedConfig(c, render.Facts{}, func(ref references.Reference) (string, error) { return r.Secrets[ref.Name][ref.Key], nil }))
	// The pods have these passwords in their environment.
	password := r.Secrets[c.Spec.ServiceUser.SecretRef.Name][render.KeyPassword]
	files := []string{shared.Files[render.KeyCinderConf], "[keystone_authtoken]\npassword = '" + password + "'\n[nova]\npassword = '" + password + "'\n", shared.SecretConf}
	services = append(services, effective(files...))
	add := func(s assembly.Storage) {
		values := storage.Values{}
		for _, ref := range s.Driver.Secrets() {
			values[ref.KeyRefSpec] = cmp.Or(r.Secrets[ref.Name][ref.Key], "addedByTheUser")
		}
		_, data, err := s.Render(values)
		own := slices.Clone(files)
		for _, key := range []string{render.KeyBackendConf, render.KeyVolumeConf, render.KeyBackupConf, storage.KeySecretOptions} {
			own = append(own, string(must(data, err)[key]))
		}
		services = append(services, effective(own...))
	}
	for i := range r.Backends {
		add(assembly.VolumeStorage(c, &r.Backends[i]))
	}
	for i := range r.BackupBackends {
		add(assembly.BackupStorage(c, &r.BackupBackends[i]))
	}
	return services
}

// successors returns the new services that replace a section of an old one, each with the section that it reads.
func successors(old config, section, name string, services []config) (found []map[string]string) {
	for _, now := range services {
		backend := catalog.SectionName(now[defaults]["enabled_backends"])
		sameHost := now[backend]["backend_host"] == cmp.Or(old[backend]["backend_host"], old[defaults]["host"], "ctl1")
		var replaces bool
		switch _, overridden := old[backend][name]; {
		case section == backendDefaults:
			if sameHost && !overridden {
				found = append(found, now[backend])
			}
		case !catalog.IsSection(section):
			replaces = sameHost && now[section] != nil
		case name == "cluster":
			replaces = sameHost
		case strings.HasPrefix(name, "backup_"), name == v1alpha1.OptionStorageZone && old[defaults]["backup_driver"] != "":
			zone := func(c config) string { return cmp.Or(c[defaults][v1alpha1.OptionStorageZone], "nova") }
			replaces = now[defaults]["backup_driver"] != "" && zone(now) == zone(old)
		default:
			replaces = backend == "" && now[defaults]["backup_driver"] == ""
		}
		if replaces {
			found = append(found, now[section])
		}
	}
	return found
}

// The new services read what the old ones have read, except where the report says otherwise.
func TestImport_KeepsTheEffectiveOptions(t *testing.T) {
	known, _ := catalog.For("2026.1")
	for _, pattern := range []string{"kolla/*", "helm", "ansible/*", "redhat/*"} {
		t.Run(strings.TrimSuffix(pattern, "/*"), func(t *testing.T) {
			paths := must(filepath.Glob(filepath.Join("testdata", pattern)))
			r := must(Import(input(paths...)))
			services, compared := rendered(r), 0
			for _, dir := range paths {
				var texts []string
				for _, file := range must(filepath.Glob(dir + "/*.conf")) {
					if name := filepath.Base(file); !strings.Contains(name, "wsgi") && name != "ceph.conf" && name != "logging.conf" {
						texts = append(texts, string(must(os.ReadFile(file))))
					}
				}
				old := effective(texts...)
				for section, options := range old {
					for name, value := range options {
						if about, _ := known.Option(section, name); about.Replacement != "" {
							_, name, _ = strings.Cut(about.Replacement, "] ")
						}
						entries := slices.DeleteFunc(slices.Clone(r.Entries), func(e Entry) bool { return e.Section != section || e.Name != name })
						if len(entries) == 0 {
							t.Errorf("[%s] %s is not in the report", section, name)
						}
						if slices.ContainsFunc(entries, func(e Entry) bool { return e.Note != "" && e.Note != noteDefault }) {
							continue
						}
						replacements := successors(old, section, name, services)
						if len(replacements) == 0 {
							t.Errorf("no service replaces [%s] %s of %s", section, name, dir)
						}
						for _, now := range replacements {
							got, set := now[name]
							if !set && catalog.IsSection(section) {
								got, _ = known.Default(section, name)
							} else if !set {
								got, _ = known.Default(backendDefaults, name)
							}
							if compared++; !same(got, value) {
								t.Errorf("[%s] %s of %s was %q and is %q, but the report says %v", section, name, dir, value, got, entries)
							}
						}
					}
				}
			}
			if compared < 25 {
				t.Errorf("only %d options were compared", compared)
			}
			expectNothingElse(t, r)
		})
	}
}

// expectNothingElse checks that no option of the manifests is one that the report has dropped or left to the user.
func expectNothingElse(t *testing.T, r *Result) {
	t.Helper()
	sections := config{}
	maps.Copy(sections, r.Cinder.Spec.ExtraConfig)
	for _, b := range r.Backends {
		sections[catalog.SectionName(b.Spec.Names.Section)] = b.Spec.ExtraOptions
	}
	for _, e := range r.Entries {
		_, set := sections[e.Section][e.Name]
		arrives := func(other Entry) bool {
			return other.Section == e.Section && other.Name == e.Name && other.Class != Dropped && other.Class != Decision
		}
		if set && !slices.ContainsFunc(r.Entries, arrives) {
			t.Errorf("[%s] %s is passed on, but the report says %v", e.Section, e.Name, e)
		}
	}
	for _, harmful := range [][2]string{{defaults, "my_ip"}, {defaults, "host"}, {"oslo_messaging_rabbit", "use_queue_manager"}, {"database", "max_pool_size"}} {
		if _, set := sections[harmful[0]][harmful[1]]; set {
			t.Errorf("%v is passed on", harmful)
		}
	}
}
