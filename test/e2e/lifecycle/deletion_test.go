// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// All cases run in parallel under one operator. Each one has a registration and a namespace of its
// own.
func TestADeletedCinder(t *testing.T) {
	op := lab.StartOperator(t, abandonFlags(abandonAfter)...)
	for name, run := range map[string]func(*testing.T, *harness.Operator){
		"waits for a cluster that is down":                                                clusterDown,
		"waits for a cluster that stops responding":                                       clusterStopsResponding,
		"waits for a cluster whose address is a black hole":                               clusterIsBlackHole,
		"waits for a cluster that rejects the credential":                                 credentialRejected,
		"waits for a registration that is refused":                                        registrationRefused,
		"waits while its namespace is not registered":                                     namespaceNotRegistered,
		"waits for a cluster that rejects the deletions":                                  deletionsRejected,
		"abandons its children when its cluster was deregistered before":                  deregisteredBefore,
		"abandons its children when its cluster is deregistered later":                    deregisteredLater,
		"is deleted with its children when its cluster is registered again":               registeredAgain,
		"abandons its children at once by annotation while the registration is refused":   annotatedWhileRefused,
		"abandons its children at once by annotation while its cluster is not registered": annotatedWhileDeregistered,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run(t, op)
		})
	}
}

func clusterDown(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "down", lab.Targets["edge-2"])
	lab.Run(t, "kill", "edge-2")
	started := false
	t.Cleanup(func() {
		if !started {
			lab.Run(t, "start", "edge-2")
		}
	})
	d.waitForUnavailable(`target cluster "down" is unreachable since `)
	d.deleteCinder()
	d.expectWaiting(`target cluster "down" is unreachable since `, longerThanAbandonAfter)
	lab.Run(t, "start", "edge-2") // From now on, the operator may delete the children at any time.
	started = true
	d.expectDeletedChildren()
}

func clusterStopsResponding(t *testing.T, op *harness.Operator) {
	proxy := lab.Targets["edge-1"].Proxy(t)
	d := deployForDeletion(t, op, "silent", lab.Targets["edge-1"], harness.With(proxy.Kubeconfig(t)))
	proxy.Override(func(_ http.ResponseWriter, r *http.Request) bool {
		<-r.Context().Done()
		return true
	})
	t.Cleanup(func() { proxy.Override(nil) })
	d.deleteCinder() // The operator has not detected the outage yet.
	d.expectWaiting(`target cluster "silent" is unreachable since `, longerThanAbandonAfter)
	d.expectChildren()
	proxy.Override(nil)
	d.expectDeletedChildren()
}

func clusterIsBlackHole(t *testing.T, op *harness.Operator) {
	for _, kind := range []string{"tcp", "tls"} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			d := deployForDeletion(t, op, "hole-"+kind, lab.Targets["edge-1"])
			previous := d.setKubeconfig(string(harness.Hole(t, kind)))
			d.waitForUnavailable(`target cluster "hole-` + kind + `" is `)
			d.deleteCinder()
			d.expectWaiting(`target cluster "hole-`+kind+`" is `, longerThanAbandonAfter)
			d.expectChildren()
			d.setKubeconfig(previous)
			d.expectDeletedChildren()
		})
	}
}

func credentialRejected(t *testing.T, op *harness.Operator) {
	edge := lab.Targets["edge-1"]
	account := func(secret string) []byte {
		file := lab.Path(secret + ".kubeconfig")
		lab.Run(t, "account", "edge-1", "--namespace", harness.SystemNamespace, "--service-account", "cinder-operator", "--token-secret", secret, "--out", file)
		kubeconfig, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return kubeconfig
	}
	d := deployForDeletion(t, op, "unauthorized", edge, harness.With(account("first-token")))
	edge.Delete(t, &corev1.Secret{Name: "first-token", Namespace: harness.SystemNamespace})
	d.waitForUnavailable("put a valid credential into its registration")
	d.deleteCinder()
	d.expectWaiting("put a valid credential into its registration", longerThanAbandonAfter)
	d.expectChildren()
	d.setKubeconfig(string(account("second-token")))
	d.expectDeletedChildren()
}

func registrationRefused(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "refused", lab.Targets["edge-1"])
	previous := d.setKubeconfig("no: kubeconfig")
	d.waitForUnavailable(`target cluster "refused" is refused: KubeconfigInvalid`)
	d.deleteCinder()
	d.expectWaiting(`target cluster "refused" is refused: KubeconfigInvalid`, longerThanAbandonAfter)
	d.expectChildren()
	d.setKubeconfig(previous)
	d.expectDeletedChildren()
}

func namespaceNotRegistered(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "unlisted", lab.Targets["edge-1"])
	d.setRegistration(v1alpha1.RegistrationKeyNamespaces, "others")
	d.waitForUnavailable(`is not registered for namespace "unlisted"`)
	d.deleteCinder()
	d.expectWaiting(`is not registered for namespace "unlisted"`, longerThanAbandonAfter)
	d.expectChildren()
	// allowedNamespaces limits which Cinders may use the cluster. It does not prevent a deletion.
	harness.Change(t, lab.Hub, d.registration, func(r *corev1.Secret) {
		d.onlyItsNamespace(r)
		r.Data[v1alpha1.RegistrationKeyAllowedNamespaces] = []byte("others")
	})
	d.expectDeletedChildren()
}

func deletionsRejected(t *testing.T, op *harness.Operator) {
	const rejection = "nothing may be deleted here"
	d := deployForDeletion(t, op, "keeps", lab.Targets["edge-1"])
	allow := d.forbidDeletes(rejection)
	d.deleteCinder()
	lab.WaitFor(t, time.Minute, d.cinder,
		harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonReconcileError, Message: rejection},
		harness.Want{Type: v1alpha1.ConditionSecretsReady, Message: v1alpha1.AnnotationAbandonChildren + "=true"},
	)
	d.expectChildren()
	if n := strings.Count(op.Log(t), "panic"); n > 0 {
		t.Errorf("the operator panicked %d times", n)
	}
	allow()
	d.expectDeletedChildren()
}

func deregisteredBefore(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "before", lab.Targets["edge-1"])
	d.deregister()
	d.waitForUnavailable(`target cluster "before" is not registered in namespace "c5c3-clusters"`)
	d.deleteCinder()
	deleted := time.Now()
	d.expectWaiting(`target cluster "before" is not registered in namespace "c5c3-clusters"`, abandonAfter/2)
	d.expectAbandonedChildren(time.Minute)
	if took := time.Since(deleted); took < abandonAfter {
		t.Errorf("the operator abandoned the children %s after the deletion, want %s", took, abandonAfter)
	}

	d.registerAgain(d.onlyItsNamespace)
	allCounted := func(context.Context) error {
		series := op.Scrape(t).Of("cinder_operator_orphaned_children", "cluster", "before")
		left := len(d.list())
		if len(series) != 1 || int(series[0].Value) != left || left < len(d.children) {
			return fmt.Errorf("%d children exist, and the series are %v", left, series)
		}
		return nil
	}
	harness.Eventually(t, 30*time.Second, "the metric counts the orphans", allCounted)
	harness.Consistently(t, 3*time.Second, "the orphans stay", allCounted)
	d.expectNoDeletes()
	d.deregister()
	harness.Eventually(t, 30*time.Second, "no series of a cluster that is not registered", func(context.Context) error {
		if series := op.Scrape(t).Of("cinder_operator_orphaned_children", "cluster", "before"); len(series) > 0 {
			return fmt.Errorf("there is %v", series)
		}
		return nil
	})
}

func deregisteredLater(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "later", lab.Targets["edge-1"])
	d.setKubeconfig("no: kubeconfig")
	d.waitForUnavailable("is refused")
	d.deleteCinder()
	d.expectWaiting("is refused", longerThanAbandonAfter)
	d.deregister()
	deregistered := time.Now()
	d.expectWaiting(`target cluster "later" is not registered`, abandonAfter/2)
	d.expectAbandonedChildren(time.Minute)
	if took := time.Since(deregistered); took < abandonAfter {
		t.Errorf("the operator abandoned the children %s after the cluster was deregistered, want %s", took, abandonAfter)
	}
}

func registeredAgain(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "again", lab.Targets["edge-1"])
	d.deregister()
	d.waitForUnavailable(`target cluster "again" is not registered`)
	d.deleteCinder()
	d.expectWaiting(`target cluster "again" is not registered`, abandonAfter/3)
	d.registerAgain()
	d.expectDeletedChildren()
}

func annotatedWhileRefused(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "enough", lab.Targets["edge-1"])
	d.setKubeconfig("no: kubeconfig")
	d.waitForUnavailable("is refused")
	d.annotate(v1alpha1.AnnotationAbandonChildren, "false")
	d.deleteCinder()
	d.expectWaiting("is refused", 2*time.Second)
	d.annotate(v1alpha1.AnnotationAbandonChildren, "true")
	// While the registration exists, only the annotation ends the wait.
	d.expectAbandonedChildren(time.Minute)
}

func annotatedWhileDeregistered(t *testing.T, op *harness.Operator) {
	d := deployForDeletion(t, op, "at-once", lab.Targets["edge-1"])
	d.deregister()
	d.waitForUnavailable("is not registered")
	// The annotation has no effect before the deletion.
	d.annotate(v1alpha1.AnnotationAbandonChildren, "true")
	d.expectFinalizers("is not registered", 2*time.Second)
	d.deleteCinder()
	d.expectAbandonedChildren(abandonAfter - 2*time.Second)
}

// A started operator does not know how long a registration has been missing, so it waits for the
// full time.
func TestDeletion_ARestartResetsTheWaitForARegistration(t *testing.T) {
	const wait = 12 * time.Second
	op := lab.StartOperator(t, abandonFlags(wait)...)
	d := deployForDeletion(t, op, "restart", lab.Targets["edge-1"])
	d.deregister()
	d.waitForUnavailable("is not registered")
	d.deleteCinder()
	deleted := time.Now()
	d.expectWaiting("is not registered", 2*time.Second)
	op.Kill()
	restarted := time.Now()
	d.operator = lab.StartOperator(t, abandonFlags(wait)...)
	// The first wait would have ended by then, but the second one has not.
	d.expectWaiting("is not registered", time.Until(deleted.Add(wait+time.Second)))
	d.expectAbandonedChildren(time.Minute)
	if took := time.Since(restarted); took < wait {
		t.Errorf("the operator abandoned the children %s after its restart, want %s", took, wait)
	}
	// The second operator stops before the cleanup of Deploy. Only the operator can remove the
	// finalizers of the backends.
	for _, obj := range []client.Object{d.backend, d.backup} {
		lab.Remove(t, obj)
		lab.Hub.WaitGone(t, time.Second, obj)
	}
}
