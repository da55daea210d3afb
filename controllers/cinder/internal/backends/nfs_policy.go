// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// NFSPolicyNote says that the cluster has none of our policies for inline NFS volumes, although the Cinder mounts an export.
// It asks only a cluster that nobody had to prepare: the preparation installs a policy, and its account may not read one.
func NFSPolicyNote(ctx context.Context, p *pass.Pass) string {
	if !p.Facts.Unprepared || !slices.ContainsFunc(p.Facts.Backends, mountsExport) {
		return ""
	}
	bindings := &metav1.PartialObjectMetadataList{APIVersion: "admissionregistration.k8s.io/v1", Kind: "ValidatingAdmissionPolicyBindingList"}
	if err := p.Target.APIReader().List(ctx, bindings); err != nil {
		log.FromContext(ctx).V(1).Info("the policies for inline NFS volumes cannot be read", "cause", err.Error())
		return fmt.Sprintf("the operator cannot read whether a policy on %s protects the NFS exports", p.Target)
	}
	// The charts put the names of their releases around it.
	if slices.ContainsFunc(bindings.Items, func(b metav1.PartialObjectMetadata) bool { return strings.Contains(b.Name, "-inline-nfs") }) {
		return ""
	}
	return fmt.Sprintf("every pod on %s can mount the NFS exports; apply config/inline-nfs there", p.Target)
}
