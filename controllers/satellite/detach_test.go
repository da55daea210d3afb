// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// leaving creates a deleted backend that still has its finalizer.
func leaving(f *fixture) *v1alpha1.CinderBackend {
	f.t.Helper()
	b := nfsBackend(f.namespace)
	b.Finalizers = []string{v1alpha1.FinalizerServiceRemove}
	must(f.t, api.Create(f.ctx, b))
	must(f.t, api.Delete(f.ctx, b))
	return b
}

func TestBackendFinalizer_IsRemovedWithAnEventWhenTheCinderIsGone(t *testing.T) {
	f := newFixture(t)
	must(t, api.Delete(f.ctx, f.cinder))
	b := leaving(f)

	f.mustPass(b)
	if err := api.Get(f.ctx, client.ObjectKeyFromObject(b), b); !apierrors.IsNotFound(err) {
		t.Errorf("get the backend: %v, want NotFound", err)
	}
	want := []string{"CinderBackend/nfs-a Normal ServiceRemoveSkipped"}
	if got := f.recorder.events(); !slices.Equal(got, want) {
		t.Errorf("events %q, want %q", got, want)
	}
}

// A cache may still contain a backend whose finalizer was just removed.
func TestBackendFinalizer_RemovalIsReportedOnce(t *testing.T) {
	f := newFixture(t)
	must(t, api.Delete(f.ctx, f.cinder))
	b := leaving(f)
	must(t, api.Get(f.ctx, client.ObjectKeyFromObject(b), b))
	f.options.Client = lagging{f.options.Client, b.DeepCopy()}

	f.mustPass(b.DeepCopy())
	f.mustPass(b.DeepCopy())
	want := []string{"CinderBackend/nfs-a Normal ServiceRemoveSkipped"}
	if got := f.recorder.events(); !slices.Equal(got, want) {
		t.Errorf("events %q, want %q", got, want)
	}
}

// lagging returns an old copy of a backend.
type lagging struct {
	client.Client
	old *v1alpha1.CinderBackend
}

func (l lagging) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if into, ok := obj.(*v1alpha1.CinderBackend); ok {
		l.old.DeepCopyInto(into)
		return nil
	}
	return l.Client.Get(ctx, key, obj, opts...)
}

func TestBackendFinalizer_StaysWhileTheCinderExists(t *testing.T) {
	f := newFixture(t)
	b := leaving(f)

	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)
	if !slices.Contains(b.Finalizers, v1alpha1.FinalizerServiceRemove) {
		t.Error("the finalizer is gone")
	}
	if events := f.recorder.events(); len(events) > 0 {
		t.Errorf("events %q, want none", events)
	}
}

func TestDeletedBackend_ReportsWhatADeletedCinderWaitsFor(t *testing.T) {
	f := newFixture(t)
	f.cinder.Finalizers = []string{v1alpha1.FinalizerRemoteChildren}
	must(t, api.Update(f.ctx, f.cinder))
	must(t, api.Delete(f.ctx, f.cinder))
	b := leaving(f)

	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)
	if got := f.message(b, v1alpha1.ConditionReady); !strings.Contains(got, v1alpha1.FinalizerRemoteChildren) {
		t.Errorf("message %q does not say what the Cinder waits for", got)
	}
}

func TestBackendFinalizer_IsSetBeforeCredentialsAreReady(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForCredentials)
	if len(b.Finalizers) > 0 {
		t.Errorf("finalizers %q, want none while nothing of it is rendered", b.Finalizers)
	}

	must(t, api.Create(f.ctx, cephSecret(f.namespace)))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsAvailable)
	f.expect(b, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
	if !slices.Equal(b.Finalizers, []string{v1alpha1.FinalizerServiceRemove}) {
		t.Errorf("finalizers %q, want that of the detach", b.Finalizers)
	}
	version := b.ResourceVersion
	f.mustPass(b)
	if b.ResourceVersion != version {
		t.Errorf("a second pass wrote: version %s after %s", b.ResourceVersion, version)
	}
}

func TestBackend_IsNotReadyWithoutItsFinalizer(t *testing.T) {
	f := newFixture(t)
	b := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.options.Client = refusing{f.options.Client}
	if _, err := f.pass(b); err == nil {
		t.Error("the pass ended without an error")
	}
	must(t, api.Get(f.ctx, client.ObjectKeyFromObject(b), b))
	if len(b.Status.Conditions) > 0 {
		t.Errorf("conditions %v, want none", b.Status.Conditions)
	}
}

// refusing refuses every patch except patches of a status.
type refusing struct{ client.Client }

func (refusing) Patch(context.Context, client.Object, client.Patch, ...client.PatchOption) error {
	return errors.New("not now")
}

func TestBackupBackend_GetsNoFinalizer(t *testing.T) {
	f := newFixture(t)
	b := nfsBackup(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsNotRequired)
	if len(b.Finalizers) > 0 {
		t.Errorf("finalizers %q, want none: nothing of it has to be unregistered", b.Finalizers)
	}
}

func TestDetachingMessage(t *testing.T) {
	t.Parallel()
	const (
		away      = `target cluster "edge-1" is unreachable since noon: refused`
		inUse     = "CinderBackend nfs-a is being deleted and stays attached as cinder@nfs-a: Cinder still has 2 volumes and 1 snapshot there"
		uncounted = "Job cinder-nfs-a-usage could not count the volumes there (error: DBConnectionError: no route to host)"
	)
	now := metav1.Now()
	for name, c := range map[string]struct {
		change  func(*v1alpha1.Cinder)
		says    []string
		not     string
		givenUp bool
	}{
		"the Cinder has not looked yet":         {func(*v1alpha1.Cinder) {}, []string{`waiting for Cinder "cinder"`}, "abandon-children", false},
		"the Cinder says how far it is":         {func(c *v1alpha1.Cinder) { services(c, "nfs-a", inUse) }, []string{inUse}, "waiting for", false},
		"what is said of another is not for it": {func(c *v1alpha1.Cinder) { services(c, "nfs-b", inUse) }, []string{`waiting for Cinder "cinder"`}, inUse, false},
		"the cluster is away": {
			func(c *v1alpha1.Cinder) {
				services(c, "nfs-a", inUse)
				fails(c, v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable, away)
			},
			[]string{inUse, away, v1alpha1.AnnotationAbandonChildren + "=true"}, "", false,
		},
		"the database is gone": {
			func(c *v1alpha1.Cinder) {
				fails(c, v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncFailed, "no route to host")
				c.Status.Causes = []v1alpha1.ConditionCause{{Condition: v1alpha1.ConditionDatabaseReady, Cause: v1alpha1.CauseDatabaseUnreachable}}
			},
			[]string{"no route to host", v1alpha1.AnnotationAbandonChildren + "=true"}, "", false,
		},
		"a migration failed for another cause": {
			func(c *v1alpha1.Cinder) {
				fails(c, v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncFailed, "the image DBConnectionError cannot be pulled")
			},
			[]string{"cannot be pulled", "cluster answers"}, "abandon-children", false,
		},
		"the count does not reach the database": {
			func(c *v1alpha1.Cinder) {
				services(c, "nfs-a", uncounted)
				c.Status.VolumeServices[0].DetachingCause = v1alpha1.CauseDatabaseUnreachable
			},
			[]string{uncounted, v1alpha1.AnnotationAbandonChildren + "=true"}, "", false,
		},
		"the Cinder is being upgraded": {
			func(c *v1alpha1.Cinder) {
				fails(c, v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonUpgradeRollingUpdate, "the workloads roll")
			},
			[]string{"the workloads roll", "cluster answers", v1alpha1.AnnotationDetachWithVolumes + "=true"}, "abandon-children", false,
		},
		"it is given up while the cluster answers": {
			func(c *v1alpha1.Cinder) { services(c, "nfs-a", inUse) },
			[]string{inUse, "has no effect while the cluster answers", v1alpha1.AnnotationDetachWithVolumes + "=true"}, "permanently lost", true,
		},
		"the Cinder is being deleted": {
			func(c *v1alpha1.Cinder) {
				c.DeletionTimestamp, c.Finalizers = &now, []string{"example.org/held"}
				fails(c, v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable, away)
			},
			[]string{"is being deleted", "example.org/held", away}, "", false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			parent := newCinder("ns")
			c.change(parent)
			got := detachingMessage(parent, "nfs-a", c.givenUp)
			for _, part := range c.says {
				if !strings.Contains(got, part) {
					t.Errorf("%q lacks %q", got, part)
				}
			}
			if c.not != "" && strings.Contains(got, c.not) {
				t.Errorf("%q says %q", got, c.not)
			}
		})
	}
}

func services(c *v1alpha1.Cinder, backend, detaching string) {
	c.Status.VolumeServices = []v1alpha1.VolumeServiceStatus{{Backend: backend, Host: "cinder@" + backend, Detaching: detaching}}
}

func fails(c *v1alpha1.Cinder, typ, reason, message string) {
	c.Status.Conditions = []metav1.Condition{{Type: typ, Status: metav1.ConditionFalse, Reason: reason, Message: message, LastTransitionTime: metav1.Now()}}
}

// With the annotation the operator does not ask the cluster or the database, because they may be
// gone for good. While they respond, for example during an upgrade, the backend may still have
// volumes.
func TestAbandonAnnotation_ReleasesABackend(t *testing.T) {
	f := newFixture(t)
	f.registry.answer(&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseUnreachable, Message: "refused"})
	b := leaving(f)
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)

	must(t, api.Patch(f.ctx, b, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+v1alpha1.AnnotationAbandonChildren+`":"true"}}}`))))
	fails(f.cinder, v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonUpgradeRollingUpdate, "the workloads roll")
	must(t, api.Status().Update(f.ctx, f.cinder))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)

	fails(f.cinder, v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable, "refused")
	must(t, api.Status().Update(f.ctx, f.cinder))
	expireAt := func(until string) {
		must(t, api.Patch(f.ctx, b, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+v1alpha1.AnnotationAbandonUntil+`":"`+until+`"}}}`))))
		f.mustPass(b)
	}
	expireAt("2020-01-01T00:00:00Z")
	must(t, api.Get(f.ctx, client.ObjectKeyFromObject(b), b))
	if got := fmt.Sprint(b.Status.Conditions); !strings.Contains(got, "has expired; to renew it") {
		t.Errorf("with the annotation of an earlier outage, the conditions are %s", got)
	}

	expireAt("2999-01-01T00:00:00Z")
	if err := api.Get(f.ctx, client.ObjectKeyFromObject(b), b); !apierrors.IsNotFound(err) {
		t.Errorf("get the backend: %v, want NotFound", err)
	}
	want := []string{"CinderBackend/nfs-a Warning RemoteChildrenAbandoned"}
	if got := f.recorder.events(); !slices.Equal(got, want) {
		t.Errorf("events %q, want %q", got, want)
	}
	for _, part := range []string{"cinder@nfs-a", "cinder-volume-nfs-a", "cinder-backend-nfs-a", `target cluster "edge-1"`} {
		if got := f.recorder.lastNote(); !strings.Contains(got, part) {
			t.Errorf("the event %q does not name %s", got, part)
		}
	}
}

// A backend with volumes continues to run, so a corrected key must still reach its Cinder.
func TestDeletedBackend_IsStillReconciled(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	b.Finalizers = []string{v1alpha1.FinalizerServiceRemove}
	must(t, api.Create(f.ctx, b))
	must(t, api.Delete(f.ctx, b))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForCredentials)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)

	must(t, api.Create(f.ctx, cephSecret(f.namespace)))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsAvailable)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonDetaching)
}
