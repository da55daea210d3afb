// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"

	"k8s.io/utils/ptr"
)

// MaxReplicas is the highest number of pods of a volume service or of the backup service.
const MaxReplicas = 5

// CoordinationSpec names a lock server of the site.
//
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has tls without a value; write its fields, or remove the key"
type CoordinationSpec struct {
	// secretRef names the Secret with the URL, such as etcd3+https://host:2379 for etcd, or
	// redis://:password@host:6379 for Valkey. The key defaults to backend_url.
	// +required
	SecretRef SecretRefSpec `json:"secretRef"`

	// tls has the certificates for this connection, and enables TLS for Valkey.
	// +optional
	// +nullable
	TLS *CoordinationTLSSpec `json:"tls,omitempty"` //nolint:kubeapilinter // a rule refuses the null
}

// CoordinationTLSSpec configures TLS for the lock server. Its certificate must name its host.
type CoordinationTLSSpec struct {
	// caBundleSecretRef names the Secret with the certificate authority. The key
	// defaults to ca.crt.
	// +required
	CABundleSecretRef SecretRefSpec `json:"caBundleSecretRef"`

	// clientCertSecretRef names the Secret with the client's certificate and key,
	// under tls.crt and tls.key.
	// +optional
	ClientCertSecretRef *SecretNameRefSpec `json:"clientCertSecretRef,omitempty"`
}

// cinderDrivers is the package of the drivers that come with Cinder.
const cinderDrivers = "cinder.volume.drivers."

// activeActiveDrivers are the modules in cinderDrivers whose drivers set SUPPORTS_ACTIVE_ACTIVE.
var activeActiveDrivers = []string{
	"ceph.rbd_iscsi", "dell_emc.powerflex", "dell_emc.powermax", "dell_emc.powerstore.driver", "lightos", "netapp", "pure", "rbd", "solidfire", "yadro",
}

// EffectiveReplicas returns the number of pods of the volume service. If that is less than spec.replicas, refusal says why.
// A driver that does not come with Cinder decides for itself when it starts.
func (b *CinderBackend) EffectiveReplicas(cinder *CinderSpec) (replicas int, refusal string) {
	replicas = int(min(ptr.Deref(b.Spec.Replicas, 1), MaxReplicas))
	switch {
	case replicas <= 1:
		return 1, ""
	case b.Spec.NFS != nil, b.Spec.Driver != nil && refusesActiveActive(b.Spec.Driver.Class):
		return 1, "its driver does not support active/active; remove spec.replicas"
	case cinder.Coordination == nil:
		return 1, "several pods need a lock server; set spec.coordination of the Cinder"
	}
	return replicas, ""
}

func refusesActiveActive(class string) bool {
	name, ofCinder := strings.CutPrefix(class, cinderDrivers)
	return ofCinder && !slices.ContainsFunc(activeActiveDrivers, func(module string) bool { return strings.HasPrefix(name, module+".") })
}

// BackupReplicas returns the number of pods of the backup service.
func (s *CinderSpec) BackupReplicas() int {
	if s.Coordination == nil {
		return 1
	}
	return int(min(s.EffectiveReplicas(ComponentBackup), MaxReplicas))
}
