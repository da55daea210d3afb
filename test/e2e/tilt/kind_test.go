// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tilt

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// kindPrefix keeps the test away from the clusters of the developer.
	kindPrefix = "cinder-e2e"
	kindHub    = "kind-" + kindPrefix + "-hub"
)

// The test runs the commands of docs/contributing/develop-with-tilt.md with real kind and a real container engine.
func TestRealKind(t *testing.T) {
	if os.Getenv("CINDER_E2E_KIND") == "" {
		t.Skip("this test needs a container engine; `make e2e-kind` runs it")
	}
	log.SetLogger(logr.Discard())
	c := newCheckout(t).with(t, "prefix: "+kindPrefix, "KIND_PREFIX="+kindPrefix, "DOCKER_HOST="+os.Getenv("DOCKER_HOST"))
	c.readyTimeout = 10 * time.Minute
	defer func() {
		if t.Failed() {
			c.showPods(t)
		}
		c.must(t, "make", "kind-down")
		if left := c.must(t, "kind", "get", "clusters"); strings.Contains(left, kindPrefix+"-") {
			t.Errorf("make kind-down has left clusters:\n%s", left)
		}
	}()
	c.must(t, "hack/kind.sh", "clusters")
	dir := t.TempDir()
	for _, name := range kindClusters {
		write(t, filepath.Join(dir, name+".kubeconfig"), c.must(t, "kind", "get", "kubeconfig", "--name", kindPrefix+"-"+name))
	}
	l := harness.Attach(t, dir, 2)

	if !t.Run("with Tilt", func(t *testing.T) { c.testRealLoop(t, l) }) {
		return
	}
	t.Run("without Tilt", func(t *testing.T) {
		c.run(t, "down", "--context", kindHub)
		// An engine without a network has the layers only for the sources without the edit.
		copyTree(t, c.dir)
		c.must(t, "make", "kind-up")
		c.expectConnected(t, l)
	})
}

var kindClusters = []string{"hub", "edge-1", "edge-2"}

func (c checkout) testRealLoop(t *testing.T, l *harness.Lab) {
	began := time.Now()
	logs := c.up(t, "--context", kindHub)
	c.waitForSamples(t, logs)
	t.Logf("both Cinders are Ready %s after tilt up", time.Since(began).Round(time.Second))
	c.expectConnected(t, l)
	c.click(t, "edge-2: create a volume")

	before := operatorContainer(t, l)
	c.editTheOperator(t, l, logs)
	if after := operatorContainer(t, l); after != before {
		t.Errorf("the container %s has replaced %s, want a live update", after, before)
	}
	c.clickTheButtons(t, l)
	// This target has been through a stop, an upgrade and a restart.
	c.click(t, "edge-1: create a volume")
}

func (c checkout) expectConnected(t *testing.T, l *harness.Lab) {
	t.Helper()
	for name := range l.Targets {
		target := &v1alpha1.TargetCluster{ObjectMeta: registration(name)}
		l.WaitFor(t, c.readyTimeout, target, harness.Want{Type: v1alpha1.ConditionConnected, Status: metav1.ConditionTrue})
	}
}

func operatorContainer(t *testing.T, l *harness.Lab) string {
	t.Helper()
	pods := &corev1.PodList{}
	if err := l.Hub.Client.List(t.Context(), pods, client.InNamespace(harness.SystemNamespace)); err != nil || len(pods.Items) != 1 {
		t.Fatalf("the operator has %d pods, want 1: %v", len(pods.Items), err)
	}
	return pods.Items[0].Status.ContainerStatuses[0].ContainerID
}

func (c checkout) showPods(t *testing.T) {
	for _, name := range kindClusters {
		out, _ := c.try(t, "kubectl", "--context", "kind-"+kindPrefix+"-"+name, "--request-timeout=20s", "get", "pods", "-A")
		t.Logf("the pods of %s:\n%s", name, out)
	}
}
