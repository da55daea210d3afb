// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	minFileSize int64 = 1 << 20
	// fileSizeUnit is the default of backup_sha_block_size_bytes. The backup driver rejects a file
	// size that is not a multiple of it.
	fileSizeUnit int64 = 32768
)

// CinderBackupBackendFacts has the input of the rules for a CinderBackupBackend that is not in the
// object.
type CinderBackupBackendFacts struct {
	// Siblings are all CinderBackupBackends of the namespace. The validated object may be among
	// them.
	Siblings []v1alpha1.CinderBackupBackend
	// Backends are the CinderBackends of the namespace. They are only needed for a warning.
	Backends []v1alpha1.CinderBackend
}

// ValidateCinderBackupBackend validates a CinderBackupBackend on create and on update. old is nil
// on create.
func ValidateCinderBackupBackend(obj, old *v1alpha1.CinderBackupBackend, facts CinderBackupBackendFacts) (warnings []string, errs field.ErrorList) {
	if old != nil && alwaysPasses(obj, old, obj.Spec, old.Spec) {
		return nil, nil
	}
	c, spec, path := &check{}, &obj.Spec, field.NewPath("spec")
	c.union(path, spec)
	if spec.NFS != nil {
		c.nfs(path.Child("nfs"), spec.NFS.NFSExportSpec)
	}
	if spec.RBD != nil {
		c.rbd(path.Child("rbd"), spec.RBD.RBDPoolSpec)
	}
	c.objectStorage(path, spec)
	c.addresses(obj)
	c.chunks(path, spec)
	c.extraOptions(path.Child("extraOptions"), spec.ExtraOptions, spec.Type.DeniedExtraOptions())
	c.ignoredNameTemplates(path.Child("extraOptions"), spec.ExtraOptions)
	if d := spec.Deployment; d != nil {
		c.podSettings(path.Child("deployment"), d.Resources, d.NodeSelector, d.Tolerations, d.PodMetadata)
	}
	if zone, set := spec.ExtraOptions[v1alpha1.OptionStorageZone]; set && obj.Zone() != "" {
		c.invalid(path.Child("extraOptions").Key(v1alpha1.OptionStorageZone), zone, "is set by spec.availabilityZone; remove the option")
	}
	c.onlyOne(path, obj, facts.Siblings)
	if old != nil {
		c.strandedBackups(path, spec, &old.Spec)
	}
	if AsksForBackends(obj, old) {
		for i := range facts.Backends {
			c.sharedStorage(&facts.Backends[i], obj)
		}
	}
	return c.warnings, c.errs
}

// union checks that a backup target has exactly the block that matches its type.
func (c *check) union(path *field.Path, spec *v1alpha1.CinderBackupBackendSpec) {
	var fields []string
	matches := true
	for _, block := range spec.StorageBlocks() {
		fields = append(fields, block.Field()+" for "+block.Type)
		matches = matches && block.Set == (block.Type == string(spec.Type))
	}
	if !matches {
		c.invalid(path, spec.Type, "exactly the block that matches type must be set: %s", strings.Join(fields, ", "))
	}
}

func (c *check) chunks(path *field.Path, spec *v1alpha1.CinderBackupBackendSpec) {
	size := spec.EffectiveFileSize()
	if size < minFileSize {
		c.invalid(path.Child("fileSize"), size, "should be greater than or equal to %d", minFileSize)
	}
	if size%fileSizeUnit != 0 {
		c.invalid(path.Child("fileSize"), size, "should be a multiple of %d", fileSizeUnit)
	}
	known := []v1alpha1.BackupCompression{v1alpha1.BackupCompressionNone, v1alpha1.BackupCompressionZlib, v1alpha1.BackupCompressionBz2, v1alpha1.BackupCompressionZstd}
	if !slices.Contains(known, spec.EffectiveCompression()) {
		c.errs = append(c.errs, field.NotSupported(path.Child("compression"), spec.Compression, known))
	}
}

// AsksForSiblings reports whether ValidateCinderBackupBackend needs the other CinderBackupBackends
// of the namespace.
func AsksForSiblings(obj, old *v1alpha1.CinderBackupBackend) bool {
	return old == nil || !alwaysPasses(obj, old, obj.Spec, old.Spec)
}

func (c *check) onlyOne(path *field.Path, obj *v1alpha1.CinderBackupBackend, siblings []v1alpha1.CinderBackupBackend) {
	for i := range siblings {
		s := &siblings[i]
		if s.Spec.CinderRef.Name != obj.Spec.CinderRef.Name || s.Name == obj.Name || s.DeletionTimestamp != nil {
			continue
		}
		switch cinder := obj.Spec.CinderRef.Name; {
		case s.Zone() != obj.Zone():
		case obj.Zone() == "":
			c.invalid(path.Child("cinderRef", "name"), cinder,
				"Cinder %q already has CinderBackupBackend %q: at most one may be attached without a zone; set spec.availabilityZone", cinder, s.Name)
		default:
			c.invalid(path.Child("availabilityZone"), obj.Zone(),
				"Cinder %q already has CinderBackupBackend %q in this zone: choose another zone, or replace that target", cinder, s.Name)
		}
	}
}
