// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// VolumeTestSpec is the schedule of the test that creates and deletes a volume on each backend. The test
// also backs up and restores a volume with each backup target, once a day.
type VolumeTestSpec struct {
	// interval is the time between two tests. A value below 5m counts as 5m. Defaults
	// to 1h.
	// +optional
	Interval Duration `json:"interval,omitempty"`
}

// EffectiveInterval returns the interval with its default and its minimum.
func (s *VolumeTestSpec) EffectiveInterval() time.Duration {
	return max(s.Interval.Or(time.Hour), 5*time.Minute)
}

// VolumeTestStatus identifies the test whose result the condition VolumeTestPassed has.
type VolumeTestStatus struct {
	// endTime is the time at which the test has ended.
	// +optional
	EndTime metav1.Time `json:"endTime,omitzero"`

	// jobUID is the UID of its Job.
	// +optional
	JobUID types.UID `json:"jobUID,omitempty"`

	// revision is status.appliedRevision at the start of the test.
	// +optional
	Revision string `json:"revision,omitempty"`

	// requests identify the changes for which CinderRollouts have asked for the test.
	// +optional
	// +listType=atomic
	Requests []string `json:"requests,omitempty"`
}

// BackupTestResult is the result of the test of a backup target.
type BackupTestResult string

const (
	// BackupTestPassed means that the restored volume had the bytes of the test.
	BackupTestPassed BackupTestResult = "Passed"
	// BackupTestNotCompared means that Cinder has reported a restore, but the test cannot read or write such a volume.
	BackupTestNotCompared BackupTestResult = "NotCompared"
	// BackupTestFailed means that a step has failed, or that the restored bytes were wrong.
	BackupTestFailed BackupTestResult = "Failed"
)

// BackupTestStatus is the last test of a backup target: a full backup, an incremental one, and a restore.
type BackupTestStatus struct {
	// name is the name of the CinderBackupBackend.
	// +optional
	Name string `json:"name,omitempty"`

	// result is Passed if the restored volume had the right bytes, NotCompared if the test
	// cannot write to the volumes, or Failed. It is empty until the first test has ended.
	// +optional
	Result BackupTestResult `json:"result,omitempty"`

	// message explains the result.
	// +optional
	Message string `json:"message,omitempty"`

	// progress says what a test that is due waits for or does.
	// +optional
	Progress string `json:"progress,omitempty"`

	// lastTestTime is the end of the last test.
	// +optional
	LastTestTime *metav1.Time `json:"lastTestTime,omitempty"`

	// lastRestoreTime is the end of the last test that has restored the right bytes.
	// +optional
	LastRestoreTime *metav1.Time `json:"lastRestoreTime,omitempty"`
}
