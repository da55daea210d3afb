// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tilt

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// production is the kubeconfig of a user whose current context Tilt does not trust. The
// argument is the address of its server.
const production = `{apiVersion: v1, kind: Config, current-context: production,
  contexts: [{name: production, context: {cluster: production}}], clusters: [{name: production, cluster: {server: %q}}]}`

func TestTilt(t *testing.T) {
	log.SetLogger(logr.Discard())
	c := newCheckout(t)
	t.Run("InvalidSettings", c.testInvalidSettings)
	t.Run("LabEndsWithTilt", c.testLabEndsWithTilt)
	l := harness.Start(t, harness.Options{Targets: 2, Bare: true})
	t.Run("Kind", func(t *testing.T) { c.testKind(t, l) })
	t.Run("Lab", func(t *testing.T) { c.testLab(t, l) })
}

func (c checkout) testInvalidSettings(t *testing.T) {
	for settings, message := range map[string]string{
		"target: 3":          "there is no setting target",
		"clusters: minikube": "must be kind or lab",
		"targets: two":       "must be of type int",
		"targets: -1":        "must be 0 or more",
		"health_port: 0":     "must be between 1 and 65535",
		"lab":                "must have lines such as",
	} {
		c.with(t, settings).refuses(t, message, "ci")
	}
}

func (c checkout) testLabEndsWithTilt(t *testing.T) {
	c = c.with(t, "targets: 0")
	dir := filepath.Join(c.dir, "_output", "tilt", "lab")
	if out := c.run(t, "ci", "--", "--clusters", "lab", "clusters"); !strings.Contains(out, "lab in "+dir+" is up") {
		t.Fatalf("Tilt started no lab in %s:\n%s", dir, out)
	}
	harness.Eventually(t, time.Minute, "the lab ends", func(context.Context) error {
		if _, err := os.Stat(filepath.Join(dir, "state")); !errors.Is(err, fs.ErrNotExist) {
			return errors.New("its state is still there")
		}
		return nil
	})
}

func (c checkout) testKind(t *testing.T, l *harness.Lab) {
	standIn := t.TempDir()
	c = c.with(t, "{targets: 1, prefix: dev, cinder_image: registry.example.org/own/cinder, upgrade_to: 2026.2}", l.KindStandIn(t, standIn)...)
	kubeconfig := filepath.Join(standIn, "kubeconfig")
	write(t, kubeconfig, fmt.Sprintf(production, untouchedServer(t)))

	c.refuses(t, "Run: tilt ci --context kind-dev-hub", "ci")
	config, err := clientcmd.LoadFromFile(kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	if config.CurrentContext != "kind-dev-hub" || len(config.Contexts) != 3 {
		t.Fatalf("the user's kubeconfig has %d contexts and uses %s, want 3 and the hub", len(config.Contexts), config.CurrentContext)
	}

	c.run(t, "ci", "cinder-operator")
	deployment, key := &appsv1.Deployment{}, client.ObjectKey{Namespace: harness.SystemNamespace, Name: "cinder-operator"}
	l.Hub.Get(t, key, deployment)
	container := deployment.Spec.Template.Spec.Containers[0]
	if loaded := strings.Fields(read(t, filepath.Join(standIn, "dev-hub.cluster"))); !slices.Contains(loaded, container.Image) || container.ImagePullPolicy == corev1.PullAlways {
		t.Errorf("the pod needs the image %s (pull policy %s), but the hub has %q", container.Image, container.ImagePullPolicy, loaded)
	}
	if *container.SecurityContext.ReadOnlyRootFilesystem {
		t.Error("the container's file system is read-only: a live update could not write the new binary")
	}

	// The pod is simulated. A process with its account takes its place, and makes the webhooks' certificate.
	if err := l.Hub.MakeAccount(); err != nil {
		t.Fatal(err)
	}
	operator := l.StartBehindService(t)
	c.run(t, "ci")
	cinder := sample("edge-1")
	l.WaitReady(t, harness.ReadyTimeout, cinder)
	if got := cinder.Spec.Image.Repository; got != "registry.example.org/own/cinder" {
		t.Errorf("the sample has the image %s, not that of the settings", got)
	}

	// The next test makes these objects itself. Their finalizers need the operator.
	l.PoliciesAnswer(t)
	for _, obj := range []client.Object{
		&v1alpha1.CinderBackend{Namespace: cinder.Namespace, Name: "volumes-edge-1"},
		&v1alpha1.CinderBackupBackend{Namespace: cinder.Namespace, Name: "backups-edge-1"},
		cinder, &corev1.Secret{ObjectMeta: registration("edge-1")},
	} {
		l.Remove(t, obj)
	}
	operator.Stop(t)

	c.run(t, "down")
	if err := l.Hub.Client.Get(t.Context(), key, deployment); !apierrors.IsNotFound(err) {
		t.Errorf("the operator's Deployment after tilt down: %v, want it to be gone", err)
	}
	if err := l.Hub.Client.Create(t.Context(), harness.Cinder("openstack", "probe", ""), client.DryRunAll); err != nil {
		t.Errorf("tilt down must delete the webhooks, and keep the CRDs and namespaces: %v", err)
	}
}

func (c checkout) testLab(t *testing.T, l *harness.Lab) {
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	write(t, kubeconfig, fmt.Sprintf(production, untouchedServer(t)))
	c = c.with(t, fmt.Sprintf("{clusters: lab, operator_flags: [%s], metrics_port: %s, health_port: %s, webhook_port: %s}",
		strings.Join(harness.QuickProbes(), ", "), harness.FreePort(t), harness.FreePort(t), harness.FreePort(t)),
		"LAB_DIR="+l.Path(), "KUBECONFIG="+kubeconfig)
	first, second := sample("edge-1"), sample("edge-2")

	c.run(t, "ci")
	if err := l.AreReady(t.Context(), first, second); err != nil {
		t.Fatalf("after tilt ci: %v", err)
	}

	logs := c.up(t)
	c.waitForSamples(t, logs)
	l.WaitReported(t, first)
	if first.Status.ServiceOf(v1alpha1.ServiceVolume, "volumes-edge-1").Capacity == nil {
		t.Errorf("the sample shows no capacity: %+v", first.Status.Services)
	}

	c.editTheOperator(t, l, logs)
	c.clickTheButtons(t, l)

	// Tilt applies the samples again after an edit of them, and at each start.
	if out, err := c.try(t, "hack/tilt/lab.sh", "samples", "edge-1"); err != nil {
		t.Errorf("apply the samples after the upgrade: %v\n%s", err, out)
	}
}

// untouchedServer returns the address of a server that fails the test if anybody writes to it.
func untouchedServer(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("the user's current cluster got the request %s %s", r.Method, r.URL)
		}
		http.NotFound(w, r)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func sample(target string) *v1alpha1.Cinder {
	return &v1alpha1.Cinder{Namespace: "openstack", Name: "cinder-" + target}
}

func registration(target string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: harness.ClustersNamespace, Name: target}
}
