// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"fmt"
	"os"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestRegistration_ACinderWaitsForIt(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "before", edge)
	deleteNamespaceAtEnd(t, ns, edge) // the registration is deleted before the Cinder
	lab.StartOperator(t, quickProbes...)
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	backend, _ := lab.Deploy(t, cinder)

	lab.WaitFor(t, 20*time.Second, cinder,
		unavailable(`target cluster "edge-1" is not registered in namespace "c5c3-clusters"`),
		harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse},
		harness.Want{Type: v1alpha1.ConditionDeploymentReady, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonPending},
	)
	lab.WaitFor(t, 20*time.Second, backend, harness.Want{Type: v1alpha1.ConditionCredentialsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable})
	if len(cinder.Finalizers) > 0 {
		t.Errorf("a Cinder without a registered cluster has the finalizers %v", cinder.Finalizers)
	}
	for _, c := range []*harness.Cluster{lab.Hub, edge} {
		expectChildren(t, c, cinder, nil)
	}

	lab.Register(t, "edge-1", edge)
	registered := time.Now()
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	t.Logf("Ready %s after the registration", time.Since(registered).Round(time.Millisecond))
	lab.WaitReady(t, 10*time.Second, targetCluster("edge-1"))
}

func TestRegistration_ItsRemovalChangesNoChild(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "deregister", edge)
	deleteNamespaceAtEnd(t, ns, edge) // the last registration is deleted before the Cinder
	lab.StartOperator(t, quickProbes...)
	reg := lab.Register(t, "edge-1", edge)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-1"))
	before := children(t, edge, cinder)

	parent := t // the new registration must outlive the subtest that creates it
	for name, deregister := range map[string]func(t *testing.T){
		"label removed": func(t *testing.T) {
			harness.Change(t, lab.Hub, reg, func(s *corev1.Secret) { delete(s.Labels, v1alpha1.LabelKubeconfig) })
		},
		"label of another value": func(t *testing.T) {
			harness.Change(t, lab.Hub, reg, func(s *corev1.Secret) { s.Labels[v1alpha1.LabelKubeconfig] = "false" })
		},
		"Secret deleted": func(t *testing.T) { lab.Hub.Delete(t, reg) },
	} {
		t.Run(name, func(t *testing.T) {
			mark := edge.Mark(t)
			deregister(t)
			lab.WaitFor(t, 20*time.Second, cinder,
				unavailable(`target cluster "edge-1" is not registered in namespace "c5c3-clusters"`),
				harness.Want{Type: v1alpha1.ConditionDeploymentReady, Status: metav1.ConditionTrue}, // the last known state
			)
			lab.Hub.WaitGone(t, 10*time.Second, targetCluster("edge-1"))
			expectChildren(t, edge, cinder, before)
			expectNoWrites(t, mark)

			lab.Remove(t, reg)
			reg = lab.Register(parent, "edge-1", edge)
			lab.WaitReady(t, 20*time.Second, cinder)
			lab.WaitReady(t, 10*time.Second, targetCluster("edge-1"))
		})
	}
}

func TestRegistration_ANewKubeconfigReconnectsAndChangesNoChild(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "replaced", edge)
	lab.StartOperator(t, quickProbes...)
	reg := lab.Register(t, "edge-1", edge)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "edge-1"))
	before := children(t, edge, cinder)

	file := lab.Path("replaced.kubeconfig")
	lab.Run(t, "account", "edge-1", "--namespace", harness.SystemNamespace, "--service-account", "cinder-operator", "--token-secret", "second", "--out", file)
	second, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	elsewhere, err := clientcmd.Load(second)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range elsewhere.Clusters {
		c.Server = "https://127.0.0.1:1"
	}
	broken, err := clientcmd.Write(*elsewhere)
	if err != nil {
		t.Fatal(err)
	}

	mark := edge.Mark(t)
	setKubeconfig(t, reg, second)
	lab.HoldsFor(t, 5*time.Second, cinder, isReady)
	lab.WaitReady(t, 10*time.Second, targetCluster("edge-1"))

	setKubeconfig(t, reg, broken)
	lab.WaitFor(t, 30*time.Second, cinder, unavailable(`target cluster "edge-1" is `))
	lab.WaitFor(t, 10*time.Second, targetCluster("edge-1"), harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse})

	setKubeconfig(t, reg, []byte("no: kubeconfig"))
	lab.WaitFor(t, 30*time.Second, cinder, unavailable(`target cluster "edge-1" is refused: KubeconfigInvalid`))

	setKubeconfig(t, reg, second)
	lab.WaitReady(t, 20*time.Second, cinder)
	expectChildren(t, edge, cinder, before)
	expectNoWrites(t, mark)

	t.Run("the new connection repairs drift", func(t *testing.T) { expectRepair(t, edge, cinder, 5*time.Second) })
}

func TestACinderReportsWhyItMayNotUseATarget(t *testing.T) {
	edge := lab.Targets["edge-2"]
	ns := lab.Namespace(t, "uses", edge)
	lab.StartOperator(t, quickProbes...)
	cinder := harness.Cinder(ns, "cinder", "edge-2")
	lab.Deploy(t, cinder)
	for _, tc := range []struct {
		key, value, message string
	}{
		{v1alpha1.RegistrationKeyAllowedNamespaces, "others, more", `target cluster "edge-2" does not admit Cinders of namespace "uses"`},
		{v1alpha1.RegistrationKeyNamespaces, "others", `"uses"`},
		{v1alpha1.RegistrationKeyNamespaces, "", `target cluster "edge-2" is refused: NamespacesInvalid`},
		{v1alpha1.RegistrationKeyNamespaces, "No_Label", `target cluster "edge-2" is refused: NamespacesInvalid`},
	} {
		t.Run(fmt.Sprintf("%s=%q", tc.key, tc.value), func(t *testing.T) {
			lab.Register(t, "edge-2", edge, func(s *corev1.Secret) { s.Data[tc.key] = []byte(tc.value) })
			lab.WaitFor(t, 30*time.Second, cinder, unavailable(tc.message))
			expectChildren(t, edge, cinder, nil)
		})
	}
	t.Run("a registration that admits the namespace", func(t *testing.T) {
		lab.Register(t, "edge-2", edge, func(s *corev1.Secret) {
			s.Data[v1alpha1.RegistrationKeyAllowedNamespaces] = []byte("*")
			s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte("uses, default")
		})
		lab.WaitReady(t, harness.ReadyTimeout, cinder)
		lab.Hub.Delete(t, cinder)
		lab.Hub.WaitGone(t, 30*time.Second, cinder)
	})
	t.Run("a namespace that the target lacks", func(t *testing.T) {
		lab.Register(t, "edge-2", edge)
		hubOnly := lab.Namespace(t, "hub-only")
		stray := harness.Cinder(hubOnly, "cinder", "edge-2")
		lab.Deploy(t, stray)
		lab.WaitFor(t, 30*time.Second, stray, unavailable(`namespace "hub-only" does not exist on target cluster "edge-2"`))
		if len(stray.Finalizers) > 0 {
			t.Errorf("a Cinder without a namespace on its target has the finalizers %v", stray.Finalizers)
		}
		edge.Create(t, &corev1.Namespace{Name: hubOnly})
		harness.CredentialSecrets(t, edge, hubOnly)
		lab.WaitReady(t, harness.ReadyTimeout, stray)
	})
}
