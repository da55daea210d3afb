// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"cmp"
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// loginsManager owns the digests that RenewLogins writes, until the next apply.
const loginsManager = "cinder-operator-logins"

// TakeLogins gives a template the digests of the logins in intent, and reports whether one has changed. Its new pods read
// the logins from Secrets whose names stay.
func TakeLogins(p *pass.Pass, template *corev1.PodTemplateSpec, intent corev1.PodTemplateSpec) (changed bool) {
	for _, key := range []string{render.AnnotationDBConnectionHash, render.AnnotationTransportURLHash, render.AnnotationAuthtokenHash} {
		if was, is := template.Annotations[key], intent.Annotations[key]; was != "" && is != "" && !p.SameCredential(was, is) {
			template.Annotations[key], changed = is, true
		}
	}
	return changed
}

// RenewLogins gives new logins to a volume service or a backup service whose Deployment must otherwise stay as it is.
// It leaves the pod alone if the Secret of its storage is gone, because a new pod could not start.
func RenewLogins(ctx context.Context, p *pass.Pass, live, intent *appsv1.Deployment) (*appsv1.Deployment, error) {
	next := live.DeepCopy()
	runs := live.DeletionTimestamp.IsZero() && ptr.Deref(live.Spec.Replicas, 1) > 0
	if !runs || !TakeLogins(p, &next.Spec.Template, intent.Spec.Template) {
		return live, nil
	}
	secret := cmp.Or(workload.MountedBackend(live.Spec.Template), workload.MountedBackup(live.Spec.Template))
	if err := p.Scope.GetShared(ctx, secret, &corev1.Secret{}); err != nil {
		return live, client.IgnoreNotFound(err)
	}
	// With the UID, the patch fails if another object has taken the name.
	before := live.DeepCopy()
	before.UID = ""
	if err := p.Target.Client().Patch(ctx, next, client.MergeFrom(before), client.FieldOwner(loginsManager)); err != nil {
		return live, fmt.Errorf("renew the logins of Deployment %s/%s on %s: %w", live.Namespace, live.Name, p.Target, err)
	}
	return next, nil
}
