// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
)

// endlessLists answers every list request with a page and a continue token, so the list never ends.
type endlessLists struct {
	next  http.RoundTripper
	pause time.Duration
	// item is a JSON object that each page contains, or empty for pages without items.
	item string
	// token is added to each continue token.
	token string
	// page is called with the number of each page, starting at one. It may be nil.
	page  func(n int64)
	pages atomic.Int64
}

func (e *endlessLists) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Method != http.MethodGet || req.URL.Query().Get("limit") == "" {
		return e.next.RoundTrip(req)
	}
	select {
	case <-req.Context().Done():
		return nil, req.Context().Err()
	case <-time.After(e.pause):
	}
	kind, resource := `"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1"`, req.URL.Path[strings.LastIndex(req.URL.Path, "/")+1:]
	if !strings.Contains(req.Header.Get("Accept"), "as=PartialObjectMetadataList") {
		list, ok := map[string]string{"deployments": "DeploymentList", "replicasets": "ReplicaSetList", "jobs": "JobList", "cronjobs": "CronJobList"}[resource]
		if !ok {
			return nil, fmt.Errorf("a list of %s", resource)
		}
		kind = fmt.Sprintf(`"kind":%q,"apiVersion":%q`, list, strings.TrimPrefix(req.URL.Path[:strings.Index(req.URL.Path, "/namespaces/")], "/apis/"))
	}
	n := e.pages.Add(1)
	if e.page != nil {
		e.page(n)
	}
	body := fmt.Sprintf(`{%s,"metadata":{"resourceVersion":"1","continue":"%d%s"},"items":[%s]}`, kind, n, e.token, e.item)
	return &http.Response{
		StatusCode: http.StatusOK, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(body)), Request: req,
	}, nil
}

// targetWithEndlessLists returns the fixture's target with live reads that go through e.
func (f *fixture) targetWithEndlessLists(e *endlessLists) *testTarget {
	f.Helper()
	cfg := rest.CopyConfig(apiServer)
	cfg.QPS = -1
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
		e.next = next
		return e
	})
	live, err := client.New(cfg, client.Options{Scheme: scheme, Mapper: f.target.mapper})
	if err != nil {
		f.Fatal(err)
	}
	target := *f.target
	target.live = live
	return &target
}

// liveReads holds every operation that reads lists live.
var liveReads = map[string]func(*fixture, *projection.Projector, *testTarget) error{
	"a sweep": func(f *fixture, p *projection.Projector, t *testTarget) error {
		_, err := f.scopeOf(p, t, f.owner).Sweep(f.ctx)
		return err
	},
	"a count of orphans": func(f *fixture, p *projection.Projector, t *testTarget) error {
		_, err := p.FindOrphans(f.ctx, t, nil, func(context.Context, projection.Orphan) (bool, error) { return true, nil })
		return err
	},
}

func TestLiveRead_StopsAtAnEndlessList(t *testing.T) {
	for name, read := range liveReads {
		t.Run(name, func(t *testing.T) {
			f := onTarget(t)
			revision, err := f.scope.ApplyRevision(f.ctx, "base", secret(""))
			if err != nil {
				t.Fatal(err)
			}
			f.awaitCached(secret(revision))

			e := &endlessLists{}
			began := time.Now()
			err = read(f, f.p, f.targetWithEndlessLists(e))
			if !errors.Is(err, projection.ErrListTooLong) || !strings.Contains(err.Error(), `"edge-1"`) || !strings.Contains(err.Error(), "256 MiB") {
				t.Errorf("pages without content: %v", err)
			}
			t.Logf("%d pages in %s", e.pages.Load(), time.Since(began).Round(time.Millisecond))
			if n := e.pages.Load(); n > 5000 {
				t.Errorf("%d pages were read", n)
			}

			slow := projection.New(projection.Options{Scheme: scheme, HubUID: hubA, ReadTimeout: 300 * time.Millisecond})
			slowPages := &endlessLists{pause: 50 * time.Millisecond}
			err = read(f, slow, f.targetWithEndlessLists(slowPages))
			if !errors.Is(err, projection.ErrListTooLong) || !strings.Contains(err.Error(), "stopped after 300ms") || strings.Contains(err.Error(), "continue=") {
				t.Errorf("slow pages: %v", err)
			}
			if n := slowPages.pages.Load(); n > 40 {
				t.Errorf("%d slow pages were read", n)
			}

			longTokens := &endlessLists{token: strings.Repeat("x", 16<<10)}
			if err := read(f, f.p, f.targetWithEndlessLists(longTokens)); !errors.Is(err, projection.ErrListTooLong) || longTokens.pages.Load() > 4 {
				t.Errorf("%d pages with long continue tokens: %v", longTokens.pages.Load(), err)
			}
			if !f.exists(secret(revision)) {
				t.Error("the revision was deleted after an incomplete list")
			}
		})
	}
}

func TestDeleteUnusedRevisions_KeepsAllWhenListsAreEndless(t *testing.T) {
	f := onTarget(t)
	revision, err := f.scope.ApplyRevision(f.ctx, "base", secret(""))
	if err != nil {
		t.Fatal(err)
	}
	f.awaitCached(secret(revision))
	e := &endlessLists{}
	scope := f.scopeOf(f.p, f.targetWithEndlessLists(e), f.owner)
	for range 2 {
		if err := scope.DeleteUnusedRevisions(f.ctx, &corev1.Secret{}, "base"); err != nil {
			t.Errorf("got %v, want no error after an incomplete list", err)
		}
	}
	if n := e.pages.Load(); n == 0 || n > 5000 {
		t.Errorf("%d pages were read", n)
	}
	if !f.exists(secret(revision)) {
		t.Error("the revision was deleted after an incomplete list")
	}
}

func TestLiveRead_ASecondLongListOfAClusterReturnsErrBusy(t *testing.T) {
	f := onTarget(t)
	reading, resume := make(chan struct{}), make(chan struct{})
	p := projection.New(projection.Options{Scheme: scheme, HubUID: hubA})
	first := f.targetWithEndlessLists(&endlessLists{page: func(n int64) {
		if n == 3 {
			close(reading)
			<-resume
		}
	}})
	ended := make(chan error, 1)
	go func() {
		_, err := f.scopeOf(p, first, f.owner).Sweep(f.ctx)
		ended <- err
	}()
	<-reading
	for name, read := range liveReads {
		second := &endlessLists{}
		err := read(f, p, f.targetWithEndlessLists(second))
		if want := projection.ErrBusy; name != "a count of orphans" && (!errors.Is(err, want) || second.pages.Load() != 1) {
			t.Errorf("%s during another long list reads %d pages: %v", name, second.pages.Load(), err)
		}
	}
	close(resume)
	if err := <-ended; !errors.Is(err, projection.ErrListTooLong) {
		t.Errorf("the first list ended with %v", err)
	}
	if _, err := f.scopeOf(p, f.targetWithEndlessLists(&endlessLists{}), f.owner).Sweep(f.ctx); !errors.Is(err, projection.ErrListTooLong) {
		t.Errorf("after the end of the first list: %v", err)
	}
}

func TestSweep_LimitsTheSizeOfItsResult(t *testing.T) {
	f := onTarget(t)
	item := fmt.Sprintf(`{"metadata":{"namespace":%q,"name":%q,"uid":"1","deletionTimestamp":"2026-01-01T00:00:00Z","labels":{`, f.ns, strings.Repeat("x", 1<<20))
	for key, value := range f.ownershipLabels() {
		item += fmt.Sprintf("%q:%q,", key, value)
	}
	e := &endlessLists{item: strings.TrimSuffix(item, ",") + "}}}"}
	found, err := f.scopeOf(f.p, f.targetWithEndlessLists(e), f.owner).Sweep(f.ctx)
	if !errors.Is(err, projection.ErrListTooLong) || len(found) > 40 {
		t.Errorf("the result has %d of %d children: %v", len(found), e.pages.Load(), err)
	}
}
