// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"fmt"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/target"
)

// HostAccessRefusal says why the backends of a hub namespace must not be root on the nodes of a cluster, and
// who can change that. It is empty if they may. A nil ref means the hub. If the registration is
// unknown or refused, there is no answer, and the error is an *UnavailableError.
func (r *Registry) HostAccessRefusal(ref *v1alpha1.TargetClusterRefSpec, namespace string) (string, error) {
	cluster, allowed, list := "the hub", r.opts.HubHostAccessNamespaces, "the operator's flag --hub-host-access-namespaces"
	if ref != nil {
		cluster = ref.RegisteredName(namespace)
		st := r.status(cluster)
		if st == nil || st.Registration.Reg == nil {
			return "", target.UnreadRegistrations(cluster, CauseConnecting)
		}
		allowed = st.Registration.Reg.HostAccessNamespaces
		list = st.Registration.ListName(v1alpha1.RegistrationKeyHostAccessNamespaces, v1alpha1.AnnotationHostAccessNamespaces)
	}
	if slices.Contains(allowed, namespace) {
		return "", nil
	}
	return fmt.Sprintf("spec.driver.hostAccess is not allowed in namespace %s on %s; remove it, or ask an administrator to add the namespace to %s", namespace, cluster, list), nil
}
