// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/time/rate"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/lru"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
)

// A commit reaches all Cinders at once. After the first ones, their checks start one by one, so that the registry is not flooded.
const (
	startsAtOnce  = 10
	startInterval = 2 * time.Second
)

// Reconciler has what outlives a pass.
type Reconciler struct {
	starts *rate.Limiter
	// startTimes has the time at which a waiting Cinder may start its Jobs, and failures why Jobs could not be created. Both are by UID.
	startTimes, failures *lru.Cache
}

// New returns a Reconciler for at most this number of Cinders.
func New(cinders int) *Reconciler {
	return &Reconciler{rate.NewLimiter(rate.Every(startInterval), startsAtOnce), lru.New(cinders), lru.New(cinders)}
}

// Run is the state of one pass.
type Run struct {
	*Reconciler
	p *pass.Pass
	// deleted are the backends that are being deleted. Their services run until the detach.
	deleted []v1alpha1.CinderBackend
	// tasks are the Jobs whose results count, by name.
	tasks map[string]*task
	// err is the first failed read.
	err error
}

// Begin starts the checks of a pass, which must have the objects of the hub.
func (c *Reconciler) Begin(p *pass.Pass) *Run {
	if p.HadResult(v1alpha1.ConditionVolumeServicesReady) { // otherwise the hub may be incomplete
		p.Cinder.Status.DataLocations = slices.DeleteFunc(p.Cinder.Status.DataLocations, func(l v1alpha1.DataLocation) bool {
			return l.Backend != "" && !slices.ContainsFunc(p.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == l.Backend })
		})
	}
	deleted := slices.DeleteFunc(slices.Clone(p.Backends), func(b v1alpha1.CinderBackend) bool { return b.DeletionTimestamp.IsZero() })
	return &Run{Reconciler: c, p: p, deleted: deleted, tasks: map[string]*task{}}
}

// Err returns an error if a check could not read the cache. Its verdicts do not count then.
func (r *Run) Err() error { return r.err }

func (r *Run) failed(err error) bool {
	r.err = cmp.Or(r.err, err)
	return err != nil
}

// Wanted implements change.Checker. It tries one object after the other, together with those that have passed.
func (r *Run) Wanted(ctx context.Context, applied, wanted change.Specs) (passed change.Specs, open []change.Check) {
	objects := applied.ChangedObjects(wanted)
	if len(objects) == 0 {
		return wanted, nil
	}
	running := r.render(ctx, applied)
	r.trustRunningServices(ctx, running)
	current, awaitsImage := running, false
	for _, object := range objects {
		specs := current.WithObject(object, wanted)
		// The inputs come first. If a Secret arrived between the two calls in the other order, the checks that
		// depend on its content would be skipped.
		missing := r.inputs(ctx, object, current.Specs, specs)
		next := r.render(ctx, specs)
		checks := r.object(ctx, object, step{running, current, next, wanted}, missing)
		if len(checks) == 0 {
			current = next
		}
		for i := range checks {
			// The next image may have what the running one lacks.
			if awaitsImage && checks[i].Reason == v1alpha1.ReasonImageCheckFailed {
				checks[i].Reason, checks[i].Failed = v1alpha1.ReasonImageCheckInProgress, false
			}
		}
		if object == change.CinderObject {
			awaitsImage = slices.ContainsFunc(checks, func(c change.Check) bool { return c.Reason == v1alpha1.ReasonImageCheckInProgress })
		}
		open = append(open, checks...)
	}
	if len(open) == 0 {
		return wanted, nil
	}
	return current.Specs, open
}

// step is the change of one object, from current to next.
type step struct {
	running, current, next *setup
	wanted                 change.Specs
}

// object adds the other checks of an object to those of its missing inputs.
func (r *Run) object(ctx context.Context, object string, s step, missing []change.Check) []change.Check {
	backend, isBackend := change.BackendOf(object)
	if _, stays := s.next.Backends[backend]; isBackend && !stays {
		return nil // the backend is deleted, and its detach must not wait for an edit
	}
	if object != change.CinderObject && s.next.storage[object] != nil {
		missing = nil // only another backup target, which is not used, can still lack its Secret
	}
	required := change.Required(object, s.current.withDestinations(), s.next.withDestinations())
	images := r.images(ctx, object, s.next.Specs, required.Images)
	if len(images) == 0 { // an image that cannot be pulled gets one message
		images = r.images(ctx, object, s.next.Specs, required.Releases)
	}
	checks := slices.Concat(missing, images, r.fsGroup(ctx, object, s.addedMounts()))
	if object == change.CinderObject {
		checks = append(checks, keepsRouting(s)...)
	}
	var data []change.Check
	switch zone, isBackup := change.BackupZoneOf(object); {
	case isBackup:
		data = r.backups(ctx, zone, s)
	case required.Storage:
		data = r.storage(ctx, object, s, false)
	case required.Database && !s.next.Cinder.Database.Managed(): // a managed database gets its account only when the change begins
		data = r.database(ctx, s, false)
	}
	if required.Upgrade {
		checks = append(checks, r.upgrade(ctx, s, required.DBBackup)...)
	}
	checks = append(checks, data...)
	// An outdated Job need not run again while another check holds the object.
	if slices.ContainsFunc(checks, func(c change.Check) bool { return !c.Outdated }) {
		r.keepResults(object)
		checks = slices.DeleteFunc(checks, func(c change.Check) bool { return c.Outdated })
	}
	return checks
}

// Begun notes in the facts which checks the specs of the steps have not passed. served are the specs of the services, and
// the pass must have them already. hasRun says that the services have run with these specs.
func (r *Run) Begun(ctx context.Context, served change.Specs, hasRun bool) {
	s, facts := r.render(ctx, served), &r.p.Facts
	r.trustRunningServices(ctx, s)
	uses := s.uses()
	ofObject := func(uses []change.Use, object string) []change.Use {
		return slices.DeleteFunc(slices.Clone(uses), func(u change.Use) bool { return u.Object() != object })
	}
	image := r.images(ctx, change.CinderObject, served, ofObject(uses, change.CinderObject))
	// What the Cinder waits for need not freeze each backend.
	uses = slices.DeleteFunc(uses, func(u change.Use) bool {
		return slices.ContainsFunc(image, func(c change.Check) bool { return c.ID == u.Job })
	})
	// If the services have these specs, the check is for new content of a Secret, so only their configuration waits.
	facts.Allowed = map[string]pass.Action{}
	migration, runs := s, hasRun || r.p.Next != nil
	if len(image) > 0 && runs {
		facts.Allowed[change.CinderObject] = pass.KeepConfig
	}
	if next := r.p.Next; next != nil {
		migration = r.render(ctx, *next)
		image = r.images(ctx, change.CinderObject, *next, ofObject(migration.uses(), change.CinderObject))
		if len(image) == 0 && r.p.Cinder.Status.UpgradePhase == "" {
			image = r.images(ctx, change.CinderObject, *next, ofObject(migration.releaseUses(), change.CinderObject))
		}
		for _, object := range migration.objects() {
			r.keepJob(storageJob(r.p.Cinder.Name, object)) // its result counts when the migration has ended
		}
	}
	facts.Held = slices.Concat(image, r.database(ctx, unchanged(migration), true))
	for _, object := range s.objects() {
		data := r.storage(ctx, object, unchanged(s), true)
		pod := slices.Concat(r.images(ctx, object, served, ofObject(uses, object)), r.fsGroup(ctx, object, r.firstMounts(ctx, s, object)))
		facts.Held = slices.Concat(facts.Held, pod, data)
		switch {
		case s.storage[object] == nil:
		case len(pod) > 0:
			facts.Allowed[object] = pass.Freeze
		case len(data) > 0:
			facts.Allowed[object] = pass.KeepConfig
		default:
			facts.Allowed[object] = pass.Serve
		}
	}
}

// unchanged is the step that compares specs only with what the pods mount.
func unchanged(s *setup) step { return step{s, s, s, s.Specs} }

// Show sets the conditions of the checks that have had their turn. A problem of the running services stays.
func Show(p *pass.Pass, due []change.Check) {
	for _, typ := range v1alpha1.CinderSubConditions() {
		var reason string
		var messages []string
		for _, c := range due {
			if c.Condition != typ || slices.Contains(messages, c.Message) {
				continue
			}
			if reason == "" || c.Failed {
				reason = c.Reason
			}
			messages = append(messages, c.Message)
		}
		if reason == "" || !meta.IsStatusConditionTrue(*p.Conditions(), typ) {
			continue
		}
		message := strings.Join(messages, ". ")
		if p.SetFalse(typ, reason, "%s", message); reason == v1alpha1.ReasonDBBackupFailed && p.ConditionChanged(typ) {
			p.QueueEvent(corev1.EventTypeWarning, reason, message)
		}
	}
}

// HoldStart ends the pass while no service runs and a check will have its result soon, so that no pod restarts for it.
func HoldStart(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if !slices.ContainsFunc(p.Facts.Held, func(c change.Check) bool { return c.Runs || c.Outdated }) {
		return ctrl.Result{}, nil
	}
	services, err := deployments.ListServices(ctx, p)
	if runs := len(services) > 0 && !p.Facts.Down; err != nil || runs {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}, nil
}
