// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/util/validation"
)

// The labels that name the owner of a child. Every child has them, on the hub and on targets. They
// must not be part of a workload's selector.
const (
	// LabelOwnerKind is the kind of the owning custom resource.
	LabelOwnerKind = "openstack.c5c3.io/owner-kind"
	// LabelOwnerName is the name of the owning custom resource.
	LabelOwnerName = "openstack.c5c3.io/owner-name"
	// LabelOwnerNamespace is the namespace of the owner.
	LabelOwnerNamespace = "openstack.c5c3.io/owner-namespace"
	// LabelTargetNamespace is the namespace of a child that is not in the namespace of its owner. It
	// distinguishes the child from a copy in a third namespace.
	LabelTargetNamespace = "openstack.c5c3.io/target-namespace"
	// LabelOwnerHub is the identity of the hub that holds the owner.
	LabelOwnerHub = "openstack.c5c3.io/owner-hub"
)

const (
	// LabelRevisionBase is common to all revisions of one immutable object. Its value is the base
	// name, or a digest of it if the base name is not a valid label value.
	LabelRevisionBase = "openstack.c5c3.io/revision-base"
	// annotationRevisionBase is the complete base name.
	annotationRevisionBase = "openstack.c5c3.io/revision-base"
)

// LabelMetadataOnly keeps a large ConfigMap out of the child caches, whatever its value is. Scope.Keys reads it.
const LabelMetadataOnly = "openstack.c5c3.io/metadata-only"

// AnnotationIntentHash is on every child. Its value is a hash of the last intent that was applied. It
// is never in a pod template, where a change would restart the pods.
const AnnotationIntentHash = "openstack.c5c3.io/intent-hash"

// AnnotationIntentFields lists the fields of the last intent, as short digests of their paths. It tells them from
// the fields of others after a restore has lost the managed fields. Jobs do not have it, and the child of an older
// operator gets it with its next change.
const AnnotationIntentFields = "openstack.c5c3.io/intent-fields"

// maxLabelValue is the maximum length of a label value, and so of the name of an owner.
const maxLabelValue = validation.LabelValueMaxLength

// fieldManagerPrefix is the common prefix of the field managers of all hubs.
const fieldManagerPrefix = "cinder-operator."

// FieldManager returns the server-side-apply field manager for the operator of a hub.
func FieldManager(hubUID string) string { return fieldManagerPrefix + hubUID }

// Selector returns the label selector for the child caches: it selects the children of all owners
// of one hub. Foreign objects, children without a hub label and children with LabelMetadataOnly are
// not in these caches and need a live read.
func Selector(hubUID string) labels.Selector {
	whole, _ := labels.NewRequirement(LabelMetadataOnly, selection.DoesNotExist, nil) // the key is valid
	return labels.SelectorFromSet(labels.Set{LabelOwnerHub: hubUID}).Add(*whole)
}

// ownerLabels lists the four owner labels in the order in which they are compared.
var ownerLabels = [...]string{LabelOwnerKind, LabelOwnerName, LabelOwnerNamespace, LabelOwnerHub}
