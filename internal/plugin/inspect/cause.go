// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"cmp"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Cause describes why a Cinder is not ready.
type Cause struct {
	// Reason is the reason of the first failed condition. Conditions are ordered by their
	// dependencies.
	Reason string
	// Message is the message of the operator.
	Message string
	// Since is the time when the Cinder stopped being ready.
	Since metav1.Time
	// Next is a command that shows more details or solves the problem. On is the target cluster to
	// run it on, and empty for the hub.
	Next, On string
}

// Ready reports whether a Cinder is ready with its current spec.
func Ready(c *v1alpha1.Cinder) bool {
	ready := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionReady)
	return ready != nil && ready.Status == metav1.ConditionTrue && ready.ObservedGeneration == c.Generation && c.DeletionTimestamp == nil
}

// CauseOf returns the cause why a Cinder is not ready, or nil for a ready Cinder. It reads no other
// object.
func CauseOf(c *v1alpha1.Cinder) *Cause { return (&Subject{Cinder: c}).Cause() }

// Cause is like CauseOf, but also uses the Jobs and pods to choose the next command.
func (s *Subject) Cause() *Cause {
	c := s.Cinder
	if Ready(c) {
		return nil
	}
	ready := ReadyCondition(c, c.Status.Conditions)
	cause := &Cause{Reason: cmp.Or(c.Status.Reason, ready.Reason), Message: ready.Message, Since: ready.LastTransitionTime}
	reason := cause.Reason
	if secrets := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionSecretsReady); reason == v1alpha1.StatusReasonDeleting && secrets != nil {
		reason = secrets.Reason // the reason why the deletion waits
	}
	onCluster, _ := ClusterCause(c)
	switch {
	case meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionReady) == nil:
		cause.Next = "kubectl cinder health"
	case ready.Status == metav1.ConditionTrue:
		// The operator reported Ready for an earlier spec.
		cause.Reason, cause.Message = v1alpha1.ReasonPending, "the operator has not reconciled the latest change of its spec yet"
		cause.Next = "kubectl cinder health"
	case onCluster == v1alpha1.CauseNamespaceMissing, onCluster == v1alpha1.CauseNamespaceTerminating:
		cause.Next, cause.On = CreateNamespace(c.TargetNamespace(), onCluster), c.TargetClusterName()
	case awaitsResume(c, reason):
		cause.Next = fmt.Sprintf("kubectl cinder resume %s -n %s", c.Name, c.Namespace)
	default:
		cause.Next, cause.On = s.next(reason)
	}
	return cause
}

// ReadyCondition returns the condition Ready of an object. Before the operator has set it, the result
// is Unknown since the creation of the object.
func ReadyCondition(obj metav1.Object, conditions []metav1.Condition) *metav1.Condition {
	return cmp.Or(meta.FindStatusCondition(conditions, v1alpha1.ConditionReady), &metav1.Condition{
		Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonPending, LastTransitionTime: obj.GetCreationTimestamp(),
		Message: "the operator has not reconciled it yet",
	})
}

// PauseConfirmed reports whether the operator has confirmed a pause in the condition Ready.
func PauseConfirmed(c *v1alpha1.Cinder) bool {
	return ReadyCondition(c, c.Status.Conditions).Reason == v1alpha1.ReasonPaused
}

// ClusterCause reports whether the operator cannot use the target cluster for a Cinder. The cause is
// empty for most problems, and always with an operator that does not write status.causes.
func ClusterCause(c *v1alpha1.Cinder) (cause v1alpha1.Cause, unavailable bool) {
	secrets := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionSecretsReady)
	if secrets == nil || secrets.Reason != v1alpha1.ReasonTargetClusterUnavailable {
		return "", false
	}
	return c.Status.CauseOf(secrets.Type), true
}

// CreateNamespace returns the command that creates a namespace. If the namespace is terminating, the
// command waits for its deletion first.
func CreateNamespace(name string, cause v1alpha1.Cause) string {
	create := "kubectl create namespace " + name
	if cause == v1alpha1.CauseNamespaceTerminating {
		return fmt.Sprintf("kubectl wait --for=delete namespace/%s --timeout=5m && %s", name, create)
	}
	return create
}

// awaitsResume reports whether the user must resume a paused Cinder before it can become ready.
// Problems with its Secrets or its cluster can be solved during the pause, so these come first.
func awaitsResume(c *v1alpha1.Cinder, reason string) bool {
	switch reason {
	case v1alpha1.ReasonTargetClusterUnavailable, v1alpha1.ReasonWaitingForDBCredentials,
		v1alpha1.ReasonWaitingForMessagingCredentials, v1alpha1.ReasonWaitingForServiceUserCredentials:
		return false
	}
	missing := slices.ContainsFunc(c.Status.Causes, func(of v1alpha1.ConditionCause) bool { return of.Cause == v1alpha1.CauseChildMissing })
	needsOperator := missing || reason == v1alpha1.ReasonPaused || c.DeletionTimestamp != nil
	return c.Paused() && needsOperator
}

// next returns the command to run for a reason, and the target cluster to run it on.
func (s *Subject) next(reason string) (command, on string) {
	c := s.Cinder
	target := c.TargetClusterName()
	allPods := fmt.Sprintf("kubectl describe pods -n %s -l %s=%s", c.TargetNamespace(), render.LabelInstance, c.Name)
	pods := func(component string) (string, string) {
		return fmt.Sprintf("kubectl describe pods -n %s -l %s=%s,%s=%s", c.TargetNamespace(), render.LabelInstance, c.Name, render.LabelComponent, component), target
	}
	secret := func(name string) (string, string) {
		if c.Status.CauseOf(v1alpha1.ConditionSecretsReady) == v1alpha1.CauseSecretMissing {
			return fmt.Sprintf("kubectl create secret generic -n %s %s --from-env-file=FILE", c.TargetNamespace(), name), target
		}
		return fmt.Sprintf("kubectl describe secret -n %s %s", c.TargetNamespace(), name), target
	}
	job := func(name string) (string, string) { return s.jobCommand(name), target }
	switch reason {
	case v1alpha1.ReasonTargetClusterUnavailable:
		if target != "" { // otherwise the operator runs no Cinders on the hub
			return "kubectl cinder clusters check " + target, ""
		}
	case v1alpha1.ReasonWaitingForDBCredentials:
		return secret(c.Spec.Database.SecretRef.Name)
	case v1alpha1.ReasonWaitingForMessagingCredentials:
		if c.Spec.Messaging.SecretRef != nil {
			return secret(c.Spec.Messaging.SecretRef.Name)
		}
	case v1alpha1.ReasonWaitingForServiceUserCredentials:
		if c.Spec.ServiceUser != nil {
			return secret(c.Spec.ServiceUser.SecretRef.Name)
		}
	case v1alpha1.ReasonNoBackends:
		return "kubectl explain cinderbackend.spec", ""
	case v1alpha1.ReasonWaitingForBackends:
		return fmt.Sprintf("kubectl describe cinderbackends -n %s", c.Namespace), ""
	case v1alpha1.ReasonWaitingForBackupBackend, v1alpha1.ReasonMultipleBackupBackends:
		return fmt.Sprintf("kubectl describe cinderbackupbackends -n %s", c.Namespace), ""
	case v1alpha1.ReasonDBSyncFailed, v1alpha1.ReasonDBSyncInProgress, v1alpha1.ReasonDatabaseInUse:
		return job(render.DBSyncName(c.Name))
	case v1alpha1.ReasonStopped:
		return fmt.Sprintf("kubectl cinder start %s -n %s", c.Name, c.Namespace), ""
	case v1alpha1.ReasonSchemaEmpty, v1alpha1.ReasonSchemaOlder, v1alpha1.ReasonSchemaNewer:
		return fmt.Sprintf("kubectl cinder stop %s -n %s", c.Name, c.Namespace), ""
	case v1alpha1.ReasonSchemaCheckFailed, v1alpha1.ReasonSchemaCheckInProgress:
		return job(render.DBCheckName(c.Name))
	case v1alpha1.ReasonDBBackupFailed, v1alpha1.ReasonDBBackupInProgress:
		if all := c.Status.DBBackups; len(all) > 0 && !usesNoCronJob(c) {
			return job(all[len(all)-1].Job)
		}
	case v1alpha1.ReasonExpandFailed, v1alpha1.ReasonExpandInProgress:
		return job(render.DBExpandName(c.Name))
	case v1alpha1.ReasonMigrateFailed, v1alpha1.ReasonMigrateInProgress:
		return job(render.DBMigrateName(c.Name))
	case v1alpha1.ReasonContractFailed, v1alpha1.ReasonContractInProgress:
		return job(render.DBContractName(c.Name))
	case v1alpha1.ReasonWaitingForScheduler:
		return pods(render.ComponentScheduler)
	case v1alpha1.ReasonWaitingForBackupService:
		if c.Spec.BackupReplicas() > 1 || len(c.Status.BackupServices) > 0 {
			return allPods, target
		}
		return pods(render.ComponentBackup)
	case v1alpha1.ReasonWaitingForDeployment, v1alpha1.ReasonAPIUnhealthy, v1alpha1.ReasonEndpointNotReady, v1alpha1.ReasonHealthCheckTimeout:
		return pods(render.ComponentAPI)
	case v1alpha1.ReasonWaitingForVolumeServices:
		return allPods, target
	}
	return fmt.Sprintf("kubectl describe cinder -n %s %s", c.Namespace, c.Name), ""
}

// jobCommand returns the command that shows what a Job does. A Job has no log until its pod starts.
func (s *Subject) jobCommand(name string) string {
	namespace := s.Cinder.TargetNamespace()
	hadNoPod := func(job batchv1.Job) bool {
		return job.Name == name && job.Status.Active+job.Status.Failed+job.Status.Succeeded == 0
	}
	isPending := func(pod corev1.Pod) bool {
		return pod.Labels[batchv1.JobNameLabel] == name && pod.Status.Phase == corev1.PodPending
	}
	switch {
	case slices.ContainsFunc(s.Jobs, hadNoPod):
		return fmt.Sprintf("kubectl describe job -n %s %s", namespace, name)
	case slices.ContainsFunc(s.Pods, isPending):
		return fmt.Sprintf("kubectl describe pods -n %s -l %s=%s", namespace, batchv1.JobNameLabel, name)
	}
	return fmt.Sprintf("kubectl logs -n %s job/%s", namespace, name)
}

func usesNoCronJob(c *v1alpha1.Cinder) bool {
	backups := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionDBBackupReady)
	return backups == nil || backups.Reason == v1alpha1.ReasonCronJobUnusable
}
