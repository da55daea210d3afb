// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/storage"
)

// correctionsDir is the Python package with a file for each of v1alpha1.Corrections that a service runs.
// The files that begin with an underscore are shared code.
const correctionsDir = "corrections/"

// The programs that pods other than the services run, as paths below render.ScriptsDir.
const (
	APIAccess       = "api_access.py"
	BackendUsage    = "cinder_jobs/backend_usage.py"
	CheckHeartbeats = "cinder_jobs/check_heartbeats.py"
	CheckSchema     = "check_schema.py"
	Purge           = "cinder_jobs/purge.py"
	RemoveReplicas  = "cinder_jobs/remove_replicas.py"
	ServerLimits    = "cinder_jobs/server_limits.py"
	Start           = "start"
	UsageAudit      = "cinder_jobs/usage_audit.py"
	// Reporter and Setup are Python packages.
	Reporter = "reporter"
	Setup    = "cinder_setup"
)

// Pod has the properties of a pod that decide which files it runs.
type Pod struct {
	Component v1alpha1.Component
	// Storage is the probe of the driver of a volume or backup service. It tells the kind of the storage.
	Storage storage.ProbeTest
	// Keystone says that the API checks tokens.
	Keystone bool
	// AuditLog says that the API writes an audit log.
	AuditLog bool
	// Notifications says that the Cinder has spec.notifications.
	Notifications bool
	// Coordination says that the Cinder has spec.coordination.
	Coordination bool
	// IgnoresGlanceRegion says that the Cinder has a region, and that its release would take any Glance.
	IgnoresGlanceRegion bool
	// HostAccess says that the pod is root on its node.
	HostAccess bool
	// Script is the program of a Job or of the reporter, if any.
	Script string
}

const (
	api       = v1alpha1.ComponentAPI
	scheduler = v1alpha1.ComponentScheduler
	volume    = v1alpha1.ComponentVolume
	backup    = v1alpha1.ComponentBackup
)

// runBy says which pods run a file. The first row with a matching pattern applies. A correction also
// requires one of its components in v1alpha1.Corrections.
var runBy = []struct {
	patterns string
	runs     func(Pod) bool
}{
	{"health probe cinder_health/__init__.py cinder_health/commands.py cinder_health/probes.py cinder_health/settings.py", func(p Pod) bool {
		return p.Keystone || in(scheduler, volume, backup)(p)
	}},
	{"cinder_health/api.py cinder_health/keystone.py", func(p Pod) bool { return p.Keystone }},
	{"cinder_health/objects.py", func(p Pod) bool { return p.Storage == storage.ProbeS3 || p.Storage == storage.ProbeSwift }},
	{"cinder_health/storage.py probes.json", in(volume, backup)},
	{"cinder_health/* detaching", in(scheduler, volume, backup)},
	{"corrections/swift_login.py", func(p Pod) bool { return p.Storage == storage.ProbeSwift }},
	{"corrections/ceph_backups.py", func(p Pod) bool { return p.Storage == storage.ProbeCephPool }},
	{"corrections/backup_folders.py", func(p Pod) bool { return p.Storage == storage.ProbeExport }},
	// The class of a backend of the type Driver may be any subclass of the NFS driver.
	{"corrections/_nfs* corrections/nfs_*", func(p Pod) bool { return p.Component == volume && p.Storage != storage.ProbeCephPool }},
	{"corrections/driver_failure.py", func(p Pod) bool { return p.Storage != storage.ProbeCephPool }},
	{"corrections/keystone_url.py corrections/access_rules.py corrections/memcached_ipv6.py corrections/own_project.py", func(p Pod) bool { return p.Keystone }},
	{"cinder_audit/*", func(p Pod) bool { return p.AuditLog }},
	{"corrections/notification_queue.py", func(p Pod) bool { return p.Notifications }},
	{"corrections/shared_locks.py", func(p Pod) bool { return p.Coordination || p.Component != api }},
	{"corrections/glance_region.py", func(p Pod) bool { return p.IgnoresGlanceRegion }},
	{"on-host host-access.conf", func(p Pod) bool { return p.HostAccess }},
	{APIAccess + " cinder_results/* corrections/_request_*.py", in(api)},
	{"corrections/_budget.py corrections/_lost_quota.py", in(scheduler, volume, backup)},
	{"corrections/_scratch.py corrections/_flatten.py", in(volume)},
	{"corrections/_lost_work.py", in(scheduler)},
	{"corrections/_refusals.py corrections/_backups.py", in(api, volume, backup)},
	{"corrections/_restorable.py", in(backup)},
	{"corrections/_ceph.py", in(volume, backup)},
	{Start, func(p Pod) bool { return in(api, scheduler, volume, backup)(p) || running(Start, CheckHeartbeats)(p) }},
	{"sudo sitecustomize.py corrections/*", in(api, scheduler, volume, backup)},
	{"cinder_packed.py", func(p Pod) bool {
		return in(api, scheduler, volume, backup)(p) || running(CheckSchema, Reporter, Setup)(p)
	}},
	{BackendUsage, running(BackendUsage)},
	{CheckHeartbeats, running(CheckHeartbeats, CheckSchema)},
	{CheckSchema, running(CheckSchema)},
	{Purge, running(Purge)},
	{RemoveReplicas, running(RemoveReplicas)},
	{ServerLimits, running(ServerLimits, CheckHeartbeats, CheckSchema)},
	{UsageAudit, running(UsageAudit)},
	{"cinder_jobs/__init__.py", running(BackendUsage, CheckHeartbeats, CheckSchema, Purge, RemoveReplicas, ServerLimits, UsageAudit)},
	{"cinder_setup/*", running(Setup)},
	{"reporter/type_digests.py", running(Setup, Reporter)},
	{"reporter/schema.py", running(CheckSchema, Reporter)},
	{"reporter/__init__.py", running(CheckSchema, Setup, Reporter)},
	{"reporter/*", running(Reporter)},
}

func running(programs ...string) func(Pod) bool {
	return func(p Pod) bool { return slices.Contains(programs, p.Script) }
}

func in(components ...v1alpha1.Component) func(Pod) bool {
	return func(p Pod) bool { return slices.Contains(components, p.Component) }
}

// Paths returns the sorted paths below render.ScriptsDir of the files that the pod runs.
func (p Pod) Paths() []string {
	var paths []string
	for _, file := range rules() {
		if file.runs(p) {
			paths = append(paths, file.path)
		}
	}
	return paths
}

// Runs reports whether the pod has the module of a correction.
func (p Pod) Runs(correction string) bool {
	return slices.Contains(p.Paths(), PathOf(correction))
}

// PathOf returns the path of the module of a correction.
func PathOf(correction string) string {
	return correctionsDir + strings.ReplaceAll(correction, "-", "_") + ".py"
}

// Items returns what the pod mounts from the ConfigMap. keys has the key of each file, as Keys does.
func (p Pod) Items(keys map[string]string) []corev1.KeyToPath {
	var items []corev1.KeyToPath
	for _, file := range p.Paths() {
		key, known := keys[file]
		item := corev1.KeyToPath{Key: key, Path: file}
		if isPacked(file) {
			item.Path = archivesDir + key
		}
		if known && !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	return items
}

// rule says which pods run one file.
type rule struct {
	path string
	runs func(Pod) bool
	// pods is equal for two files only if the same pods run them.
	pods string
}

var rules = sync.OnceValue(func() (all []rule) {
	for _, file := range slices.Sorted(slices.Values(append(slices.Collect(maps.Keys(files())), fileDetaching))) {
		r := ruleOf(file)
		if module, ok := strings.CutPrefix(file, correctionsDir); ok && !strings.HasPrefix(module, "_") {
			// An unknown correction has no component.
			correction, _ := v1alpha1.CorrectionNamed(strings.ReplaceAll(strings.TrimSuffix(module, ".py"), "_", "-"))
			row := r.runs
			r.runs = func(p Pod) bool { return correction.RunsIn(p.Component) && row(p) }
			r.pods += fmt.Sprint(correction.Components)
		}
		all = append(all, r)
	}
	return all
})

// ruleOf returns the row of a file in runBy. No pod runs a file without a row, which fails a test.
func ruleOf(file string) rule {
	for _, row := range runBy {
		if slices.ContainsFunc(strings.Fields(row.patterns), func(pattern string) bool { return must(path.Match(pattern, file)) }) {
			return rule{file, row.runs, row.patterns}
		}
	}
	return rule{path: file, runs: in()}
}
