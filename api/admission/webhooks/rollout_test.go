// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"strings"
	"testing"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestWebhook_WarnsOfARolloutThatMissesCinders(t *testing.T) {
	config, heard := rest.CopyConfig(hub), &warnings{}
	config.WarningHandler = heard
	user, err := client.New(config, client.Options{Scheme: admin.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	want := func(err error, warning string) {
		t.Helper()
		if got := strings.Join(heard.text, "\n"); err != nil || len(heard.text) != min(len(warning), 1) || !strings.HasPrefix(got, warning) {
			t.Errorf("the error is %v and the warnings are %q, want only the warning %q", err, got, warning)
		}
		heard.text = nil
	}
	r := &v1alpha1.CinderRollout{Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{"openstack"}}}
	r.Namespace, r.Name = "default", "production"
	if err := user.Create(t.Context(), r.DeepCopy(), client.DryRunAll); err == nil || !strings.Contains(err.Error(), "create it in namespace "+operatorNamespace) {
		t.Errorf("a rollout in another namespace gets the error %v, want a refusal", err)
	}

	r.Namespace = operatorNamespace
	want(user.Create(t.Context(), r), "")
	r.Spec.Waves = []v1alpha1.RolloutWave{{Name: "canary", Namespaces: []string{"region-1"}}}
	want(user.Update(t.Context(), r), `CinderRollout c5c3-system/production: spec.waves[0].namespaces[0]: "region-1"`)
	r.Annotations = map[string]string{v1alpha1.AnnotationSuspended: "true"}
	want(user.Update(t.Context(), r), "") // the API server does not call the webhook
	want(user.Delete(t.Context(), r), "")
}
