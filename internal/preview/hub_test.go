// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const hubSpec = `{openStackRelease: "2026.1", image: {repository: registry.example.org/cinder, tag: "2026.1"}, cache: {servers: ["cache:11211"]},
  database: {host: db.example.org, port: 3307, database: cinder, secretRef: {name: db}}, messaging: {secretRef: {name: bus}}}`

func manifestOf(t *testing.T, kind, name, rest string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, metadata: {name: %s, namespace: a}, %s}", v1alpha1.GroupVersion, kind, name, rest), &u.Object); err != nil {
		t.Fatal(err)
	}
	return u
}

func TestOf_ADeletionOnAHubCountsTheVolumes(t *testing.T) {
	backend := func(name string) *unstructured.Unstructured {
		return manifestOf(t, v1alpha1.KindCinderBackend, name, "spec: {cinderRef: {name: cinder}, type: NFS, nfs: {server: nfs, path: /"+name+"}}")
	}
	for services, want := range map[string][]string{
		"{type: Volume, backend: a, volumes: 1200}, {type: Volume, backend: b, volumes: 1}": {"leaves about 1201 volumes without a service", "it has about 1200 volumes", "it has 1 volume"},
		"{type: Volume, backend: a, volumes: 0}, {type: Volume, backend: b}":                {"is unknown", "it has no volumes", "is unknown"},
	} {
		cinder := manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: "+hubSpec+", status: {services: ["+services+"]}")
		plan, err := Of(t.Context(), Input{Before: []*unstructured.Unstructured{cinder, backend("a"), backend("b")}, Hub: &Hub{Prune: true}})
		if err != nil || len(plan.Entries[0].Losses) != len(want) {
			t.Fatal(plan, err)
		}
		for i, loss := range plan.Entries[0].Losses {
			if !strings.HasSuffix(loss.Message, want[i]) {
				t.Errorf("got %q, want %q", loss.Message, want[i])
			}
		}
	}
}

func TestOf_AVariableStandsForTheValueOnTheHub(t *testing.T) {
	stored := manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: "+hubSpec)
	for host, want := range map[string]Result{`"${SITE}.example.org"`: NoChange, `"${SITE}.example.com"`: Change} {
		next := manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: "+strings.NewReplacer("db.example.org", host, "3307", `"${PORT:=3306}"`).Replace(hubSpec))
		plan, err := Of(t.Context(), Input{Before: []*unstructured.Unstructured{stored}, After: []*unstructured.Unstructured{next}, Hub: &Hub{}, Variables: true})
		if err != nil || plan.Result != want || !strings.Contains(fmt.Sprint(plan.Unknown), "the values of variables") {
			t.Errorf("%s: got %+v, %v", host, plan, err)
		}
	}
}

func TestOf_AnUnchangedManifestThatAToolSkips(t *testing.T) {
	both := []*unstructured.Unstructured{manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: "+hubSpec)}
	for prune, want := range map[bool]Result{false: Change, true: Loss} {
		plan, err := Of(t.Context(), Input{Before: both, After: both, Hub: &Hub{Prune: prune}, Skipped: map[*unstructured.Unstructured]string{both[0]: "is in a subfolder"}})
		if err != nil || plan.Result != want {
			t.Errorf("prune %t: got %+v, %v", prune, plan, err)
		}
	}
}

func TestOf_AnEmptyKeyOfAClientSideApply(t *testing.T) {
	next := manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: {podLabels: null, "+hubSpec[1:])
	for applied, want := range map[string]Result{`{"spec": {"podLabels": null}}`: NoChange, `{"spec": {}}`: Refusal, "": Refusal} {
		stored := manifestOf(t, v1alpha1.KindCinder, "cinder", "spec: "+hubSpec)
		stored.SetAnnotations(map[string]string{"kubectl.kubernetes.io/last-applied-configuration": applied})
		plan, err := Of(t.Context(), Input{Before: []*unstructured.Unstructured{stored}, After: []*unstructured.Unstructured{next}, Hub: &Hub{}})
		if err != nil || plan.Result != want {
			t.Errorf("%s: got %+v, %v", applied, plan, err)
		}
	}
}

func TestOf_AHubStoresASectionWithoutAValue(t *testing.T) {
	spec := "spec: {extraConfig: {DEFAULT: null}, secretConfig: {profiler: null}, " + hubSpec[1:]
	stored := manifestOf(t, v1alpha1.KindCinder, "cinder", spec+`, status: {installedRelease: "2026.1"}`)
	plan, err := Of(t.Context(), Input{Before: []*unstructured.Unstructured{stored}, After: []*unstructured.Unstructured{manifestOf(t, v1alpha1.KindCinder, "cinder", spec)}, Hub: &Hub{}})
	if err != nil || plan.Result != NoChange {
		t.Errorf("got %+v, %v", plan, err)
	}
}
