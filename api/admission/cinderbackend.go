// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The maximum length of the name of a backend, and of its name and the name of its Cinder together,
// in characters. Longer names do not fit into the names of the children.
const (
	maxBackendName          = 35
	maxBackendAndCinderName = 47
)

// CinderBackendFacts has the input of the rules for a CinderBackend that is not in the object.
type CinderBackendFacts struct {
	// Parent is the Cinder that spec.cinderRef names. It is nil if the Cinder does not exist or was
	// not read.
	Parent *v1alpha1.Cinder
	// BackupBackends are the CinderBackupBackends of the namespace, or nil. They are only needed for a warning.
	BackupBackends *v1alpha1.CinderBackupBackendList
	// Siblings are the CinderBackends of the namespace, or nil. They are only needed on create.
	Siblings *v1alpha1.CinderBackendList
}

// ValidateCinderBackend validates a CinderBackend on create and on update. old is nil on create.
func ValidateCinderBackend(obj, old *v1alpha1.CinderBackend, facts CinderBackendFacts) (warnings []string, errs field.ErrorList) {
	if old != nil && alwaysPasses(obj, old, obj.Spec, old.Spec) {
		return nil, nil
	}
	c, spec, path := &check{}, &obj.Spec, field.NewPath("spec")
	c.backendName(obj, old == nil)
	if spec.NFS != nil {
		c.nfs(path.Child("nfs"), spec.NFS.NFSExportSpec)
		for i, export := range spec.Exports()[1:] {
			c.nfs(path.Child("nfs", "additionalExports").Index(i), export)
		}
	}
	if spec.RBD != nil {
		c.rbd(path.Child("rbd"), spec.RBD.RBDPoolSpec)
	}
	if spec.Driver != nil {
		c.driver(path, obj)
		c.unknownToDriver(path, spec, facts.Parent)
	}
	c.addresses(obj)
	c.backendPod(path, obj, facts.Parent)
	c.backendNames(path, obj, old, facts)
	c.exportList(path, obj)
	if old != nil {
		c.strandedVolumes(path, spec, &old.Spec)
	}
	if newImageCache(obj, old) && facts.Parent != nil && facts.Parent.Spec.InternalTenant == nil {
		c.warn("spec.imageVolumeCache is enabled, but Cinder %q has no spec.internalTenant: no project can own the cached volumes, so nothing is cached; set spec.internalTenant", spec.CinderRef.Name)
	}
	c.migrateTo(path.Child("migrateTo"), obj)
	c.extraOptions(path.Child("extraOptions"), spec.ExtraOptions, spec.Type.DeniedExtraOptions())
	c.ignoredNameTemplates(path.Child("extraOptions"), spec.ExtraOptions)
	if facts.BackupBackends != nil && AsksForBackupBackends(obj, old) {
		for i := range facts.BackupBackends.Items {
			c.sharedStorage(obj, &facts.BackupBackends.Items[i])
		}
	}
	return c.warnings, c.errs
}

// AsksForParent reports whether ValidateCinderBackend needs the Cinder of the backend.
func AsksForParent(obj, old *v1alpha1.CinderBackend) bool {
	spec := &obj.Spec
	if spec.Deployment != nil && spec.Deployment.PodAnnotations[annotationNetworks] != "" {
		return true
	}
	return spec.Replicas != nil || spec.Driver != nil || spec.Image != nil ||
		spec.Names != nil || spec.AvailabilityZone != "" || newImageCache(obj, old)
}

// newImageCache reports whether a request enables the image cache, or changes an enabled one.
func newImageCache(obj, old *v1alpha1.CinderBackend) bool {
	cache := obj.Spec.ImageVolumeCache
	if cache == nil || !cache.Enabled {
		return false
	}
	return old == nil || !reflect.DeepEqual(cache, old.Spec.ImageVolumeCache)
}

// backendPod checks the image and the pod of a volume service. parent may be nil.
func (c *check) backendPod(path *field.Path, obj *v1alpha1.CinderBackend, parent *v1alpha1.Cinder) {
	if image := obj.Spec.Image; image != nil && parent != nil && image.Release() != parent.Spec.OpenStackRelease {
		c.warn("spec.image.tag belongs to release %s, but Cinder %q has release %s: the volume service changes to this image only when the Cinder runs the same release",
			image.Release(), parent.Name, parent.Spec.OpenStackRelease)
	}
	if parent != nil {
		// This is no error, because the same commit may change the Cinder.
		if _, refusal := obj.EffectiveReplicas(&parent.Spec); refusal != "" {
			c.warn("%s: this backend runs one pod, because %s", path.Child("replicas"), refusal)
		}
	}
	if d := obj.Spec.Deployment; d != nil {
		c.podSettings(path.Child("deployment"), d.Resources, d.NodeSelector, d.Tolerations, d.PodMetadata)
		if parent != nil {
			c.storageNetworks("volume service", d.PodMetadata, parent.Spec.Jobs)
		}
	}
}

// migrateTo does not check that the backends exist, because they may be created later.
func (c *check) migrateTo(path *field.Path, obj *v1alpha1.CinderBackend) {
	if i := slices.Index(obj.Spec.MigrateTo, obj.Name); i >= 0 {
		c.invalid(path.Index(i), obj.Name, "must name another CinderBackend; remove this entry")
	}
}

// backendName checks the name of a backend. The name becomes a section of cinder.conf and a part of
// the host name of the volume service, where @ and # are separators.
func (c *check) backendName(obj *v1alpha1.CinderBackend, create bool) {
	path, name := field.NewPath("metadata", "name"), obj.Name
	switch {
	case strings.EqualFold(name, catalog.DefaultSection):
		c.invalid(path, name, "name must not be \"default\": the section would be [DEFAULT]")
	case catalog.IsSection(name) && create:
		c.invalid(path, name, "name must not be that of a section of cinder.conf")
	case catalog.IsSection(name):
		// An earlier catalog did not have this section when the backend was created. The name
		// cannot be changed, so updates get only a warning.
		c.warn("%s: %q is the name of a section of cinder.conf, so no volume service runs for it: attach this storage under another name and detach this one", path, name)
	}
	if strings.ContainsAny(name, "@#") {
		c.invalid(path, name, "name must not contain @ or #")
	}
	if !create || name == "" {
		return
	}
	for _, message := range validation.IsDNS1123Label(name) {
		c.invalid(path, name, "%s", message)
	}
	if len(name) > maxBackendName {
		c.invalid(path, name, "name must be at most %d characters", maxBackendName)
	}
	if len(name)+len(obj.Spec.CinderRef.Name) > maxBackendAndCinderName {
		c.invalid(path, name, "name and cinderRef.name must together be at most %d characters", maxBackendAndCinderName)
	}
}
