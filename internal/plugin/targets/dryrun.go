// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// tokenPlace is the placeholder for the token in the output of --dry-run.
const tokenPlace = "TOKEN-OF-THE-ACCOUNT"

// printAccess writes the manifests that grant would apply. It implements --dry-run.
func (r *register) printAccess(ctx context.Context) error {
	switch r.authentication {
	case v1alpha1.AuthenticationHubToken:
		needed, err := r.readTrust(ctx)
		if err != nil {
			return err
		}
		// The output must stay a list of manifests.
		fmt.Fprintln(r.env.ErrOut, needed)
		r.checkDiscovery(ctx, needed)
		r.progress.Warn("A dry run does not test the target. Give its API servers this configuration before you apply the manifests")
		if r.registration.exists && r.previous == v1alpha1.AuthenticationKubeconfig {
			r.progress.Warn("The manifests do not revoke the previous credential. If this command has created it, run the command without --dry-run afterwards. Otherwise revoke it yourself")
		}
		r.account.bindTo(needed.user(), r.id)
		fmt.Fprintf(r.env.Out, "# On %s\n", r.hub)
		if err := r.manifest(r.hubAccount()); err != nil {
			return err
		}
	case v1alpha1.AuthenticationImpersonation:
		r.account.bindTo(v1alpha1.ImpersonatedUser, r.id)
	case v1alpha1.AuthenticationKubeconfig:
	}
	for _, g := range r.gaps {
		fmt.Fprintf(r.env.Out, "# On %s\n", g.cluster)
		if err := r.manifest(newNamespace(g.name)); err != nil {
			return err
		}
	}
	fmt.Fprintf(r.env.Out, "# On %s\n", r.target)
	for _, obj := range slices.Concat(r.account.objects, r.nfsPolicy) {
		if err := r.manifest(obj.Object); err != nil {
			return err
		}
	}
	if r.authentication != v1alpha1.AuthenticationKubeconfig {
		return nil
	}
	token := r.account.token.DeepCopy()
	token.GenerateName, token.Name = token.Name+"-", ""
	token.Annotations[annotationRegistration] = r.id
	r.endpoint.token = tokenPlace
	return r.manifest(token)
}

// printRegistration writes the manifest of the registration Secret, without a token.
func (r *register) printRegistration(context.Context) error {
	if err := r.registration.connectTo(r.endpoint); err != nil {
		return err
	}
	shown := &corev1.Secret{
		APIVersion: "v1", Kind: "Secret",
		Namespace: r.registration.secret.Namespace, Name: r.registration.secret.Name, Labels: r.registration.secret.Labels,
		StringData: map[string]string{},
	}
	for _, key := range append([]string{v1alpha1.RegistrationKeyKubeconfig}, listKeys...) {
		if value, ok := r.registration.secret.Data[key]; ok {
			shown.StringData[key] = string(value)
		}
	}
	fmt.Fprintf(r.env.Out, "# On %s\n", r.hub)
	return r.manifest(shown)
}

func (r *register) manifest(obj any) error {
	fmt.Fprintln(r.env.Out, "---")
	if err := output.WriteManifest(r.env.Out, obj); err != nil {
		return fmt.Errorf("write a manifest: %w", err)
	}
	return nil
}
