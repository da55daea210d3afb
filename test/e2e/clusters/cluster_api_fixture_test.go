// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"bytes"
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const standInGroup = "stand-in.example.org"

// startClusterAPI runs the core controller of Cluster API on the hub, with its CRDs and admission webhooks.
func startClusterAPI(t *testing.T, program string) {
	t.Helper()
	lab.Run(t, "crds", harness.HubName, "cluster-api")
	module, err := exec.Command("go", "-C", lab.Root("hack", "tools", "cluster-api"), "list", "-m", "-f", "{{.Dir}}", "sigs.k8s.io/cluster-api").Output()
	if err != nil {
		t.Fatalf("find the module of Cluster API: %v", err)
	}
	ctrllog.SetLogger(logr.Discard()) // without a logger, envtest prints a stack trace
	webhooks := envtest.WebhookInstallOptions{
		Paths: []string{filepath.Join(strings.TrimSpace(string(module)), "core", "config", "webhook", "manifests.yaml")},
	}
	t.Cleanup(func() { _ = webhooks.Cleanup() })
	if err := webhooks.Install(lab.Hub.Config); err != nil {
		t.Fatal(err)
	}

	var log bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, "--kubeconfig", lab.Hub.Kubeconfig, "--health-addr=0", "--diagnostics-address=0", "--v=0",
		"--webhook-port", strconv.Itoa(webhooks.LocalServingPort), "--webhook-cert-dir", webhooks.LocalServingCertDir)
	cmd.Stderr = &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Wait() // the context has killed it
		if t.Failed() {
			t.Logf("the log of Cluster API:\n%s", &log)
		}
	})
}

// installStandInProviders installs the kinds of the stand-ins. They accept all fields.
func installStandInProviders(t *testing.T) {
	t.Helper()
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, kind := range []string{"StandInCluster", "StandInControlPlane", "StandInMachine"} {
		plural := strings.ToLower(kind) + "s"
		crds = append(crds, &apiextensionsv1.CustomResourceDefinition{
			// The label tells Cluster API which version of the kind follows its contract.
			Name: plural + "." + standInGroup, Labels: map[string]string{"cluster.x-k8s.io/v1beta2": "v1"},
			Spec: apiextensionsv1.CustomResourceDefinitionSpec{
				Group: standInGroup,
				Scope: apiextensionsv1.NamespaceScoped,
				Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, Plural: plural},
				Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
					Name: "v1", Served: true, Storage: true,
					Schema: &apiextensionsv1.CustomResourceValidation{
						OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
					},
				}},
			},
		})
	}
	if _, err := envtest.InstallCRDs(lab.Hub.Config, envtest.CRDInstallOptions{CRDs: crds, MaxTime: testenv.Timeout}); err != nil {
		t.Fatal(err)
	}
}

// capiCluster is a Cluster with one Cinder. The methods in this file are a stand-in for the providers of
// its infrastructure and control plane: they create no server, and present a target of the lab instead.
// Only Cluster API writes the status of the Cluster and of its Machine.
type capiCluster struct {
	// key is the namespace and name of the Cluster.
	key    client.ObjectKey
	edge   *harness.Cluster
	cinder *v1alpha1.Cinder
	// Without a controlPlaneRef, the control plane is one Machine, and Cluster API writes the kubeconfig.
	hasControlPlaneRef bool
}

// create creates the Cluster and its CA. Nothing is provisioned yet.
func (c *capiCluster) create(t *testing.T) {
	t.Helper()
	ca := c.secret("ca")
	for key, file := range map[string]string{corev1.TLSCertKey: "ca.crt", corev1.TLSPrivateKeyKey: "ca.key"} {
		data, err := os.ReadFile(lab.Path("state", c.edge.Name, "pki", file))
		if err != nil {
			t.Fatal(err)
		}
		ca.Data[key] = data
	}
	lab.Hub.Create(t, ca)

	infrastructure := c.object("StandInCluster")
	infrastructure.SetFinalizers([]string{standInGroup + "/servers"})
	lab.Hub.Create(t, infrastructure)
	spec := map[string]any{"infrastructureRef": c.reference("StandInCluster")}
	if c.hasControlPlaneRef {
		lab.Hub.Create(t, c.object("StandInControlPlane"))
		spec["controlPlaneRef"] = c.reference("StandInControlPlane")
	}
	cluster := c.object("Cluster")
	cluster.SetLabels(map[string]string{v1alpha1.LabelTarget: "true"})
	cluster.SetAnnotations(map[string]string{v1alpha1.AnnotationAllowedNamespaces: v1alpha1.AdmitsAll})
	cluster.Object["spec"] = spec
	testenv.Eventually(t, "the webhooks of Cluster API admit the Cluster", func(ctx context.Context) error {
		return lab.Hub.Client.Create(ctx, cluster)
	})
}

// provisionInfrastructure reports the address of the API server, which leads to a kubeconfig.
func (c *capiCluster) provisionInfrastructure(t *testing.T) {
	t.Helper()
	server, err := url.Parse(c.edge.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	mergePatch(t, lab.Hub, c.object("StandInCluster"), fmt.Sprintf(
		`{spec: {controlPlaneEndpoint: {host: %q, port: %s}}, status: {initialization: {provisioned: true}}}`, server.Hostname(), server.Port()))
	if !c.hasControlPlaneRef {
		return
	}
	controlPlane := c.object("StandInControlPlane")
	lab.Hub.Get(t, keyOf(controlPlane), controlPlane)
	owner := metav1.NewControllerRef(controlPlane, controlPlane.GroupVersionKind())
	if err := capikubeconfig.CreateSecretWithOwner(t.Context(), lab.Hub.Client, keyOf(c.object("Cluster")), server.Host, *owner); err != nil {
		t.Fatal(err)
	}
}

func (c *capiCluster) initializeControlPlane(t *testing.T) {
	t.Helper()
	if c.hasControlPlaneRef {
		mergePatch(t, lab.Hub, c.object("StandInControlPlane"), `{status: {initialization: {controlPlaneInitialized: true}}}`)
		return
	}
	// Cluster API connects to the target, and finds the node of the Machine by this ID.
	const providerID = `{spec: {providerID: "stand-in://control-plane"}}`
	nodes := &corev1.NodeList{}
	if err := c.edge.Client.List(t.Context(), nodes); err != nil {
		t.Fatal(err)
	}
	mergePatch(t, c.edge, &nodes.Items[0], providerID)
	server := c.object("StandInMachine")
	lab.Hub.Create(t, server)
	mergePatch(t, lab.Hub, server, providerID)
	mergePatch(t, lab.Hub, server, `{status: {initialization: {provisioned: true}}}`)

	machine := c.object("Machine")
	machine.SetLabels(map[string]string{"cluster.x-k8s.io/control-plane": ""})
	machine.Object["spec"] = map[string]any{
		"clusterName":       c.key.Name,
		"bootstrap":         map[string]any{"dataSecretName": "unused"},
		"infrastructureRef": c.reference("StandInMachine"),
	}
	lab.Hub.Create(t, machine)
}

// rotateKubeconfig causes a kubeconfig with a new client certificate.
func (c *capiCluster) rotateKubeconfig(t *testing.T) {
	t.Helper()
	secret := c.waitForKubeconfig(t)
	if c.hasControlPlaneRef {
		// The provider for kubeadm calls the same function.
		if err := capikubeconfig.RegenerateSecret(t.Context(), lab.Hub.Client, secret); err != nil {
			t.Fatal(err)
		}
		return
	}
	// The core controller renews no kubeconfig. It replaces a missing one when it next reconciles the Cluster.
	lab.Hub.Delete(t, secret)
	mergePatch(t, lab.Hub, c.object("Cluster"), fmt.Sprintf(`{metadata: {annotations: {%s/replaced: %q}}}`, standInGroup, secret.UID))
}

// destroyInfrastructure waits until Cluster API deletes the infrastructure, and then stops the API server.
func (c *capiCluster) destroyInfrastructure(t *testing.T) {
	t.Helper()
	infrastructure := c.object("StandInCluster")
	testenv.Until(t, "Cluster API deletes the infrastructure", func() bool {
		lab.Hub.Get(t, keyOf(infrastructure), infrastructure)
		return infrastructure.GetDeletionTimestamp() != nil
	})
	interrupt(t, c.edge.Name, "start", "kill")
	mergePatch(t, lab.Hub, infrastructure, `{metadata: {finalizers: null}}`)
}

// object returns an empty object of Cluster API or of a stand-in, with the name of the Cluster.
func (c *capiCluster) object(kind string) *unstructured.Unstructured {
	obj := &unstructured.Unstructured{}
	obj.SetAPIVersion("cluster.x-k8s.io/v1beta2")
	if strings.HasPrefix(kind, "StandIn") {
		obj.SetAPIVersion(standInGroup + "/v1")
	}
	obj.SetKind(kind)
	obj.SetNamespace(c.key.Namespace)
	obj.SetName(c.key.Name)
	return obj
}

func (c *capiCluster) reference(kind string) map[string]any {
	return map[string]any{"apiGroup": standInGroup, "kind": kind, "name": c.key.Name}
}

func (c *capiCluster) secret(purpose string) *corev1.Secret {
	return &corev1.Secret{
		Namespace: c.key.Namespace, Name: c.key.Name + "-" + purpose,
		Data: map[string][]byte{},
	}
}

// mergePatch applies a merge patch that is written in YAML.
func mergePatch(t *testing.T, on *harness.Cluster, obj client.Object, patch string) {
	t.Helper()
	data, err := yaml.YAMLToJSON([]byte(patch))
	if err != nil {
		t.Fatal(err)
	}
	if err := on.Client.Patch(t.Context(), obj, client.RawPatch(types.MergePatchType, data)); err != nil {
		t.Fatalf("patch %s on %s with %s: %v", keyOf(obj), on.Name, patch, err)
	}
}
