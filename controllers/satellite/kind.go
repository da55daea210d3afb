// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/storage"
)

// kind holds the differences between CinderBackend and CinderBackupBackend.
type kind struct {
	name string
	// hasFinalizer says that the kind gets the service-remove finalizer.
	hasFinalizer bool
	object       func() client.Object
	list         func() client.ObjectList
	// revisionBase returns the name prefix of the Secrets with the configuration.
	revisionBase func(cinder, name string) string
}

func backends() kind {
	return kind{
		name:         v1alpha1.KindCinderBackend,
		hasFinalizer: true,
		object:       func() client.Object { return &v1alpha1.CinderBackend{} },
		list:         func() client.ObjectList { return &v1alpha1.CinderBackendList{} },
		revisionBase: render.BackendBase,
	}
}

func backupBackends() kind {
	return kind{
		name:         v1alpha1.KindCinderBackupBackend,
		object:       func() client.Object { return &v1alpha1.CinderBackupBackend{} },
		list:         func() client.ObjectList { return &v1alpha1.CinderBackupBackendList{} },
		revisionBase: render.BackupBase,
	}
}

// satellite gives the same access to an object of either kind.
type satellite struct {
	client.Object

	cinder, typ string
	driver      storage.Driver
	// service is the first replica that mounts the configuration.
	service render.Replica
	// serviceHost and needsHostAccess are set only for a volume backend.
	serviceHost     string
	needsHostAccess bool
	// files renders the configuration.
	files func(*v1alpha1.Cinder, storage.Values) (map[string]string, error)
	// ignoredOptions says which options are not rendered; empty if all are.
	ignoredOptions     string
	conditions         *[]metav1.Condition
	observedGeneration *int64
	// reason is status.reason.
	reason *string
	// copyService copies the state of the service from the status of the Cinder.
	copyService func(*v1alpha1.CinderStatus)
}

func satelliteOf(o any) satellite {
	if b, ok := o.(*v1alpha1.CinderBackend); ok {
		return satellite{
			Object: b, cinder: b.Spec.CinderRef.Name, typ: string(b.Spec.Type), driver: storage.ForBackend(b),
			service:     render.Replica{Cinder: b.Spec.CinderRef.Name, Backend: b.Name},
			serviceHost: b.ServiceHost(), needsHostAccess: b.Spec.HostAccess() != nil,
			files:          func(c *v1alpha1.Cinder, v storage.Values) (map[string]string, error) { return conf.Backend(c, b, v) },
			ignoredOptions: conf.LeftOutOfBackend(b),
			conditions:     &b.Status.Conditions, observedGeneration: &b.Status.ObservedGeneration, reason: &b.Status.Reason,
			copyService: func(parent *v1alpha1.CinderStatus) {
				service := parent.ServiceOf(v1alpha1.ServiceVolume, b.Name)
				b.Status.Service, b.Status.Capacity = service.State, service.Capacity.DeepCopy()
				b.Status.NamesMutable = parent.NamesMutable
			},
		}
	}
	b := o.(*v1alpha1.CinderBackupBackend) //nolint:forcetypeassert // the other kind
	return satellite{
		Object: b, cinder: b.Spec.CinderRef.Name, typ: string(b.Spec.Type), driver: storage.ForBackup(b),
		service:        render.BackupReplica(b.Spec.CinderRef.Name, b.Zone()),
		files:          func(c *v1alpha1.Cinder, v storage.Values) (map[string]string, error) { return conf.Backup(c, b, v) },
		ignoredOptions: conf.LeftOutOfBackup(b),
		conditions:     &b.Status.Conditions, observedGeneration: &b.Status.ObservedGeneration, reason: &b.Status.Reason,
		copyService: func(parent *v1alpha1.CinderStatus) {
			// A Cinder can have several backup targets, and uses at most one in each zone.
			if b.Status.Service = ""; meta.IsStatusConditionTrue(b.Status.Conditions, v1alpha1.ConditionConfigProjected) {
				b.Status.Service = parent.ServiceOf(v1alpha1.ServiceBackup, v1alpha1.BackupServiceStatus{Backend: b.Name, AvailabilityZone: b.Zone()}.ServiceBackend()).State
			}
		},
	}
}
