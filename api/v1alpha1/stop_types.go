// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// StopStatus is the progress of a stop. After a start, it stays until the operator
// has checked the schema.
type StopStatus struct {
	// apiStoppedAt is the time at which the API had no pod any more.
	// +optional
	APIStoppedAt *metav1.Time `json:"apiStoppedAt,omitempty"`

	// noReportSince is the time since which the operator cannot see the running work.
	// +optional
	NoReportSince *metav1.Time `json:"noReportSince,omitempty"`

	// stoppedAt is the time at which all services and Jobs had ended.
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`
}

// Stopped reports whether the spec asks for a stop.
func (c *Cinder) Stopped() bool { return c.Spec.Stopped != nil && *c.Spec.Stopped }

// SchemaState compares the schema in a database with the schema of an image.
type SchemaState string

// The states of a schema.
const (
	SchemaCurrent SchemaState = "Current"
	SchemaEmpty   SchemaState = "Empty"
	SchemaOlder   SchemaState = "Older"
	SchemaNewer   SchemaState = "Newer"
)

// Acceptable reports whether AnnotationAcceptDatabase can name the state. An older schema needs its own release and an
// upgrade, which also migrates the data.
func (s SchemaState) Acceptable() bool {
	return s == SchemaCurrent || s == SchemaEmpty || s == SchemaNewer
}

// Acceptance returns the value of AnnotationAcceptDatabase that accepts a state after this stop. It is empty until the
// stop has ended.
func (s *StopStatus) Acceptance(state SchemaState) string {
	if s == nil || s.StoppedAt == nil {
		return ""
	}
	return string(state) + "@" + s.StoppedAt.UTC().Format(time.RFC3339)
}

// AcceptedSchema returns the state that a user has accepted for the start after the last stop, or an empty string.
func (c *Cinder) AcceptedSchema() SchemaState {
	value := c.Annotations[AnnotationAcceptDatabase]
	name, _, _ := strings.Cut(value, "@")
	if state := SchemaState(name); state.Acceptable() && value == c.Status.Stop.Acceptance(state) {
		return state
	}
	return ""
}
