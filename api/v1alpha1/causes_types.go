// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import "slices"

// Cause classifies a problem, so that programs do not need to read messages.
// Later versions may add values.
type Cause string

// The causes of problems.
const (
	// CauseNamespaceMissing means that the Cinder's namespace does not exist on its cluster.
	CauseNamespaceMissing Cause = "NamespaceMissing"
	// CauseNamespaceTerminating means that the cluster is deleting the Cinder's namespace.
	CauseNamespaceTerminating Cause = "NamespaceTerminating"
	// CauseAnotherCluster means that the registration leads to another cluster than the one that
	// holds the children.
	CauseAnotherCluster Cause = "AnotherCluster"
	// CauseSecretMissing means that a Secret with credentials does not exist.
	CauseSecretMissing Cause = "SecretMissing"
	// CauseChildMissing means that an object which the operator creates does not exist.
	CauseChildMissing Cause = "ChildMissing"
	// CauseDatabaseUnreachable means that a Job could not connect to the database.
	CauseDatabaseUnreachable Cause = "DatabaseUnreachable"
	// CauseDatabaseTerminating means that a deleted Cinder waits for the deletion of its MariaDB objects.
	CauseDatabaseTerminating Cause = "DatabaseTerminating"
	// CauseWorkFinishing means that a volume service restarts, and that its old pod still finishes its work.
	CauseWorkFinishing Cause = "WorkFinishing"
)

// ConditionCause is the cause of a condition that is not True.
type ConditionCause struct {
	// condition is the type of the condition.
	// +required
	Condition string `json:"condition"`

	// cause is NamespaceMissing, NamespaceTerminating, AnotherCluster,
	// SecretMissing, ChildMissing, DatabaseUnreachable, DatabaseTerminating or
	// WorkFinishing.
	// +required
	Cause Cause `json:"cause"`
}

// WarningStatus is a current problem for which the operator has recorded an event.
type WarningStatus struct {
	// reason is the reason of the event.
	// +required
	Reason string `json:"reason"`

	// subject distinguishes warnings with the same reason, for example by the name
	// of a backend.
	// +optional
	Subject string `json:"subject,omitempty"`

	// hash identifies the problem. When it changes, the operator records a new event.
	// +optional
	Hash string `json:"hash,omitempty"`
}

// CauseOf returns the cause of a condition, or an empty string.
func (s *CinderStatus) CauseOf(condition string) Cause {
	for _, c := range s.Causes {
		if c.Condition == condition {
			return c.Cause
		}
	}
	return ""
}

// HasWarning reports whether the status has a warning with the reason.
func (s *CinderStatus) HasWarning(reason string) bool {
	return slices.ContainsFunc(s.Warnings, func(w WarningStatus) bool { return w.Reason == reason })
}
