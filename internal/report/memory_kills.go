// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

// MemoryKills are the services that have recently lost a process for lack of memory.
type MemoryKills struct {
	Part
	Items []MemoryKill `json:"items"`
}

// MemoryKill is the last kill in a service. Compare its texts, but never print them.
type MemoryKill struct {
	Binary string `json:"binary"`
	Host   string `json:"host"`
	// Time is a Unix time by the clock of the service's node. Unlike an age, it is the same in each report.
	Time uint32 `json:"time"`
}
