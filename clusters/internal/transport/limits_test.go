// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/servertest"

	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// clientOf returns a client with limits for a server that gives every request the same response.
func clientOf(t *testing.T, limits Limits, media, content string) client.WithWatch {
	t.Helper()
	s, reg := tlsServer(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", media)
		_, _ = io.WriteString(w, content)
		if r.URL.Query().Has("watch") {
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done()
		}
	})
	httpClient, _, _ := clientFor(t, reg, true, withLimits(limits))
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(appsv1.SchemeGroupVersion.WithKind("Deployment"), meta.RESTScopeNamespace)
	c, err := client.NewWithWatch(&rest.Config{Host: s.URL}, client.Options{Scheme: clientgoscheme.Scheme, Mapper: mapper, HTTPClient: httpClient})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestTransport_AcceptsJSONOnly(t *testing.T) {
	const list = `{"kind":"DeploymentList","apiVersion":"apps/v1","items":[{}]}`
	for _, tt := range []struct {
		name, media, content string
		decoded              bool
	}{
		{"JSON", runtime.ContentTypeJSON, list, true},
		{"JSON without a content type", "", list, true},
		{"JSON that is called protobuf", runtime.ContentTypeProtobuf, list, true},
		{"protobuf", runtime.ContentTypeProtobuf, "k8s\x00\x0a\x00", false},
		{"protobuf that is called JSON", runtime.ContentTypeJSON, "k8s\x00\x0a\x00", false},
		{"YAML", runtime.ContentTypeYAML, "kind: DeploymentList\napiVersion: apps/v1\nitems:\n- {}\n", false},
	} {
		c := clientOf(t, Limits{}, tt.media, tt.content)
		got := &appsv1.DeploymentList{}
		err := c.List(t.Context(), got)
		if (err == nil) != tt.decoded || (len(got.Items) == 1) != tt.decoded {
			t.Errorf("%s: %d items, %v", tt.name, len(got.Items), err)
		}
		if !tt.decoded && !errors.Is(err, errNoJSON) {
			t.Errorf("%s: the error is %v", tt.name, err)
		}
	}
}

func TestTransport_ReadsAWatchOnlySoFast(t *testing.T) {
	const events, perSecond = 40, 10
	c := clientOf(t, Limits{Decoded: perSecond * jsonValueSize}, runtime.ContentTypeJSON,
		strings.Repeat(`{"type":"ADDED","object":{"kind":"Deployment","apiVersion":"apps/v1"}}`+"\n", events))
	began := time.Now()
	w, err := c.Watch(t.Context(), &appsv1.DeploymentList{})
	if err != nil {
		t.Fatal(err)
	}
	defer w.Stop()
	for i := range events {
		if ev := <-w.ResultChan(); ev.Type != watch.Added {
			t.Fatalf("event %d is %v", i, ev)
		}
	}
	// The events of the first second arrive at once.
	if took, least := time.Since(began), (events/perSecond-2)*time.Second; took < least {
		t.Errorf("%d events came within %s, want at least %s", events, took, least)
	}
}

func TestTransport_ARateLimitedResponseEndsAsATimeout(t *testing.T) {
	c := clientOf(t, Limits{Decoded: jsonValueSize + 1<<10}, runtime.ContentTypeJSON, strings.Repeat("{}", 100))
	ctx, cancel := context.WithTimeoutCause(t.Context(), 500*time.Millisecond, ErrDeadline)
	defer cancel()
	if err := c.List(ctx, &appsv1.DeploymentList{}); !errors.Is(err, ErrDeadline) {
		t.Errorf("got %v", err)
	}
}

func TestTransport_DoesNotMeasureTheResponseOfAService(t *testing.T) {
	s, reg := tlsServer(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, strings.Repeat("[", 1_000_000))
	})
	c, _, _ := clientFor(t, reg, true, withLimits(Limits{Decoded: 1}))
	resp, err := servertest.Get(t, c, s.URL)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	if n, err := io.ReadFull(resp.Body, make([]byte, 64<<10)); err != nil {
		t.Errorf("after %d bytes it ended with %v", n, err)
	}
}

func TestTransport_CountsAResponseUntilItIsClosed(t *testing.T) {
	s, reg := tlsServer(t, servertest.Endless)
	c, tr, _ := clientFor(t, reg, true, withLimits(Limits{Responses: 1 << 20})) // the test fails if the connection is closed
	for range 2 {
		resp, err := servertest.Get(t, c, s.URL)
		if err != nil {
			t.Fatal(err)
		}
		n, err := io.Copy(io.Discard, resp.Body)
		_, tagged := errors.AsType[*Error](err)
		if !IsLimit(err) || !tagged || n > tr.limits.Responses {
			t.Errorf("after %d bytes an endless response ended with %v", n, err)
		}
		_ = resp.Body.Close()
		if left := tr.limits.reading.Load(); left != 0 {
			t.Errorf("%d bytes count after the response was closed", left)
		}
	}
}
