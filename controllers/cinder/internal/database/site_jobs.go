// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

const restorePrefix = "restore-"

// runningJob returns a matching Job in the namespace that has not ended, or nil. The Jobs of the site are in no cache.
func runningJob(ctx context.Context, p *pass.Pass, matches func(*batchv1.Job) bool) (*batchv1.Job, error) {
	var list batchv1.JobList
	if err := p.Target.APIReader().List(ctx, &list, client.InNamespace(p.Cinder.TargetNamespace())); err != nil {
		return nil, fmt.Errorf("list Jobs in %s on %s: %w", p.Cinder.TargetNamespace(), p.Target, err)
	}
	for i := range list.Items {
		if job := &list.Items[i]; matches(job) && !jobstatus.Ended(job) {
			return job, nil
		}
	}
	return nil, nil
}

// isRunOf also holds for a Job of "kubectl create job --from".
func isRunOf(job *batchv1.Job, cronJob string) bool {
	return slices.ContainsFunc(job.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.Kind == "CronJob" && owner.Name == cronJob })
}

// mayRestore reports whether a Job may restore the database of a Cinder.
func mayRestore(job *batchv1.Job, cinder string) bool {
	if name, labelled := job.Labels[v1alpha1.LabelDBRestoreFor]; labelled {
		return name == cinder
	}
	// The manual promises that such a name is enough, without the label.
	if strings.HasPrefix(job.Name, restorePrefix) && !hasPrefixOfItsCinder(job) {
		return true
	}
	return slices.ContainsFunc(job.OwnerReferences, func(owner metav1.OwnerReference) bool {
		return owner.Kind == "Restore" && strings.HasPrefix(owner.APIVersion, projection.MariaDBDatabase.Group+"/")
	})
}

// hasPrefixOfItsCinder reports whether the operator or the plugin has named a Job after a Cinder such as restore-drill.
func hasPrefixOfItsCinder(job *batchv1.Job) bool {
	cinder := job.Labels[projection.LabelOwnerName]
	if metav1.HasLabel(job.ObjectMeta, render.LabelRunFor) {
		cinder = job.Labels[render.LabelInstance]
	}
	return strings.HasPrefix(cinder+"-", restorePrefix)
}
