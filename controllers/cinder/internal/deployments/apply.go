// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Apply applies the Deployment of a service, which may keep its pod template.
func Apply(ctx context.Context, p *pass.Pass, intent *appsv1.Deployment) (*appsv1.Deployment, error) {
	switch kept, err := p.Keep(ctx, intent); {
	case err != nil:
		return nil, err
	case kept != nil:
		return ApplyKept(ctx, p, intent, kept)
	}
	live := &appsv1.Deployment{}
	if err := p.Scope.GetShared(ctx, intent.Name, live); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	workload.RecordImage(intent, live)
	return pass.Apply(ctx, p, intent)
}

// ApplyKept applies a Deployment with the pod template of kept. It avoids a needless write, which would make the
// service unready for a moment.
func ApplyKept(ctx context.Context, p *pass.Pass, intent, kept *appsv1.Deployment) (*appsv1.Deployment, error) {
	live := &appsv1.Deployment{}
	if err := p.Scope.GetShared(ctx, intent.Name, live); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	intent.Spec.Template = kept.Spec.Template
	if equality.Semantic.DeepDerivative(intent.Spec, live.Spec) && equality.Semantic.DeepDerivative(intent.Labels, live.Labels) {
		return live, nil
	}
	if image, ok := kept.Annotations[render.AnnotationAppliedImage]; ok {
		metav1.SetMetaDataAnnotation(&intent.ObjectMeta, render.AnnotationAppliedImage, image)
	}
	return pass.Apply(ctx, p, intent)
}
