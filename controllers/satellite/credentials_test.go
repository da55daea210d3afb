// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

const cephKey = "AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg=="

func cephSecret(namespace string) *corev1.Secret {
	return &corev1.Secret{
		Namespace: namespace, Name: "ceph",
		Data: map[string][]byte{"userKey": []byte(cephKey)},
	}
}

func TestCredentials_RBDBackendNeedsItsKeySecret(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	must(t, api.Create(f.ctx, b))

	waiting := "False/" + v1alpha1.ReasonWaitingForCredentials
	missing := "RBD key Secret " + f.namespace + "/ceph does not exist"
	secret := &corev1.Secret{Namespace: f.namespace, Name: "ceph"}
	for _, step := range []struct {
		name    string
		data    map[string][]byte
		want    string
		message string
	}{
		{"no Secret", nil, waiting, missing},
		{"a Secret without the key", map[string][]byte{"other": []byte("x")}, waiting, "RBD key Secret exists but is missing expected keys"},
		{"an empty key", map[string][]byte{"userKey": []byte(" \n")}, waiting, `Secret "ceph" carries an empty userKey`},
		{"a key that is no base64", map[string][]byte{"userKey": []byte("secret!")}, waiting, `Secret "ceph" carries a userKey that is not a cephx key (base64 expected)`},
		{"a key over two lines", map[string][]byte{"userKey": []byte("AQBz\nm0Vo")}, waiting, `Secret "ceph" carries a userKey that is not a cephx key (base64 expected)`},
		{"a key with a line break after it", map[string][]byte{"userKey": []byte(cephKey + "\n")}, "True/" + v1alpha1.ReasonCredentialsAvailable, `RBD key Secret "ceph" carries the userKey data key`},
	} {
		if step.data != nil {
			secret.Data = step.data
			if secret.ResourceVersion == "" {
				must(t, api.Create(f.ctx, secret))
			} else {
				must(t, api.Update(f.ctx, secret))
			}
		}
		if result := f.mustPass(b); result.RequeueAfter != requeueSecretPolling {
			t.Errorf("%s: next pass after %s, want %s", step.name, result.RequeueAfter, requeueSecretPolling)
		}
		f.expect(b, v1alpha1.ConditionCredentialsReady, step.want)
		if got := f.message(b, v1alpha1.ConditionCredentialsReady); got != step.message {
			t.Errorf("%s: message %q, want %q", step.name, got, step.message)
		}
		if got := f.message(b, v1alpha1.ConditionReady); step.want == waiting && !strings.Contains(got, "Secret "+f.namespace+`/ceph on`) {
			t.Errorf("%s: Ready says %q, want the Secret that is to be mended", step.name, got)
		}
	}

	must(t, api.Delete(f.ctx, secret))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, waiting)
	// Later conditions keep their last result.
	f.expect(b, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
}

func TestCredentials_ReadyRBDBackendLosesReadinessWithItsKey(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	must(t, api.Create(f.ctx, cephSecret(f.namespace)))
	f.mustPass(b)
	f.project(b)
	if result := f.mustPass(b); result.RequeueAfter != requeueSecretPolling {
		t.Errorf("next pass after %s, want %s: no watch reports a lost key, so the operator must poll", result.RequeueAfter, requeueSecretPolling)
	}
	f.expect(b, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)

	must(t, api.Delete(f.ctx, cephSecret(f.namespace)))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForCredentials)
	// Later conditions are not evaluated and keep their last result.
	f.expect(b, v1alpha1.ConditionConfigProjected, "True/"+v1alpha1.ReasonConfigProjected)
	f.expect(b, v1alpha1.ConditionReady, "False/"+v1alpha1.ReasonNotAllReady)

	// But none stays True for a Deployment that is gone.
	must(t, api.Delete(f.ctx, deployment(f.namespace, satelliteOf(b).service.Name(), "")))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
}

func TestCredentials_AreUnknownAfterAFailedRead(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	must(t, api.Create(f.ctx, cephSecret(f.namespace)))
	f.mustPass(b)
	f.expect(b, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsAvailable)

	refused := errors.New("secrets is forbidden")
	f.target.inputErr = refused
	_, err := f.pass(b)
	if !errors.Is(err, refused) || !strings.Contains(err.Error(), "read Secret "+f.namespace+`/ceph on "edge-1"`) {
		t.Errorf("error %v, want it to wrap %v and name the Secret and the cluster", err, refused)
	}
	f.expect(b, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsAvailable)

	f.target.inputErr = &clusters.UnavailableError{
		Cluster: "edge-1", Cause: clusters.CauseUnreachable, Message: `target cluster "edge-1" is unreachable since noon: refused`,
	}
	if result := f.mustPass(b); result.RequeueAfter != requeueSecretPolling {
		t.Errorf("next pass after %s, want %s", result.RequeueAfter, requeueSecretPolling)
	}
	f.expect(b, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
}

func TestCredentials_ReportAMissingExternalSecret(t *testing.T) {
	f := newFixture(t)
	b := rbdBackend(f.namespace)
	must(t, api.Create(f.ctx, b))
	f.target.serves[externalSecretKind] = true

	// The API server does not serve the kind yet. A failed read gives no result, so the condition
	// remains Unknown.
	if _, err := f.pass(b); err == nil || !strings.Contains(err.Error(), "read ExternalSecret "+f.namespace+"/ceph") {
		t.Fatalf("error %v, want one about the ExternalSecret", err)
	}
	f.expect(b, v1alpha1.ConditionCredentialsReady, "Unknown/"+v1alpha1.ReasonPending)

	serveExternalSecrets(t)
	f.mustPass(b)
	if got, want := f.message(b, v1alpha1.ConditionCredentialsReady), "RBD key Secret "+f.namespace+"/ceph does not exist"; got != want {
		t.Errorf("without an ExternalSecret: message %q, want %q", got, want)
	}
	must(t, api.Create(f.ctx, externalSecret(f.namespace, "ceph")))
	f.mustPass(b)
	if got, want := f.message(b, v1alpha1.ConditionCredentialsReady), "waiting for the RBD key Secret to carry the userKey data key"; got != want {
		t.Errorf("with an ExternalSecret: message %q, want %q", got, want)
	}
}

func TestCredentials_ReportADriverWithoutConfiguration(t *testing.T) {
	f := newFixture(t)
	// The schema refuses this spec, but an older object may still have it.
	b := rbdBackend(f.namespace)
	b.Spec.RBD = nil
	v, err := credentials(f.ctx, f.target, f.namespace, satelliteOf(b))
	must(t, err)
	want := conditionResult{metav1.ConditionFalse, v1alpha1.ReasonWaitingForCredentials, "spec.rbd is not set; no RBD key to resolve"}
	if v.conditionResult != want {
		t.Errorf("result %+v, want %+v", v, want)
	}
}

func TestCredentials_ReadyOfABackupTargetNamesTheMissingSecret(t *testing.T) {
	f := newFixture(t)
	volumes := rbdBackend(f.namespace)
	b := &v1alpha1.CinderBackupBackend{ObjectMeta: volumes.ObjectMeta, Spec: v1alpha1.CinderBackupBackendSpec{
		CinderRef: volumes.Spec.CinderRef, Type: v1alpha1.CinderBackupBackendTypeRBD, RBD: &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: volumes.Spec.RBD.RBDPoolSpec},
	}}
	must(t, api.Create(f.ctx, b))
	f.mustPass(b)
	for typ, want := range map[string]string{
		v1alpha1.ConditionReady:            "RBD key Secret " + f.namespace + "/ceph does not exist; write",
		v1alpha1.ConditionCredentialsReady: "RBD key ExternalSecret " + f.namespace + "/ceph not found yet",
	} {
		if got := f.message(b, typ); !strings.HasPrefix(got, want) {
			t.Errorf("%s says %q, want %q", typ, got, want)
		}
	}
}
