// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package livepods

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// maxPodsRead and maxEventsRead limit the lists for one workload.
const (
	maxPodsRead   = 50
	maxEventsRead = 50
)

// ListRaw lists pods from the API server: a read through the cache would start an informer for all
// pods of the cluster. Their messages can contain credentials. It notes their kills for memory in the facts.
func ListRaw(ctx context.Context, p *pass.Pass, labels map[string]string, without ...func(corev1.Pod) bool) ([]corev1.Pod, error) {
	var list corev1.PodList
	err := p.Target.APIReader().List(ctx, &list,
		client.InNamespace(p.Cinder.TargetNamespace()), client.MatchingLabels(labels), client.Limit(maxPodsRead))
	if err != nil {
		return nil, fmt.Errorf("list pods of %s/%s on %s: %w", p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, err)
	}
	for _, isForeign := range without {
		list.Items = slices.DeleteFunc(list.Items, isForeign)
	}
	p.Facts.MemoryKills = slices.Concat(p.Facts.MemoryKills, memoryKills(p, list.Items))
	return list.Items, nil
}

// List is ListRaw without the credentials in the messages. Package podstatus cuts them, perhaps inside a credential.
func List(ctx context.Context, p *pass.Pass, labels map[string]string, without ...func(corev1.Pod) bool) ([]corev1.Pod, error) {
	pods, err := ListRaw(ctx, p, labels, without...)
	if err != nil {
		return nil, err
	}
	hide, err := p.Redactor(ctx)
	if err != nil {
		return nil, err
	}
	for i := range pods {
		hide.Pod(&pods[i])
	}
	return pods, nil
}

// OfDeployment is List for the pods of a Deployment, without those of another workload that has the same labels.
func OfDeployment(ctx context.Context, p *pass.Pass, name string, selector map[string]string) ([]corev1.Pod, error) {
	return List(ctx, p, selector, func(pod corev1.Pod) bool { return !podstatus.BelongsTo(&pod, name) })
}

// Events lists the events of one object, without the credentials in their messages. It selects
// by UID, to skip those of an earlier object of the same name.
func Events(ctx context.Context, p *pass.Pass, about types.UID) ([]corev1.Event, error) {
	var list corev1.EventList
	err := p.Target.APIReader().List(ctx, &list, client.InNamespace(p.Cinder.TargetNamespace()),
		client.MatchingFields{"involvedObject.uid": string(about)}, client.Limit(maxEventsRead))
	if err != nil {
		return nil, fmt.Errorf("list events in %s on %s: %w", p.Cinder.TargetNamespace(), p.Target, err)
	}
	hide, err := p.Redactor(ctx)
	if err != nil {
		return nil, err
	}
	for i := range list.Items {
		list.Items[i].Message = hide.Text(list.Items[i].Message)
	}
	return list.Items, nil
}

// Explain says why the pods of a workload do not run. If their events cannot be read, the cause only
// lacks that detail.
func Explain(ctx context.Context, p *pass.Pass, pods []corev1.Pod, oneAtATime bool) podstatus.Cause {
	var err error
	cause := podstatus.Explain(pods, oneAtATime, p.TargetNow(), func(pod *corev1.Pod) (events []corev1.Event) {
		if err == nil {
			events, err = Events(ctx, p, pod.UID)
			pass.LogUnread(ctx, err)
		}
		return events
	})
	if kills := memoryKills(p, pods); cause.Kind == podstatus.OutOfMemory && len(kills) > 0 {
		if limit, known := MemoryLimitOf(ctx, p, kills[0].Component); known {
			cause.Message += "; raise " + limit.Field
		}
	}
	return cause
}

// Redact returns a text from a pod on one line, without credentials. Use it for a text that is kept for later passes,
// in which the Secrets may have other values. Unlike the write of the status, it fails if it cannot read them.
func Redact(ctx context.Context, p *pass.Pass, text string) (string, error) {
	if text == "" {
		return "", nil
	}
	redactor, err := p.Redactor(ctx)
	if err != nil {
		return "", err
	}
	return strings.Join(strings.Fields(redactor.Text(text)), " "), nil
}
