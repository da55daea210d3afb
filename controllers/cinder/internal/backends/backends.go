// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

// Reconciler has the steps of this package.
type Reconciler struct {
	removalMetrics *jobs.Metrics
}

// New returns the steps, and registers their metrics.
func New(reg prometheus.Registerer) (*Reconciler, error) {
	m, err := jobs.NewMetrics(reg, "service_remove", "removals of detached backends from the service registry")
	return &Reconciler{m}, err
}

// Forget deletes the metrics of a Cinder.
func (r *Reconciler) Forget(cinder types.NamespacedName) { r.removalMetrics.Forget(cinder) }

// ConfigureBackends renders the configuration of every backend into a Secret of its own, and decides
// what happens to its volume service. It ends the pass only on a rebuilt hub: without storage, a
// Cinder still serves its API.
func (r *Reconciler) ConfigureBackends(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	const typ = v1alpha1.ConditionBackendsReady
	p.Facts.BackendsUnknown = true
	list := p.Backends
	if missing, err := servicesWithoutBackend(ctx, p); err != nil {
		return ctrl.Result{}, err
	} else if missing != "" {
		p.SetFalse(typ, v1alpha1.ReasonWaitingForBackends, "%s", missing)
		return ctrl.Result{RequeueAfter: p.Intervals.SecretPolling}, nil
	}

	taken, err := takenHosts(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	var waiting []string
	var errs []error
	keepSecrets, keepWarnings := map[string]bool{}, map[string]bool{}
	for i := range list {
		b := &list[i]
		if taken[b.Name] != "" && !b.DeletionTimestamp.IsZero() {
			// A detach would disable and remove the service of the other backend.
			errs = append(errs, p.ReleaseBackend(ctx, b))
			continue
		}
		s, err := volumeService(ctx, p, b, taken[b.Name])
		if err != nil {
			return ctrl.Result{}, err
		}
		if s.settle(ctx, p) {
			p.Facts.Backends = append(p.Facts.Backends, assembly.WithOverrides(s.config, p.Cinder, b))
		}
		p.Facts.VolumeBackends = append(p.Facts.VolumeBackends, pass.Backend{CinderBackend: b, InUse: s.state.count == jobFoundVolumes || s.state.removal == jobFoundVolumes})
		errs = append(errs, s.err)
		action := p.Facts.Actions[s.object]
		keepSecrets[s.Base] = action != pass.Stop || s.state.deleted || s.state.config != configInvalid
		mayStillBeSkipped := s.state.config == configUnknown && action != pass.Detach
		keepWarnings[b.Name] = s.skipped || mayStillBeSkipped
		if message := s.waitingMessage(action); message != "" {
			waiting = append(waiting, message)
		}
	}
	p.Facts.BackendsUnknown = false
	addDestinations(p)
	p.KeepWarnings(v1alpha1.EventCinderBackendSkipped, func(name string) bool { return keepWarnings[name] })
	shared, err := sharing.ReportExports(ctx, p)
	if err := errors.Join(append(errs, err, sweepSecretRevisions(ctx, p, render.BackendBase(p.Cinder.Name, ""), keepSecrets))...); err != nil {
		return ctrl.Result{}, err
	}

	switch {
	case len(waiting) > 0:
		p.SetFalse(typ, v1alpha1.ReasonWaitingForBackends, "waiting for CinderBackends: %s", strings.Join(waiting, ", "))
	case len(p.Facts.Backends) == 0 && len(p.Facts.Held) == 0:
		p.SetTrue(typ, v1alpha1.ReasonNoBackends, "no CinderBackend is attached")
	case p.Facts.AnyStorage(pass.Freeze) && p.HadResult(typ) && len(p.Facts.Held) == 0:
		// A read failed: keep the last status.
	default:
		p.SetTrue(typ, v1alpha1.ReasonAllBackendsProjected, pass.WithNote(pass.WithNote("every attached CinderBackend is configured", shared), NFSPolicyNote(ctx, p)))
	}
	return ctrl.Result{}, nil
}

// volumeService inspects the service of a backend. refusal says why its spec must not run, although it can be rendered.
func volumeService(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend, refusal string) (*service, error) {
	s := &service{
		Storage: assembly.VolumeStorage(p.Cinder, b), object: change.BackendObject(b.Name),
		deployment: render.VolumeName(p.Cinder.Name, b.Name), section: b.EffectiveNames().Section,
	}
	if !b.DeletionTimestamp.IsZero() {
		count, removal, err := detachJobs(ctx, p, b)
		s.state = serviceState{deleted: true, detachWithVolumes: detachWithVolumes(b), count: stateOf(count), removal: stateOf(removal)}
		if err != nil || decide(s.state) == pass.Detach {
			return s, err
		}
	}
	if b.Spec.HostAccess() != nil {
		refusal = cmp.Or(refusal, p.Facts.HostAccessRefusal)
	}
	var credentials credentialState
	credentials, s.problem = servedCredentials(b.Name, b.Status.Conditions, p.Facts.EarlierBackends)
	if refusal != "" {
		s.skip(p, refusal)
		credentials, s.refused = credentialsWaiting, true
	} else if err := b.DecodeErrors.Spec(); err != nil {
		s.skip(p, err.Error())
		credentials = credentialsUnknown // a rendered Deployment would get a default instead of the value
	}
	err := s.inspect(ctx, p, credentials)
	return s, err
}

// waitingMessage describes the backend in the condition BackendsReady; empty if it is no problem.
func (s *service) waitingMessage(action pass.Action) string {
	message := fmt.Sprintf("%s (%s)", s.Name, s.problem)
	switch {
	case s.state.config == configHeld, action == pass.Serve, action == pass.Detach, action == pass.Freeze && s.state.config == configUnknown && !s.skipped:
		return ""
	case action == pass.KeepConfig, action == pass.Freeze:
		return message + " and keeps its last configuration"
	case s.state.mounted == mountedRefused:
		return message + "; its volume service is stopped, because its last configuration is invalid too"
	}
	return message
}
