// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

// Optional are the parts that a reporter has only for a Cinder with their fields.
type Optional struct {
	TypeDigests   TypeDigests   `json:"typeDigests"`
	UnservedTypes UnservedTypes `json:"unservedTypes"`
	Notifications Notifications `json:"notifications"`
	// Locks is the last check of the lock server.
	Locks Part `json:"locks"`
}

// TypeDigests has a digest for each name in spec.volumeTypes. Compare the texts, but never print them.
type TypeDigests struct {
	Part
	Items map[string]string `json:"items"`
}

// UnservedTypes are the names in spec.volumeTypes for which the scheduler finds no pool. Never print them.
type UnservedTypes struct {
	Part
	Items []string `json:"items"`
}

// Notifications is the last check of the bus for notifications.
type Notifications struct {
	Part
	// Consumed says that the queue of each topic has a consumer.
	Consumed bool `json:"consumed"`
}

func (o *Optional) parts() []*Part {
	return []*Part{&o.TypeDigests.Part, &o.UnservedTypes.Part, &o.Notifications.Part, &o.Locks}
}
