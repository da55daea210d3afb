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
type BrokerSecrets struct{ secrets sync.Map }

// set records the Secret that a Cinder reads; empty for none.
func (m *BrokerSecrets) set(cinder types.NamespacedName, secret string) {
	m.secrets.Store(cinder, secret)
}

// CindersReading returns the names of the Cinders in a namespace that read a Secret.
func (m *BrokerSecrets) CindersReading(namespace, secret string) []string {
	var names []string
	for key, name := range m.secrets.Range {
		if cinder := key.(types.NamespacedName); cinder.Namespace == namespace && name == secret {
			names = append(names, cinder.Name)
		}
	}
	return names
}

// Forget deletes the entry of a Cinder.
func (m *BrokerSecrets) Forget(cinder types.NamespacedName) { m.secrets.Delete(cinder) }
