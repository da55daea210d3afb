// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/redact"
	"c5c3.io/cinder-operator/projection"
)

// Env is what all passes of a process share.
type Env struct {
	// Hub reads the cache of the hub. HubReader reads its API server.
	Hub       client.Client
	HubReader client.Reader
	Recorder  events.EventRecorder
	Intervals Intervals
	Now       func() time.Time
	// JobFailures caches why Jobs failed, by UID, because pods and events are deleted before the Job.
	JobFailures *lru.Cache
}

// Intervals are the requeue intervals. Package cinder describes them, and has their defaults.
type Intervals struct {
	NextPass, DeploymentPolling, SecretPolling, DatabaseWait, UpgradeWait, HealthCheck, BackendUsage, HealthCheckTTL, Resync, PodReadDelay, CheckWait time.Duration
}

// Pass is the state of one reconcile of one Cinder.
type Pass struct {
	*Env
	// Cinder is the working copy, and Backends and BackupBackends are its backends, sorted by name. The steps
	// get copies with the specs of the plan; see package applied.
	Cinder         *v1alpha1.Cinder
	Backends       []v1alpha1.CinderBackend
	BackupBackends []v1alpha1.CinderBackupBackend
	// Next are the specs for which the schema is migrated, while the services keep their former ones. Otherwise it is nil.
	Next *change.Specs
	// Keep returns the live Deployment of a service if its pods must not get the template of intent yet, and
	// otherwise nil. Its template may have new logins.
	Keep func(ctx context.Context, intent *appsv1.Deployment) (*appsv1.Deployment, error)
	// Target is the cluster of the children, and Scope applies and deletes them there.
	Target clusters.Target
	Scope  *projection.Scope
	Facts  Facts
	// Stored are the conditions at the start of the pass.
	Stored []metav1.Condition
	// Redact removes credentials and control characters from a message. The status and the events pass it when they
	// are written, so a step does not call it.
	Redact func(message string) string

	// fromHub is the Cinder with the spec of the hub, between UseSpec and RestoreSpec.
	fromHub *v1alpha1.Cinder
	events  *eventBuffer
	// reported has the types of the conditions that this pass has set, and causes their causes.
	reported, causes *sync.Map
	// keyedDigests maps the plain SHA-256 of each credential to its keyed digest. See SameCredential.
	keyedDigests *sync.Map
	// forbiddenCleanups has the error of each Cleanup that the cluster has forbidden.
	forbiddenCleanups *sync.Map
	// requeue is the shortest requeue interval that a step asked for; zero for none.
	requeue time.Duration
}

// NewPass starts a pass over a Cinder.
func (e *Env) NewPass(cr *v1alpha1.Cinder, target clusters.Target) *Pass {
	return &Pass{
		Env: e, Cinder: cr, Target: target, Stored: slices.Clone(cr.Status.Conditions), Redact: redact.New(nil).Message,
		Facts:  Facts{Actions: map[string]Action{}},
		events: &eventBuffer{}, reported: &sync.Map{}, causes: &sync.Map{}, keyedDigests: &sync.Map{}, forbiddenCleanups: &sync.Map{},
		Keep: func(context.Context, *appsv1.Deployment) (*appsv1.Deployment, error) { return nil, nil },
	}
}

// UseSpec gives the steps a copy of the Cinder with this spec.
func (p *Pass) UseSpec(spec v1alpha1.CinderSpec) {
	p.fromHub = p.Cinder
	p.Cinder = &v1alpha1.Cinder{TypeMeta: p.fromHub.TypeMeta, ObjectMeta: p.fromHub.ObjectMeta, Spec: spec, Status: p.fromHub.Status}
}

// With returns a copy of the pass that has other specs. Its status and its facts do not return to p.
func (p *Pass) With(specs change.Specs) *Pass {
	other, objects := *p, specs.Objects(p.Cinder)
	other.Cinder, other.Backends, other.BackupBackends = objects.Cinder, objects.Backends, objects.BackupBackends
	other.Cinder.TypeMeta, other.fromHub = p.Cinder.TypeMeta, cmp.Or(p.fromHub, p.Cinder)
	return &other
}

// TakeOver takes the metadata, the status and the next poll from a result of With.
func (p *Pass) TakeOver(other *Pass) {
	p.Cinder.ObjectMeta, p.Cinder.Status, p.requeue = other.Cinder.ObjectMeta, other.Cinder.Status, other.requeue
}

// WantedSpec returns the spec on the hub, also while its change waits.
func (p *Pass) WantedSpec() *v1alpha1.CinderSpec { return &cmp.Or(p.fromHub, p.Cinder).Spec }

// RestoreSpec returns to the Cinder from the hub, which takes over the metadata and the status of the copy.
func (p *Pass) RestoreSpec() {
	if p.fromHub != nil {
		p.fromHub.ObjectMeta, p.fromHub.Status = p.Cinder.ObjectMeta, p.Cinder.Status
		p.Cinder, p.fromHub = p.fromHub, nil
	}
}

// Object implements pipeline.Pass.
func (p *Pass) Object() client.Object { return p.Cinder }

// Conditions implements pipeline.Pass.
func (p *Pass) Conditions() *[]metav1.Condition { return &p.Cinder.Status.Conditions }

// RequeueAfter implements pipeline.Pass.
func (p *Pass) RequeueAfter() time.Duration { return p.requeue }

// PollAfter asks for another pass after d without ending this one. Use it if the next steps do
// not depend on what the caller waits for.
func (p *Pass) PollAfter(d time.Duration) {
	if p.requeue == 0 || d < p.requeue {
		p.requeue = d
	}
}

// Fork implements pipeline.Pass. The copies share the target, the scope, the event buffer and the
// set of reported conditions, which are safe for concurrent use. The parallel steps only read the
// facts.
func (p *Pass) Fork() *Pass {
	fork := *p
	fork.Cinder = p.Cinder.DeepCopy()
	return &fork
}

// InRollingUpdate reports whether the upgrade is in the phase in which the workloads change to the new
// release.
func (p *Pass) InRollingUpdate() bool {
	return p.Cinder.Status.UpgradePhase == v1alpha1.UpgradePhaseRollingUpdate
}

// StaleError says that the pass ran over a stale copy. Nothing failed: run the pass again.
type StaleError struct{ Err error }

func (e *StaleError) Error() string { return e.Err.Error() }
func (e *StaleError) Unwrap() error { return e.Err }

// IsStale reports whether an error only means that a copy was stale.
func IsStale(err error) bool {
	_, stale := errors.AsType[*StaleError](err)
	return stale
}

// EndsPass reports whether an error concerns the whole pass: the cluster is unavailable, or the
// copy of the Cinder is stale. After such an error, a step must not continue with its other
// children.
func EndsPass(err error) bool {
	_, unavailable := clusters.AsUnavailable(err)
	return unavailable || IsStale(err)
}

// LogUnread logs a failed read whose result would only have added a detail to a message.
func LogUnread(ctx context.Context, err error) {
	if err != nil {
		log.FromContext(ctx).V(1).Info("A message lacks its details", "cause", err.Error())
	}
}

// Specs returns the Cinder with its backends, as the steps get them.
func (p *Pass) Specs() admission.Specs {
	return admission.Specs{Cinder: p.Cinder, Backends: p.Backends, BackupBackends: p.BackupBackends}
}
