// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package changes

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/internal/address"
	pure "c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/restarts"
)

// rolloutMemory is how long a Cinder on a rebuilt hub expects its CinderRollout, while no change waits.
const rolloutMemory = 24 * time.Hour

// choice says how a pass goes on.
type choice struct {
	// specs are the specs for the steps. They are nil if a change waits and the earlier specs are unknown.
	specs *pure.Specs
	// recordFirst says that the record must be stored before the steps run.
	recordFirst bool
	// incomplete says that a rebuilt hub lacks backends. The record must stay as it is then.
	incomplete bool
}

// chooseSpecs decides between the specs on the hub and those in the record, and updates the record in memory.
func (r *run) chooseSpecs(ctx context.Context) choice {
	p, cr := r.p, r.p.Cinder
	wanted, verdict := wantedSpecs(p), r.followRollout(ctx)
	canWait := cr.Spec.Maintenance != nil || verdict.Rollout != ""
	applied, known, outdated := r.appliedSpecs(ctx, wanted, canWait)
	if r.Change.waits() {
		applied = applied.WithRenamedInputs(wanted, func(secret bool, name string) bool { return isGone(ctx, p, secret, name) })
	}
	if r.lacksBackends(applied) {
		return choice{specs: &applied, incomplete: true}
	}
	last, revision := r.Change, wanted.Revision()
	changed := revision != applied.Revision()
	names, invalid := []string(nil), error(nil)
	if changed {
		names, invalid = restarts.Of(applied.Objects(cr), wanted.Objects(cr))
	}
	if invalid != nil || outdated || !known {
		names = slices.Sorted(maps.Values(r.services))
	}
	if r.hold.Message == "" && (len(names) == 0 || r.Installing) {
		if last.waits() {
			r.Change = nil // it was reverted
		}
		r.Specs = &wanted
		return choice{specs: &wanted, recordFirst: changed && canWait && r.stored != nil}
	}
	c := r.next(last, cr.Status.Change, revision)
	c.Changed, c.Restarts = applied.Changed(wanted), names
	if verdict.Rollout != "" && verdict.Message == "" {
		verdict = r.Rollouts.Change(ctx, cr, c.ID)
	}
	// A user who aborts an upgrade in two steps leaves specs in the record that cannot be served.
	aborting := r.Specs != nil && cr.Status.InstalledRelease != "" && !installs(&applied.Cinder, cr.Status.InstalledRelease)
	r.advance(c, last, situation{held: r.hold.Message, checking: r.hold.Pending(), verdict: verdict, urgent: aborting})
	r.Change = c
	switch {
	case !c.waits():
		r.Specs = &wanted
		if r.RolloutOf != cr.UID {
			r.Rollout, r.RolloutOf = "", ""
		}
		return choice{specs: &wanted, recordFirst: canWait}
	case !known && c.State == v1alpha1.ChangeUpgradeHeld:
		// The step of the database holds the upgrade itself.
		return choice{specs: &wanted, incomplete: true}
	case !known:
		c.why += "; the specs that were applied last are unknown, so the operator repairs nothing until then"
		return choice{}
	case invalid != nil:
		c.why += "; the specs cannot be rendered: " + invalid.Error()
	}
	applied = applied.WithHarmlessBackends(cr, wanted)
	c.Changed, r.Specs = applied.Changed(wanted), &applied
	return choice{specs: &applied}
}

// isGone is false after a failed read, which the step that needs the object reports.
func isGone(ctx context.Context, p *pass.Pass, secret bool, name string) bool {
	key := client.ObjectKey{Namespace: p.Cinder.Namespace, Name: name}
	if secret {
		_, err := p.Target.Inputs().Secret(ctx, key)
		return apierrors.IsNotFound(err)
	}
	_, err := p.Target.Inputs().ConfigMap(ctx, key)
	return apierrors.IsNotFound(err)
}

// followRollout returns a verdict that names the rollout of the Cinder, and notes it in the record. The verdict has
// a message if the rollout is missing: a rebuilt hub may get its Cinders first, and that must release nothing.
func (r *run) followRollout(ctx context.Context) rollout.Verdict {
	cr, verdict := r.p.Cinder, rollout.Verdict{}
	if r.Rollouts != nil {
		verdict = r.Rollouts.Change(ctx, cr, "")
	}
	rebuilt := r.RolloutOf != cr.UID && (r.Change.waits() || r.p.Now().Sub(cr.CreationTimestamp.Time) < rolloutMemory)
	switch {
	case verdict.Rollout != "":
		r.Rollout, r.RolloutOf = verdict.Rollout, cr.UID
	case r.Rollout != "" && verdict.Unknown:
		return rollout.Verdict{Rollout: r.Rollout, Message: fmt.Sprintf("the operator cannot read CinderRollout %s; an administrator must update its permissions", r.Rollout)}
	case r.Rollout != "" && rebuilt:
		return rollout.Verdict{Rollout: r.Rollout, Message: fmt.Sprintf("this Cinder followed CinderRollout %s before the hub was rebuilt; an administrator must create it again", r.Rollout)}
	default:
		r.Rollout, r.RolloutOf = "", ""
	}
	return rollout.Verdict{Rollout: r.Rollout, Released: r.Rollout == ""}
}

// appliedSpecs returns the specs with which the services run. Without a record, these are the wanted ones with the
// installed release and image, and keepTemplate holds all other differences. known is false if even that would
// be wrong. outdated says that the specs have changed in an unknown way, and that nothing asks them to wait.
func (r *run) appliedSpecs(ctx context.Context, wanted pure.Specs, canWait bool) (applied pure.Specs, known, outdated bool) {
	p, cr := r.p, r.p.Cinder
	applied = wanted
	if r.Specs != nil {
		applied = r.Specs.WithImmediate(&cr.Spec)
		// A volume service cannot be kept without its CinderBackend, whose finalizer the detach needs.
		applied.Backends = maps.Clone(applied.Backends)
		maps.DeleteFunc(applied.Backends, func(name string, _ v1alpha1.CinderBackendSpec) bool {
			return !slices.ContainsFunc(p.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name }) && !r.awaitsBackend(render.VolumeName(cr.Name, name))
		})
	}
	status, spec := &cr.Status, &applied.Cinder
	if r.Specs != nil && r.hold.Message == "" || status.InstalledRelease == "" || status.UpgradePhase != "" {
		return applied, true, false
	}
	known = installs(spec, status.InstalledRelease)
	image, ok := database.InstalledImage(ctx, p)
	if ok && image.ReleaseMismatch(status.InstalledRelease) == "" && (!known || r.Specs == nil && image.Reference() != spec.Image.Reference()) {
		spec.OpenStackRelease, spec.Image, known = status.InstalledRelease, image, true
	}
	if r.Specs != nil {
		return applied, known, false
	}
	if id, _ := address.DatabaseID(cr); status.Schema != nil && status.Schema.Database != id {
		known = false
	}
	return applied, known, !canWait && status.ObservedGeneration > 0 && status.ObservedGeneration != cr.Generation
}

// installs reports whether the release and the image of a spec are those of a release.
func installs(spec *v1alpha1.CinderSpec, release string) bool {
	return spec.OpenStackRelease == release && spec.Image.ReleaseMismatch(release) == ""
}

// awaitsBackend reports whether a service runs whose backend may not have reached a rebuilt hub yet.
func (r *run) awaitsBackend(deployment string) bool {
	typ := v1alpha1.ConditionVolumeServicesReady
	if deployment == render.BackupName(r.p.Cinder.Name) {
		typ = v1alpha1.ConditionBackupServiceReady
	}
	return r.services[deployment] != "" && r.p.HadReason(typ, v1alpha1.ReasonPending)
}

// lacksBackends reports whether the steps of the backends will end the pass, because the hub is being rebuilt.
func (r *run) lacksBackends(applied pure.Specs) bool {
	p := r.p
	for name := range applied.Backends {
		if !slices.ContainsFunc(p.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name }) {
			return true
		}
	}
	return r.Specs != nil && len(p.BackupBackends) == 0 && r.awaitsBackend(render.BackupName(p.Cinder.Name))
}

// listBackends reads the backends once for the whole pass. A deleted CinderBackend is attached as long as it has
// our finalizer.
func listBackends(ctx context.Context, p *pass.Pass) error {
	var backends v1alpha1.CinderBackendList
	var backups v1alpha1.CinderBackupBackendList
	for _, list := range []client.ObjectList{&backends, &backups} {
		if err := p.Hub.List(ctx, list, client.InNamespace(p.Cinder.Namespace), client.MatchingFields{pass.IndexCinderRef: p.Cinder.Name}); err != nil {
			return fmt.Errorf("list the backends of Cinder %s/%s: %w", p.Cinder.Namespace, p.Cinder.Name, err)
		}
	}
	p.Backends = slices.DeleteFunc(pass.SortedByName(backends.Items), func(b v1alpha1.CinderBackend) bool {
		return !b.DeletionTimestamp.IsZero() && !controllerutil.ContainsFinalizer(&b, v1alpha1.FinalizerServiceRemove)
	})
	p.BackupBackends = slices.DeleteFunc(pass.SortedByName(backups.Items), func(b v1alpha1.CinderBackupBackend) bool { return !b.DeletionTimestamp.IsZero() })
	return nil
}

func wantedSpecs(p *pass.Pass) pure.Specs {
	return pure.SpecsOf(admission.Specs{Cinder: p.Cinder, Backends: p.Backends, BackupBackends: p.BackupBackends})
}

// serve gives the specs to the steps. A backend whose detach has begun is in no specs, and stays as it is.
func serve(p *pass.Pass, specs pure.Specs) {
	p.Cinder.Spec = specs.Cinder
	var backends []v1alpha1.CinderBackend
	for _, b := range p.Backends {
		spec, served := specs.Backends[b.Name]
		if served {
			if !equality.Semantic.DeepEqual(spec, b.Spec) {
				b.Status.Conditions = unchecked()
			}
			// The comparison takes an empty nodeSelector for a missing one, but the pod differs.
			b.Spec, b.DeletionTimestamp = spec, nil
		}
		if served || !b.DeletionTimestamp.IsZero() {
			backends = append(backends, b)
		}
	}
	var backups []v1alpha1.CinderBackupBackend
	for _, b := range specs.Objects(p.Cinder).BackupBackends {
		b.Status.Conditions = unchecked()
		if i := slices.IndexFunc(p.BackupBackends, func(live v1alpha1.CinderBackupBackend) bool {
			return live.Name == b.Name && equality.Semantic.DeepEqual(live.Spec, b.Spec)
		}); i >= 0 {
			b = p.BackupBackends[i]
		} else {
			p.Facts.BackupChangeWaits = true
		}
		backups = append(backups, b)
	}
	p.Backends, p.BackupBackends = backends, backups
}

// unchecked returns conditions for a backend whose status describes another spec. With them, the step reads the
// credentials itself.
func unchecked() (conditions []metav1.Condition) {
	meta.SetStatusCondition(&conditions, metav1.Condition{Type: v1alpha1.ConditionCredentialsReady, Status: metav1.ConditionTrue})
	return conditions
}
