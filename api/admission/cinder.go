// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/robfig/cron/v3"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// OldestRelease is the oldest OpenStack release that the operator supports.
const OldestRelease = "2025.1"

// MaxCinderName is the maximum length of the name of a Cinder, in characters. The name of a CronJob
// has at most 52 characters, and the longest suffix takes 9 of them.
const MaxCinderName = 43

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
	c.targetCluster(obj, old, facts)
	c.priorityClasses(obj, old, facts)
	if old != nil {
		c.retention(obj, old)
		c.nameTemplates(&obj.Spec, &old.Spec)
	}
	return c.warnings, c.errs
}

func (c *check) cinderName(name string) {
	path := field.NewPath("metadata", "name")
	if len(name) > MaxCinderName {
		c.invalid(path, name, "name must be at most %d characters", MaxCinderName)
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
	c.required(path, release, 0, patternRelease)
	if !patternRelease.MatchString(release) || release >= OldestRelease {
		return
	}
	if old == nil || old.Spec.OpenStackRelease != release {
		c.invalid(path, release, "must be %s or later: this operator does not support older releases", OldestRelease)
		return
	}
	c.warn("%s: %s is older than %s, the oldest release that this operator supports", path, release, OldestRelease)
}

func (c *check) cinderSpec(obj, old *v1alpha1.Cinder) {
	spec, before, path := &obj.Spec, &v1alpha1.CinderSpec{}, field.NewPath("spec")
	if old != nil {
		before = &old.Spec
	}
	for _, block := range []struct {
		name  string
		value any
	}{{"image", spec.Image}, {"database", spec.Database}, {"cache", spec.Cache}, {"messaging", spec.Messaging}} {
		if reflect.ValueOf(block.value).IsZero() {
			c.errs = append(c.errs, field.Required(path.Child(block.name), ""))
		}
	}
	c.image(path.Child("image"), spec.Image)
	c.database(path.Child("database"), spec.Database)
	c.cache(path.Child("cache"), spec.Cache)
	c.messaging(path.Child("messaging"), spec.Messaging)
	c.pods(path, spec)
	for _, component := range components {
		c.deployment(deploymentPath(component), obj, component)
	}
	if spec.Volume != nil {
		c.imageConversion(path.Child("volume", "imageConversion"), spec.Volume.ImageConversion)
	}
	c.uwsgi(path.Child("api", "uwsgi"), spec)
	c.job(path.Child("jobs"), spec.Jobs)
	if spec.Reporter != nil {
		c.resources(path.Child("reporter", "resources"), spec.Reporter.Resources)
	}
	c.keystone(path, spec)
	c.caBundle(path.Child("caBundle"), spec.CABundle)
	c.keyManager(path.Child("keyManager"), spec.KeyManager, spec.KeystoneEnabled())
	c.endpointPasswords(path, spec, before)
	c.internalTenant(path.Child("internalTenant"), spec.InternalTenant)
	c.volumeTypes(path.Child("volumeTypes"), spec, before)
	c.purge(path.Child("dbPurge"), spec.DBPurge)
	c.gateway(path.Child("gateway"), spec)
	c.apiService(path.Child("api", "service"), spec)
	c.disruptions(path.Child("podDisruptionBudget"), spec)
	c.networkPolicy(path.Child("networkPolicy"), spec.NetworkPolicy)
	c.autoscaling(path.Child("autoscaling"), spec)
	if api := spec.DeploymentSpecOf(v1alpha1.ComponentAPI); spec.Autoscaling != nil && api != nil && api.VerticalAutoscaling != nil {
		c.invalid(deploymentPath(v1alpha1.ComponentAPI).Child("verticalAutoscaling"), api.VerticalAutoscaling.UpdateMode,
			"spec.api.deployment.verticalAutoscaling cannot be set while spec.autoscaling scales the same Deployment")
	}
	c.logging(path.Child("logging"), spec.Logging)
	c.policy(path.Child("policyOverrides"), spec.PolicyOverrides)
	c.secretStore(path.Child("secretStoreRef"), spec.SecretStoreRef)
	c.extraConfig(path.Child("extraConfig"), obj, old)
	c.secretConfig(path.Child("secretConfig"), obj, old)
	c.corrections(path.Child("corrections", "disabled"), obj, old)
}

func deploymentPath(component v1alpha1.Component) *field.Path {
	return field.NewPath("spec", string(component), "deployment")
}

func (c *check) uwsgi(path *field.Path, spec *v1alpha1.CinderSpec) {
	if spec.API == nil || spec.API.UWSGI == nil {
		return
	}
	u := spec.API.UWSGI
	atLeast(c, path.Child("processes"), u.Processes, 1)
	atLeast(c, path.Child("threads"), u.Threads, 1)
	atLeast(c, path.Child("harakiri"), u.Harakiri, 1)
	atLeast(c, path.Child("httpKeepAliveTimeout"), u.HTTPKeepAliveTimeout, 1)
	if u.HTTPKeepAliveTimeout != nil && u.HTTPKeepAlive != nil && !*u.HTTPKeepAlive {
		c.invalid(path, *u.HTTPKeepAliveTimeout, "httpKeepAliveTimeout may only be set when httpKeepAlive is true")
	}
	drain := spec.API.Deployment.EffectiveDrainSeconds()
	if u.Harakiri != nil && int64(*u.Harakiri) >= drain {
		c.invalid(path.Child("harakiri"), *u.Harakiri,
			"harakiri must be strictly less than the drain window of %d seconds (terminationGracePeriodSeconds minus preStopSleepSeconds)", drain)
	}
}

func (c *check) keystone(path *field.Path, spec *v1alpha1.CinderSpec) {
	c.endpoint(path.Child("keystoneEndpoint"), spec.KeystoneEndpoint, false)
	c.endpoint(path.Child("keystonePublicEndpoint"), spec.KeystonePublicEndpoint, false)
	if spec.KeystoneEnabled() != (spec.ServiceUser != nil) {
		c.invalid(path.Child("keystoneEndpoint"), withoutPassword(spec.KeystoneEndpoint), "keystoneEndpoint and serviceUser must be set together")
	}
	c.serviceUser(path.Child("serviceUser"), spec.ServiceUser)
	c.typedName(path.Child("region"), spec.Region)
	c.endpoint(path.Child("glanceEndpoint"), spec.GlanceEndpoint, false)
}

func (c *check) internalTenant(path *field.Path, t *v1alpha1.InternalTenantSpec) {
	if t == nil || t.ProjectName != "" {
		return
	}
	c.required(path.Child("projectID"), t.ProjectID, 0, nil)
	c.required(path.Child("userID"), t.UserID, 0, nil)
	c.typedName(path.Child("projectID"), t.ProjectID)
	c.typedName(path.Child("userID"), t.UserID)
}

func (c *check) purge(path *field.Path, p *v1alpha1.DBPurgeSpec) {
	if p == nil {
		return
	}
	atLeast(c, path.Child("retentionDays"), p.RetentionDays, 1)
	if p.Schedule == "" {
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

func (c *check) targetCluster(obj, old *v1alpha1.Cinder, facts CinderFacts) {
	path, ref := field.NewPath("spec", "targetClusterRef"), obj.Spec.TargetClusterRef
	name := ""
	if ref != nil {
		name = ref.Name
		c.subdomain(path, ref.Name)
	}
	if old == nil {
		if ref == nil && facts.WithoutHubWorkloads {
			c.errs = append(c.errs, field.Required(path, "the operator runs no workloads on the hub (--hub-workloads=false): name a target cluster; kubectl get targetclusters -A lists them"))
		}
		return
	}
	if !ptr.Equal(ref, old.Spec.TargetClusterRef) {
		c.invalid(path, name, "targetClusterRef is immutable: a Cinder cannot move to another cluster; undo this change. If it has never run, set deletionProtection to false, delete it, and create it again")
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
