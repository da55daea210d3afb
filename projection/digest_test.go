// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/leaks"
)

func (f *fixture) digest(s *projection.Scope, text string) string {
	f.Helper()
	digest, err := s.Digest(f.ctx, []byte(text))
	if err != nil {
		f.Fatal(err)
	}
	return digest
}

func (f *fixture) digestKey() *corev1.Secret {
	return secret(projection.DigestKeyName(f.owner.Name))
}

func TestDigest_RevealsNothingAndStaysTheSame(t *testing.T) {
	f := onTarget(t)
	first := f.digest(f.scope, "password")
	if found := leaks.New(map[string]string{"the password": "password"}).Find(first); len(found) > 0 {
		t.Errorf("the digest reveals %q", found)
	}
	if f.digest(f.scope, "another") == first {
		t.Error("another text has the same digest")
	}
	if f.digest(f.scopeOf(f.p, f.target, f.newOwner("other")), "password") == first {
		t.Error("two owners of one password have the same digest")
	}
	scopeAfterRestart := f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubA}), f.target, f.owner)
	if got := f.digest(scopeAfterRestart, "password"); got != first {
		t.Errorf("the digest was %s, and is %s after a restart of the operator", first, got)
	}

	f.awaitCached(f.digestKey())
	f.digest(f.scope, "password")
	f.target.calls.reset()
	f.digest(f.scope, "password")
	if calls := f.target.calls.all(); len(calls) > 0 {
		t.Errorf("requests while nothing changes: %v", calls)
	}

	f.remove(f.digestKey())
	if changed := f.digest(f.scope, "password"); changed == first || f.digest(f.scope, "password") != changed {
		t.Error("a deleted key is not replaced by one other key")
	}
}

func TestDigest_TwoProcessesThatCreateTheKeyAtOnceAgree(t *testing.T) {
	f := onTarget(t)
	other := projection.New(projection.Options{Scheme: scheme, HubUID: hubA})
	var once sync.Once
	var theirs string
	target := &hookedTarget{testTarget: f.target, afterLive: func() {
		once.Do(func() { theirs = f.digest(f.scopeOf(other, f.target, f.owner), "password") })
	}}
	ours := f.digest(f.scopeOf(f.p, target, f.owner), "password")
	if again := f.digest(f.scopeOf(other, f.target, f.owner), "password"); ours != theirs || again != theirs {
		t.Errorf("one process has %s, the other had %s and has %s", ours, theirs, again)
	}
}

// unreadableTarget is a target on which every read of an object fails.
type unreadableTarget struct{ *testTarget }

var errUnreadable = errors.New("no answer")

type unreadableClient struct{ client.Client }

func (unreadableClient) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return errUnreadable
}

func (u unreadableTarget) Client() clusters.Client  { return unreadableClient{u.testTarget.client} }
func (u unreadableTarget) APIReader() client.Reader { return unreadableClient{u.testTarget.client} }

func TestDigest_KeepsAKeyThatItCannotRead(t *testing.T) {
	f := onTarget(t)
	first := f.digest(f.scope, "password")
	f.target.calls.reset()
	if got, err := f.scopeOf(f.p, unreadableTarget{f.target}, f.owner).Digest(f.ctx, []byte("password")); !errors.Is(err, errUnreadable) {
		t.Errorf("got %q, %v", got, err)
	}
	if writes := f.target.calls.of("PATCH"); writes > 0 {
		t.Errorf("%d writes", writes)
	}
	if got := f.digest(f.scope, "password"); got != first {
		t.Errorf("the digest was %s, and is %s", first, got)
	}
}

func TestDigest_NamesTheRevisionsOfSecrets(t *testing.T) {
	f := onTarget(t)
	obj := secret("")
	obj.Data = map[string][]byte{"keyring": []byte("a key")}
	name, err := f.scope.ApplyRevision(f.ctx, "base", obj)
	if err != nil {
		t.Fatal(err)
	}
	guess := leaks.New(map[string]string{"the key": "a key"})
	if err := guess.DeriveSecrets([]corev1.Secret{*obj}); err != nil {
		t.Fatal(err)
	}
	if found := guess.Find(name); len(found) > 0 || !strings.HasPrefix(name, "base-") {
		t.Errorf("the name %s reveals %q", name, found)
	}
}
