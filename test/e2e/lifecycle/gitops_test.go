// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"text/template"

	kstatus "github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/google/cel-go/cel"
	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// No controller of Flux or Argo CD runs. The hub validates the samples with their CRDs.
func TestGitOpsSamples_MatchTheCRDsOfFluxAndArgoCD(t *testing.T) {
	lab.Run(t, "crds", harness.HubName, "argo-cd", "flux")
	t.Cleanup(func() { lab.Run(t, "crds", harness.HubName, "--remove", "argo-cd", "flux") })
	createNamespace(t, "flux-system")
	createNamespace(t, "argocd")
	samples := lab.Root("config", "samples", "gitops")
	validate := func(file, jsonpath string) string {
		return hubKubectl(t, "create", "--dry-run=server", "--validate=strict", "-f", file, "-o", "jsonpath="+jsonpath)
	}

	paths := strings.Fields(validate(filepath.Join(samples, "flux.yaml"), `{.spec.path}{" "}`))
	if len(paths) != 2 {
		t.Errorf("Flux applies the folders %q, want two", paths)
	}
	for _, path := range paths {
		hubKubectl(t, "kustomize", filepath.Join(samples, path))
	}

	set := filepath.Join(samples, "argocd", "applicationset.yaml")
	patterns, text, _ := strings.Cut(validate(set, `{.spec.generators[0].git.directories[*].path}{"\n"}{.spec.template}`), "\n")
	application, err := template.New("").Option("missingkey=error").Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for pattern := range strings.FieldsSeq(patterns) {
		folders, err := filepath.Glob(filepath.Join(samples, pattern, "kustomization.yaml"))
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range folders {
			path := filepath.Dir(strings.TrimPrefix(file, samples+"/"))
			var manifest strings.Builder
			app := &unstructured.Unstructured{}
			// These are parameters of Argo CD's Git generator.
			if err := application.Execute(&manifest, map[string]any{"path": map[string]string{"path": path, "basenameNormalized": filepath.Base(path)}}); err != nil {
				t.Fatal(err)
			}
			if err := yaml.Unmarshal([]byte(manifest.String()), &app.Object); err != nil {
				t.Fatal(err)
			}
			app.SetAPIVersion("argoproj.io/v1alpha1")
			app.SetKind("Application")
			app.SetNamespace("argocd")
			if err := lab.Hub.Client.Create(t.Context(), app, client.DryRunAll, client.FieldValidation("Strict")); err != nil {
				t.Errorf("the Application for %s: %v", path, err)
			}
			source, _, _ := unstructured.NestedString(app.Object, "spec", "source", "path")
			got = append(got, app.GetName()+"="+source)
		}
	}
	if got, want := strings.Join(got, " "), "cinder-rollout=rollout cinder-edge-1=sites/edge-1 cinder-edge-2=sites/edge-2"; got != want {
		t.Errorf("the Applications are %s, want %s", got, want)
	}
}

func TestGitOpsSamples_HealthFollowsARollout(t *testing.T) {
	g := newGitOps(t, "gitops")
	canary, region := &v1alpha1.Cinder{ObjectMeta: g.named("edge-1", "cinder")}, &v1alpha1.Cinder{ObjectMeta: g.named("edge-2", "cinder")}
	first, second := &v1alpha1.CinderBackend{ObjectMeta: g.named("edge-1", "rbd-a")}, &v1alpha1.CinderBackend{ObjectMeta: g.named("edge-2", "rbd-a")}
	// With a backup service, a new backend waits.
	backups, added := &v1alpha1.CinderBackupBackend{ObjectMeta: g.named("edge-2", "s3-backups")}, harness.Backend(region, "added")
	rollout := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "production"}

	g.push()
	g.expect("Progressing", canary, first, backups, rollout)

	lab.StartOperator(t)
	t.Cleanup(func() {
		lab.Remove(t, rollout)
		for _, cinder := range []*v1alpha1.Cinder{canary, region} {
			hubKubectl(t, "patch", "cinder", cinder.Name, "-n", cinder.Namespace, "--type=merge", "-p", `{"spec":{"deletionProtection":false}}`)
		}
		for _, obj := range []client.Object{canary, region, first, second, backups, added, &v1alpha1.CinderBackupBackend{ObjectMeta: g.named("edge-1", "s3-backups")}} {
			lab.Remove(t, obj)
		}
	})
	for _, obj := range []client.Object{first, second, backups} {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
	}
	g.expect("Healthy", first, backups, canary, region, rollout)

	// Pods with this annotation never start.
	const held = "  podAnnotations: {" + holdAnnotation + ": 'true'}\n"
	g.edit("base/cinder.yaml", "  cache:\n", held+"  cache:\n")
	g.edit("base/cinder.yaml", "  type: RBD\n", "  type: RBD\n  extraOptions: {rbd_max_clone_depth: '3'}\n")
	g.push()
	for _, cinder := range []*v1alpha1.Cinder{canary, region} {
		lab.WaitFor(t, harness.ReadyTimeout, cinder, harness.Want{Type: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonWaitingForWave})
	}
	lab.Hub.Create(t, added)
	g.expect("Healthy", first, second, added, canary, region, rollout)
	lab.WaitFor(t, harness.ReadyTimeout, added, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse})

	g.edit("rollout/rollout.yaml", "settleTime: 5m", "settleTime: 0s")
	g.push()
	lab.WaitFor(t, harness.RolloutTimeout, canary, harness.UpToDate(v1alpha1.ReasonChangeInProgress))
	g.edit("rollout/rollout.yaml", "settleTime: 0s", "settleTime: 0s\n  progressDeadline: 1s")
	g.push()
	g.expect("Degraded", rollout)
	g.expect("Progressing", canary)
	g.expect("Healthy", region, second)

	g.edit("base/cinder.yaml", held, "")
	g.edit("sites/kustomization.yaml", "/spec/maintenance", "/spec/maintenance/waitForIdle")
	g.edit("sites/edge-2/kustomization.yaml", "Europe/Berlin", "Europe/Nowhere")
	g.push()
	g.expect("Healthy", canary)
	g.expectArgoCD("Degraded", region)
}

// gitOps is a copy of config/samples/gitops for a target namespace of its own.
type gitOps struct {
	*testing.T
	dir, namespace string
	// argoCD is the ConfigMap with the health checks.
	argoCD *corev1.ConfigMap
}

func newGitOps(t *testing.T, namespace string) *gitOps {
	t.Helper()
	g := &gitOps{T: t, dir: t.TempDir(), namespace: namespace}
	if err := os.CopyFS(g.dir, os.DirFS(lab.Root("config", "samples", "gitops"))); err != nil {
		t.Fatal(err)
	}
	patches, err := os.ReadFile(lab.Root("test", "e2e", "lifecycle", "testdata", "sites-in-the-lab.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	g.edit("sites/kustomization.yaml", "- edge-2\n", "- edge-2\n"+string(patches))
	g.edit("template/kustomization.yaml", "- target.yaml", "# - target.yaml")
	g.edit("base/cinder.yaml", "targetNamespace: openstack", "targetNamespace: "+g.namespace)
	g.edit("rollout/rollout.yaml", "[openstack]", "["+g.named("edge-1", "").Namespace+"]")
	g.edit("sites/edge-1/kustomization.yaml", "namespace=openstack", "namespace=edge-1")
	createNamespace(t, g.namespace, lab.Targets["edge-1"], lab.Targets["edge-2"])
	for site, edge := range lab.Targets {
		onHub := g.named(site, "").Namespace
		createNamespace(t, onHub)
		g.edit("sites/"+site+"/kustomization.yaml", "namespace="+site, "namespace="+onHub)
		edge.ProductionSecrets(t, g.namespace)
		lab.Register(t, site, edge, harness.AllowTargetNamespace(g.namespace))
	}

	g.argoCD = &corev1.ConfigMap{Namespace: g.namespace, Name: "argocd-cm"}
	lab.Hub.Create(t, g.argoCD)
	hubKubectl(t, "patch", "configmap", g.argoCD.Name, "-n", g.namespace, "--patch-file", filepath.Join(g.dir, "argocd", "health.yaml"))
	lab.Hub.Get(t, client.ObjectKeyFromObject(g.argoCD), g.argoCD)
	return g
}

// named returns the metadata of a site's object on the hub.
func (g *gitOps) named(site, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: g.namespace + "-" + site, Name: name}
}

func (g *gitOps) edit(file, from, to string) {
	g.Helper()
	path := filepath.Join(g.dir, file)
	text, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(text), from) {
		g.Fatalf("%s does not contain %q: %v", file, from, err)
	}
	if err := os.WriteFile(path, []byte(strings.Replace(string(text), from, to, 1)), 0o600); err != nil {
		g.Fatal(err)
	}
}

// push applies the folders in the order of the Flux sample.
func (g *gitOps) push() {
	g.Helper()
	for _, folder := range []string{"rollout", "sites"} {
		hubKubectl(g.T, "apply", "--server-side", "-k", filepath.Join(g.dir, folder))
	}
}

// expect waits until Argo CD shows this health, and Flux agrees on whether the objects are healthy.
func (g *gitOps) expect(health string, objs ...client.Object) {
	g.Helper()
	for _, obj := range objs {
		if ready, err := g.readyForFlux(g.expectArgoCD(health, obj)); err != nil || ready != (health == "Healthy") {
			g.Errorf("%s is %s for Argo CD, but Flux takes it for ready: %t (%v)", obj.GetName(), health, ready, err)
		}
	}
}

// readyForFlux evaluates the expression that the Flux sample has for the kind. For other kinds, it asks Flux's library.
func (g *gitOps) readyForFlux(obj *unstructured.Unstructured) (bool, error) {
	text, err := os.ReadFile(filepath.Join(g.dir, "flux.yaml"))
	if err != nil {
		return false, err
	}
	var sites struct {
		Spec struct {
			HealthCheckExprs []struct{ APIVersion, Kind, Current string }
		}
	}
	documents := strings.Split(string(text), "\n---\n")
	if err := yaml.Unmarshal([]byte(documents[len(documents)-1]), &sites); err != nil {
		return false, err
	}
	for _, check := range sites.Spec.HealthCheckExprs {
		if check.APIVersion == obj.GetAPIVersion() && check.Kind == obj.GetKind() {
			return evaluate(check.Current, obj)
		}
	}
	result, err := kstatus.Compute(obj)
	return err == nil && result.Status == kstatus.CurrentStatus, err
}

// evaluate reports whether a CEL expression is true for an object.
func evaluate(expression string, obj *unstructured.Unstructured) (bool, error) {
	env, err := cel.NewEnv()
	if err != nil {
		return false, err
	}
	parsed, issues := env.Parse(expression)
	if err := issues.Err(); err != nil {
		return false, err
	}
	program, err := env.Program(parsed)
	if err != nil {
		return false, err
	}
	result, _, err := program.Eval(obj.Object)
	if err != nil {
		return false, err
	}
	isTrue, _ := result.Value().(bool)
	return isTrue, nil
}

// expectArgoCD waits until Argo CD shows this health, and returns the object of that moment.
func (g *gitOps) expectArgoCD(health string, obj client.Object) *unstructured.Unstructured {
	g.Helper()
	kind, err := apiutil.GVKForObject(obj, lab.Hub.Client.Scheme())
	if err != nil {
		g.Fatal(err)
	}
	script := g.argoCD.Data["resource.customizations.health."+kind.Group+"_"+kind.Kind]
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(kind)
	harness.Eventually(g, harness.ReadyTimeout, fmt.Sprintf("%s %s is %s", kind.Kind, obj.GetName(), health), func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), live); err != nil {
			return err
		}
		if status, message := g.runHealthCheck(script, live); status != health || message == "" {
			return fmt.Errorf("it is %s with the message %q", status, message)
		}
		return nil
	})
	return live
}

// runHealthCheck runs a script with the interpreter of Argo CD, which offers no library for strings.
func (g *gitOps) runHealthCheck(script string, obj *unstructured.Unstructured) (status, message string) {
	g.Helper()
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	lua.OpenPackage(state)
	lua.OpenBase(state)
	// Argo CD offers the clock only as a module.
	lua.OpenOs(state)
	state.SetGlobal(lua.OsLibName, lua.LNil)
	state.SetTop(0)
	state.SetGlobal("obj", toLua(state, obj.Object))
	if err := state.DoString(script); err != nil {
		g.Fatalf("run the health check of %s: %v", obj.GetKind(), err)
	}
	result := state.ToTable(-1)
	if result == nil {
		g.Fatalf("the health check of %s returns no table", obj.GetKind())
	}
	return lua.LVAsString(result.RawGetString("status")), lua.LVAsString(result.RawGetString("message"))
}

func toLua(state *lua.LState, value any) lua.LValue {
	table := state.NewTable()
	switch value := value.(type) {
	case string:
		return lua.LString(value)
	case int64:
		return lua.LNumber(value)
	case bool:
		return lua.LBool(value)
	case []any:
		for _, item := range value {
			table.Append(toLua(state, item))
		}
	case map[string]any:
		for key, item := range value {
			table.RawSetString(key, toLua(state, item))
		}
	default:
		return lua.LNil
	}
	return table
}

func hubKubectl(t *testing.T, args ...string) string {
	t.Helper()
	return lab.Run(t, append([]string{"kubectl", harness.HubName, "--"}, args...)...)
}
