// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"cmp"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/pods"
)

// everyKindOfPod renders a template for each kind of pod. The name of a service begins with its component.
func everyKindOfPod(keys map[string]string) map[string]corev1.PodTemplateSpec {
	c, f := plain()
	f.ScriptKeys = keys
	all := objects(c, f)
	all["api-keystone"] = workload.API(rendertest.KeystoneCinder(), f)

	array := rendertest.NFSBackend("array")
	array.Spec.Type, array.Spec.NFS = v1alpha1.CinderBackendTypeDriver, nil
	array.Spec.Driver = &v1alpha1.DriverBackendSpec{Class: "vendor.Driver", HostAccess: &v1alpha1.HostAccessSpec{Backups: true}}
	for name, b := range map[string]*v1alpha1.CinderBackend{"nfs": rendertest.NFSBackend("a"), "ceph": rendertest.RBDBackend("a"), "host": array} {
		all["volume-"+name] = workload.Volume(c, f, rendertest.Backend(b, "secret", "key"))
	}
	for name, b := range map[string]*v1alpha1.CinderBackupBackend{
		"nfs": rendertest.NFSBackup("b"), "ceph": rendertest.RBDBackup("b"), "s3": rendertest.S3Backup("b"), "swift": rendertest.SwiftBackup("b"),
	} {
		f.Backups = rendertest.BackupTargets(b, "secret", "key")
		all["backup-"+name], _ = workload.Backup(c, f, f.Backups[0])
	}
	f.Backends, f.Backups = []render.Backend{rendertest.Backend(array, "secret", "key")}, rendertest.BackupTargets(rendertest.NFSBackup("b"), "secret", "")
	all["backup-host"], _ = workload.Backup(c, f, f.Backups[0])

	company := rendertest.KeystoneCinder()
	company.Spec.OpenStackRelease, company.Spec.Region = "2025.1", "north"
	company.Spec.Notifications, company.Spec.API = &v1alpha1.NotificationsSpec{}, &v1alpha1.APISpec{AuditLog: v1alpha1.AuditToLog}
	company.Spec.Coordination = &v1alpha1.CoordinationSpec{}
	f.Backends, f.Backups = nil, rendertest.BackupTargets(rendertest.RBDBackup("b"), "secret", "key")
	all["backup-company"], _ = workload.Backup(company, f, f.Backups[0])
	all["replica-cleanup"] = workload.ReplicaCleanup(company, f, nil)
	all["api-company"] = workload.API(company, f)
	all["audit"] = workload.UsageAudit(company, f)
	all["setup"] = workload.Setup(c, f, render.SetupVolumeTypes, nil, "", "")
	all["first-sync"] = workload.FirstDBSync(c, f, nil, "")
	all["usage"] = workload.BackendUsage(c, f, array, "")
	all["remove"] = workload.ServiceRemove(c, f, array, false)
	all["remove-with-volumes"] = workload.ServiceRemove(c, f, array, true)
	all["reporter"] = workload.Reporter(c, f, "token")
	all["cleanup"] = workload.BackupCleanup(c, f, "cinder-backup")
	return templates(all)
}

func TestScripts_AChangedFileRestartsOnlyThePodsThatRunIt(t *testing.T) {
	const (
		api       = " api api-company api-keystone "
		scheduler = " scheduler "
		volume    = " volume-ceph volume-host volume-nfs "
		backup    = " backup-ceph backup-company backup-host backup-nfs backup-s3 backup-swift "
		services  = api + scheduler + volume + backup
		probed    = "api-company api-keystone" + scheduler + volume + backup
		maybeNFS  = "volume-host volume-nfs"
	)
	restarts := map[string]string{
		"start":                             services + " first-sync",
		"sudo":                              services,
		"sitecustomize.py":                  services,
		"cinder_packed.py":                  services + " db-check db-expand reporter setup",
		"health":                            probed,
		"probe":                             probed,
		"cinder_health/__init__.py":         probed,
		"cinder_health/commands.py":         probed,
		"cinder_health/probes.py":           probed,
		"cinder_health/settings.py":         probed,
		"cinder_health/api.py":              "api-company api-keystone",
		"cinder_health/keystone.py":         "api-company api-keystone",
		"cinder_health/storage.py":          volume + backup,
		"cinder_health/objects.py":          "backup-s3 backup-swift",
		"detaching":                         scheduler + volume + backup, // the operator never changes its key
		"probes.json":                       volume + backup,
		"on-host":                           "backup-host volume-host",
		"host-access.conf":                  "backup-host volume-host",
		scripts.BackendUsage:                "remove usage",
		"cinder_audit/__init__.py":          "api-company",
		"cinder_audit/map.conf":             "api-company",
		"corrections/glance_region.py":      "api-company",
		"corrections/notification_queue.py": "api-company backup-company",
		"corrections/_lost_quota.py":        scheduler + volume + backup,
		"corrections/_budget.py":            scheduler + volume + backup,
		"corrections/_scratch.py":           volume,
		"corrections/_request_body.py":      api,
		"corrections/_request_queue.py":     api,
		"corrections/_lost_work.py":         scheduler,
		"corrections/shared_locks.py":       "api-company " + volume + backup,
		scripts.Purge:                       "db-purge",
		scripts.RemoveReplicas:              "replica-cleanup",
		scripts.UsageAudit:                  "audit",
		"reporter/type_digests.py":          "reporter setup",
		scripts.ServerLimits:                "db-check db-expand db-sync first-sync",
		"cinder_jobs/__init__.py":           "audit db-check db-expand db-purge db-sync first-sync remove replica-cleanup usage",
		"corrections/_nfs_driver.py":        maybeNFS,
		scripts.CheckHeartbeats:             "db-check db-expand first-sync",
		scripts.CheckSchema:                 "db-check db-expand",
		"reporter/__init__.py":              "db-check db-expand reporter setup",
		"reporter/schema.py":                "db-check db-expand reporter",
		"corrections/_nfs.py":               maybeNFS,
		"corrections/driver_failure.py":     maybeNFS,
		"corrections/_refusals.py":          api + volume + backup,
		"corrections/_backups.py":           api + volume + backup,
		"corrections/_restorable.py":        backup,
		"corrections/_flatten.py":           volume,
		"corrections/_ceph.py":              volume + backup,
		"corrections/ceph_backups.py":       "backup-ceph backup-company",
		"corrections/swift_login.py":        "backup-swift",
		"api_access.py":                     api,
		"corrections/backup_folders.py":     "backup-host backup-nfs",
		"corrections/memcached_ipv6.py":     "api-company api-keystone",
		"corrections/keystone_url.py":       "api-company api-keystone",
		"corrections/access_rules.py":       "api-company api-keystone",
		"corrections/own_project.py":        "api-company api-keystone",
	}
	byComponent := map[v1alpha1.Component]string{
		v1alpha1.ComponentAPI: api, v1alpha1.ComponentScheduler: scheduler, v1alpha1.ComponentVolume: volume, v1alpha1.ComponentBackup: backup,
	}
	for _, correction := range v1alpha1.Corrections() {
		if correction.RunsIn(v1alpha1.ComponentJob) {
			continue
		}
		file := "corrections/" + strings.ReplaceAll(correction.Name, "-", "_") + ".py"
		if _, shipped := scripts.Keys()[file]; !shipped {
			t.Errorf("the correction %s has no file %s", correction.Name, file)
		}
		switch {
		case strings.HasPrefix(correction.Name, "nfs-"):
			restarts[file] = maybeNFS
			if !slices.Equal(correction.Components, []v1alpha1.Component{v1alpha1.ComponentVolume}) {
				t.Errorf("the correction %s names %v, but only volume services mount it", correction.Name, correction.Components)
			}
		case restarts[file] == "":
			for _, component := range correction.Components {
				restarts[file] += byComponent[component]
			}
		}
	}

	before := everyKindOfPod(scripts.Keys())
	for file, changed := range scripts.Keys() {
		// The other modules of an archive get its new key too.
		keys := maps.Clone(scripts.Keys())
		for other, key := range keys {
			if key == changed {
				keys[other] = scripts.Key(file, "other code")
			}
		}
		var got []string
		for name, template := range everyKindOfPod(keys) {
			if !reflect.DeepEqual(template, before[name]) {
				got = append(got, name)
			}
		}
		byFolder := map[string]string{"corrections": services, "cinder_health": scheduler + volume + backup, "cinder_results": api, "cinder_setup": "setup", "reporter": "reporter"}
		want := cmp.Or(restarts[file], byFolder[path.Dir(file)])
		slices.Sort(got)
		if len(got) == 0 {
			t.Errorf("no pod mounts %s: add it to the table runBy or to v1alpha1.Corrections", file)
		} else if want := slices.Sorted(strings.FieldsSeq(want)); !slices.Equal(got, want) {
			t.Errorf("a change of %s restarts %v, want %v", file, got, want)
		}
	}
}

func TestScripts_APodMountsTheFilesThatItNames(t *testing.T) {
	configMap := scripts.ConfigMap(rendertest.Cinder())
	for name, template := range everyKindOfPod(scripts.Keys()) {
		for _, key := range workload.MountedKeys(template, configMap.Name) {
			if _, ok := configMap.Data[key]; !ok {
				t.Errorf("%s mounts the key %s, which the ConfigMap lacks", name, key)
			}
		}
		var items []corev1.KeyToPath
		if source := mounted(template)[render.ScriptsDir].ConfigMap; source != nil {
			if items = source.Items; len(items) == 0 {
				t.Errorf("%s mounts the whole ConfigMap", name)
			}
		}
		// The commands and the probes have the paths.
		for _, rest := range strings.Split(rendertest.JSON(t, template.Spec.Containers), render.ScriptsDir+"/")[1:] {
			file := rest[:strings.IndexAny(rest, `" `)]
			if !slices.ContainsFunc(items, func(item corev1.KeyToPath) bool { return item.Path == file }) {
				t.Errorf("%s runs %s, and does not mount it", name, file)
			}
		}
	}
}

func TestScripts_APodMountsTheModulesThatItsFilesImport(t *testing.T) {
	// An indented import may depend on the kind of the pod.
	imports := regexp.MustCompile(`(?m)^(?:from \.(\w+) import|from \. import ([\w, ]+)|from cinder_health import ([\w, ]+))`)
	for name, template := range everyKindOfPod(scripts.Keys()) {
		keys := workload.MountedKeys(template, render.ScriptFilesName(rendertest.Cinder().Name))
		for importer, key := range scripts.Keys() {
			source, err := pods.Files.ReadFile("src/" + importer)
			if err != nil || !slices.Contains(keys, key) {
				continue // the operator writes two of the files itself
			}
			for _, match := range imports.FindAllStringSubmatch(string(source), -1) {
				for module := range strings.SplitSeq(strings.Join(match[1:], ""), ", ") {
					module, _, _ = strings.Cut(module, " as ")
					file := path.Join(path.Dir(importer), module+".py")
					if match[3] != "" {
						file = "cinder_health/" + module + ".py"
					}
					// A name without a file is an attribute of the package.
					if key, shipped := scripts.Keys()[file]; shipped && !slices.Contains(keys, key) {
						t.Errorf("%s mounts %s, but not its import %s", name, importer, file)
					}
				}
			}
		}
	}
}
