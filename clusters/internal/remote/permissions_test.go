// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"testing"

	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// A metrics server also serves pods, and autoscalers have two versions.
func TestScopeOf_FindsResourcesOfSeveralGroupsAndVersions(t *testing.T) {
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, gvk := range []schema.GroupVersionKind{
		{Version: "v1", Kind: "Pod"}, {Group: "metrics.k8s.io", Version: "v1beta1", Kind: "Pod"},
		{Group: "autoscaling", Version: "v1", Kind: "HorizontalPodAutoscaler"}, {Group: "autoscaling", Version: "v2", Kind: "HorizontalPodAutoscaler"},
		{Group: "events.k8s.io", Version: "v1", Kind: "Event"},
	} {
		mapper.Add(gvk, meta.RESTScopeNamespace)
	}
	for _, tc := range []struct {
		group, resource string
		served          bool
	}{
		{"", "pods", true}, {"autoscaling", "horizontalpodautoscalers", true}, {"events.k8s.io", "events", true},
		{"", "events", false}, {"apps", "deployments", false},
	} {
		namespaced, served, err := scopeOf(mapper, Permission{Verb: "list", Group: tc.group, Resource: tc.resource})
		if err != nil || served != tc.served || namespaced != tc.served {
			t.Errorf("%s/%s: served %t, namespaced %t, error %v", tc.group, tc.resource, served, namespaced, err)
		}
	}
}

func TestRule_GrantsWhatItNames(t *testing.T) {
	proxy := Permission{Verb: "get", Resource: "services/proxy"}
	named := Permission{Verb: "get", Resource: "namespaces", Name: "kube-system"}
	rule := func(group, resource string, names ...string) authorizationv1.ResourceRule {
		return authorizationv1.ResourceRule{Verbs: []string{"get"}, APIGroups: []string{group}, Resources: []string{resource}, ResourceNames: names}
	}
	for name, tc := range map[string]struct {
		Permission
		rule authorizationv1.ResourceRule
		want bool
	}{
		"the resource itself":                      {proxy, rule("", "services/proxy"), true},
		"every resource":                           {proxy, rule("*", "*"), true},
		"the subresource of every resource":        {proxy, rule("", "*/proxy"), true},
		"a resource is not its subresource":        {proxy, rule("", "services"), false},
		"another group":                            {proxy, rule("apps", "services/proxy"), false},
		"the object by name":                       {named, rule("", "namespaces", "default", "kube-system"), true},
		"another object":                           {named, rule("", "namespaces", "default"), false},
		"all objects include the one":              {named, rule("", "namespaces"), true},
		"one object is not all":                    {proxy, rule("", "services/proxy", "one"), false},
		"another verb":                             {Permission{Verb: "list", Resource: "pods"}, rule("", "pods"), false},
		"a resource that only begins like it":      {Permission{Verb: "get", Resource: "pods"}, rule("", "pods/log"), false},
		"every subresource is not the resource":    {Permission{Verb: "get", Resource: "pods"}, rule("", "*/pods"), false},
		"every verb, group and resource are meant": {named, authorizationv1.ResourceRule{Verbs: []string{"*"}, APIGroups: []string{"*"}, Resources: []string{"*"}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			if got := tc.grantedBy(tc.rule); got != tc.want {
				t.Errorf("got %t", got)
			}
		})
	}
}

// countingMapper knows no resource.
type countingMapper struct {
	meta.RESTMapper
	questions int
}

func (m *countingMapper) KindsFor(resource schema.GroupVersionResource) ([]schema.GroupVersionKind, error) {
	m.questions++
	return nil, &meta.NoResourceMatchError{PartialResource: resource}
}

func TestMissingPermissions_AsksOnceForAResourceThatIsNotServed(t *testing.T) {
	var required []Permission
	for _, verb := range []string{"get", "list", "watch"} {
		required = append(required, Permission{Verb: verb, Group: "example.org", Resource: "widgets"})
	}
	mapper := &countingMapper{}
	if missing, err := MissingPermissions(t.Context(), nil, mapper, required, nil); err != nil || len(missing) > 0 || mapper.questions != 1 {
		t.Errorf("%d questions, the result %v, and the error %v", mapper.questions, missing, err)
	}
}
