// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"maps"
	"runtime"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Input has two sets of objects. Each object has a namespace, and is in its set only once. Of changes none of them.
type Input struct {
	Before, After []*unstructured.Unstructured
	// Hub is nil if Before are manifests. Otherwise Before are the objects that the hub has stored.
	Hub *Hub
	// ClustersNamespace has the registrations and the rollouts.
	ClustersNamespace string
	Now               time.Time
	// Variables says that a tool may substitute a text such as ${HOST}, so that it is no reason for a refusal.
	Variables bool
	// Skipped has the manifests of After that some tool does not read, although it has read the old ones. Each text
	// continues the words "the manifest".
	Skipped map[*unstructured.Unstructured]string
}

// Hub is what only a hub knows.
type Hub struct {
	// Prune says that the Cinders and backends which After lacks are deleted. Between manifests, all such objects are.
	Prune bool
	// PriorityClasses is nil if they are unknown.
	PriorityClasses []string
	RolloutsUnknown bool
}

// Reads reports whether Of looks at an object.
func Reads(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().Group == v1alpha1.GroupName || IsResource(u) || isRegistration(u) || IsNamespace(u)
}

// IsNamespace reports whether a manifest is a Namespace. The plan reads only its name.
func IsNamespace(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == "v1" && u.GetKind() == "Namespace"
}

// Of returns the plan for the step from in.Before to in.After.
func Of(ctx context.Context, in Input) (*Plan, error) {
	all := namespacesOf(&in)
	if err := inParallel(all, func(n *namespace) error { return n.apply(ctx) }); err != nil {
		return nil, err
	}
	f := newFleet(&in, all)
	if err := inParallel(all, func(n *namespace) error { return n.describe(ctx, f) }); err != nil {
		return nil, err
	}
	plan := &Plan{Result: NoChange, Entries: []Entry{}}
	for _, n := range all {
		plan.Entries, plan.Credentials = append(plan.Entries, n.entries...), append(plan.Credentials, n.credentials...)
		plan.Unchanged += n.unchanged
	}
	// A loss comes first even beside a refusal, because the hub keeps a refused object as it is.
	slices.SortStableFunc(plan.Entries, func(a, b Entry) int {
		return cmp.Or(cmp.Compare(min(len(b.Losses), 1), min(len(a.Losses), 1)), cmp.Compare(b.Result.severity(), a.Result.severity()), cmp.Compare(b.Kind, a.Kind))
	})
	for _, e := range plan.Entries {
		if e.Result.severity() > plan.Result.severity() {
			plan.Result = e.Result
		}
	}
	plan.Unknown = unknown(&in, all, f, plan)
	return plan, nil
}

// namespacesOf splits the input. No webhook reads an object of another namespace.
func namespacesOf(in *Input) (all []*namespace) {
	byName := map[string]*namespace{}
	of := func(u *unstructured.Unstructured) *namespace {
		name := u.GetNamespace()
		if byName[name] == nil {
			byName[name] = &namespace{
				in: in, name: name, before: objects{}, stored: objects{}, answers: map[key]*answer{}, families: map[key][]key{}, oldVariables: map[key]variables{},
				oldEmptyKeys: map[key]map[string]bool{},
			}
		}
		n, owner := byName[name], ownerOf(u)
		if !slices.Contains(n.families[owner], keyOf(u)) {
			n.families[owner] = append(n.families[owner], keyOf(u))
		}
		return n
	}
	for _, u := range in.Before {
		if IsResource(u) {
			of(u).old = append(of(u).old, u)
		}
	}
	kept := map[string]*unstructured.Unstructured{}
	for _, u := range in.After {
		if IsResource(u) {
			of(u).manifests = append(of(u).manifests, u)
		} else if IsNamespace(u) {
			kept[u.GetName()] = u
		}
	}
	for _, u := range in.Before {
		switch n := byName[u.GetName()]; {
		case n == nil, !IsNamespace(u):
		case kept[n.name] == nil:
			n.deleted, n.manifests = true, nil
		default:
			n.skipped = in.Skipped[kept[n.name]]
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		all = append(all, byName[name])
	}
	return all
}

// IsResource reports whether the plan has an answer for a manifest. That includes a misspelled kind, version or group,
// which the hub refuses.
func IsResource(u *unstructured.Unstructured) bool {
	group, kind := u.GroupVersionKind().Group, u.GetKind()
	switch {
	case group == v1alpha1.GroupName:
		return kind != v1alpha1.KindTargetCluster
	case kind == v1alpha1.KindCinder:
		// Other operators have a kind of this name, but not this field.
		_, ours, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "openStackRelease")
		return ours
	}
	return slices.Contains(kinds, kind)
}

func inParallel(all []*namespace, do func(*namespace) error) error {
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, n := range all {
		group.Go(func() error { return do(n) })
	}
	return group.Wait()
}

// unknown lists the limits that concern this plan.
func unknown(in *Input, all []*namespace, f *fleet, plan *Plan) []string {
	limits := []string{}
	add := func(applies bool, text string) {
		if applies {
			limits = append(limits, text)
		}
	}
	some := func(is func(Entry) bool) bool { return slices.ContainsFunc(plan.Entries, is) }
	offline, changes := in.Hub == nil, len(plan.Entries) > 0
	waits := some(func(e Entry) bool { return e.Schedule != nil })
	add(offline, "the state of the hub")
	add(!offline && !in.Hub.Prune, "deletions (add --prune)")
	add(slices.ContainsFunc(all, func(n *namespace) bool { return n.assumesValues }), "the values of variables (it assumes those on the hub)")
	add(offline && waits && len(f.before.byName)+len(f.after.byName) == 0, "the rollouts (add their manifests to both sides)")
	add(!offline && in.Hub.RolloutsUnknown, "the rollouts (you may not list them in namespace "+in.ClustersNamespace+")")
	add(some(func(e Entry) bool { return e.Schedule != nil && len(e.Schedule.Waves) > 1 }), "the labels of some clusters (add their registrations)")
	add(some(func(e Entry) bool { return e.Schedule != nil && e.Schedule.Rollout != "" }), "the results of earlier waves")
	add(some(func(e Entry) bool { return len(e.Checks) > 0 }), "the results of the checks")
	add(offline, "the effect of other kinds")
	add(changes, "the hub's own policies")
	return limits
}
