// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"fmt"
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// fsGroupMounts returns the exports that the services of some objects mount in a pod that can have an fsGroup.
func (s *setup) fsGroupMounts(objects ...string) (mounts []workload.FSGroupMount) {
	spec := &s.cinder.Spec
	converts := spec.Volume != nil && spec.Volume.ImageConversion != nil
	if !converts && spec.UserAndGroupIDs != v1alpha1.IDsFromCluster {
		return nil
	}
	f := s.withDestinations().Facts
	for _, b := range f.Backends {
		if slices.Contains(objects, change.BackendObject(b.Name)) {
			mounts = append(mounts, workload.FSGroupMounts(&assembly.Volume(s.cinder, f, b).Render().Spec.Template.Spec)...)
		}
	}
	for _, target := range f.Backups {
		if slices.Contains(objects, change.BackupObject(target.Zone)) {
			mounts = append(mounts, workload.FSGroupMounts(&assembly.Backup(s.cinder, f, target).Render().Spec.Template.Spec)...)
		}
	}
	return mounts
}

// addedMounts returns the mounts that a step adds. The other exports have their group already.
func (s step) addedMounts() []workload.FSGroupMount {
	before := s.current.fsGroupMounts(s.current.objects()...)
	return slices.DeleteFunc(s.next.fsGroupMounts(s.next.objects()...), func(m workload.FSGroupMount) bool { return slices.Contains(before, m) })
}

// firstMounts returns the mounts of an object whose exports no service has had.
func (r *Run) firstMounts(ctx context.Context, s *setup, object string) []workload.FSGroupMount {
	return slices.DeleteFunc(s.fsGroupMounts(object), func(m workload.FSGroupMount) bool {
		if slices.ContainsFunc(r.p.Cinder.Status.DataLocations, func(l v1alpha1.DataLocation) bool { return slices.Contains(l.Addresses, m.Export) }) {
			return true
		}
		// The status has no location of a vendor's driver.
		live, err := deployments.ListServices(ctx, r.p)
		r.failed(err)
		for i := range live {
			if slices.Contains(workload.FSGroupMounts(&live[i].Spec.Template.Spec), m) {
				return true
			}
		}
		return false
	})
}

// fsGroup checks that the kubelet cannot change the group and the mode of all files on an export, which would lock their other users out.
func (r *Run) fsGroup(ctx context.Context, object string, added []workload.FSGroupMount) []change.Check {
	if len(added) == 0 {
		return nil
	}
	var driver storagev1.CSIDriver
	const install = "install csi-driver-nfs with feature.enableFSGroupPolicy=false"
	state := "has the fsGroupPolicy File; " + install
	switch err := r.p.Target.APIReader().Get(ctx, client.ObjectKey{Name: workload.NFSDriver}, &driver); {
	case apierrors.IsNotFound(err):
		state = "is not installed; " + install // File is the default of its chart, and a waiting pod would mount at once
	case err != nil:
		state = fmt.Sprintf("cannot be read (%v); give the operator the permission to get it", err)
	case ptr.Deref(driver.Spec.FSGroupPolicy, "") != storagev1.FileFSGroupPolicy:
		return nil // the default policy skips volumes without an fsType, such as ours
	}
	r.p.PollAfter(r.p.Intervals.DeploymentPolling) // the CSIDriver has no watch
	field := "spec.volume.imageConversion"
	if added[0].FromCluster {
		field = "spec.userAndGroupIDs"
	}
	check := change.Check{Object: object, ID: object + " fsGroup", Condition: v1alpha1.ConditionBackendsReady, Reason: v1alpha1.ReasonWaitingForBackends}
	if _, isBackup := change.BackupZoneOf(object); isBackup {
		check.Condition, check.Reason = v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend
	}
	check.Message = fmt.Sprintf("an fsGroup could change the group of all files on %s: the CSIDriver %s on %s %s, or remove %s",
		added[0].Export, workload.NFSDriver, r.p.Target, state, field)
	return []change.Check{check}
}
