// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// abandonedChildrenNote returns the event note about children that stay behind. It logs their full
// list, because the API server limits the length of a note.
func (r *Reconciler) abandonedChildrenNote(ctx context.Context, cr *v1alpha1.Cinder, v deletionDecision) string {
	names := v.abandoned
	if names == nil {
		names = expectedChildren(cr, r.backupTargets(ctx, cr))
	}
	log.FromContext(ctx).Info("children abandoned", "where", v.abandonedOn, "children", names)
	if cr.TargetClusterName() == "" && v.abandoned == nil {
		// They have an owner reference to the Cinder.
		return pass.ListNote(fmt.Sprintf("the operator did not delete the children in namespace %s on the hub; the garbage collector of Kubernetes deletes them:", cr.Namespace), names)
	}
	return pass.ListNote(fmt.Sprintf("the operator did not delete these children in namespace %s on %s; delete them there if nobody needs them:", cr.TargetNamespace(), v.abandonedOn), names)
}

// listBackupTargets returns the names of the backup targets of a Cinder, or "*" if they cannot be
// read. They are only used in names of abandoned Secrets.
func (r *Reconciler) listBackupTargets(ctx context.Context, cr *v1alpha1.Cinder) []string {
	list := &v1alpha1.CinderBackupBackendList{}
	err := r.env.Hub.List(ctx, list, client.InNamespace(cr.Namespace), client.MatchingFields{pass.IndexCinderRef: cr.Name})
	if err != nil || len(list.Items) == 0 {
		return []string{"*"}
	}
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

// expectedChildren lists the children that the Cinder should have according to its spec, its status
// and its backup targets. It needs no access to their cluster.
func expectedChildren(cr *v1alpha1.Cinder, backupTargets []string) []string {
	var names []string
	add := func(kind, name string, there bool) {
		if there {
			names = append(names, kind+" "+name)
		}
	}
	spec, managed := &cr.Spec, cr.Spec.Database.ClusterRef != nil
	workload := func(component v1alpha1.Component, name string) {
		add("Deployment", name, true)
		d := spec.DeploymentSpecOf(component)
		add(projection.VerticalPodAutoscaler.Kind, name, d != nil && d.VerticalAutoscaling != nil)
	}
	replicas := func(component v1alpha1.Component, first render.Replica, count int) {
		for _, replica := range first.First(count) {
			workload(component, replica.Name())
			add("PodDisruptionBudget", replica.Name(), replica.Index == 0 && count > 1)
		}
	}
	workload(v1alpha1.ComponentAPI, cr.Name)
	workload(v1alpha1.ComponentScheduler, render.SchedulerName(cr.Name))
	for _, v := range cr.Status.VolumeServices {
		replicas(v1alpha1.ComponentVolume, render.Replica{Cinder: cr.Name, Backend: v.Backend}, int(v.Replicas))
	}
	backup := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionBackupServiceReady)
	withBackup := backup != nil && backup.Reason != v1alpha1.ReasonBackupNotConfigured
	if withBackup {
		for _, b := range cr.Status.EffectiveBackupServices() {
			replicas(v1alpha1.ComponentBackup, render.BackupReplica(cr.Name, b.AvailabilityZone), spec.BackupReplicas())
		}
	}
	for _, gvk := range []string{projection.MariaDBDatabase.Kind, projection.MariaDBUser.Kind, projection.MariaDBGrant.Kind} {
		add(gvk, cr.Name, managed)
	}
	add("Service", cr.Name, true)
	add("PodDisruptionBudget", cr.Name, true)
	add("PodDisruptionBudget", render.SchedulerName(cr.Name), spec.Coordination != nil && spec.EffectiveReplicas(v1alpha1.ComponentScheduler) > 1)
	add("HorizontalPodAutoscaler", cr.Name, spec.Autoscaling != nil)
	add("HTTPRoute", cr.Name, spec.Gateway != nil)
	add("NetworkPolicy", cr.Name, spec.NetworkPolicy != nil)
	add("CronJob", render.DBPurgeName(cr.Name), true)
	add("CronJob", render.UsageAuditName(cr.Name), spec.UsageAudit() != "")
	add("Job", render.SetupName(cr.Name, render.SetupRegistration), spec.Registration != nil)
	add("Job", render.SetupName(cr.Name, render.SetupInternalTenant), spec.InternalProjectName() != "")
	add("Job", render.SetupName(cr.Name, render.SetupVolumeTypes), len(spec.VolumeTypes) > 0)
	add("Job", render.VolumeTestName(cr.Name), cr.Status.VolumeTest != nil)
	for _, test := range cr.Status.BackupTests {
		add("Job", render.BackupTestName(cr.Name, test.Name), true)
	}
	add("ConfigMap", render.APIAuthorityName(cr.Name), spec.APITLS() != nil && spec.Gateway != nil)
	add("the revisions of Secret", render.APICertificateBase(cr.Name), spec.APITLS() != nil)
	add("Job", render.DBSyncName(cr.Name), true)
	add("Secret", render.DBConnectionName(cr.Name), true)
	add("Secret", render.TransportURLName(cr.Name), true)
	add("Secret", render.ServiceUserSecret(cr), spec.EffectiveServiceUser() != nil)
	add("Secret", render.APIKeysName(cr.Name), true)
	add("Secret", projection.DigestKeyName(cr.Name), true)
	for _, v := range cr.Status.VolumeServices {
		add("the revisions of Secret", render.BackendBase(cr.Name, v.Backend), true)
	}
	for _, name := range backupTargets {
		add("the revisions of Secret", render.BackupBase(cr.Name, name), withBackup)
	}
	add("Secret", render.AppliedName(cr.Name), cr.Status.AppliedRevision != "")
	add("ConfigMap", render.ScriptFilesName(cr.Name), true)
	update := cr.Status.OperatorUpdate
	add("the revisions of ConfigMap", render.OldScriptsName(cr.Name), update != nil && update.State != v1alpha1.ChangeApplied)
	add("ConfigMap", render.ReleaseStateName(cr.Name), cr.Status.InstalledRelease != "")
	add("the revisions of ConfigMap", render.ConfigBase(cr.Name), true)
	for _, kind := range []string{"Deployment", "Service"} {
		add(kind, render.ReporterName(cr.Name), spec.ReporterEnabled())
	}
	return names
}
