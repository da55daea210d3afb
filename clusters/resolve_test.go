// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func cinderOn(cluster, hubNamespace, targetNamespace string) *v1alpha1.Cinder {
	return &v1alpha1.Cinder{
		Namespace: hubNamespace,
		Spec:      v1alpha1.CinderSpec{TargetClusterRef: &v1alpha1.TargetClusterRefSpec{Name: cluster}, TargetNamespace: targetNamespace},
	}
}

// admits waits until the Cinder gets a cluster.
func (f *fleet) admits(cr *v1alpha1.Cinder) (on Target) {
	f.t.Helper()
	testenv.Eventually(f.t, "admit the Cinder", func(ctx context.Context) (err error) {
		on, err = f.Resolve(ctx, cr)
		return err
	})
	return on
}

// refuses waits until the Cinder gets an error with the cause and the text.
func (f *fleet) refuses(cr *v1alpha1.Cinder, cause UnavailableCause, text string) {
	f.t.Helper()
	testenv.Eventually(f.t, "refuse the Cinder", func(ctx context.Context) error {
		_, err := f.Resolve(ctx, cr)
		if u, ok := AsUnavailable(err); !ok || u.Cause != cause || !strings.Contains(u.Message, text) {
			return fmt.Errorf("got %w, want %s with %q", err, cause, text)
		}
		return nil
	})
}

func TestTargetNamespace_NeedsThePermissionOfTheRegistration(t *testing.T) {
	f := newFleet(t, longTimeouts)
	lists := map[string]string{"allowedNamespaces": "a,b", "namespaces": "openstack,common", "hostAccessNamespaces": "openstack"}
	register := func(entries string) {
		f.register("edge", kubeconfig(t, targetConfig, ""), lists, map[string]string{v1alpha1.RegistrationKeyAllowedTargetNamespaces: entries})
	}
	cr := cinderOn("edge", "a", "openstack")
	register("a=*")
	f.refuses(cr, CauseRefused, "HUB=TARGET")

	register("a=openstack, a=unserved, common")
	on := f.admits(cr)
	f.admits(cinderOn("edge", "b", "common"))
	f.refuses(cinderOn("edge", "b", "openstack"), CauseNamespaceNotAllowed, "add b=openstack to allowedTargetNamespaces of the Secret")
	f.refuses(cinderOn("edge", "c", "common"), CauseNamespaceNotAllowed, `does not admit Cinders of namespace "c"`)
	f.refuses(cinderOn("edge", "a", "unserved"), CauseNamespaceNotServed, `"unserved"`)
	if refusal, err := f.HostAccessRefusal(cr.Spec.TargetClusterRef, cr.Namespace); refusal == "" {
		t.Errorf("the Cinder has the host access of its target namespace (%v)", err)
	}

	register("")
	f.refuses(cr, CauseNamespaceNotAllowed, "add a=openstack")
	if got, err := f.ResolveForDeletion(t.Context(), cr.Spec.TargetClusterRef, "openstack"); got != on {
		t.Errorf("the deletion does not get the same connection: %v", err)
	}
}

func TestTargetNamespace_IsReservedOnlyOnTheHub(t *testing.T) {
	reserved := newNamespace(t, targetAdmin)
	f := newFleet(t, longTimeouts, func(o *Options) {
		o.OperatorNamespaces = []string{reserved}
		o.NamespacesInUse = func(context.Context, string) ([]string, error) { return []string{reserved}, nil }
	})
	lists := map[string]string{"allowedNamespaces": "a", "allowedTargetNamespaces": reserved}
	f.register("self", kubeconfig(t, hubConfig, ""), lists)
	f.refuses(cinderOn("self", "a", reserved), CauseNamespaceReserved, "credentials of the operator")

	f.register("edge", kubeconfig(t, targetConfig, ""), lists)
	f.admits(cinderOn("edge", "a", reserved))
	child(t, reserved, "input")
	testenv.Until(t, "the target namespace is watched", func() bool { return f.saw("edge", "input", true) > 0 })
	if got := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady).Status.AllowedTargetNamespaces; !slices.Equal(got, []string{reserved}) {
		t.Errorf("the TargetCluster shows %v", got)
	}
}

func TestTargetNamespace_IsRefusedByAnOperatorOfOneNamespace(t *testing.T) {
	f := newFleet(t, func(o *Options) { o.Namespace = "a" })
	f.refuses(cinderOn("edge", "a", "openstack"), CauseNamespaceNotAllowed, "without --namespace")
}
