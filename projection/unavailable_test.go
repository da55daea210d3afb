// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/projection"
)

func TestUnavailable_NamesAMissingNamespace(t *testing.T) {
	f := onTarget(t)
	owner := f.owner.DeepCopy()
	owner.Namespace = f.ns + "-absent"
	target := newTarget(t, edge, owner.Namespace, hubA)
	for _, s := range samples() {
		_, err := projection.Apply(f.ctx, f.scopeOf(f.p, target, owner), s.make("child"))
		unavailable, ok := clusters.AsUnavailable(err)
		if !ok || unavailable.Cause != clusters.CauseNamespaceAbsent || unavailable.Cluster != edge {
			t.Fatalf("%s: got %v", s.kind, err)
		}
		want := fmt.Sprintf(`namespace %q does not exist on target cluster "edge-1": create it there`, owner.Namespace)
		if unavailable.Message != want {
			t.Errorf("%s: message %q, want %q", s.kind, unavailable.Message, want)
		}
	}
}

func TestUnavailable_NamesATerminatingNamespace(t *testing.T) {
	f := onTarget(t)
	// The test API server has no namespace controller, so the namespace stays Terminating.
	if err := f.admin.Delete(f.ctx, &corev1.Namespace{Name: f.ns}); err != nil {
		t.Fatal(err)
	}
	_, err := projection.Apply(f.ctx, f.scope, secret("child"))
	unavailable, ok := clusters.AsUnavailable(err)
	if !ok || unavailable.Cause != clusters.CauseNamespaceAbsent {
		t.Fatalf("got %v", err)
	}
	if !strings.Contains(unavailable.Message, "deleting") || !strings.Contains(unavailable.Message, f.ns) {
		t.Errorf("message %q", unavailable.Message)
	}
}

func TestCheckNamespace_WritesNothing(t *testing.T) {
	f := onTarget(t)
	if err := f.scope.CheckNamespace(f.ctx); err != nil {
		t.Fatalf("the namespace is there: %v", err)
	}
	var stored corev1.ConfigMapList
	if err := f.admin.List(f.ctx, &stored, client.InNamespace(f.ns)); err != nil {
		t.Fatal(err)
	}
	for _, cm := range stored.Items {
		if cm.Name != f.owner.GetName() {
			t.Errorf("the check created ConfigMap %s", cm.Name)
		}
	}

	owner := f.owner.DeepCopy()
	owner.Namespace = f.ns + "-absent"
	err := f.scopeOf(f.p, newTarget(t, edge, owner.Namespace, hubA), owner).CheckNamespace(f.ctx)
	if unavailable, ok := clusters.AsUnavailable(err); !ok || unavailable.Cause != clusters.CauseNamespaceAbsent {
		t.Errorf("absent: got %v", err)
	}

	if err := f.admin.Delete(f.ctx, &corev1.Namespace{Name: f.ns}); err != nil {
		t.Fatal(err)
	}
	err = f.scope.CheckNamespace(f.ctx)
	if unavailable, ok := clusters.AsUnavailable(err); !ok || unavailable.Cause != clusters.CauseNamespaceAbsent {
		t.Errorf("terminating: got %v", err)
	}
}

// disconnectedTarget is a target whose address refuses connections.
type disconnectedTarget struct {
	*testTarget
	client client.Client
}

func (l *disconnectedTarget) Client() clusters.Client  { return l.client }
func (l *disconnectedTarget) APIReader() client.Reader { return l.client }

func TestUnavailable_WrapsTheConnectionError(t *testing.T) {
	f := onTarget(t)
	cfg := rest.CopyConfig(apiServer)
	cfg.Host = "https://127.0.0.1:1"
	c, err := client.New(cfg, client.Options{Scheme: scheme, Mapper: f.target.mapper})
	if err != nil {
		t.Fatal(err)
	}
	scope := f.scopeOf(f.p, &disconnectedTarget{testTarget: f.target, client: c}, f.owner)
	_, applyErr := projection.Apply(f.ctx, scope, secret("child"))
	_, deleteErr := scope.Delete(f.ctx, secret("child"), metav1.DeletePropagationBackground)
	_, sweepErr := scope.Sweep(f.ctx)
	_, revisionErr := scope.ApplyRevision(f.ctx, "base", secret(""))
	for verb, err := range map[string]error{
		"apply": applyErr, "delete": deleteErr, "sweep": sweepErr, "apply a revision": revisionErr,
		"get":           scope.Get(f.ctx, "child", &corev1.Secret{}),
		"list":          scope.List(f.ctx, &corev1.SecretList{}, nil),
		"prune":         scope.PruneRevisions(f.ctx, &corev1.Secret{}, "base", ""),
		"delete unused": scope.DeleteUnusedRevisions(f.ctx, &corev1.Secret{}, "base"),
	} {
		if _, ok := errors.AsType[*url.Error](err); !ok {
			t.Errorf("%s: got %v, want the connection error in the chain", verb, err)
			continue
		}
		if !strings.Contains(err.Error(), `"edge-1"`) {
			t.Errorf("%s: message %q does not name the cluster", verb, err)
		}
	}
}

// unavailableTarget fails every list with an UnavailableError, like a target whose connection was
// replaced.
type unavailableTarget struct {
	*testTarget
	calls int
}

func (g *unavailableTarget) Client() clusters.Client {
	return &unavailableClient{Client: g.testTarget.client, target: g}
}
func (g *unavailableTarget) APIReader() client.Reader {
	return &unavailableClient{Client: g.testTarget.client, target: g}
}

type unavailableClient struct {
	client.Client
	target *unavailableTarget
}

func (g *unavailableClient) List(context.Context, client.ObjectList, ...client.ListOption) error {
	g.target.calls++
	return &clusters.UnavailableError{Cluster: edge, Cause: clusters.CauseUnreachable, Message: "unreachable"}
}

func TestSweep_StopsWhenTheClusterIsUnavailable(t *testing.T) {
	f := onTarget(t)
	target := &unavailableTarget{testTarget: f.target}
	_, err := f.scopeOf(f.p, target, f.owner).Sweep(f.ctx)
	if _, ok := clusters.AsUnavailable(err); !ok {
		t.Fatalf("got %v", err)
	}
	if target.calls != 1 {
		t.Errorf("%d calls, want 1", target.calls)
	}
}

func TestApply_StopsInAFullNamespaceButDeleteWorks(t *testing.T) {
	f := onTarget(t)
	config := func(name string, size int) *corev1.ConfigMap {
		return &corev1.ConfigMap{ObjectMeta: sampleMeta(name), Data: map[string]string{"x": strings.Repeat("x", size)}}
	}
	f.apply(config("child", 1000))
	f.target.full = &clusters.UnavailableError{Cluster: edge, Cause: clusters.CauseNamespaceFull, Message: "full"}
	restarted := f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubA}), f.target, f.owner)
	deleted := f.owner.DeepCopy()
	deleted.DeletionTimestamp = &metav1.Time{Time: time.Now()}

	for _, tt := range []struct {
		name    string
		scope   *projection.Scope
		child   client.Object
		refused bool
	}{
		{"a new child", f.scope, config("new", 1), true},
		{"a larger child", f.scope, config("child", 1001), true},
		{"the same child", f.scope, config("child", 1000), false},
		{"the same child after a restart", restarted, config("child", 1000), false},
		{"a smaller child", f.scope, config("child", 500), false},
		{"a child that grows again", f.scope, config("child", 1000), true},
		{"a new Job, which may detach a backend", f.scope, job("job"), false},
		{"a new child of an owner that is being deleted", f.scopeOf(f.p, f.target, deleted), config("purge", 1000), false},
	} {
		_, err := projection.Apply(f.ctx, tt.scope, tt.child)
		if unavailable, ok := clusters.AsUnavailable(err); ok != tt.refused || ok && unavailable.Cause != clusters.CauseNamespaceFull || !ok && err != nil {
			t.Errorf("%s: got %v, want it refused: %v", tt.name, err, tt.refused)
		}
	}
}
