// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts_test

import (
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// restartsNothing has the fields that no pod template of a service depends on. A change of such a field alone does
// not wait. Each leaf is named, so that a new one beside it needs a decision too.
var restartsNothing = slices.Concat(
	// The number of pods, and how Kubernetes replaces them.
	below("Cinder.api.deployment", scaling...),
	below("Cinder.scheduler.deployment", scaling...),
	below("Cinder.volume.deployment", scaling...),
	below("Cinder.backup.deployment", scaling...),
	below("Cinder.autoscaling", "minReplicas", "maxReplicas", "targetCPUUtilization", "targetMemoryUtilization", "behavior"),
	below("Cinder.podDisruptionBudget", "minAvailable", "maxUnavailable"),
	// Pods whose restart interrupts nothing.
	below("Cinder.jobs", "resources", "priorityClassName", "nodeSelector.*", "tolerations.0", "affinity", "podLabels.*", "podAnnotations.*"),
	below("Cinder.reporter", "enabled", "resources"),
	below("Cinder.volumeTest", "interval"),
	below("Cinder.dbPurge", "retentionDays", "schedule", "suspend"),
	below("Cinder", "notifications.usageAudit", "registration.adminSecretRef.name", "registration.publicURL", "registration.internalURL"),
	// A Job applies them. change.Decide lets them wait nevertheless.
	below("Cinder.volumeTypes.0", "name", "description", "backend", "extraSpecs.*", "qos.consumer", "qos.limits.*"),
	below("Cinder.volumeTypes.0.encryption", "provider", "cipher", "keySize", "controlLocation"),
	below("Cinder.volumeTypes.0.access.projects.0", "id", "name", "domainName"),
	// The HTTPRoute and the NetworkPolicy.
	below("Cinder.api.service", "type", "annotations.*", "loadBalancerSourceRanges.0", "loadBalancerClass", "ipFamilyPolicy"),
	below("Cinder.gateway", "parentRef.name", "parentRef.namespace", "parentRef.sectionName", "hostname", "requestTimeoutSeconds", "annotations.*"),
	below("Cinder.networkPolicy", "ingress.0.namespaceSelector", "ingress.0.podSelector", "additionalEgress.0"),
	below("CinderBackend", "rbd.networks.0", "driver.egress.0.cidr", "driver.egress.0.ports.0", "driver.egress.0.shared"),
	below("CinderBackupBackend", "rbd.networks.0"),
	// The account in a MariaDB, and what the operator does when.
	below("Cinder.database", "burstConnections", "deletionPolicy"),
	below("Cinder.successor", "namespace", "hubID"),
	below("Cinder.maintenance", "windows.0.schedule", "windows.0.duration", "windows.0.timeZone", "waitForIdle", "sequentialUpgrades"),
	below("Cinder", "secretStoreRef.kind", "secretStoreRef.name", "deletionProtection", "stopped", "suspend", "dbBackup.cronJobName", "dbBackup.maxAge"),
	// No renderer reads them.
	below("Cinder", "database.replicas", "database.storageSize", "cache.backend", "cache.replicas", "messaging.replicas"),
	below("Cinder", "database.tls.clientCertSecretRef.key"),
	// It counts only with a timeout, which requires that it is true.
	below("Cinder", "api.uwsgi.httpKeepAlive"),
	// They cannot change.
	below("Cinder", "targetClusterRef.name", "targetClusterRef.namespaced", "targetNamespace", "keyManager.type"),
	below("CinderBackend", "type"),
	below("CinderBackupBackend", "type", "cinderRef.name"),
)

var scaling = []string{
	"replicas", "strategy",
	"verticalAutoscaling.updateMode", "verticalAutoscaling.minReplicas", "verticalAutoscaling.minAllowed.*", "verticalAutoscaling.maxAllowed.*",
}

func below(parent string, names ...string) (fields []string) {
	for _, name := range names {
		fields = append(fields, parent+"."+name)
	}
	return fields
}

// otherValues has a valid value, in JSON, for the fields that do not take any word or number. The key is the
// end of the path, or the Go type.
var otherValues = map[string]string{
	"v1.ResourceRequirements":            `{"requests": {"cpu": "7"}}`,
	"v1.Toleration":                      `{"key": "other"}`,
	"v1.Affinity":                        `{"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 7}]}}`,
	"v1.TopologySpreadConstraint":        `{"maxSkew": 7}`,
	"v1.DeploymentStrategy":              `{"type": "Recreate"}`,
	"v1.LabelSelector":                   `{"matchLabels": {"other": "other"}}`,
	"v1.NetworkPolicyEgressRule":         `{"ports": [{"port": 7}]}`,
	"v2.HorizontalPodAutoscalerBehavior": `{"scaleUp": {"stabilizationWindowSeconds": 7}}`,
	"v1alpha1.ServerURL":                 `"https://other.example.org"`,
	"v1alpha1.CIDR":                      `"198.51.100.0/24"`,
	".path":                              `"/other"`,
	".mountOptions":                      `"vers=4.2"`,
	".directory":                         `"/opt/other"`,
	".class":                             `"vendor.driver.Other"`,
	".tag":                               `"2026.1-p1"`,
	".tls.mode":                          `"verify-full"`,
	".credentialsMode":                   `"Dynamic"`,
	".userAndGroupIDs":                   `"FromCluster"`,
	".logging.format":                    `"json"`,
	".protocols.0":                       `"NVMeTCP"`,
	".corrections.disabled.0":            `"database-pool"`,
}

// looksLikeReference matches the path of a field that may name a Secret or a ConfigMap.
var looksLikeReference = regexp.MustCompile(`(?i)(secret|configmap)[^.]*\.(.*\.)?name$|(secret|configmap)(name|ref)?s?(\.0)?$`)

// namesOtherThings matches those of them that do not.
var namesOtherThings = regexp.MustCompile(`(\.secretStoreRef|\.secretOptions\.0)\.name$`)

// TestEveryField changes each field of the three specs. It fails for a new field until that either shows in the dry
// run, or is in restartsNothing.
func TestEveryField(t *testing.T) {
	t.Parallel()
	samples := readSamples(t)
	unseen := sets.New(restartsNothing...)
	for kind, spec := range map[string]reflect.Type{
		v1alpha1.KindCinder:              reflect.TypeFor[v1alpha1.CinderSpec](),
		v1alpha1.KindCinderBackend:       reflect.TypeFor[v1alpha1.CinderBackendSpec](),
		v1alpha1.KindCinderBackupBackend: reflect.TypeFor[v1alpha1.CinderBackupBackendSpec](),
	} {
		for _, l := range leaves(spec, nil, nil) {
			field := kind + "." + strings.Join(l.path, ".")
			got := samples.change(t, kind, l)
			harmless := unseen.Has(field)
			unseen.Delete(field)
			switch {
			case got.restarts && harmless:
				t.Errorf("%s restarts a service; remove it from restartsNothing", field)
			case got.restarts && !got.newRevision:
				t.Errorf("%s restarts a service, but never waits; remove it from change.Specs.WithImmediate", field)
			case !got.restarts && !harmless:
				t.Errorf("%s restarts nothing in a dry run (error: %v). If a service reads it, render it in package assembly, or give it a "+
					"sample or an entry in otherValues. Otherwise add it to restartsNothing", field, got.err)
			}
			if l.isReference(field) && !got.listed {
				t.Errorf("%s names a Secret or a ConfigMap; list it in package references, or in the method Secrets of its driver", field)
			}
		}
	}
	for field := range unseen {
		t.Errorf("%s does not exist; remove it from restartsNothing", field)
	}
}

// leaf is a field without fields of our own. In its path, 0 is the first item of a list, and * a key of a map.
type leaf struct {
	path        []string
	typ, parent reflect.Type
}

func leaves(typ, parent reflect.Type, path []string) []leaf {
	down := func(step string) []string { return append(slices.Clone(path), step) }
	switch {
	case typ.Kind() == reflect.Pointer:
		return leaves(typ.Elem(), parent, path)
	case typ.Kind() == reflect.Slice:
		return leaves(typ.Elem(), parent, down("0"))
	case typ.Kind() == reflect.Map:
		return leaves(typ.Elem(), parent, down("*"))
	case typ.Kind() != reflect.Struct || typ.PkgPath() != reflect.TypeFor[v1alpha1.Cinder]().PkgPath():
		return []leaf{{path, typ, parent}}
	}
	var all []leaf
	for field := range typ.Fields() {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name == "" {
			all = append(all, leaves(field.Type, typ, path)...)
		} else {
			all = append(all, leaves(field.Type, typ, down(name))...)
		}
	}
	return all
}

func (l leaf) isReference(field string) bool {
	byType := slices.Contains([]string{"SecretRefSpec", "SecretNameRefSpec", "KeyRefSpec", "ConfigMapRefSpec"}, l.parent.Name())
	return byType && strings.HasSuffix(field, ".name") || looksLikeReference.MatchString(field) && !namesOtherThings.MatchString(field)
}

// values returns the values to try, in JSON.
func (l leaf) values() []string {
	for key, value := range otherValues {
		if key == l.typ.String() || strings.HasSuffix("."+strings.Join(l.path, "."), key) {
			return []string{value}
		}
	}
	switch l.typ.Kind() {
	case reflect.String:
		return []string{`"other"`}
	case reflect.Bool:
		return []string{"true", "false"}
	}
	return []string{"7"}
}

// samples are specs in JSON, by kind.
type samples map[string][]json.RawMessage

func readSamples(t *testing.T) (s samples) {
	t.Helper()
	text, err := os.ReadFile("testdata/samples.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &s)
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// effect says what a change of one field does in at least one sample.
type effect struct {
	restarts, newRevision, listed bool
	err                           error
}

func (s samples) change(t *testing.T, kind string, l leaf) (e effect) {
	t.Helper()
	for _, sample := range s[kind] {
		for _, value := range l.values() {
			// Both specs have the blocks around the field. A new block alone may restart a service.
			path := slices.Clone(l.path)
			before, _ := s.specs(t, kind, edited(t, sample, path, nil))
			after, refs := s.specs(t, kind, edited(t, sample, path, json.RawMessage(value)))
			e.listed = e.listed || slices.ContainsFunc(refs, func(r references.Reference) bool {
				return r.Name == "other" && (slices.Equal(r.Path, path) || slices.Equal(r.Path, path[:len(path)-1]))
			})
			names, err := restarts.Of(before, after)
			if err != nil {
				e.err = err
			}
			if len(names) > 0 {
				e.restarts, e.newRevision = true, change.SpecsOf(before).Revision() != change.SpecsOf(after).Revision()
				return e
			}
		}
	}
	return e
}

// specs returns a Cinder with two backends and a backup target, in which one object has the given spec. It also
// returns the references of that spec.
func (s samples) specs(t *testing.T, kind string, spec json.RawMessage) (admission.Specs, []references.Reference) {
	t.Helper()
	of := func(k string) json.RawMessage {
		if k == kind {
			return spec
		}
		return s[k][0]
	}
	c, b, target := &v1alpha1.Cinder{}, v1alpha1.CinderBackend{}, v1alpha1.CinderBackupBackend{}
	c.Name, b.Name, target.Name = "cinder", "backend", "target"
	decode(t, of(v1alpha1.KindCinder), &c.Spec)
	decode(t, of(v1alpha1.KindCinderBackend), &b.Spec)
	decode(t, of(v1alpha1.KindCinderBackupBackend), &target.Spec)
	refs := map[string][]references.Reference{
		v1alpha1.KindCinder:              references.OfCinder(&c.Spec),
		v1alpha1.KindCinderBackend:       references.OfBackend(&b.Spec),
		v1alpha1.KindCinderBackupBackend: references.OfBackupBackend(&target.Spec),
	}
	backends := []v1alpha1.CinderBackend{b, *rendertest.NFSBackend("other")}
	return admission.Specs{Cinder: c, Backends: backends, BackupBackends: []v1alpha1.CinderBackupBackend{target}}, refs[kind]
}

func decode(t *testing.T, text []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(text, into); err != nil {
		t.Fatalf("%v; add a value of that type to otherValues", err)
	}
}

func edited(t *testing.T, spec json.RawMessage, path []string, value any) json.RawMessage {
	t.Helper()
	var tree any
	decode(t, spec, &tree)
	text, err := json.Marshal(withValue(tree, path, value))
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// withValue sets a field of a JSON tree; the value nil keeps it. It replaces each * in the path with a key of the map, or a new one.
func withValue(tree any, path []string, value any) any {
	if len(path) == 0 && value == nil {
		return tree
	}
	if len(path) == 0 {
		return value
	}
	if path[0] == "0" {
		list, _ := tree.([]any)
		if len(list) == 0 {
			list = []any{nil}
		}
		list[0] = withValue(list[0], path[1:], value)
		return list
	}
	object, _ := tree.(map[string]any)
	if object == nil {
		object = map[string]any{}
	}
	if path[0] == "*" {
		path[0] = append(slices.Sorted(maps.Keys(object)), "other")[0]
	}
	object[path[0]] = withValue(object[path[0]], path[1:], value)
	return object
}
