// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var workloadCases = []reasonCase{{"workloads", onPlain, (*caseFixture).workloads}}

// workloads checks pods that no node can run, then a Ready Cinder, and then a spec with kinds that
// the target does not serve.
func (f *caseFixture) workloads() {
	f.createServiceUser()
	f.createCinder(withKeystone, func(c *v1alpha1.Cinder) {
		noNode := v1alpha1.DeploymentSpec{NodeSelector: map[string]string{"example.org/no-node": "true"}}
		c.Spec.API, c.Spec.Scheduler = &v1alpha1.APISpec{Deployment: noNode.DeepCopy()}, &v1alpha1.SchedulerSpec{Deployment: noNode.DeepCopy()}
		c.Spec.Volume, c.Spec.Backup = &v1alpha1.VolumeSpec{Deployment: noNode.DeepCopy()}, &v1alpha1.BackupSpec{Deployment: noNode.DeepCopy()}
		// Without this, Jobs have the node selector of the API.
		c.Spec.Jobs = &v1alpha1.JobSpec{NodeSelector: map[string]string{corev1.LabelOSStable: "linux"}}
	})
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.lab.Hub.Create(f, harness.BackupBackend(f.cinder, "backups"))
	f.waitCinder(
		isFalse(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonWaitingForScheduler), isFalse(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonWaitingForVolumeServices),
		isFalse(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonWaitingForBackupService), isFalse(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonWaitingForDeployment),
	)
	f.lab.WaitFor(f, harness.ReadyTimeout, f.cinder, harness.Want{
		Type: v1alpha1.ConditionDeploymentReady, Message: "a pod cannot be scheduled on any node: none matches Pod's node affinity/selector",
	})
	f.changeCinder(func(c *v1alpha1.Cinder) {
		c.Spec.API, c.Spec.Scheduler, c.Spec.Volume, c.Spec.Backup = nil, nil, nil, nil
	})
	f.waitCinder(
		isTrue(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonSchedulerReady), isTrue(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonAllVolumeServicesReady),
		isTrue(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonBackupServiceReady), isTrue(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonDeploymentReady),
		isTrue(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteNotRequired), isTrue(v1alpha1.ConditionHPAReady, v1alpha1.ReasonHPANotRequired),
		isTrue(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPANotRequired), isTrue(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyNotRequired),
		isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady),
	)
	f.changeCinder(func(c *v1alpha1.Cinder) { withGateway(c); withVPA(c) })
	f.waitCinder(isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonGatewayAPINotInstalled), isFalse(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPANotInstalled))
}

func withGateway(c *v1alpha1.Cinder) {
	c.Spec.Gateway = &v1alpha1.GatewaySpec{Hostname: "volume.example.org", ParentRef: v1alpha1.GatewayParentRefSpec{Name: "gw"}}
}

func withVPA(c *v1alpha1.Cinder) {
	c.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{
		VerticalAutoscaling: &v1alpha1.VerticalAutoscalingSpec{UpdateMode: v1alpha1.VerticalAutoscalingOff},
	}}
}

func withHPA(c *v1alpha1.Cinder) {
	c.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 5, TargetCPUUtilization: new(int32(80))}
}

func withNetworkPolicy(c *v1alpha1.Cinder) {
	c.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{
		{NamespaceSelector: metav1.LabelSelector{MatchLabels: map[string]string{"example.org/clients": "true"}}},
	}}
}
