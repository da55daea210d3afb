// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"errors"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/projection"
)

// both runs a test for an NFS satellite of each kind.
func both(t *testing.T, test func(t *testing.T, f *fixture, obj client.Object)) {
	t.Helper()
	for name, make := range map[string]func(string) client.Object{
		v1alpha1.KindCinderBackend:       func(ns string) client.Object { return nfsBackend(ns) },
		v1alpha1.KindCinderBackupBackend: func(ns string) client.Object { return nfsBackup(ns) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			obj := make(f.namespace)
			must(t, api.Create(f.ctx, obj))
			test(t, f, obj)
		})
	}
}

// project plays the controller of the Cinder: it applies the Secret of the satellite as a revision
// and refers to it in the Deployment.
func (f *fixture) project(obj client.Object) {
	f.t.Helper()
	k := kindOf(obj)
	scope, err := f.options.Projector.Scope(f.target, f.cinder)
	must(f.t, err)
	files, err := satelliteOf(obj).files(f.cinder, rendertest.Values(satelliteOf(obj).driver, cephKey))
	must(f.t, err)
	intent := &corev1.Secret{Namespace: f.namespace, Data: map[string][]byte{}}
	for key, text := range files {
		intent.Data[key] = []byte(text)
	}
	secret, err := scope.ApplyRevision(f.ctx, k.revisionBase(cinderName, obj.GetName()), intent)
	must(f.t, err)
	_, err = projection.Apply(f.ctx, scope, deployment(f.namespace, satelliteOf(obj).service.Name(), secret))
	must(f.t, err)
}

func deployment(namespace, name, secret string) *appsv1.Deployment {
	labels := map[string]string{"app": name}
	return &appsv1.Deployment{
		Namespace: namespace, Name: name,
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec: corev1.PodSpec{
					Containers: []corev1.Container{{Name: "cinder", Image: "registry.example.org/cinder:2026.1"}},
					Volumes: []corev1.Volume{{Name: "projection",
						Secret: &corev1.SecretVolumeSource{SecretName: secret, Items: []corev1.KeyToPath{{Key: "a.conf", Path: "a.conf"}}}}},
				},
			},
		},
	}
}

func TestSatellite_IsRefusedInANamespaceOfTheOperator(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		const message = "the namespace holds credentials of the operator"
		f.registry.reserved = &clusters.UnavailableError{Cause: clusters.CauseNamespaceReserved, Message: message}
		must(t, api.Delete(f.ctx, f.cinder)) // any later check would report the missing Cinder
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
		if c := meta.FindStatusCondition(*satelliteOf(obj).conditions, v1alpha1.ConditionCredentialsReady); c.Message != message {
			t.Errorf("the message is %q, want %q", c.Message, message)
		}
		if held := obj.GetFinalizers(); len(held) > 0 {
			t.Errorf("it is held by %v", held)
		}
	})
}

func TestSatellite_IsReadyOnceItsDeploymentUsesItsSecret(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		if result := f.mustPass(obj); result.RequeueAfter != requeueSecretPolling {
			t.Errorf("while it waits: next pass after %s, want %s", result.RequeueAfter, requeueSecretPolling)
		}
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsNotRequired)
		f.expect(obj, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
		f.expect(obj, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonNotAllReady)

		f.project(obj)
		if result := f.mustPass(obj); result.RequeueAfter != 0 {
			t.Errorf("once all is well: next pass after %s, want none", result.RequeueAfter)
		}
		f.expect(obj, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
		f.expect(obj, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)
		if got := *satelliteOf(obj).observedGeneration; got != obj.GetGeneration() {
			t.Errorf("status.observedGeneration %d, want %d", got, obj.GetGeneration())
		}

		before := obj.GetResourceVersion()
		f.mustPass(obj)
		if obj.GetResourceVersion() != before {
			t.Error("a pass that found nothing new wrote")
		}
		if events := f.recorder.events(); len(events) > 0 {
			t.Errorf("events %q, want none", events)
		}
	})
}

func TestSatellite_IgnoresAProjectionOfAnOlderSpec(t *testing.T) {
	f := newFixture(t)
	b := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.project(b)
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)

	b.Spec.NFS.MountOptions = "nfsvers=4.2"
	must(t, api.Update(f.ctx, b))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)

	// The backend stays Ready if its Cinder lets the change wait.
	f.cinder.Status.Change = &v1alpha1.ChangeStatus{State: v1alpha1.ChangeWaitingForWindow}
	must(t, api.Status().Update(f.ctx, f.cinder))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonChangeWaits)
	f.expect(b, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)

	// After a return to the first spec, the first revision is current again.
	b.Spec.NFS.MountOptions = nfsBackend(f.namespace).Spec.NFS.EffectiveMountOptions()
	must(t, api.Update(f.ctx, b))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
}

// The webhooks would refuse these options. They do not run in this suite.
func TestReconciler_NamesTheExtraOptionsThatAreNotRendered(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		owned := "volume_driver"
		options := map[string]string{"max_over_subscription_ratio": "10", "not-a-name": "x"}
		switch o := obj.(type) {
		case *v1alpha1.CinderBackend:
			o.Spec.ExtraOptions = options
		case *v1alpha1.CinderBackupBackend:
			owned, o.Spec.ExtraOptions = "backup_driver", options
		}
		options[owned] = "x"
		must(t, api.Update(f.ctx, obj))
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
		f.project(obj)
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
		message := f.message(obj, v1alpha1.ConditionConfigProjected)
		for _, part := range []string{"spec.extraOptions", owned, `"not-a-name"`} {
			if !strings.Contains(message, part) {
				t.Errorf("the message %q does not name %s", message, part)
			}
		}
		if strings.Contains(message, "max_over_subscription_ratio") {
			t.Errorf("the message %q names an option that is rendered", message)
		}
	})
}

func TestSatellite_WithALongNameIsProjected(t *testing.T) {
	f := newFixture(t)
	b := nfsBackup(f.namespace)
	b.Name = strings.Repeat("b", 253)
	must(t, api.Create(f.ctx, b))
	f.project(b)
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
}

func TestSatellite_IgnoresAForeignDeployment(t *testing.T) {
	f := newFixture(t)
	b := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.project(b)
	d := &appsv1.Deployment{}
	must(t, api.Get(f.ctx, client.ObjectKey{Namespace: f.namespace, Name: "cinder-volume-nfs-a"}, d))
	d.Labels[projection.LabelOwnerHub] = "hub-2"
	must(t, api.Update(f.ctx, d))

	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
}

func TestSatellite_WaitsForItsCinder(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		f.project(obj)
		f.mustPass(obj)
		must(t, api.Delete(f.ctx, f.cinder))

		if result := f.mustPass(obj); result.RequeueAfter != requeueSecretPolling {
			t.Errorf("next pass after %s, want %s", result.RequeueAfter, requeueSecretPolling)
		}
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForParent)
		f.expect(obj, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
		f.expect(obj, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonNotAllReady)
	})
}

func TestSatellite_ReportsAnUnavailableClusterAndChangesNothingElse(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		f.project(obj)
		f.mustPass(obj)
		const why = `target cluster "edge-1" is unreachable since noon: refused`
		f.registry.answer(&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseUnreachable, Message: why})

		if result := f.mustPass(obj); result.RequeueAfter != requeueSecretPolling {
			t.Errorf("next pass after %s, want %s", result.RequeueAfter, requeueSecretPolling)
		}
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
		if got := f.message(obj, v1alpha1.ConditionCredentialsReady); got != why {
			t.Errorf("message %q, want %q", got, why)
		}
		f.expect(obj, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
		f.expect(obj, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonNotAllReady)
	})
}

func TestSatellite_WritesNothingWhileTheRegistryStarts(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		f.registry.answer(&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseNotKnownYet, Message: "starting"})
		before := obj.GetResourceVersion()
		if result := f.mustPass(obj); result.RequeueAfter != 0 {
			t.Errorf("next pass after %s, want to be woken instead", result.RequeueAfter)
		}
		if obj.GetResourceVersion() != before {
			t.Error("the object was written")
		}
	})
}

func TestSatellite_DoesNotReadAReplacedCluster(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		f.cinder.Status.TargetCluster = &v1alpha1.TargetClusterStatusRef{Name: "edge-1", UID: "uid-0"}
		must(t, api.Status().Update(f.ctx, f.cinder))
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
		for _, uid := range []string{"uid-0", "uid-1"} {
			if got := f.message(obj, v1alpha1.ConditionCredentialsReady); !strings.Contains(got, uid) {
				t.Errorf("message %q does not name %s", got, uid)
			}
		}

		f.cinder.Annotations = map[string]string{v1alpha1.AnnotationAcceptCluster: "uid-1"}
		must(t, api.Update(f.ctx, f.cinder))
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsNotRequired)
	})
}

func TestReconciler_ReturnsRegistryErrors(t *testing.T) {
	f := newFixture(t)
	b := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	broken := errors.New("broken")
	f.registry.answer(broken)
	if _, err := f.pass(b); !errors.Is(err, broken) {
		t.Errorf("error %v, want %v", err, broken)
	}
}

func TestSatellite_StaysReadyAndNamesADestinationThatCannotBeUsed(t *testing.T) {
	const warning = `spec.migrateTo names "typo"`
	f := newFixture(t)
	b := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.project(b)
	f.cinder.Status.VolumeServices = []v1alpha1.VolumeServiceStatus{{Backend: b.Name, Host: "cinder@" + b.Name, MigrationWarning: warning}}
	must(t, api.Status().Update(f.ctx, f.cinder))
	expectOnce := func(ready string) {
		t.Helper()
		f.mustPass(b)
		f.mustPass(b)
		f.expect(b, v1alpha1.ConditionReady, ready)
		if got := f.message(b, v1alpha1.ConditionReady); strings.Count(got, warning) != 1 {
			t.Errorf("Ready says %q, want %q once", got, warning)
		}
	}
	expectOnce("True/" + v1alpha1.ReasonAllReady)
	must(t, api.Delete(f.ctx, b))
	expectOnce("False/" + v1alpha1.ReasonDetaching)
}
