// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"c5c3.io/cinder-operator/api/admission/webhooks"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// hub is the API server of this package. A label of each namespace says whether the webhooks or the
// policies apply there, so no test has to switch them on or off.
var hub = &harness.Cluster{Name: harness.HubName}

// kubeconfig is that of the hub's administrator.
var kubeconfig []byte

// checks is the value of the label checksLabel.
type checks string

const (
	checksLabel = "example.org/checks"

	schemaOnly   checks = "schema"
	withWebhooks checks = "webhooks"
	withPolicies checks = "policies"
)

func (c checks) selector() *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{checksLabel: string(c)}}
}

func TestMain(m *testing.M) { testenv.Main(m, setUp) }

func setUp(suite *testenv.Suite) (err error) {
	ctrl.SetLogger(logr.Discard())
	server := testenv.Hub()
	hooks := &server.WebhookInstallOptions
	hooks.LocalServingHost = "127.0.0.1"
	if err := configureWebhooks(hooks); err != nil {
		return err
	}
	if err := suite.Start(server); err != nil {
		return err
	}
	hub.Config, kubeconfig = server.Config, server.KubeConfig
	hub.Config.Timeout = 30 * time.Second
	if hub.Client, err = client.New(hub.Config, client.Options{Scheme: harness.Scheme}); err != nil {
		return err
	}
	mgr, err := ctrl.NewManager(hub.Config, ctrl.Options{
		Scheme:  harness.Scheme,
		Metrics: metricsserver.Options{BindAddress: "0"},
		WebhookServer: webhook.NewServer(webhook.Options{
			Host: hooks.LocalServingHost, Port: hooks.LocalServingPort, CertDir: hooks.LocalServingCertDir,
		}),
	})
	if err != nil {
		return err
	}
	options := webhooks.Options{Reader: mgr.GetAPIReader(), CheckNamespace: func(string) error { return nil }, Advice: advice.For}
	if err := errors.Join(webhooks.SetupWithManager(mgr, options), createPolicies(context.Background())); err != nil {
		return err
	}
	suite.Run(mgr.Start)
	return nil
}

// configureWebhooks gives envtest the shipped webhook configurations.
func configureWebhooks(options *envtest.WebhookInstallOptions) error {
	mutating, validating := &admissionregistrationv1.MutatingWebhookConfiguration{}, &admissionregistrationv1.ValidatingWebhookConfiguration{}
	if err := read(config("webhook", "manifests.yaml"), mutating, validating); err != nil {
		return err
	}
	for i := range mutating.Webhooks {
		mutating.Webhooks[i].NamespaceSelector = withWebhooks.selector()
	}
	for i := range validating.Webhooks {
		validating.Webhooks[i].NamespaceSelector = withWebhooks.selector()
	}
	options.MutatingWebhooks = append(options.MutatingWebhooks, mutating)
	options.ValidatingWebhooks = append(options.ValidatingWebhooks, validating)
	return nil
}

// createPolicies creates the shipped policies, and the namespace of their ConfigMap.
func createPolicies(ctx context.Context) error {
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{}
	creates, updates := &admissionregistrationv1.ValidatingAdmissionPolicyBinding{}, &admissionregistrationv1.ValidatingAdmissionPolicyBinding{}
	if err := read(config("policies", "limits.yaml"), policy, creates, updates); err != nil {
		return err
	}
	policy.Spec.MatchConstraints.NamespaceSelector = withPolicies.selector()
	system := &corev1.Namespace{Name: harness.SystemNamespace}
	// The tests wait for the binding of creates, so it comes last.
	for _, obj := range []client.Object{system, policy, updates, creates} {
		if err := hub.Client.Create(ctx, obj); err != nil {
			return fmt.Errorf("create %T %s: %w", obj, obj.GetName(), err)
		}
	}
	return nil
}

// config returns a path below the folder config of the repository.
func config(elem ...string) string {
	return filepath.Join("..", "..", "config", filepath.Join(elem...))
}

// read parses a file that has exactly one manifest for each object, in the same order.
func read(file string, into ...client.Object) error {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	var manifests []*unstructured.Unstructured
	for documents := yaml.NewYAMLToJSONDecoder(f); ; {
		manifest := &unstructured.Unstructured{}
		if err := documents.Decode(&manifest.Object); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return fmt.Errorf("parse %s: %w", file, err)
		}
		if manifest.Object != nil {
			manifests = append(manifests, manifest)
		}
	}
	if len(manifests) != len(into) {
		return fmt.Errorf("%s has %d manifests, want %d", file, len(manifests), len(into))
	}
	for i, manifest := range manifests {
		if err := harness.Scheme.Convert(manifest, into[i], nil); err != nil {
			return fmt.Errorf("parse manifest %d of %s: %w", i+1, file, err)
		}
	}
	return nil
}

// newNamespace creates a namespace in which the checks apply, and returns its name.
func newNamespace(t *testing.T, c checks) string {
	t.Helper()
	namespace := &corev1.Namespace{GenerateName: string(c) + "-", Labels: c.selector().MatchLabels}
	hub.Create(t, namespace)
	if c == withWebhooks {
		// The server of the webhooks may still be starting.
		probe := harness.Backend(harness.Cinder(namespace.Name, "probe", ""), "probe")
		probe.Spec.ExtraOptions = map[string]string{"backend_host": "x"}
		refuses(t, probe, "backend_host is set by the operator")
	}
	return namespace.Name
}
