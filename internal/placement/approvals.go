// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package placement

import (
	"cmp"
	"path"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// IsSuspended reports whether the rollout lets no change begin until a person resumes it.
func IsSuspended(r *v1alpha1.CinderRollout) bool {
	return r.Annotations[v1alpha1.AnnotationSuspended] == "true"
}

// RequiresApproval reports whether each change in the wave needs an approval.
func RequiresApproval(w v1alpha1.RolloutWave) bool { return w.Approval == v1alpha1.ApprovalRequired }

// Trial is what a wave shows to the later ones.
type Trial struct {
	Wave    string
	Cinders int
	// Images has the images that work in the wave, by ImageOf. It is nil if all its Cinders are skipped.
	Images map[string]bool
}

// Approvals are the causes for an approval that follow from the waves and the specs. The rollout has more, from its history.
type Approvals struct {
	// EmptyWave is the first earlier wave without a Cinder.
	EmptyWave string
	// NewImage says that the change sets an image which no earlier wave runs.
	NewImage bool
}

// ApprovalsFor returns why a change of these fields of a Cinder needs an approval, even if its wave asks for none.
func ApprovalsFor(c *v1alpha1.Cinder, changed []string, earlier []Trial) (a Approvals) {
	if i := slices.IndexFunc(earlier, func(t Trial) bool { return t.Cinders == 0 }); i >= 0 {
		a.EmptyWave = earlier[i].Wave
	}
	if SetsImage(changed) && slices.ContainsFunc(earlier, func(t Trial) bool { return t.Images != nil }) {
		a.NewImage = !slices.ContainsFunc(earlier, func(t Trial) bool { return t.Images[ImageOf(c)] })
	}
	return a
}

// SetsImage reports whether the changed fields include the image of the Cinder.
func SetsImage(changed []string) bool { return slices.Contains(changed, "spec.image") }

// Overlaps returns, for each entry of spec.namespaces, a second rollout with that entry which would block its changes.
// For example, "a" and "b" both list region-1, so region-1 follows "a". If "b" is suspended, the result is {region-1: b}.
func (c Claims) Overlaps(rollouts []*v1alpha1.CinderRollout) map[string]string {
	overlaps := map[string]string{}
	for _, r := range rollouts {
		blocks := IsSuspended(r) || r.Status.StopID != "" || slices.ContainsFunc(r.Spec.Waves, RequiresApproval)
		for _, namespace := range r.Spec.Namespaces {
			if blocks && c[namespace] != r.Name && r.Name != v1alpha1.OperatorUpdateRollout {
				overlaps[namespace] = r.Name
			}
		}
	}
	return overlaps
}

// ImageOf identifies the image of the spec without the registry and the path, because sites have mirrors.
func ImageOf(c *v1alpha1.Cinder) string {
	image := c.Spec.Image
	return cmp.Or(image.Digest, path.Base(image.Repository)+":"+image.Tag)
}
