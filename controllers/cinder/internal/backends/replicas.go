// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"cmp"
	"context"
	"errors"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// replicaRun applies the Deployments of one volume service or of one backup service.
type replicaRun struct {
	p       *pass.Pass
	service assembly.Service
	// frozen changes only the logins of the Deployments, and noNew creates none.
	frozen, noNew bool

	lockServer string
	// live has an entry for each possible replica, which is nil without a Deployment.
	live []*appsv1.Deployment
	// conflicts are those of the last rendered pod.
	conflicts []workload.Conflict
}

// run returns what the service waits for.
func (r *replicaRun) run(ctx context.Context) (waits podstatus.Cause, _ error) {
	replicas := r.service.FirstReplica().All()
	first, err := deployments.Assemble(ctx, r.p, r.service)
	if err != nil {
		return waits, err
	}
	r.lockServer = first.Facts.LockServer
	if err := r.read(ctx, replicas); err != nil {
		return waits, err
	}
	var messages []string
	for _, replica := range replicas {
		cause, err := r.runReplica(ctx, replica, first)
		if err != nil {
			return waits, err
		}
		if cause.Message != "" {
			waits.Kind = cmp.Or(waits.Kind, cause.Kind)
			messages = append(messages, cause.Message)
		}
	}
	waits.Message = strings.Join(messages, "; ")
	return waits, nil
}

// runReplica changes a replica, and returns what it waits for.
func (r *replicaRun) runReplica(ctx context.Context, replica render.Replica, first assembly.Service) (podstatus.Cause, error) {
	if err := r.change(ctx, replica, first); err != nil {
		if cause, terminating := deployments.AsTerminating(err); terminating {
			return cause, nil
		}
		return podstatus.Cause{}, err
	}
	live := r.live[replica.Index]
	if live == nil {
		return podstatus.Cause{}, nil
	}
	return deployments.Track(ctx, r.p, live), nil
}

func (r *replicaRun) read(ctx context.Context, replicas []render.Replica) error {
	r.live = make([]*appsv1.Deployment, len(replicas))
	for i, replica := range replicas {
		d := &appsv1.Deployment{}
		mustExist := i == 0 && r.frozen
		err := r.p.Scope.GetShared(ctx, replica.Name(), d)
		if err == nil {
			r.live[i] = d
		} else if !apierrors.IsNotFound(err) || mustExist {
			return err
		}
	}
	return nil
}

func (r *replicaRun) states(ctx context.Context) []replicaState {
	states := make([]replicaState, len(r.live))
	for i, d := range r.live {
		inCluster := i < r.service.Replicas() && r.lockServer != ""
		states[i].wanted = i == 0 || inCluster
		if d != nil {
			states[i].exists = true
			states[i].available = d.DeletionTimestamp.IsZero() && podstatus.ProgressOf(d, r.p.TargetNow()).Available
			states[i].otherLocks = workload.LockServer(d) != r.lockServer
			states[i].lost = states[i].otherLocks && deployments.Availability(ctx, r.p, d).Kind == podstatus.NodeNotReady
		}
	}
	return states
}

// change carries out the decision for a replica, and updates its entry in live. first is the assembled first replica.
func (r *replicaRun) change(ctx context.Context, replica render.Replica, first assembly.Service) (err error) {
	live := r.live[replica.Index]
	switch action := decideReplica(r.states(ctx), replica.Index); {
	case r.frozen && live == nil, r.noNew && live == nil, action == replicaLeave:
		return nil
	case r.frozen:
		r.live[replica.Index], err = deployments.RenewLogins(ctx, r.p, live, first.Render())
		return err
	case action == replicaDelete:
		r.live[replica.Index] = live.DeepCopy()
		r.live[replica.Index].DeletionTimestamp = new(metav1.NewTime(r.p.Now()))
		return stopReplica(ctx, r.p, live)
	}
	service := first
	if replica.Index > 0 {
		if service, err = deployments.Assemble(ctx, r.p, r.service.Replica(replica)); err != nil {
			return err
		}
	}
	var intent *appsv1.Deployment
	intent, r.conflicts = service.RenderWithConflicts()
	if live, err = deployments.Apply(ctx, r.p, intent); err == nil {
		r.live[replica.Index] = live
	}
	return err
}

// stopReplica deletes a Deployment in the foreground, that is after its pod. Otherwise a new Deployment could
// start a second pod with the same host name.
func stopReplica(ctx context.Context, p *pass.Pass, d *appsv1.Deployment) error {
	if !d.DeletionTimestamp.IsZero() {
		return nil
	}
	_, err := p.Scope.Delete(ctx, d, metav1.DeletePropagationForeground)
	return err
}

// stopReplicas stops the Deployments of the Cinder that match.
func stopReplicas(ctx context.Context, p *pass.Pass, match func(*appsv1.Deployment) bool) error {
	live, err := deployments.List(ctx, p)
	errs := []error{err}
	for i := range live {
		if d := &live[i]; match(d) {
			errs = append(errs, stopReplica(ctx, p, d))
		}
	}
	return errors.Join(errs...)
}

// missingReplicas checks the Deployments of some replicas.
func missingReplicas(ctx context.Context, children *readiness.Children, replicas []render.Replica) (string, error) {
	var missing []string
	for _, replica := range replicas {
		text, err := children.Missing(ctx, replica.Name(), &appsv1.Deployment{})
		if err != nil {
			return "", err
		}
		if text != "" {
			missing = append(missing, text)
		}
	}
	return strings.Join(missing, "; "), nil
}
