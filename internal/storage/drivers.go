// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func volumeDrivers(b *v1alpha1.CinderBackend) map[v1alpha1.CinderBackendType]Driver {
	return map[v1alpha1.CinderBackendType]Driver{
		v1alpha1.CinderBackendTypeNFS:    nfsVolumes{nfs{orEmpty(b.Spec.NFS).NFSExportSpec}, b},
		v1alpha1.CinderBackendTypeRBD:    rbdVolumes{rbd{orEmpty(b.Spec.RBD).RBDPoolSpec}, orEmpty(b.Spec.RBD).SecretUUID},
		v1alpha1.CinderBackendTypeDriver: anyDriver{b, orEmpty(b.Spec.Driver)},
	}
}

func backupDrivers(b *v1alpha1.CinderBackupBackend) map[v1alpha1.CinderBackupBackendType]Driver {
	return map[v1alpha1.CinderBackupBackendType]Driver{
		v1alpha1.CinderBackupBackendTypeNFS:   nfsBackups{nfs{orEmpty(b.Spec.NFS).NFSExportSpec}, &b.Spec},
		v1alpha1.CinderBackupBackendTypeRBD:   rbdBackups{rbd{orEmpty(b.Spec.RBD).RBDPoolSpec}},
		v1alpha1.CinderBackupBackendTypeS3:    newS3Backups(&b.Spec),
		v1alpha1.CinderBackupBackendTypeSwift: newSwiftBackups(&b.Spec),
	}
}

// ForBackend returns the driver of a volume backend.
func ForBackend(b *v1alpha1.CinderBackend) Driver {
	return checked(volumeDrivers(b)[b.Spec.Type], b.Spec.StorageBlocks().Of(string(b.Spec.Type)))
}

// ForBackup returns the driver of a backup target.
func ForBackup(b *v1alpha1.CinderBackupBackend) Driver {
	return checked(backupDrivers(b)[b.Spec.Type], b.Spec.StorageBlocks().Of(string(b.Spec.Type)))
}

// Plans returns the plan of each driver for an empty spec. They tell what does not depend on the
// spec: the probe of a class, and which files and options are secret.
var Plans = sync.OnceValue(func() (plans []Plan) {
	volumes, backups := volumeDrivers(&v1alpha1.CinderBackend{}), backupDrivers(&v1alpha1.CinderBackupBackend{})
	for _, driver := range slices.AppendSeq(slices.Collect(maps.Values(volumes)), maps.Values(backups)) {
		plans = append(plans, driver.Plan(nil))
	}
	return plans
})

func checked(driver Driver, block v1alpha1.StorageBlock) Driver {
	switch {
	case driver == nil:
		return invalid{err: fmt.Errorf("spec.type %q is not a known driver", block.Type)}
	case !block.Set:
		return invalid{driver.Secrets(), fmt.Errorf("spec.%s is not set", block.Field())}
	}
	return driver
}

// invalid is the driver of an object that the current schema refuses.
type invalid struct {
	secrets []SecretRef
	err     error
}

// Secrets implements Driver.
func (d invalid) Secrets() []SecretRef { return d.secrets }

// Validate always fails.
func (d invalid) Validate(Values) error { return d.err }

// Plan is empty.
func (invalid) Plan(Values) Plan { return Plan{} }

func orEmpty[T any](block *T) *T {
	if block == nil {
		return new(T)
	}
	return block
}
