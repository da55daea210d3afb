// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package volumetest

import "encoding/json"

// Result is the termination message of the test.
type Result struct {
	// Error is why no backend was tested.
	Error string `json:"error"`
	// Backends has the order of the script's arguments. Names would take too much of the message.
	Backends []struct {
		Seconds int    `json:"seconds"`
		Error   string `json:"error"`
	} `json:"backends"`
	// Removed counts the volume types of earlier runs that were removed with their volumes.
	Removed int    `json:"removed"`
	Warning string `json:"warning"`
}

// Parse reads a termination message. After a crash the message is the end of the log, and ok is false.
func Parse(message string, backends int) (r Result, ok bool) {
	if err := json.Unmarshal([]byte(message), &r); err != nil {
		return r, false
	}
	return r, r.Error != "" || len(r.Backends) == backends
}

// BackupResult is the termination message of the test of a backup target.
type BackupResult struct {
	// Error is why the test has failed. It can also fail after it has compared the bytes.
	Error string `json:"error"`
	// Backend is the name of the CinderBackend that has had the volume.
	Backend string `json:"backend"`
	// Compared says that the restored volume had the right bytes.
	Compared bool `json:"compared"`
	// Incremental is false if Cinder has made the second backup a full one.
	Incremental bool   `json:"incremental"`
	Warning     string `json:"warning"`
}

// ParseBackup is Parse for the test of a backup target.
func ParseBackup(message string) (r BackupResult, ok bool) {
	if err := json.Unmarshal([]byte(message), &r); err != nil {
		return BackupResult{}, false
	}
	return r, r.Error != "" || r.Backend != ""
}
