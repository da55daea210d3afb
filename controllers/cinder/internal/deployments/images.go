// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// HasImage reports whether the operator has applied a Deployment with an image. The image of the container does
// not tell: an admission policy may pin it to a digest, or name another registry.
func HasImage(ctx context.Context, p *pass.Pass, live *appsv1.Deployment, image string) (bool, error) {
	have := workload.AppliedImage(live)
	switch {
	case have == image, metav1.HasAnnotation(live.ObjectMeta, render.AnnotationAppliedImage):
		return have == image, nil
	case strings.HasPrefix(have, image+"@"):
		return true, nil
	case tagsDiffer(have, image):
		return false, nil
	}
	// An older operator has applied the Deployment. A dry run shows what the policies make of the image.
	intent := &appsv1.Deployment{Name: live.Name, Labels: live.Labels, Spec: *live.Spec.DeepCopy()}
	workload.OwnContainer(&intent.Spec.Template.Spec).Image = image
	preview, err := projection.Preview(ctx, p.Scope, intent, live)
	return err == nil && workload.AppliedImage(preview) == have, err
}

// tagsDiffer reports whether two images both have a tag, and not the same one.
func tagsDiffer(a, b string) bool {
	tagA, tagB := render.ParseImage(a).Tag, render.ParseImage(b).Tag
	return tagA != "" && tagB != "" && tagA != tagB
}
