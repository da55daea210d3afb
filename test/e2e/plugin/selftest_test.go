// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The pods of the lab run no script, so each case sets the termination message.
func TestSelfTest(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "selftest", edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyAPIServerCIDRs] = []byte("192.0.2.0/24") })
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	cinder.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{NamespaceSelector: metav1.LabelSelector{}}}}
	cinder.Spec.Jobs = &v1alpha1.JobSpec{PodLabels: map[string]string{"mesh": "off"}}
	backend, backups := lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)

	ofRuns := []client.ListOption{client.InNamespace(ns), client.HasLabels{"cinder.c5c3.io/test-run"}}
	test := func(t *testing.T, exitCode, message string, code int, want ...string) {
		t.Helper()
		lab.Run(t, "job-end", edge.Name, "--namespace", ns, "--job", "cinder-test-*", "--exit-code", exitCode, "--message", message)
		got := run(t, "test", "cinder", "-n", ns)
		for _, text := range want {
			if got.Code != code || !strings.Contains(got.both(), text) {
				t.Errorf("want exit code %d and %q, got %d:\n%s", code, text, got.Code, got.both())
			}
		}
	}
	nothingIsLeft := func(t *testing.T) {
		t.Helper()
		harness.Eventually(t, time.Minute, "the objects of the test are gone", func(ctx context.Context) error {
			jobs, pods, policies := &batchv1.JobList{}, &corev1.PodList{}, &networkingv1.NetworkPolicyList{}
			for _, list := range []client.ObjectList{jobs, pods, policies} {
				if err := edge.Client.List(ctx, list, ofRuns...); err != nil {
					return err
				}
			}
			if len(jobs.Items)+len(pods.Items)+len(policies.Items) > 0 {
				return fmt.Errorf("%d Jobs, %d pods and %d policies are left", len(jobs.Items), len(pods.Items), len(policies.Items))
			}
			return nil
		})
	}

	t.Run("a result is printed, and the Job is removed", func(t *testing.T) {
		test(t, "0", `{"backends":[{"seconds":3}],"removed":1}`, cli.ExitOK, backend.Name+"   Passed   created and deleted a volume in 3s\n", "earlier runs have left: 1")
		test(t, "1", `{"backends":[{"error":"no\nspace"}]}`, cli.ExitFailed, backend.Name+"   Failed   no space\n", "on 1 of 1 backends")
		test(t, "1", `{"backends":[],"error":"no login"}`, cli.ExitFailed, "Cinder selftest/cinder fails the test: no login")
		nothingIsLeft(t)
	})
	t.Run("a Job without a result reaches the API until the policy of the Cinder is gone", func(t *testing.T) {
		test(t, "1", "ImportError", cli.ExitFailed, "without a result", "ImportError", "--context edge-1 logs -n selftest job/cinder-test-")
		pods, policies := &corev1.PodList{}, &networkingv1.NetworkPolicyList{}
		for _, list := range []client.ObjectList{pods, policies} {
			if err := edge.Client.List(t.Context(), list, ofRuns...); err != nil {
				t.Fatal(err)
			}
		}
		if len(pods.Items) != 1 || pods.Items[0].Labels["mesh"] != "off" || len(policies.Items) != 2 {
			t.Fatalf("got the pods %v and the policies %v", pods.Items, policies.Items)
		}
		api := &corev1.Service{}
		edge.Get(t, client.ObjectKeyFromObject(cinder), api)
		egress, ingress := policies.Items[0].Spec, policies.Items[1].Spec
		for selector, pod := range map[*metav1.LabelSelector]labels.Set{
			&egress.PodSelector: pods.Items[0].Labels, egress.Egress[0].To[0].PodSelector: api.Spec.Selector,
			&ingress.PodSelector: api.Spec.Selector, ingress.Ingress[0].From[0].PodSelector: pods.Items[0].Labels,
		} {
			if !labels.SelectorFromSet(selector.MatchLabels).Matches(pod) {
				t.Errorf("%v does not select %v", selector, pod)
			}
		}
		harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.NetworkPolicy = nil })
		nothingIsLeft(t)
	})
	t.Run("a Job is no child, and is removed with the Cinder", func(t *testing.T) {
		test(t, "0", "", cli.ExitFailed, "without a result")
		policies := &networkingv1.NetworkPolicyList{}
		if err := edge.Client.List(t.Context(), policies, client.InNamespace(ns)); err != nil || len(policies.Items) > 0 {
			t.Errorf("a Cinder without a policy has %v: %v", policies.Items, err)
		}
		if children, err := edge.Children(t.Context(), cinder); err != nil || strings.Contains(strings.Join(children, " "), "cinder-test-") {
			t.Errorf("the children are %v: %v", children, err)
		}
		for _, obj := range []client.Object{cinder, backend, backups} {
			lab.Remove(t, obj)
		}
		nothingIsLeft(t)
	})
}
