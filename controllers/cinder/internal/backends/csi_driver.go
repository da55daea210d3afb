// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// nfsDriverFault says why the cluster cannot mount an NFS export into a pod; empty if it can, or if
// the driver cannot be read. Call it only while a pod with an export does not start.
func nfsDriverFault(ctx context.Context, p *pass.Pass) string {
	var driver storagev1.CSIDriver
	err := p.Target.APIReader().Get(ctx, client.ObjectKey{Name: workload.NFSDriver}, &driver)
	fault := ""
	switch {
	case apierrors.IsNotFound(err):
		fault = "is not installed"
	case err != nil:
		log.FromContext(ctx).V(1).Info("the CSI driver of NFS exports cannot be read", "cause", err.Error())
	case !slices.Contains(driver.Spec.VolumeLifecycleModes, storagev1.VolumeLifecycleEphemeral):
		fault = "does not support inline volumes"
	}
	if fault == "" {
		return ""
	}
	return fmt.Sprintf("the CSI driver %s %s on %s, so no pod with an NFS export starts: install csi-driver-nfs there with feature.enableInlineVolume=true",
		workload.NFSDriver, fault, p.Target)
}

func mountsExport(b render.Backend) bool {
	return len(b.Pod.Exports) > 0 || slices.ContainsFunc(b.Destinations, mountsExport)
}

// WithNFSDriverHint adds a problem of the CSI driver to the messages about pods with an NFS export.
// causes are those of the pods. A pod that has another cause has not tried to mount yet, or has
// mounted, so that cause stays first.
func WithNFSDriverHint(ctx context.Context, p *pass.Pass, messages []string, causes ...podstatus.Cause) []string {
	if len(causes) == 0 {
		return messages
	}
	hint := nfsDriverFault(ctx, p)
	switch {
	case hint == "":
		return messages
	case slices.ContainsFunc(causes, func(c podstatus.Cause) bool { return c.Kind != "" && c.Kind != podstatus.MountFailed }):
		return append(messages, hint)
	}
	return append([]string{hint}, messages...)
}
