// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deprecated"
	"c5c3.io/cinder-operator/projection"
)

// Deps configure the Cinder controller.
//
// Deprecated: Use Options.
type Deps = Options

// The reasons of events.
//
// Deprecated: Use the constants of the same names in package v1alpha1.
const (
	EventCephKeyringConflict         = v1alpha1.EventCephKeyringConflict
	EventCinderBackendSkipped        = v1alpha1.EventCinderBackendSkipped
	EventCinderBackupBackendSkipped  = v1alpha1.EventCinderBackupBackendSkipped
	EventDBPurgeJobFailed            = v1alpha1.EventDBPurgeJobFailed
	EventDBSyncFailed                = v1alpha1.EventDBSyncFailed
	EventDatabaseChanged             = v1alpha1.EventDatabaseChanged
	EventDatabaseFinalized           = v1alpha1.EventDatabaseFinalized
	EventDatabaseSynced              = v1alpha1.EventDatabaseSynced
	EventDeploymentRolloutComplete   = v1alpha1.EventDeploymentRolloutComplete
	EventExpandComplete              = v1alpha1.EventExpandComplete
	EventExtraConfigOwnedKeyOverride = v1alpha1.EventExtraConfigOwnedKeyOverride
	EventFinalizingDatabase          = v1alpha1.EventFinalizingDatabase
	EventMigrateComplete             = v1alpha1.EventMigrateComplete
	EventRemoteChildrenAbandoned     = v1alpha1.EventRemoteChildrenAbandoned
	EventServiceRemoveJobFailed      = v1alpha1.EventServiceRemoveJobFailed
	EventServiceRemoved              = v1alpha1.EventServiceRemoved
	EventSharedBrokerVhost           = v1alpha1.EventSharedBrokerVhost
	EventSharedDatabase              = v1alpha1.EventSharedDatabase
	EventSharedExportOptionsIgnored  = v1alpha1.EventSharedExportOptionsIgnored
	EventUpgradeAborted              = v1alpha1.EventUpgradeAborted
	EventUpgradeCheckCompleted       = v1alpha1.EventUpgradeCheckCompleted
	EventUpgradeCheckWarnings        = v1alpha1.EventUpgradeCheckWarnings
	EventUpgradeComplete             = v1alpha1.EventUpgradeComplete
	EventUpgradeInitiated            = v1alpha1.EventUpgradeInitiated
	EventTooFewDatabaseConnections   = v1alpha1.EventTooFewDatabaseConnections
	EventDeletionNotProtected        = v1alpha1.EventDeletionNotProtected
)

// Pass was the state of one reconcile.
//
// Deprecated: The controller does not use it.
type Pass struct {
	Cinder *v1alpha1.Cinder
	Target clusters.Target
	Scope  *projection.Scope
	Facts  Facts
}

// Object implements pipeline.Pass.
func (p *Pass) Object() client.Object { return p.Cinder }

// Conditions implements pipeline.Pass.
func (p *Pass) Conditions() *[]metav1.Condition { return &p.Cinder.Status.Conditions }

// RequeueAfter implements pipeline.Pass.
func (p *Pass) RequeueAfter() time.Duration { return 0 }

// Fork implements pipeline.Pass.
func (p *Pass) Fork() *Pass {
	fork := *p
	fork.Cinder = p.Cinder.DeepCopy()
	return &fork
}

// Facts were the results of the steps of a Pass.
//
// Deprecated: The controller does not use it.
type Facts struct {
	deprecated.Facts
	Config                                         map[string]string
	FrozenBackends, RejectedBackends, HeldBackends map[string]bool
	FrozenBackup, HeldBackup                       bool
	InUse, Detaching                               []v1alpha1.CinderBackend
}
