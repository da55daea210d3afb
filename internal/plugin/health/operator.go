// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
)

const (
	// leaseName is the name of the Lease that the operator's leader holds.
	leaseName = "cinder-operator.c5c3.io"
	// leaseGrace is how long an expired Lease still counts as renewed. Clocks differ, and a new
	// leader needs some time.
	leaseGrace = 30 * time.Second
)

// checkOperator checks that the operator's Deployment has ready pods and that a leader renews the
// Lease. It searches all namespaces, because the chart can be installed into any of them.
func (c *checker) checkOperator(ctx context.Context) {
	f := Finding{Level: Critical, Check: "Operator"}
	deployments := &appsv1.DeploymentList{}
	if err := c.hub.List(ctx, deployments, client.MatchingLabels{render.LabelName: render.ManagedBy}); err != nil {
		c.unchecked("Deployments of the operator: %s", inspect.Short(err))
		return
	}
	c.operators = deployments.Items
	ready := int32(0)
	for i := range deployments.Items {
		d := &deployments.Items[i]
		want, have := ptr.Deref(d.Spec.Replicas, 1), d.Status.AvailableReplicas
		f.Namespace, f.Name = d.Namespace, d.Name
		f.Next = fmt.Sprintf("kubectl describe pods -n %s -l %s=%s", d.Namespace, render.LabelName, render.ManagedBy)
		if have < want || want == 0 {
			short := f
			if have > 0 {
				short.Level = Warning
			}
			short.Message = fmt.Sprintf("the operator %s/%s has %d of %d pods ready", d.Namespace, d.Name, have, want)
			c.add(short)
		}
		ready += have
	}
	if len(deployments.Items) > 0 && ready == 0 {
		return // without pods, there is no leader either
	}
	leases := &coordinationv1.LeaseList{}
	if err := c.hub.List(ctx, leases, client.MatchingFields{"metadata.name": leaseName}); err != nil {
		c.unchecked("Lease of the operator: %s", inspect.Short(err))
		return
	}
	for i := range leases.Items {
		if c.renewed(&leases.Items[i]) {
			return
		}
		f.Namespace, f.Name = leases.Items[i].Namespace, leases.Items[i].Name
	}
	f.Next = fmt.Sprintf("kubectl logs -n %s -l %s=%s --tail 50", f.Namespace, render.LabelName, render.ManagedBy)
	switch {
	case len(leases.Items) > 0:
		f.Message = "no operator is active: no leader renews the Lease " + f.Namespace + "/" + f.Name
	case len(deployments.Items) > 0:
		f.Message = "no operator is active: there is no Lease " + leaseName
	default:
		// An operator outside the hub has no Deployment here.
		f.Level = Warning
		f.Message = "no operator is installed on this hub, or it runs outside of the hub"
		f.Next = fmt.Sprintf("kubectl get deployments -A -l %s=%s", render.LabelName, render.ManagedBy)
	}
	c.add(f)
}

func (c *checker) renewed(lease *coordinationv1.Lease) bool {
	if ptr.Deref(lease.Spec.HolderIdentity, "") == "" || lease.Spec.RenewTime == nil {
		return false
	}
	end := lease.Spec.RenewTime.Add(time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 15)) * time.Second)
	return c.now.Before(end.Add(leaseGrace))
}
