// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

// fleet is what the entries of all namespaces share.
type fleet struct {
	in            *Input
	namespaces    map[string]*namespace
	before, after rollouts
	// rolloutsUnknown says that the user may not read the rollouts of the hub.
	rolloutsUnknown bool
	// cinders are those that exist afterwards. trials counts them in each wave that they can be in.
	cinders []v1alpha1.Cinder
	trials  map[waveKey]placement.Trial

	oldRegistrations, registrations map[string]*unstructured.Unstructured
	// databases has the Cinders that use each database afterwards.
	databases map[database][]*v1alpha1.Cinder
	// predecessors has the Cinder from which each successor takes over.
	predecessors map[*v1alpha1.Cinder]*v1alpha1.Cinder
	// arrivals has the namespace of the new Cinder in each place.
	arrivals map[place]string
}

type waveKey struct {
	rollout  string
	position int
}

// rollouts are the CinderRollouts that the operator reads, and the labels that their waves select.
type rollouts struct {
	byName   map[string]*v1alpha1.CinderRollout
	claims   placement.Claims
	overlaps map[string]string
	clusters map[string]labels.Set
}

func newFleet(in *Input, all []*namespace) *fleet {
	f := &fleet{in: in, namespaces: map[string]*namespace{}, trials: map[waveKey]placement.Trial{}, rolloutsUnknown: in.Hub != nil && in.Hub.RolloutsUnknown}
	for _, n := range all {
		f.namespaces[n.name] = n
		if n.name == in.ClustersNamespace {
			f.before, f.after = rolloutsOf(n.before), rolloutsOf(n.stored)
		}
		f.cinders = append(f.cinders, allOf[v1alpha1.Cinder](n.stored)...)
	}
	f.oldRegistrations, f.registrations = registrationsOf(in.ClustersNamespace, in.Before), registrationsOf(in.ClustersNamespace, in.After)
	f.findDatabases()
	f.findMoves(all)
	// Labels that only one side has are taken for both.
	f.before.clusters = clusterLabels(in.ClustersNamespace, in.After, in.Before)
	f.after.clusters = clusterLabels(in.ClustersNamespace, in.Before, in.After)
	for i := range f.cinders {
		rollout, waves := f.after.place(&f.cinders[i])
		for _, w := range waves {
			k := waveKey{rollout.Name, w.Position}
			trial := f.trials[k]
			if trial.Cinders++; trial.Images == nil {
				trial.Images = map[string]bool{}
			}
			trial.Images[placement.ImageOf(&f.cinders[i])], f.trials[k] = true, trial
		}
	}
	return f
}

// approvalReason says why the change of a Cinder needs an approval that its wave does not ask for. It is empty without a reason.
func (f *fleet) approvalReason(rollout *v1alpha1.CinderRollout, position int, c *v1alpha1.Cinder, changed []string) string {
	if other := f.after.overlaps[f.after.claims.Key(c.Namespace)]; other != "" {
		return "the rollout " + other + " also lists the namespace"
	}
	var earlier []placement.Trial
	for i, w := range rollout.Spec.Waves[:position-1] {
		trial := f.trials[waveKey{rollout.Name, i + 1}]
		trial.Wave = w.Name
		earlier = append(earlier, trial)
	}
	switch a := placement.ApprovalsFor(c, changed, earlier); {
	case a.EmptyWave != "":
		return "the plan finds no Cinder in the wave " + a.EmptyWave
	case a.NewImage:
		return "no earlier wave has this image"
	}
	return ""
}

func rolloutsOf(o objects) rollouts {
	r := rollouts{byName: map[string]*v1alpha1.CinderRollout{}}
	var sorted []*v1alpha1.CinderRollout
	for _, rollout := range allOf[v1alpha1.CinderRollout](o) {
		r.byName[rollout.Name], sorted = &rollout, append(sorted, &rollout)
	}
	r.claims = placement.ClaimsOf(sorted)
	r.overlaps = r.claims.Overlaps(sorted)
	return r
}

// clusterLabels returns the labels of each cluster that has a TargetCluster or a registration. Those of the second set win.
func clusterLabels(clustersNamespace string, sets ...[]*unstructured.Unstructured) map[string]labels.Set {
	clusters := map[string]*v1alpha1.TargetCluster{}
	for _, u := range slices.Concat(sets...) {
		isCluster := u.GetKind() == v1alpha1.KindTargetCluster || isRegistration(u)
		if !isCluster || u.GetNamespace() != clustersNamespace {
			continue
		}
		tc := &v1alpha1.TargetCluster{}
		tc.Labels, tc.Annotations = u.GetLabels(), u.GetAnnotations()
		if existing := clusters[u.GetName()]; isRegistration(u) {
			if existing == nil {
				existing = &v1alpha1.TargetCluster{}
			}
			placement.MergeLabels(tc, existing)
		}
		clusters[u.GetName()] = tc
	}
	all := map[string]labels.Set{}
	for name, tc := range clusters {
		all[name] = placement.SelectableLabels(tc.Labels)
	}
	return all
}

// place returns the rollout of a Cinder or nil, and its possible waves.
func (r rollouts) place(c *v1alpha1.Cinder) (rollout *v1alpha1.CinderRollout, waves []Wave) {
	if rollout = r.byName[r.claims.Of(c.Namespace)]; rollout == nil {
		return nil, nil
	}
	clusters := r.clusters
	if ref := c.Spec.TargetClusterRef; ref != nil && ref.Namespaced {
		clusters = map[string]labels.Set{c.TargetClusterName(): {v1alpha1.LabelClusterNamespace: c.Namespace}} // it can have no other label
	}
	all, _ := placement.WavesOf(rollout) // the entry of the rollout has the error
	for _, w := range placement.Candidates(all, c, clusters) {
		wave := Wave{Name: w.Name, NeedsApproval: placement.RequiresApproval(w.RolloutWave), Soak: w.Soak}
		wave.Position = 1 + slices.IndexFunc(all, func(other placement.Wave) bool { return other.Name == w.Name })
		if w.Selector != nil {
			wave.Selector = w.Selector.String()
		}
		waves = append(waves, wave)
	}
	return rollout, waves
}

func waveNames(waves []Wave) string {
	var names []string
	for _, w := range waves {
		names = append(names, w.Name)
	}
	return strings.Join(names, " or ")
}
