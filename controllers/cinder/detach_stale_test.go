// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// detaching is a backend that is being deleted. Only the test runs its Job, on the hub.
type detaching struct {
	*fixture
	// old is the copy in the cache, from before the finalizer was removed.
	old      *v1alpha1.CinderBackend
	recorder *events.FakeRecorder
}

const serviceRemoveJob = "cinder-nfs-a-service-remove"

func newDetaching(t *testing.T) *detaching {
	t.Helper()
	// The target is not registered, so the suite's operator does not handle this Cinder.
	f := onTarget(t)
	f.children = suite.hub
	f.cinder()
	d := &detaching{fixture: f, old: f.heldBackend("nfs-a"), recorder: events.NewFakeRecorder(5)}
	f.edit(d.old, func() { d.old.Finalizers = append(d.old.Finalizers, "example.org/held") })
	f.deleteInUse(d.old)
	f.edit(d.old, func() {})
	f.Cleanup(func() { f.removeBackend(d.old) })
	return d
}

// removeBackend removes the finalizers of a backend. It also works after the test's context has
// ended.
func (f *fixture) removeBackend(b *v1alpha1.CinderBackend) {
	f.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()
	for _, err := range []error{
		suite.hub.Delete(ctx, b.DeepCopy(), client.Preconditions{UID: &b.UID}),
		suite.hub.Patch(ctx, b.DeepCopy(), client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"uid":%q,"finalizers":null}}`, b.UID))),
	} {
		// A conflict means that another object now has the name.
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
			f.Errorf("remove CinderBackend %s: %v", b.Name, err)
		}
	}
}

// onPass returns a pass over the current Cinder.
func (d *detaching) onPass() *pass.Pass { return d.onPassWith(suite.hub) }

// onPassWith is a pass that reads the children from the given cache.
func (d *detaching) onPassWith(cached client.Client) *pass.Pass {
	d.Helper()
	target, cr := lagging{cached: cached}, d.get()
	scope, err := projection.New(projection.Options{Scheme: suite.scheme, HubUID: "another-hub"}).Scope(target, cr)
	if err != nil {
		d.Fatal(err)
	}
	p := (&pass.Env{Hub: suite.hub, HubReader: suite.hub, Recorder: d.recorder, Now: time.Now, JobFailures: lru.New(1)}).NewPass(cr, target)
	p.Scope = scope
	p.Facts.ConfigMapName = "config"
	return p
}

// pass runs a detach with the old copy of the backend.
func (d *detaching) pass() (stale bool) {
	d.Helper()
	err := d.run(d.onPass(), pass.Detach)
	stale = pass.IsStale(err)
	if err != nil && !stale {
		d.Fatal(err)
	}
	return stale
}

// Backends and Jobs have separate watches. The cache may still show the finalizer of a backend when
// its detach is complete.
func TestDetach_IgnoresAStaleCopyOfAReleasedBackend(t *testing.T) {
	t.Parallel()
	for name, since := range map[string]func(d *detaching){
		"another finalizer holds it": func(d *detaching) {
			b := d.old.DeepCopy()
			d.edit(b, func() { b.Finalizers = []string{"example.org/held"} })
		},
		"it is gone": func(d *detaching) { d.removeBackend(d.old) },
		"another one has its name": func(d *detaching) {
			d.removeBackend(d.old)
			b := d.heldBackend(d.old.Name)
			d.Cleanup(func() { d.removeBackend(b) })
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := newDetaching(t)
			if d.pass() {
				t.Fatal("a backend that is held is taken for one that was released")
			}
			job := d.endJob(serviceRemoveJob, true)

			since(d)
			if !d.pass() {
				t.Error("the end of its Job is reported again")
			}
			if n := len(d.recorder.Events); n > 0 {
				t.Errorf("%d events were given", n)
			}
			if err := suite.hub.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
				t.Fatal(err)
			}
			if !d.pass() {
				t.Error("the pass went on without a Job")
			}
			d.noChild(&batchv1.Job{}, serviceRemoveJob)
		})
	}
}

// Cinders and backends have separate watches. The cache may show the deletion of a backend before that of its Cinder.
func TestDetach_IsSkippedForADeletedCinder(t *testing.T) {
	t.Parallel()
	for job, action := range map[string]pass.Action{usageJob: pass.Wait, serviceRemoveJob: pass.Detach} {
		t.Run(job, func(t *testing.T) {
			t.Parallel()
			d := newDetaching(t)
			cr := d.get()
			d.edit(cr, func() { cr.Finalizers = []string{"example.org/held"} })
			// Both passes have a copy of the Cinder from before its deletion.
			first, second := d.onPass(), d.onPass()
			expectSkipped := func(state string, p *pass.Pass) {
				t.Helper()
				if err := d.run(p, action); !pass.IsStale(err) || !strings.Contains(err.Error(), "Cinder "+d.ns+"/"+cr.Name) {
					t.Errorf("the Cinder %s: got %v, want that its copy is stale", state, err)
				}
				d.noChild(&batchv1.Job{}, job)
			}

			if err := suite.hub.Delete(t.Context(), cr); err != nil {
				t.Fatal(err)
			}
			expectSkipped("is being deleted", first)
			d.edit(cr, func() { cr.Finalizers = nil })
			expectSkipped("is gone", second)
		})
	}
}

// A removal Job that finds volumes lets the volume service start again. The Job may still exist
// when a user asks to detach the backend with its volumes.
func TestDetach_WaitsForTheVolumeServiceBeforeTheRemoval(t *testing.T) {
	t.Parallel()
	d := newDetaching(t)
	d.pass()
	found := d.failJob(serviceRemoveJob, batchv1.JobReasonPodFailurePolicy, "volumes=1 snapshots=0", time.Now())
	p := d.onPass()
	volume := workload.Volume(p.Cinder, p.Facts.Facts, rendertest.Backend(d.old, "config", ""))
	if _, err := projection.Apply(t.Context(), p.Scope, volume); err != nil {
		t.Fatal(err)
	}

	d.old.Annotations = map[string]string{v1alpha1.AnnotationDetachWithVolumes: "true"}
	d.pass()
	d.awaitForeground(volume.Name)
	var job batchv1.Job
	d.awaitChild(&job, serviceRemoveJob)
	if job.UID != found.UID {
		t.Error("another removal runs while the volume service is there")
	}
	d.collect(volume.Name)
	d.pass()
	d.another(found)
}

// The cache first shows that the last count is gone, and later the new one.
func TestDetach_KeepsACountThatTheCacheDoesNotShowYet(t *testing.T) {
	t.Parallel()
	d := newDetaching(t)
	count := func(cached client.Client) {
		t.Helper()
		if err := d.run(d.onPassWith(cached), pass.Wait); err != nil {
			t.Fatal(err)
		}
	}
	count(suite.hub)
	first := d.failJob(usageJob, batchv1.JobReasonDeadlineExceeded, "", time.Now().Add(-time.Hour))
	count(suite.hub)
	d.another(first)
	var second, now batchv1.Job
	d.awaitChild(&second, usageJob)

	count(unaware{suite.hub})
	d.awaitChild(&now, usageJob)
	if now.UID != second.UID || now.ResourceVersion != second.ResourceVersion {
		t.Errorf("the pass wrote the Job that it did not see: its rerun key was %q and is %q",
			second.Annotations[render.AnnotationRerunKey], now.Annotations[render.AnnotationRerunKey])
	}
}

// run runs the step VolumeServices with a decision about the old copy of the backend.
func (d *detaching) run(p *pass.Pass, action pass.Action) error {
	r, err := backends.New(prometheus.NewRegistry())
	if err != nil {
		return err
	}
	p.Facts.VolumeBackends = []pass.Backend{{CinderBackend: d.old.DeepCopy()}}
	p.Facts.Actions[change.BackendObject(d.old.Name)] = action
	_, err = r.RunVolumeServices(d.Context(), p)
	return err
}
