// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// reconcileBackends renders the configuration of every attached backend with usable credentials
// into a Secret of its own, and deletes the Secrets of other backends. It ends the pass only on a
// rebuilt hub, see hub_rebuild.go: without storage, a Cinder still serves its API. A backend that
// fails keeps its last configuration and does not stop the others.
func (r *Reconciler) reconcileBackends(ctx context.Context, p *Pass) (ctrl.Result, error) {
	p.satellitesUnknown = true
	backends, deleted, err := r.listBackends(ctx, p.Cinder)
	if err != nil {
		return ctrl.Result{}, err
	}
	missing, err := p.servicesWithoutBackend(ctx, slices.Concat(backends, deleted))
	if err != nil {
		return ctrl.Result{}, err
	}
	if missing != "" {
		p.setFalse(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonWaitingForBackends, "%s", missing)
		return ctrl.Result{RequeueAfter: r.Intervals.SecretPolling}, nil
	}
	p.Facts.FrozenBackends, p.Facts.RejectedBackends = map[string]bool{}, map[string]bool{}
	p.Facts.HeldBackends = p.Facts.FrozenBackends
	if p.Facts.InUse, p.Facts.Detaching, err = p.splitDeletedBackends(ctx, deleted); err != nil {
		return ctrl.Result{}, err
	}
	backends = sortedByName(append(backends, p.Facts.InUse...), func(b *v1alpha1.CinderBackend) string { return b.Name })
	var waiting, unheld []string
	var errs []error
	for i := range backends {
		b := &backends[i]
		state, why := credentialStateOf(b.Status.Conditions)
		if state == credentialsReady {
			fault, err := r.applyBackendSecret(ctx, p, b)
			if endsPass(err) {
				return ctrl.Result{}, err
			}
			if err != nil {
				errs = append(errs, fmt.Errorf("CinderBackend %s: %w", b.Name, err))
				state = credentialsUnknown
			}
			why = fault
		}
		goesOn := ""
		if state != credentialsUnknown && why != "" {
			// The backend may have volumes, so its service keeps the last configuration and follows
			// upgrades.
			kept, err := r.keepMountedSecret(ctx, p, b)
			if err != nil {
				return ctrl.Result{}, err
			}
			switch {
			case kept:
				goesOn = " and keeps its last configuration"
			case p.Facts.RejectedBackends[b.Name]:
				goesOn = "; its volume service is stopped, as its last configuration is refused as well"
			}
		}
		switch {
		case state == credentialsReady && why != "":
			waiting = append(waiting, skippedMessage(b.Name, why)+goesOn)
		case state == credentialsUnknown:
			held, err := r.freezeBackend(ctx, p, b)
			if err != nil {
				return ctrl.Result{}, err
			}
			if !held {
				unheld = append(unheld, b.Name)
				waiting = append(waiting, fmt.Sprintf("%s (%s)", b.Name, why))
			}
		case state == credentialsWaiting:
			waiting = append(waiting, fmt.Sprintf("%s (%s)%s", b.Name, why, goesOn))
		}
	}
	p.satellitesUnknown = false
	errs = append(errs, r.sweepBackendSecrets(ctx, p, unheld))
	if err := errors.Join(errs...); err != nil {
		return ctrl.Result{}, err
	}
	r.setBackendsReady(p, len(backends), waiting)
	return ctrl.Result{}, nil
}

// listBackends returns the volume backends of a Cinder by name: the attached ones, and those that
// are being deleted and have our finalizer. Without our finalizer, a deleted backend is already
// detached.
func (r *Reconciler) listBackends(ctx context.Context, cr *v1alpha1.Cinder) (attached, deleted []v1alpha1.CinderBackend, err error) {
	var list v1alpha1.CinderBackendList
	if err := r.hub.List(ctx, &list, client.InNamespace(cr.Namespace), client.MatchingFields{IndexCinderRef: cr.Name}); err != nil {
		return nil, nil, fmt.Errorf("list the CinderBackends of Cinder %s/%s: %w", cr.Namespace, cr.Name, err)
	}
	for _, b := range sortedByName(list.Items, func(b *v1alpha1.CinderBackend) string { return b.Name }) {
		switch {
		case b.DeletionTimestamp.IsZero():
			attached = append(attached, b)
		case controllerutil.ContainsFinalizer(&b, v1alpha1.FinalizerServiceRemove):
			deleted = append(deleted, b)
		}
	}
	return attached, deleted, nil
}

// applyBackendSecret renders the configuration of one backend and applies its Secret. It returns a
// fault of the backend as text, because such a fault must not stop the other backends.
func (r *Reconciler) applyBackendSecret(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend) (fault string, err error) {
	var pool *v1alpha1.RBDPoolSpec
	if b.Spec.Type == v1alpha1.CinderBackendTypeRBD && b.Spec.RBD != nil {
		pool = &b.Spec.RBD.RBDPoolSpec
	}
	key, fault, err := cephKey(ctx, p, pool)
	if err != nil {
		return "", err
	}
	var files map[string]string
	if fault == "" {
		files, fault = renderFault(conf.Backend(p.Cinder, b, key))
	}
	if fault != "" {
		r.warnSkipped(p, v1alpha1.ConditionBackendsReady, EventCinderBackendSkipped, v1alpha1.KindCinderBackend, b.Name, fault)
		return fault, nil
	}
	base := render.BackendBase(p.Cinder.Name, b.Name)
	name, err := applyRevision(ctx, p, base, derivedSecret(p.Cinder, base, secretData(files)))
	if err != nil {
		return "", err
	}
	p.Facts.Backends = append(p.Facts.Backends, render.NewBackend(b, name, key))
	return "", nil
}

// freezeBackend keeps the Deployment of a backend that could not be read or rendered as it is. It
// reports whether the Deployment mounts a Secret that can stay in use.
func (r *Reconciler) freezeBackend(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend) (bool, error) {
	p.Facts.FrozenBackends[b.Name] = true
	return r.keepMountedSecret(ctx, p, b)
}

// keepMountedSecret takes the Secret and the key of a backend from its live Deployment. It returns
// false if there is none, or if its configuration is rejected.
func (r *Reconciler) keepMountedSecret(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend) (bool, error) {
	var live appsv1.Deployment
	err := p.Scope.Get(ctx, render.VolumeName(p.Cinder.Name, b.Name), &live)
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	secret := workload.MountedBackend(live.Spec.Template)
	if !isRevision(secret, render.BackendBase(p.Cinder.Name, b.Name)) {
		return false, nil
	}
	var stored corev1.Secret
	switch err := p.Scope.Get(ctx, secret, &stored); {
	case apierrors.IsNotFound(err):
		// Running pods do not need the Secret any more, but new pods cannot start without it.
		p.Facts.FrozenBackends[b.Name] = true
	case err != nil:
		return false, err
	case !conf.MayStay(p.Cinder, b.Name, string(stored.Data[render.KeyBackendConf])):
		p.Facts.RejectedBackends[b.Name] = true
		return false, nil
	}
	kept := render.NewBackend(b, secret, conf.KeyringKey(string(stored.Data[render.KeyKeyring])))
	// The export that the spec names now may be the reason why the backend is not rendered.
	kept.NFS = workload.MountedExport(live.Spec.Template)
	p.Facts.Backends = append(p.Facts.Backends, kept)
	return true, nil
}

// sweepBackendSecrets deletes outdated Secrets of rendered backends, and all Secrets of backends
// that no longer exist. It keeps those of a backend that is being detached, until the detach ends,
// and those of a backend that could not be read or rendered, because its Deployment may be created
// next.
func (r *Reconciler) sweepBackendSecrets(ctx context.Context, p *Pass, unheld []string) error {
	keep := map[string]bool{}
	for _, name := range unheld {
		keep[render.BackendBase(p.Cinder.Name, name)] = true
	}
	var errs []error
	for _, b := range p.Facts.Backends {
		base := render.BackendBase(p.Cinder.Name, b.Name)
		keep[base] = true
		if !p.Facts.FrozenBackends[b.Name] {
			errs = append(errs, p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, b.SecretName))
		}
	}
	for _, b := range p.Facts.deletedBackends() {
		keep[render.BackendBase(p.Cinder.Name, b.Name)] = true
	}
	return errors.Join(append(errs, sweepSecretRevisions(ctx, p, render.BackendBase(p.Cinder.Name, ""), keep))...)
}

// sweepSecretRevisions deletes the Secrets whose base name starts with prefix and is not in keep,
// if no pod template mounts them. A later step deletes the Deployment, or renders it without the
// Secret. A pass that waits for the database does not reach that step, so the Secret has to wait,
// too. The change of the Deployment starts the next pass.
func sweepSecretRevisions(ctx context.Context, p *Pass, prefix string, keep map[string]bool) error {
	bases, err := p.Scope.RevisionBases(ctx, &corev1.Secret{})
	if err != nil {
		return err
	}
	var errs []error
	for _, base := range bases {
		if strings.HasPrefix(base, prefix) && !keep[base] {
			errs = append(errs, p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base))
		}
	}
	return errors.Join(errs...)
}

// setBackendsReady sets BackendsReady. If only reads failed, the condition keeps its last status.
func (r *Reconciler) setBackendsReady(p *Pass, attached int, waiting []string) {
	typ := v1alpha1.ConditionBackendsReady
	switch {
	case attached == 0:
		p.setTrue(typ, v1alpha1.ReasonNoBackends, "no CinderBackend is attached")
	case len(waiting) > 0:
		p.setFalse(typ, v1alpha1.ReasonWaitingForBackends, "waiting for CinderBackends: %s", strings.Join(waiting, ", "))
	case len(p.Facts.FrozenBackends) > 0 && p.hadResult(typ):
		// A read failed: keep the last status.
	default:
		p.setTrue(typ, v1alpha1.ReasonAllBackendsProjected, "every attached CinderBackend is rendered")
	}
}
