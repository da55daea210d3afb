// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
)

// BrokerSecrets maps each Cinder to the Secret of its RabbitmqCluster's default user. The spec does
// not name this Secret, so no index finds the Cinder when the Secret changes. After a restart, the
// first pass over each Cinder fills the map.
type BrokerSecrets struct {
	mu      sync.Mutex
	secrets map[types.NamespacedName]string
}

// NewBrokerSecrets returns an empty map.
func NewBrokerSecrets() *BrokerSecrets {
	return &BrokerSecrets{secrets: map[types.NamespacedName]string{}}
}

// set records the Secret that a Cinder reads; empty for none.
func (m *BrokerSecrets) set(cinder types.NamespacedName, secret string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.secrets[cinder] = secret
}

// CindersReading returns the names of the Cinders in a namespace that read a Secret.
func (m *BrokerSecrets) CindersReading(namespace, secret string) []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var names []string
	for cinder, name := range m.secrets {
		if cinder.Namespace == namespace && name == secret {
			names = append(names, cinder.Name)
		}
	}
	return names
}

// Forget deletes the entry of a Cinder.
func (m *BrokerSecrets) Forget(cinder types.NamespacedName) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.secrets, cinder)
}
