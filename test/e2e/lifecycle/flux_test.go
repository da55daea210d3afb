// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Flux's source and kustomize controllers run the sample from a Git server. The test does not clean the lab.
func TestFlux(t *testing.T) {
	images := strings.Fields(os.Getenv("CINDER_E2E_FLUX"))
	if len(images) == 0 {
		t.Skip("this test needs the controllers of Flux; `make e2e-flux` runs it")
	}
	g := newGitOps(t, "flux")
	g.edit("rollout/rollout.yaml", "settleTime: 5m", "settleTime: 3s")
	g.edit("rollout/rollout.yaml", "soak: 1h", "soak: 1s")
	canary, region := &v1alpha1.Cinder{ObjectMeta: g.named("edge-1", "cinder")}, &v1alpha1.Cinder{ObjectMeta: g.named("edge-2", "cinder")}
	backend := &v1alpha1.CinderBackend{ObjectMeta: g.named("edge-2", "rbd-a")}
	upToDate := harness.Want{Type: v1alpha1.ConditionUpToDate, Status: metav1.ConditionTrue}
	plugin := func(args ...string) {
		g.run(lab.Root("_output", "bin", "kubectl-cinder"), append(args, "--kubeconfig", lab.Hub.Kubeconfig)...)
	}
	// The targets get all but the objects of Rook, with a kubeconfig as Cluster API writes it.
	g.edit("template/kustomization.yaml", "# - target.yaml", "- target.yaml")
	g.edit("target/kustomization.yaml", "- rook.yaml\n- rook-key.yaml\n", "")
	for site := range lab.Targets {
		lab.Run(t, "crds", site, "external-secrets")
		lab.Hub.Create(t, &corev1.Secret{
			Namespace: harness.ClustersNamespace, Name: site + "-kubeconfig",
			StringData: map[string]string{"value": lab.Run(t, "kubectl", site, "--", "config", "view", "--flatten")},
		})
	}
	lab.Hub.Apply(t, "config", "deletion-protection", "policies.yaml")
	lab.StartOperator(t)
	g.startFlux(images[0], images[1])

	t.Log("install")
	g.commit("ReconciliationSucceeded")
	if err := lab.AreReady(t.Context(), canary, region); err != nil {
		t.Fatalf("Flux reports success too early: %v", err)
	}
	for site := range lab.Targets {
		lab.Run(t, "kubectl", site, "--", "get", "-n", "openstack", "cronjob/cinder-db-backup", "externalsecret/cinder-database")
	}
	lab.WaitReported(t, canary)
	lab.WaitReported(t, region)

	t.Log("a change in waves")
	g.edit("base/cinder.yaml", "  cache:\n", "  podAnnotations: {change: first}\n  cache:\n")
	g.commit("ReconciliationSucceeded")
	lab.WaitFor(t, harness.ReadyTimeout, canary, upToDate)
	rollout := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "production"}
	lab.WaitRollout(t, rollout, "the canary is updated", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Updated == 1 })
	lab.WaitFor(t, harness.ReadyTimeout, region, harness.UpToDate(v1alpha1.ReasonWaitingForWave))
	plugin("rollout", "approve", "production")
	lab.WaitFor(t, harness.ReadyTimeout, region, upToDate)

	t.Log("a pause")
	paused := harness.Want{Type: v1alpha1.ConditionReady, Reason: v1alpha1.ReasonPaused}
	hubKubectl(t, "annotate", "cinder", region.Name, "-n", region.Namespace, v1alpha1.AnnotationPaused+"=true")
	lab.WaitFor(t, harness.ReadyTimeout, region, paused)
	g.edit("base/cinder.yaml", "  name: cinder\n", "  name: cinder\n  labels: {team: storage}\n")
	g.commit("ReconciliationSucceeded")
	lab.Hub.Get(t, client.ObjectKeyFromObject(region), region)
	if region.Labels["team"] == "" || region.Annotations[v1alpha1.AnnotationPaused] == "" {
		t.Fatalf("the Cinder has %v and %v, want the new label and the pause", region.Labels, region.Annotations)
	}
	plugin("resume", region.Name, "-n", region.Namespace)

	t.Log("a prune against deletion protection")
	g.edit("sites/kustomization.yaml", "- edge-2\n", "")
	g.commit("PruneFailed")
	for _, obj := range []client.Object{region, backend} {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
		if obj.GetDeletionTimestamp() != nil {
			t.Errorf("Flux has deleted %s", obj.GetName())
		}
	}
	g.edit("sites/kustomization.yaml", "- edge-1\n", "- edge-1\n- edge-2\n")
	g.edit("base/cinder.yaml", "deletionProtection: true", "deletionProtection: false") // for the deletion of the namespace
	g.commit("ReconciliationSucceeded")
}

// startFlux serves the samples as a Git repository, and starts the controllers in the folders of two images.
func (g *gitOps) startFlux(source, kustomize string) {
	git, err := exec.LookPath("git")
	if err != nil {
		g.Fatal(err)
	}
	g.run(git, "init", "--initial-branch", "main")
	server := httptest.NewServer(&cgi.Handler{Path: git, Args: []string{"http-backend"}, Env: []string{"GIT_PROJECT_ROOT=" + g.dir, "GIT_HTTP_EXPORT_ALL=1"}})
	g.Cleanup(server.Close)
	g.edit("flux.yaml", "https://git.example.org/storage/cinder-fleet.git", server.URL+"/.git")

	lab.Run(g, "crds", harness.HubName, "flux")
	createNamespace(g.T, "flux-system")
	storage := "127.0.0.1:" + harness.FreePort(g)
	for image, flags := range map[string][]string{
		source:    {"--storage-path", g.TempDir(), "--storage-addr", storage, "--storage-adv-addr", storage},
		kustomize: nil,
	} {
		cmd := exec.CommandContext(g.Context(), filepath.Join(image, "root", "program"), append(flags, "--metrics-addr=0", "--health-addr=0", "--log-level=error")...)
		cmd.Env = append(os.Environ(), "KUBECONFIG="+lab.Hub.Kubeconfig, "RUNTIME_NAMESPACE=flux-system")
		cmd.Stderr = g.Output()
		if err := cmd.Start(); err != nil {
			g.Fatal(err)
		}
		g.Cleanup(func() { _ = cmd.Wait() }) // the context has killed it
	}
	hubKubectl(g.T, "apply", "-f", filepath.Join(g.dir, "flux.yaml"))
}

// commit commits the edits, and waits until Flux has applied the sites with this result.
func (g *gitOps) commit(reason string) {
	g.Helper()
	g.run("git", "add", "--all")
	g.run("git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--no-gpg-sign", "--message", "Change the fleet")
	revision := g.run("git", "rev-parse", "HEAD")
	hubKubectl(g.T, "annotate", "--overwrite", "-n", "flux-system", "gitrepository/cinder-fleet", "reconcile.fluxcd.io/requestedAt="+revision)
	harness.Eventually(g, 2*harness.ReadyTimeout, "Flux reports "+reason, harness.Seldom(func(context.Context) error {
		got := hubKubectl(g.T, "get", "-n", "flux-system", "kustomization/cinder-sites", "-o",
			`jsonpath={.status.lastAttemptedRevision} {.status.conditions[?(@.type=="Ready")]['reason','message']}`)
		if !strings.Contains(got, revision+" "+reason) {
			return fmt.Errorf("it reports %s", got)
		}
		g.Log(got)
		return nil
	}))
}

func (g *gitOps) run(program string, args ...string) string {
	g.Helper()
	cmd := exec.CommandContext(g.Context(), program, args...)
	cmd.Dir = g.dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		g.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return strings.TrimSpace(string(out))
}
