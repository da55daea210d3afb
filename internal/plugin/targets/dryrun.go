// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// tokenPlace is the placeholder for the token in the output of --dry-run.
const tokenPlace = "TOKEN-OF-THE-ACCOUNT"

// print writes the manifests that register would apply. It implements --dry-run.
func (r *register) print(account *access) error {
	for _, g := range r.gaps {
		fmt.Fprintf(r.env.Out, "# On %s\n", g.cluster)
		if err := r.manifest(newNamespace(g.name)); err != nil {
			return err
		}
	}
	fmt.Fprintf(r.env.Out, "# On %s\n", r.target)
	for _, obj := range account.objects {
		if err := r.manifest(obj.Object); err != nil {
			return err
		}
	}
	token := account.token.DeepCopy()
	token.GenerateName, token.Name = token.Name+"-", ""
	token.Annotations[annotationRegistration] = r.id
	if err := r.manifest(token); err != nil {
		return err
	}

	r.endpoint.token = tokenPlace
	if err := r.registration.connectTo(r.endpoint); err != nil {
		return err
	}
	shown := &corev1.Secret{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: r.registration.secret.Namespace, Name: r.registration.secret.Name, Labels: r.registration.secret.Labels,
		},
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
	text, err := yaml.Marshal(obj)
	if err != nil {
		return fmt.Errorf("write a manifest: %w", err)
	}
	fmt.Fprintf(r.env.Out, "---\n%s", text)
	return nil
}
