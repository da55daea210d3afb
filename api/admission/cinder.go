// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"slices"
	"strings"

	"github.com/robfig/cron/v3"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// oldestRelease is the oldest OpenStack release that the operator supports.
const oldestRelease = "2025.1"

// maxCinderName is the maximum length of the name of a Cinder, in characters. The name of a CronJob
// has at most 52 characters, and the longest suffix takes 9 of them.
const maxCinderName = 43

// components are the services that have a Deployment.
var components = []v1alpha1.Component{v1alpha1.ComponentAPI, v1alpha1.ComponentScheduler, v1alpha1.ComponentVolume, v1alpha1.ComponentBackup}

// CinderFacts has the input of the rules for a Cinder that is not in the object.
type CinderFacts struct {
	// MissingPriorityClasses names the priority classes that the spec uses and that do not exist.
	// The caller looks up the names that PriorityClasses returns.
	MissingPriorityClasses []string
	// WithoutHubWorkloads says that the operator runs no workloads on the hub, so a new Cinder must
	// name a target cluster.
	WithoutHubWorkloads bool
	// Backends are the CinderBackends of the Cinder. They matter only if the release of the spec is not the installed one.
	Backends []v1alpha1.CinderBackend
}

// ValidateCinder validates a Cinder on create and on update. old is nil on create.
func ValidateCinder(obj, old *v1alpha1.Cinder, facts CinderFacts) (warnings []string, errs field.ErrorList) {
	if old != nil && alwaysPasses(obj, old, obj.Spec, old.Spec) {
		return nil, nil
	}
	c := &check{}
	if old == nil {
		c.cinderName(obj.Name)
	}
	wasManaged := old != nil && old.Spec.Database.Managed()
	if obj.Spec.Database.ReservedAccount(obj.Name) && !wasManaged {
		c.invalid(field.NewPath("metadata", "name"), obj.Name, "the operator names the database user after the Cinder, and MariaDB reserves this name; choose another one")
	}
	c.release(obj, old)
	c.upgrade(obj, old, facts.Backends)
	c.cinderSpec(obj, old)
	c.addresses(obj)
	c.maintenance(&obj.Spec)
	if old == nil && obj.Spec.TargetClusterRef == nil && facts.WithoutHubWorkloads {
		c.errs = append(c.errs, field.Required(field.NewPath("spec", "targetClusterRef"),
			"the operator runs no workloads on the hub (--hub-workloads=false): name a target cluster; kubectl get targetclusters -A lists them"))
	}
	c.priorityClasses(obj, old, facts)
	if old != nil {
		c.retention(obj, old)
	}
	return c.warnings, c.errs
}

func (c *check) cinderName(name string) {
	path := field.NewPath("metadata", "name")
	if len(name) > maxCinderName {
		c.invalid(path, name, "name must be at most %d characters", maxCinderName)
	}
	// A Service gets the same name.
	if name != "" {
		for _, message := range validation.IsDNS1035Label(name) {
			c.invalid(path, name, "%s", message)
		}
	}
}

func (c *check) release(obj, old *v1alpha1.Cinder) {
	path := field.NewPath("spec", "openStackRelease")
	release := obj.Spec.OpenStackRelease
	if release >= oldestRelease {
		return
	}
	if old == nil || old.Spec.OpenStackRelease != release {
		c.invalid(path, release, "must be %s or later: this operator does not support older releases", oldestRelease)
		return
	}
	c.warn("%s: %s is older than %s, the oldest release that this operator supports", path, release, oldestRelease)
}

func (c *check) cinderSpec(obj, old *v1alpha1.Cinder) {
	spec, before, path := &obj.Spec, &v1alpha1.CinderSpec{}, field.NewPath("spec")
	if old != nil {
		before = &old.Spec
	}
	if spec.Database.ReservedDatabase() {
		c.invalid(path.Child("database", "database"), spec.Database.Database, "MariaDB reserves this database for its own data; choose another name")
	}
	c.noControl(path.Child("cache", "backend"), spec.Cache.Backend, spec.Cache.Backend)
	c.pods(path, spec)
	for _, component := range components {
		c.deployment(deploymentPath(component), obj, component)
	}
	if spec.Volume != nil {
		c.imageConversion(path.Child("volume", "imageConversion"), spec.Volume.ImageConversion)
	}
	c.harakiri(path.Child("api", "uwsgi", "harakiri"), spec.API)
	c.job(path.Child("jobs"), spec.Jobs)
	if spec.Reporter != nil {
		c.resources(path.Child("reporter", "resources"), spec.Reporter.Resources)
	}
	c.endpoints(path, spec, before)
	c.keystoneNames(path, spec)
	c.volumeTypes(path.Child("volumeTypes"), spec, before)
	c.purge(path.Child("dbPurge"), spec.DBPurge)
	c.route(path.Child("gateway"), spec.Gateway)
	c.apiService(path.Child("api", "service"), spec)
	c.disruptions(path.Child("podDisruptionBudget"), spec)
	c.networkPolicy(path.Child("networkPolicy"), spec.NetworkPolicy)
	c.autoscaling(path.Child("autoscaling"), spec)
	if spec.Logging != nil {
		for _, name := range slices.Sorted(maps.Keys(spec.Logging.PerLoggerLevels)) {
			c.noControl(path.Child("logging", "perLoggerLevels"), name, name)
		}
	}
	c.extraConfig(path.Child("extraConfig"), obj, old)
	c.secretConfig(path.Child("secretConfig"), obj, old)
	c.corrections(path.Child("corrections", "disabled"), obj, old)
}

func deploymentPath(component v1alpha1.Component) *field.Path {
	return field.NewPath("spec", string(component), "deployment")
}

func (c *check) harakiri(path *field.Path, api *v1alpha1.APISpec) {
	if api == nil || api.UWSGI == nil || api.UWSGI.Harakiri == nil {
		return
	}
	if seconds, drain := *api.UWSGI.Harakiri, api.Deployment.EffectiveDrainSeconds(); int64(seconds) >= drain {
		c.invalid(path, seconds,
			"harakiri must be strictly less than the drain window of %d seconds (terminationGracePeriodSeconds minus preStopSleepSeconds)", drain)
	}
}

func (c *check) purge(path *field.Path, p *v1alpha1.DBPurgeSpec) {
	if p == nil || p.Schedule == "" {
		return
	}
	at := path.Child("schedule")
	// The API server rejects a CronJob with a time zone in its schedule.
	if strings.Contains(p.Schedule, "TZ") {
		c.invalid(at, p.Schedule, "invalid cron expression: a time zone cannot be part of the schedule")
		return
	}
	if _, err := cron.ParseStandard(p.Schedule); err != nil {
		c.invalid(at, p.Schedule, "invalid cron expression: %v", err)
	}
}

func (c *check) retention(obj, old *v1alpha1.Cinder) {
	before, after := old.Spec.EffectiveDBPurge().RetentionDays, obj.Spec.EffectiveDBPurge().RetentionDays
	if after < before {
		c.warn("spec.dbPurge.retentionDays is lowered from %d to %d: the next purge removes all rows between these ages", before, after)
	}
}

// priorityClass is a field of the spec that names a priority class.
type priorityClass struct {
	path *field.Path
	name string
}

func priorityClassesOf(spec *v1alpha1.CinderSpec) []priorityClass {
	var out []priorityClass
	add := func(path *field.Path, name string) {
		if name != "" {
			out = append(out, priorityClass{path.Child("priorityClassName"), name})
		}
	}
	for _, component := range components {
		if d := spec.DeploymentSpecOf(component); d != nil {
			add(deploymentPath(component), d.PriorityClassName)
		}
	}
	if spec.Jobs != nil && spec.Jobs.PriorityClassName != nil {
		add(field.NewPath("spec", "jobs"), *spec.Jobs.PriorityClassName)
	}
	return out
}

// changedPriorityClasses returns the fields whose priority class must be looked up: all on create,
// and the changed ones on update. It returns none for a Cinder with a target cluster, because the
// priority classes of that cluster apply.
func changedPriorityClasses(obj, old *v1alpha1.Cinder) []priorityClass {
	if obj.Spec.TargetClusterRef != nil {
		return nil
	}
	classes := priorityClassesOf(&obj.Spec)
	if old == nil {
		return classes
	}
	before := map[string]string{}
	for _, class := range priorityClassesOf(&old.Spec) {
		before[class.path.String()] = class.name
	}
	return slices.DeleteFunc(classes, func(class priorityClass) bool { return before[class.path.String()] == class.name })
}

// PriorityClasses returns the sorted names of the priority classes that the caller must look up for
// CinderFacts. Most requests need none.
func PriorityClasses(obj, old *v1alpha1.Cinder) []string {
	if old != nil && alwaysPasses(obj, old, obj.Spec, old.Spec) {
		return nil
	}
	names := map[string]bool{}
	for _, class := range changedPriorityClasses(obj, old) {
		names[class.name] = true
	}
	return slices.Sorted(maps.Keys(names))
}

func (c *check) priorityClasses(obj, old *v1alpha1.Cinder, facts CinderFacts) {
	for _, class := range changedPriorityClasses(obj, old) {
		if slices.Contains(facts.MissingPriorityClasses, class.name) {
			c.invalid(class.path, class.name, "PriorityClass %q does not exist", class.name)
		}
	}
}
