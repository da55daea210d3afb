// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Unprepared reports whether the operator uses the administrator's kubeconfig of Cluster API. Nobody has to
// apply an account or a policy to such a cluster.
func (r *Registry) Unprepared(cluster string) bool {
	st := r.status(cluster)
	if st == nil || st.Registration.Reg == nil {
		return false
	}
	reg := st.Registration.Reg
	return st.Registration.Source == v1alpha1.TargetClusterSourceClusterAPI && reg.Audience == "" && reg.Impersonate == ""
}
