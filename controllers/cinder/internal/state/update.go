// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

// Conditions are the types of the conditions that come from the report.
var Conditions = []string{v1alpha1.ConditionServicesUp, v1alpha1.ConditionVolumesHealthy, v1alpha1.ConditionUpgradeable, v1alpha1.ConditionNotificationsReady}

// Update writes status.services, status.corrections, status.memoryKills and the Conditions. It reads only from memory while
// the reporter works. If a read fails, the status stays as it is: the steps report the same failure.
func (r *Steps) Update(ctx context.Context, p *pass.Pass) {
	cr := p.Cinder
	secrets := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionSecretsReady)
	switch {
	case cr.Status.InstalledRelease == "":
	case secrets != nil && secrets.Reason == v1alpha1.ReasonTargetClusterUnavailable:
		r.Reports.Forget(client.ObjectKeyFromObject(cr))
		replaceState(p, v1alpha1.ServiceUnknown, v1alpha1.ReasonTargetClusterUnavailable, "the cluster of the services is unavailable; SecretsReady says why")
	case cr.Status.Stop != nil:
		if cr.Status.Stop.StoppedAt == nil && p.Scope != nil {
			pass.LogUnread(ctx, r.update(ctx, p)) // the stop needs the reports
		} else {
			r.Reports.Forget(client.ObjectKeyFromObject(cr))
		}
		replaceState(p, v1alpha1.ServiceStopped, v1alpha1.ReasonStopped, "this waits for the start of the Cinder; Ready says more")
	case p.Scope != nil:
		pass.LogUnread(ctx, r.update(ctx, p))
	}
	r.updateMemoryKills(ctx, p)
	if cr.Spec.Notifications == nil {
		meta.RemoveStatusCondition(p.Conditions(), v1alpha1.ConditionNotificationsReady)
	}
	if !cr.Spec.ReporterEnabled() {
		for _, typ := range Conditions {
			meta.RemoveStatusCondition(p.Conditions(), typ)
		}
	}
}

// replaceState removes all that came from a report.
func replaceState(p *pass.Pass, state v1alpha1.ServiceState, reason, message string) {
	status := &p.Cinder.Status
	for i, s := range status.Services {
		status.Services[i] = v1alpha1.ServiceStatus{Type: s.Type, Backend: s.Backend, State: state}
	}
	status.Corrections = nil
	for _, typ := range Conditions {
		p.SetUnknown(typ, reason, message)
	}
}

func (r *Steps) update(ctx context.Context, p *pass.Pass) error {
	cr := p.Cinder
	all, err := deployments.List(ctx, p)
	if err != nil {
		return err
	}
	byName := map[string]*appsv1.Deployment{}
	for i := range all {
		byName[all[i].Name] = &all[i]
	}
	backends := cr.Status.VolumeServices
	if len(backends) == 0 && !isKnown(meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionVolumeServicesReady)) {
		// On a rebuilt hub, the status has no backends until a pass reaches their step.
		if !p.Reported(v1alpha1.ConditionBackendsReady) || p.Facts.BackendsUnknown {
			return nil
		}
		for _, b := range p.Facts.VolumeBackends {
			backends = append(backends, v1alpha1.VolumeServiceStatus{Backend: b.Name, Host: b.ServiceHost()})
		}
	}
	v := view{cinder: cr.Name, namespace: cr.Namespace, now: p.Now(), services: servicesOf(cr, backends, byName), apiReady: hasReadyPod(byName[cr.Name])}
	reporter := byName[render.ReporterName(cr.Name)]
	v.lostNodes = describeLostNodes(ctx, p, reporter)
	if reporter != nil {
		deployments.Availability(ctx, p, reporter) // notes a kill for memory, also if the pod is back before the next fetch
	}
	v.hasLockServer = cr.Spec.Coordination != nil
	pending, err := r.addReport(ctx, p, &v, reporter)
	if err != nil {
		return err
	}
	statuses := make([]v1alpha1.ServiceStatus, len(v.services))
	for i, s := range v.services {
		was := cr.Status.ServiceOf(s.typ, s.backend)
		statuses[i] = v1alpha1.ServiceStatus{Type: s.typ, Backend: s.backend, State: v.state(s), Capacity: v.capacity(s, was.Capacity), Volumes: v.volumes(s, was.Volumes)}
		if pending && s.ready && !slices.Contains([]v1alpha1.ServiceState{"", v1alpha1.ServiceNotReady, v1alpha1.ServiceStopped, v1alpha1.ServiceUnknown}, was.State) {
			statuses[i] = was
		}
	}
	cr.Status.Services, cr.Status.Corrections = statuses, v.corrections(cr.Status.Corrections, pending)
	conditions := []metav1.Condition{v.servicesUp(), v.volumesHealthy(), v.upgradeable()}
	if cr.Spec.Notifications != nil {
		problem, err := r.usageAuditProblem(ctx, p)
		if err != nil {
			return err
		}
		conditions = append(conditions, v.notificationsReady(problem))
	}
	for _, c := range conditions {
		if pending && c.Status == metav1.ConditionUnknown {
			if meta.FindStatusCondition(*p.Conditions(), c.Type) != nil {
				// A restart of the operator must not change the status.
				continue
			}
			c.Reason = v1alpha1.ReasonPending
		}
		pipeline.SetCondition(p.Conditions(), cr.Generation, c.Type, c.Status, c.Reason, c.Message)
	}
	return nil
}

// addReport adds the last report to the view, and what to say of a part that is too old. pending says that
// a fetch runs, whose end starts another pass. reporter is nil if its Deployment does not exist.
func (r *Steps) addReport(ctx context.Context, p *pass.Pass, v *view, reporter *appsv1.Deployment) (pending bool, _ error) {
	name := fmt.Sprintf("Deployment %s/%s on %s", p.Cinder.TargetNamespace(), render.ReporterName(p.Cinder.Name), p.Target)
	token, err := p.Scope.ReadDigest(ctx, []byte(render.ReportTokenText))
	if client.IgnoreNotFound(err) != nil {
		return false, err
	}
	v.report = &report.Report{}
	if reporter == nil || token == "" || !p.Cinder.Spec.ReporterEnabled() {
		r.Reports.Forget(client.ObjectKeyFromObject(p.Cinder))
		v.problem = func() string {
			return cmp.Or(r.reporterError, name+" does not exist; the operator creates it after the Deployments of the services")
		}
		return false, nil
	}
	available := 0
	for _, s := range append(slices.Clone(v.services), service{ready: hasReadyPod(reporter)}) {
		if s.ready {
			available++
		}
	}
	fetched := r.Reports.Current(p, token, available)
	if fetched == nil {
		v.problem = func() string { return "the hub has not fetched a report yet" }
		return true, nil
	}
	v.report, v.reporter = cmp.Or(fetched.Report, v.report), name
	if fetched.Problem != "" {
		v.problem = sync.OnceValue(func() string {
			return cmp.Or(r.reporterError, deployments.Availability(ctx, p, reporter).Message, fetched.Problem+"; look at the pod of "+name)
		})
	}
	return false, nil
}

// servicesOf returns the services that the Cinder should run.
func servicesOf(cr *v1alpha1.Cinder, backends []v1alpha1.VolumeServiceStatus, byName map[string]*appsv1.Deployment) []service {
	scheduler := newService(cr, v1alpha1.ServiceScheduler, "", nil)
	scheduler.ready = hasReadyPod(byName[render.SchedulerName(cr.Name)])
	services := []service{scheduler}
	add := func(typ v1alpha1.ServiceType, backend string, detaching bool) {
		s := newService(cr, typ, backend, backends)
		s.ready = slices.ContainsFunc(s.firstReplica(cr.Name).All(), func(r render.Replica) bool { return hasReadyPod(byName[r.Name()]) })
		s.detaching = detaching
		services = append(services, s)
	}
	for _, b := range backends {
		add(v1alpha1.ServiceVolume, b.Backend, b.Detaching != "")
	}
	hasBackup := len(cr.Status.BackupServices) > 0 || byName[render.BackupName(cr.Name)] != nil
	if c := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionBackupServiceReady); isKnown(c) {
		hasBackup = c.Reason != v1alpha1.ReasonBackupNotConfigured
	}
	if hasBackup {
		for _, b := range cr.Status.EffectiveBackupServices() {
			add(v1alpha1.ServiceBackup, b.ServiceBackend(), false)
		}
	}
	return services
}

func isKnown(c *metav1.Condition) bool { return c != nil && c.Status != metav1.ConditionUnknown }

func hasReadyPod(d *appsv1.Deployment) bool {
	return d != nil && d.DeletionTimestamp.IsZero() && d.Status.AvailableReplicas > 0
}
