// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

// The markers below grant the rights to the resources that the controller owns or reads on the hub.
// Package projection has the markers for children, and package clusters those for registrations. A
// child names its owner with blockOwnerDeletion. An API server that enforces owner reference
// permissions then requires the right to update the finalizers subresource of the owner.

// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinders,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinders/status,verbs=patch
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinders/finalizers,verbs=update
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinderbackends;cinderbackupbackends,verbs=list;watch
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinderbackends,verbs=get;patch
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch
