// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// certificate returns a PEM block. The operator checks only its length.
func certificate(base64 string) string {
	return "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n"
}

// awaitSecretConf waits until the API mounts a secret.conf that contains all parts.
func (f *fixture) awaitSecretConf(parts ...string) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("secret.conf with %q", parts), func(ctx context.Context) error {
		api, secret := &appsv1.Deployment{}, &corev1.Secret{}
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: cinderName}, api); err != nil {
			return err
		}
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: workload.MountedSecretConfig(api.Spec.Template)}, secret); err != nil {
			return err
		}
		return contains(string(secret.Data["secret.conf"]), parts...)
	})
}

func TestConfig_CredentialsStayInSecrets(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"glance": {"password": "made-up-1"}}
		cr.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"profiler": {"hmac_keys": {Name: "options"}}}
	})
	typ := v1alpha1.ConditionSecretsReady
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonConfigError, "/options of spec.secretConfig.profiler.hmac_keys does not exist")
	f.secret("options", map[string]string{"hmac_keys": ""})
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonConfigError, `has no value under "hmac_keys"`)
	s := &storage{fixture: f}
	options := &corev1.Secret{Namespace: f.ns, Name: "options"}
	if err := f.children.Patch(t.Context(), options, client.RawPatch(types.MergePatchType, []byte(`{"stringData":{"hmac_keys":"made-up-2"}}`))); err != nil {
		t.Fatal(err)
	}
	f.endJob("cinder-db-sync", true)
	f.awaitSecretConf("password = made-up-1\n", "hmac_keys = made-up-2\n")
	f.awaitSays(typ, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, "move them to spec.secretConfig: [glance] password")
	note := f.awaitEvent("CredentialInExtraConfig")
	var configMaps corev1.ConfigMapList
	if err := f.children.List(t.Context(), &configMaps, client.InNamespace(f.ns)); err != nil {
		t.Fatal(err)
	}
	if text := fmt.Sprint(note, f.get().Status, configMaps.Items); strings.Contains(text, "made-up") {
		t.Errorf("an event, the status or a ConfigMap has a credential: %s", text)
	}

	// The release f76e17a wrote the credential into its revisions.
	i := slices.IndexFunc(configMaps.Items, func(cm corev1.ConfigMap) bool { return cm.Data["cinder.conf"] != "" })
	old := &corev1.ConfigMap{
		Name: "cinder-config-0123456789", Namespace: f.ns, Labels: configMaps.Items[i].Labels,
		Data: map[string]string{"cinder.conf": "[glance]\npassword = made-up-1\n"},
	}
	f.create(f.children, old)
	f.rollUntil(func(*v1alpha1.Cinder) error {
		if err := f.children.Get(t.Context(), client.ObjectKeyFromObject(old), old); !apierrors.IsNotFound(err) {
			return errors.Join(errors.New("the old revision is still there"), err)
		}
		return nil
	})

	// Without the Secret, the pods keep their last values while the rest of the spec is applied.
	if err := f.children.Delete(t.Context(), options); err != nil {
		t.Fatal(err)
	}
	f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonConfigError)
	s.changeAndWait(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = map[string]string{"team": "storage"} })
	f.awaitSecretConf("hmac_keys = made-up-2\n")
}

func TestConfig_RefusesAnotherNameTemplateFromASecret(t *testing.T) {
	t.Parallel()
	const typ, option = v1alpha1.ConditionSecretsReady, v1alpha1.OptionVolumeNameTemplate
	f := onHub(t)
	f.secrets()
	f.secret("options", map[string]string{option: "old-%s", "hmac_keys": "made-up-1"})
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"DEFAULT": {option: {Name: "options"}}, "profiler": {"hmac_keys": {Name: "options"}}}
	})
	f.endJob("cinder-db-sync", true)
	f.awaitSecretConf(option + " = old-%s\n")
	set := func(template string) {
		t.Helper()
		patch := fmt.Appendf(nil, `{"stringData":{%q:%q,"hmac_keys":"made-up-2"}}`, option, template)
		if err := f.children.Patch(t.Context(), &corev1.Secret{Namespace: f.ns, Name: "options"}, client.RawPatch(types.MergePatchType, patch)); err != nil {
			t.Fatal(err)
		}
	}

	set("new-%s")
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonConfigError, "spec.secretConfig.DEFAULT."+option, "restore the former value")
	f.awaitSecretConf(option+" = old-%s\n", "hmac_keys = made-up-1\n")

	set("old-%s")
	f.awaitSecretConf(option+" = old-%s\n", "hmac_keys = made-up-2\n")
}

func TestPods_LoseTheirServiceAccountWithTheField(t *testing.T) {
	t.Parallel()
	s := &storage{fixture: onHub(t)}
	s.secrets()
	s.cinder()
	for _, account := range []string{"storage", ""} {
		s.changeAndWait(func(cr *v1alpha1.Cinder) { cr.Spec.ServiceAccountName = account })
		testenv.Eventually(s, "the account "+account, func(ctx context.Context) error {
			s.endJobs()
			var api appsv1.Deployment
			if err := s.children.Get(ctx, client.ObjectKey{Namespace: s.ns, Name: cinderName}, &api); err != nil {
				return err
			}
			if got := api.Spec.Template.Spec.ServiceAccountName; got != account {
				return fmt.Errorf("the API has the account %q", got)
			}
			return nil
		})
	}
}

func TestConfig_CABundleFromAConfigMap(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	bundle := &corev1.ConfigMap{Namespace: f.ns, Name: "trust", Data: map[string]string{"all.pem": "no PEM"}}
	f.create(f.children, bundle)
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.CABundle = &v1alpha1.CABundleSpec{ConfigMapRef: &v1alpha1.KeyRefSpec{Name: "trust", Key: "all.pem"}}
	})
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonConfigError, "/trust of spec.caBundle", "contains no certificate")
	f.edit(bundle, func() { bundle.Data["all.pem"] = certificate("MAMCAQE=") })
	f.awaitConfig("ca-bundle.crt", "MAMCAQE=")
}
