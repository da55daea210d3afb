// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var volumeServicesReady = readiness.Condition{
	Type: v1alpha1.ConditionVolumeServicesReady, Ready: v1alpha1.ReasonAllVolumeServicesReady,
	Waiting: v1alpha1.ReasonWaitingForVolumeServices, Message: "every volume service is available",
}

// VolumeServicesObserver checks the volume services in the status.
var VolumeServicesObserver = volumeServicesReady.Observer(missingVolumeServices)

// volumeReport collects the parts of the message of VolumeServicesReady.
type volumeReport struct {
	// unavailable describes the services that are not available.
	unavailable []string
	// finishing counts those of them whose old pod finishes its work.
	finishing int
	// inUse says why deleted backends are still attached. failed describes the failed removal Jobs.
	inUse, failed []string
	// held names the services that have no Deployment because of a check. No upgrade waits for them.
	held []string
	// keptImages describes the services that do not use the image of their backend yet.
	keptImages []string
	// detaching says what the current detach waits for, if there is one.
	detaching string
	// detached says that this pass has ended a detach.
	detached bool
}

// RunVolumeServices applies, deletes and detaches the volume services, as ConfigureBackends decided.
func (r *Reconciler) RunVolumeServices(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	var report volumeReport
	var services []v1alpha1.VolumeServiceStatus
	var nfsCauses []podstatus.Cause
	errs := []error{deleteStoppedServices(ctx, p)}
	for _, b := range p.Facts.VolumeBackends {
		i := slices.IndexFunc(p.Facts.Backends, func(config render.Backend) bool { return config.Name == b.Name })
		service := v1alpha1.VolumeServiceStatus{Backend: b.Name, Host: b.ServiceHost(), MigrationWarning: b.MigrationWarning}
		if i >= 0 {
			config := p.Facts.Backends[i]
			if config.Replicas > 1 {
				service.Replicas = *b.Spec.Replicas
			}
			missing, err := runVolumeService(ctx, p, b, config, &report)
			errs = append(errs, err)
			if missing.Message != "" {
				report.unavailable = append(report.unavailable, missing.Message)
				if missing.Kind == podstatus.Finishing {
					report.finishing++
				}
				if mountsExport(config) {
					nfsCauses = append(nfsCauses, missing)
				}
			}
		} else if p.Facts.Hold(change.BackendObject(b.Name)) != nil {
			report.held = append(report.held, fmt.Sprintf("the volume service of CinderBackend %s starts when its check has passed; UpToDate says more", b.Name))
		}
		if !b.DeletionTimestamp.IsZero() && !slices.ContainsFunc(errs, pass.EndsPass) {
			progress, err := r.continueDeletion(ctx, p, b, &report)
			service.Detaching, service.DetachingCause = progress.Message, progress.Cause
			errs = append(errs, err)
		}
		if slices.ContainsFunc(errs, pass.EndsPass) {
			return ctrl.Result{}, errors.Join(errs...)
		}
		// A deleted backend is listed also without a service: Cinder may still have volumes there.
		if i >= 0 || service.Detaching != "" {
			services = append(services, service)
		}
	}
	p.Cinder.Status.VolumeServices = services
	if err := errors.Join(append(errs, cleanUpDetachJobs(ctx, p))...); err != nil {
		return ctrl.Result{}, err
	}
	if report.finishing > 0 && report.finishing == len(report.unavailable) {
		p.SetCause(volumeServicesReady.Type, v1alpha1.CauseWorkFinishing)
	}
	report.unavailable = WithNFSDriverHint(ctx, p, report.unavailable, nfsCauses...)
	report.setCondition(p)
	if report.detaching != "" || len(report.unavailable) > 0 {
		readiness.WaitForPods(p)
	}
	return ctrl.Result{}, nil
}

// setCondition sets VolumeServicesReady. A deleted backend that still has volumes does not make the
// condition False, because its service works.
func (v *volumeReport) setCondition(p *pass.Pass) {
	typ, waiting := volumeServicesReady.Type, slices.Concat(v.unavailable, v.held)
	if v.detaching != "" {
		waiting = append([]string{v.detaching}, waiting...)
	}
	say := func(texts ...string) string { return strings.Join(slices.Concat(texts, v.inUse, v.keptImages), "; ") }
	switch {
	case len(v.failed) > 0 && len(v.unavailable) == 0:
		p.SetFalse(typ, v1alpha1.ReasonServiceRemoveJobFailed, "%s", say(v.failed...))
	case len(waiting) > 0:
		p.SetFalse(typ, volumeServicesReady.Waiting, "%s", say(append(waiting, v.failed...)...))
	case len(p.Facts.Backends) == 0 && slices.ContainsFunc(p.Backends, func(b v1alpha1.CinderBackend) bool { return b.DeletionTimestamp.IsZero() }):
		p.SetFalse(typ, v1alpha1.ReasonNoBackends, "%s", say("no volume service runs until a CinderBackend is configured; BackendsReady says why"))
	case len(p.Facts.Backends) == 0:
		p.SetFalse(typ, v1alpha1.ReasonNoBackends, "%s", say("this Cinder has no CinderBackend that can serve volumes; create one"))
	default:
		p.SetTrue(typ, volumeServicesReady.Ready, say(volumeServicesReady.Message))
	}
}

// runVolumeService applies the Deployments of a backend, and says what it waits for. An image of another
// release never starts: the assembly keeps the image of a Deployment that exists.
func runVolumeService(ctx context.Context, p *pass.Pass, b pass.Backend, config render.Backend, report *volumeReport) (podstatus.Cause, error) {
	// The lock server may come with a change that waits.
	if _, refusal := b.EffectiveReplicas(p.WantedSpec()); refusal != "" && config.Replicas == 1 {
		report.unavailable = append(report.unavailable, fmt.Sprintf("CinderBackend %s runs only one pod, because %s", b.Name, refusal))
	}
	mismatch := b.ImageMismatch(p.Cinder.Spec.OpenStackRelease)
	if mismatch != "" {
		live := &appsv1.Deployment{}
		if err := p.Scope.Get(ctx, render.VolumeName(p.Cinder.Name, b.Name), live); apierrors.IsNotFound(err) {
			return podstatus.Cause{Message: mismatch + ", so its volume service does not start; set the image of that release"}, nil
		} else if err != nil {
			return podstatus.Cause{}, err
		}
		report.keptImages = append(report.keptImages, mismatch+", so its volume service keeps the image "+workload.AppliedImage(live))
	}
	replicas := replicaRun{p: p, service: assembly.Volume(p.Cinder, p.Facts.Facts, config), frozen: p.Facts.ActionOf(b) == pass.Freeze, noNew: mismatch != ""}
	return replicas.run(ctx)
}

// deleteStoppedServices deletes the volume Deployments of stopped backends, and of those that no
// longer exist.
func deleteStoppedServices(ctx context.Context, p *pass.Pass) error {
	keep := map[string]bool{}
	for _, b := range p.Facts.VolumeBackends {
		for _, replica := range render.AllReplicas(p.Cinder.Name, b.Name) {
			keep[replica.Name()] = p.Facts.ActionOf(b) != pass.Stop
		}
	}
	live, err := deployments.ListVolumeServices(ctx, p)
	errs := []error{err}
	for i := range live {
		if !keep[live[i].Name] {
			errs = append(errs, stopReplica(ctx, p, &live[i]))
		}
	}
	return errors.Join(errs...)
}

func missingVolumeServices(ctx context.Context, children *readiness.Children) (string, error) {
	cr := children.Cinder
	if c := meta.FindStatusCondition(cr.Status.Conditions, volumeServicesReady.Type); len(cr.Status.VolumeServices) == 0 && c.Status != metav1.ConditionTrue {
		return c.Message, nil // nothing shows that the wait has ended
	}
	var missing []string
	for _, v := range cr.Status.VolumeServices {
		text, err := missingReplicas(ctx, children, render.Replicas(cr.Name, v.Backend, int(v.Replicas)))
		switch {
		case err != nil:
			return "", err
		case text != "" && v.Detaching != "":
			// The detach may have stopped the service on purpose.
			missing = append(missing, fmt.Sprintf("Deployment %s is not available, and CinderBackend %s is being deleted: %s", render.VolumeName(cr.Name, v.Backend), v.Backend, v.Detaching))
		case text != "":
			missing = append(missing, text)
		}
	}
	return strings.Join(missing, "; "), nil
}
