// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package stop

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// fieldManager owns the number of replicas and the suspension, until the steps apply them again.
const fieldManager = "cinder-operator-stop"

// Run does the next step of a stop, and shows it in the status. last is the last report, or nil.
func Run(ctx context.Context, p *pass.Pass, last *report.Report) error {
	status := &p.Cinder.Status
	status.Stop = cmp.Or(status.Stop, &v1alpha1.StopStatus{})
	job, jobErr := stopJobs(ctx, p)
	service, err := stopServices(ctx, p, last)
	if err := errors.Join(jobErr, err); err != nil {
		setConditions(p, v1alpha1.ReasonStopping, "this Cinder is stopping")
		return fmt.Errorf("stop Cinder %s/%s: %w", p.Cinder.Namespace, p.Cinder.Name, err)
	}
	if waitsFor := cmp.Or(service, job); waitsFor != "" {
		setConditions(p, v1alpha1.ReasonStopping, "this Cinder is stopping: "+waitsFor)
		// Pods and running work have no watch.
		p.PollAfter(p.Intervals.PodReadDelay)
		return nil
	}
	status.Stop.StoppedAt = cmp.Or(status.Stop.StoppedAt, statusTime(p.Now()))
	setConditions(p, v1alpha1.ReasonStopped, fmt.Sprintf(
		"this Cinder is stopped: no service and no Job runs on %s; to start it, remove spec.stopped, or run: kubectl cinder start %s -n %s",
		p.Target, p.Cinder.Name, p.Cinder.Namespace))
	p.PollAfter(p.Intervals.Resync)
	return nil
}

func statusTime(t time.Time) *metav1.Time { return new(metav1.NewTime(t.Truncate(time.Second))) }

// setConditions gives Ready its reason through SecretsReady, which is its first part.
func setConditions(p *pass.Pass, reason, message string) {
	p.SetUnknown(v1alpha1.ConditionSecretsReady, reason, message)
	p.SetUnknown(v1alpha1.ConditionDatabaseReady, reason, "the operator checks the schema when this Cinder starts")
	for _, typ := range []string{
		v1alpha1.ConditionSchedulerReady, v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady,
		v1alpha1.ConditionDeploymentReady, v1alpha1.ConditionCinderAPIReady, v1alpha1.ConditionDBPurgeReady,
	} {
		// Leave a condition that has no result yet. On a rebuilt hub, it tells the steps that backends may still be missing.
		if p.HadResult(typ) && !p.HadReason(typ, v1alpha1.ReasonBackupNotConfigured) {
			p.SetFalse(typ, reason, "this waits for the start of the Cinder; Ready says more")
		}
	}
}

// The stages of a stop. A backup needs the volume service until its end, and the reporter shows the running work.
const (
	stageAPI = iota
	stageClients
	stageVolumes
	stageReporter
)

func stageOf(d *appsv1.Deployment) int {
	switch component := d.Labels[render.LabelComponent]; {
	case component == render.ComponentAPI:
		return stageAPI
	case component == render.ComponentReporter:
		return stageReporter
	case strings.HasPrefix(component, "volume"):
		return stageVolumes
	}
	return stageClients
}

// stopServices returns what it waits for, or an empty string if no pod is left.
func stopServices(ctx context.Context, p *pass.Pass, last *report.Report) (string, error) {
	all, err := deployments.List(ctx, p)
	if err != nil {
		return "", err
	}
	stages := make([][]*appsv1.Deployment, stageReporter+1)
	for i := range all {
		stage := stageOf(&all[i])
		stages[stage] = append(stages[stage], &all[i])
	}
	stop := p.Cinder.Status.Stop
	switch waitsFor, err := scaleToZero(ctx, p, stages[stageAPI]); {
	case err != nil:
		return "", err
	case waitsFor != "":
		*stop = v1alpha1.StopStatus{}
		return waitsFor, nil
	}
	stop.APIStoppedAt = cmp.Or(stop.APIStoppedAt, statusTime(p.Now()))
	if slices.ContainsFunc(stages[stageClients], wantsPods) {
		if work := waitForWork(&p.Cinder.Spec, stop, last, p.Now()); work != "" {
			return work, nil
		}
	}
	for _, stage := range stages[stageClients:] {
		if waitsFor, err := scaleToZero(ctx, p, stage); err != nil || waitsFor != "" {
			return waitsFor, err
		}
	}
	return "", nil
}

func wantsPods(d *appsv1.Deployment) bool { return ptr.Deref(d.Spec.Replicas, 1) > 0 }

// scaleToZero returns a message about the first Deployment that may still have a pod.
func scaleToZero(ctx context.Context, p *pass.Pass, stage []*appsv1.Deployment) (waitsFor string, _ error) {
	for _, d := range stage {
		if wantsPods(d) {
			if err := patch(ctx, p, d.DeepCopy(), `{"replicas":0}`); err != nil {
				return "", err
			}
		}
	}
	for _, d := range stage {
		// The status does not count terminating pods, which can still write.
		pods, err := livepods.OfDeployment(ctx, p, d.Name, d.Spec.Selector.MatchLabels)
		if err != nil {
			return "", err
		}
		pods = slices.DeleteFunc(pods, func(pod corev1.Pod) bool {
			return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
		})
		scaledDown := !wantsPods(d) && podstatus.Observed(d) && d.Status.Replicas == 0
		if !scaledDown || len(pods) > 0 {
			return podstatus.TerminatingPod(pods, p.TargetNow()).After("Deployment " + d.Name + " still has pods").Message, nil
		}
	}
	return "", nil
}

// patch changes the spec of a child, unless another object has taken its name.
func patch(ctx context.Context, p *pass.Pass, child client.Object, spec string) error {
	text := fmt.Appendf(nil, `{"metadata":{"uid":%q},"spec":%s}`, child.GetUID(), spec)
	err := p.Target.Client().Patch(ctx, child, client.RawPatch(types.MergePatchType, text), client.FieldOwner(fieldManager))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("patch %s %s on %s: %w", pass.KindOf(child), client.ObjectKeyFromObject(child), p.Target, err)
	}
	return nil
}
