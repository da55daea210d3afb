// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/informers"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/soak"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// configMapEvent returns a watch event with a child of about the given size.
func configMapEvent(i, size int) string {
	return fmt.Sprintf(`{"type":"ADDED","object":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"child-%d","namespace":"default",`+
		`"uid":"%d","resourceVersion":"%d"},"data":{"x":%q}}}`+"\n", i, i, i+1, strings.Repeat("x", size))
}

// watchConfigMaps answers watches of ConfigMaps with the text that next returns, until it returns
// an empty text. Then it leaves the watch open.
func watchConfigMaps(next func(i int) string) func(w http.ResponseWriter, r *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/api/v1/configmaps" {
			return false
		}
		if !r.URL.Query().Has("watch") {
			return false
		}
		w.Header().Set("Content-Type", "application/json")
		for i := 0; ; i++ {
			text := next(i)
			if text == "" {
				break
			}
			if _, err := io.WriteString(w, text); err != nil {
				return true
			}
			_ = http.NewResponseController(w).Flush()
		}
		<-r.Context().Done()
		return true
	}
}

func TestLimits_AllowALargeFleet(t *testing.T) {
	// Outside "make soak", both the fleet and the limit are a tenth of their size.
	children, objects := 500, Limits{}.WithDefaults().Objects/10
	if soak.Enabled() {
		children, objects = 5000, 0
	}
	s := newStage(t, targetConfig, watchConfigMaps(func(i int) string {
		if i < children {
			return configMapEvent(i, 20<<10)
		}
		return ""
	}))
	f := newFleet(t, func(o *Options) {
		o.Limits.Objects = objects
		o.Timing = Timing{SyncTimeout: 5 * time.Minute, ProbeInterval: time.Second} // other timeouts keep their defaults, because the race detector is slow
	})
	f.register("edge", s.kubeconfig(t))
	var target Target
	testenv.Within(t, 5*time.Minute, "the cluster to connect", func(context.Context) error {
		var err error
		target, err = f.resolve("edge", "default")
		return err
	})
	testenv.Within(t, 5*time.Minute, "all children to be cached", func(ctx context.Context) error {
		list := &corev1.ConfigMapList{}
		if err := target.Client().List(ctx, list, client.InNamespace("default")); err != nil || len(list.Items) != children {
			return errors.Join(fmt.Errorf("%d children are cached", len(list.Items)), err)
		}
		return nil
	})
	f.waitForProbes(target)
	if now, err := f.resolve("edge", "default"); now != target {
		t.Errorf("the connection did not last: %v", err)
	}
}

// TestLimits_DisconnectTheCluster lets a cluster exceed each limit. The condition must name the
// limit, and the cluster must be connected again when it no longer exceeds it. The limits are small, because
// a case sends 4 KiB for each object of its limit, and the race detector decodes that very slowly on a busy machine.
func TestLimits_DisconnectTheCluster(t *testing.T) {
	inUse := newNamespace(t, targetAdmin)
	large := fmt.Sprintf(`{"metadata":{"name":"x","namespace":"default","annotations":{"x":%q}}}`, strings.Repeat("x", 256<<10))
	tooManyOwners := `{"type":"ADDED","object":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"x%d","ownerReferences":[{}` + strings.Repeat(",{}", 2000) + `]}}}` + "\n"
	for _, tt := range []struct {
		name        string
		limits      Limits
		act         func(http.ResponseWriter, *http.Request) bool
		servesFirst bool // the cluster exceeds the limit only after it was connected
		slowEvents  bool // it does so with events
		message     string
	}{
		{
			name: "a response without end", limits: Limits{Responses: 1 << 20},
			act: func(w http.ResponseWriter, r *http.Request) bool {
				if r.URL.Path != "/apis" {
					return false
				}
				w.Header().Set("Content-Type", "application/json")
				_, _ = io.WriteString(w, `{"kind":"`)
				servertest.Endless(w, r)
				return true
			},
			message: "its responses exceed the limit of 1 MiB at a time",
		},
		{
			name: "a discovery of many kinds", limits: Limits{Decoded: 32 << 20},
			act: func(w http.ResponseWriter, r *http.Request) bool {
				if r.URL.Path != "/apis" {
					return false
				}
				w.Header().Set("Content-Type", "application/json")
				_, _ = io.WriteString(w, `{"kind":"APIGroupDiscoveryList","items":[{}`+strings.Repeat(",{}", 100_000)+"]}")
				return true
			},
			message: "one of its responses exceeds the limit of 32 MiB once it is decoded",
		},
		{
			name: "an event with many empty elements", limits: Limits{Decoded: 32 << 20},
			act: watchConfigMaps(func(int) string {
				return `{"type":"ADDED","object":{"metadata":{"ownerReferences":[{}` + strings.Repeat(",{}", 100_000) + "]}}}"
			}),
			message: "one of its responses exceeds the limit of 32 MiB once it is decoded",
		},
		{
			name: "an error without end for a watch", limits: Limits{Responses: 1 << 20},
			act: func(w http.ResponseWriter, r *http.Request) bool {
				if r.URL.Path != "/api/v1/configmaps" {
					return false
				}
				w.Header().Set("Content-Type", "text/plain")
				w.WriteHeader(http.StatusInternalServerError)
				servertest.Endless(w, r)
				return true
			},
			message: "its responses exceed the limit of 1 MiB at a time",
		},
		{
			name: "an event without end", limits: Limits{Event: 1 << 20},
			act: watchConfigMaps(func(i int) string {
				if i == 0 {
					return `{"type":"ADDED","object":{"kind":"`
				}
				return strings.Repeat("x", 64<<10)
			}),
			message: "one of its watch events exceeds the limit of 1 MiB",
		},
		{
			name: "spaces without end", limits: Limits{Event: 1 << 20},
			act:     watchConfigMaps(func(int) string { return strings.Repeat(" ", 64<<10) }),
			message: "one of its watch events exceeds the limit of 1 MiB",
		},
		{
			name: "many small objects", limits: Limits{Objects: 1000},
			act:     watchConfigMaps(func(i int) string { return configMapEvent(i, 1) }),
			message: informers.TooManyObjects(1000).Error(),
		},
		{
			name: "deletions that claim to be larger than their objects", limits: Limits{Objects: 256}, servesFirst: true, slowEvents: true,
			act: watchConfigMaps(func(i int) string {
				return configMapEvent(2*i, 1) + strings.Replace(configMapEvent(2*i, 128<<10), "ADDED", "DELETED", 1) + configMapEvent(2*i+1, 64<<10)
			}),
			message: informers.TooManyObjects(256).Error(),
		},
		{
			name: "many events with many empty elements", limits: Limits{Objects: 1024},
			act:     watchConfigMaps(func(i int) string { return fmt.Sprintf(tooManyOwners, i) }),
			message: informers.TooManyObjects(1024).Error(),
		},
		{
			name: "a flood of events", limits: Limits{Objects: 256},
			act:     watchConfigMaps(func(i int) string { return configMapEvent(i, 64<<10) }),
			message: informers.TooManyObjects(256).Error(),
		},
		{
			name: "slow events without end", limits: Limits{Objects: 256}, servesFirst: true, slowEvents: true,
			act: watchConfigMaps(func(i int) string {
				retry.Wait(t.Context(), 20*time.Millisecond, nil)
				return configMapEvent(i, 64<<10)
			}),
			message: informers.TooManyObjects(256).Error(),
		},
		{
			name: "a list with endless pages", limits: Limits{Objects: 512},
			act:     endlessPages("/api/v1/configmaps", "ConfigMapList", "v1", large),
			message: informers.TooManyObjects(512).Error(),
		},
		{
			name: "a list with endless empty pages", limits: Limits{Objects: 512},
			act:     endlessPages("/api/v1/configmaps", "ConfigMapList", "v1", ""),
			message: informers.TooManyObjects(512).Error(),
		},
		{
			name: "endless pages of objects that users own", limits: Limits{Objects: 512}, servesFirst: true,
			act:     endlessPages("/api/v1/namespaces/"+inUse+"/secrets", "PartialObjectMetadataList", "meta.k8s.io/v1", large),
			message: informers.TooManyObjects(512).Error(),
		},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			var connected atomic.Bool
			f := newFleet(t, func(o *Options) {
				o.Limits = tt.limits
				o.ProbeTimeout, o.CallTimeout, o.SyncTimeout, o.RetryMax = 10*time.Second, 10*time.Second, time.Minute, 2*time.Second
				o.WatchTimeout = time.Minute
				o.NamespacesInUse = func(context.Context, string) ([]string, error) {
					if tt.servesFirst && !connected.Load() {
						return nil, nil
					}
					return []string{inUse}, nil
				}
			})
			act := tt.act
			if tt.slowEvents {
				act = withoutEventsUntil(&connected, act)
			}
			s := newStage(t, targetConfig, act)
			f.register("edge", s.kubeconfig(t))
			if tt.servesFirst {
				f.connected("edge")
				connected.Store(true)
				f.NamespacesChanged("edge")
			}
			tc := f.shows("edge", v1alpha1.ConditionConnected, string(remote.StateSyncFailed))
			if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionConnected); c.Message != tt.message+"; "+transport.LimitRemedy {
				t.Errorf("the condition says %q, want %q", c.Message, tt.message)
			}
			if got := f.unavailable("edge", CauseUnreachable); !strings.HasSuffix(got, tt.message+"; "+transport.LimitRemedy) {
				t.Errorf("Resolve returns %q", got)
			}
			f.awaitRecorded("ClusterUnreachable CacheSyncFailed: " + tt.message)
			honest := func(http.ResponseWriter, *http.Request) bool { return false }
			s.act.Store(&honest)
			s.CloseClientConnections()
			f.connected("edge")
			f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
		})
	}
}

// withoutEventsUntil opens the watch of ConfigMaps, and holds its events back. They could otherwise exceed the limit
// before the other kinds are listed.
func withoutEventsUntil(connected *atomic.Bool, act func(http.ResponseWriter, *http.Request) bool) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/api/v1/configmaps" && r.URL.Query().Has("watch") {
			w.Header().Set("Content-Type", "application/json")
			_ = http.NewResponseController(w).Flush()
			_ = wait.PollUntilContextCancel(r.Context(), 20*time.Millisecond, true, func(context.Context) (bool, error) { return connected.Load(), nil })
		}
		return act(w, r)
	}
}

// endlessPages answers each list at a path with a page that another one follows. It refuses watches
// there, so that the operator lists the objects.
func endlessPages(path, kind, version, items string) func(w http.ResponseWriter, r *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != path {
			return false
		}
		if r.URL.Query().Has("watch") {
			http.Error(w, "no", http.StatusBadRequest)
			return true
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"kind":%q,"apiVersion":%q,"metadata":{"resourceVersion":"1","continue":"more"},"items":[%s]}`, kind, version, items)
		return true
	}
}

func TestSlowListWithoutEnd_IsAFailure(t *testing.T) {
	ns := newNamespace(t, targetAdmin)
	pages := endlessPages("/api/v1/namespaces/"+ns+"/secrets", "PartialObjectMetadataList", "meta.k8s.io/v1", "")
	s := newStage(t, targetConfig, pages)
	f := newFleet(t, longTimeouts, func(o *Options) { o.SyncTimeout, o.Limits.Objects = 3*time.Second, 1<<30 })
	f.register("edge", s.kubeconfig(t))
	first := f.connected("edge")
	var continued atomic.Bool
	slow := func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Query().Has("continue") {
			continued.Store(true)
			retry.Wait(r.Context(), 100*time.Millisecond, nil)
		}
		return pages(w, r)
	}
	s.act.Store(&slow)
	testenv.Within(t, soon, "the caches to be renewed", func(ctx context.Context) error {
		_, _ = first.Inputs().Secret(ctx, types.NamespacedName{Namespace: ns, Name: "absent"}) // starts the informer
		if now, _ := f.resolve("edge", "default"); now == first || !continued.Load() {
			return errors.New("the caches were not renewed")
		}
		return nil
	})
}

func TestInputs_DoNotKeepHugeContent(t *testing.T) {
	f := newFleet(t, longTimeouts)
	huge := strings.Repeat("eHh4", 1<<20)
	name := types.NamespacedName{Namespace: newNamespace(t, targetAdmin), Name: "input"}
	if err := targetAdmin.Create(t.Context(), &corev1.Secret{Namespace: name.Namespace, Name: name.Name}); err != nil {
		t.Fatal(err)
	}
	path := "/api/v1/namespaces/" + name.Namespace + "/secrets/" + name.Name
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != path {
			return false
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"kind":"Secret","apiVersion":"v1","metadata":{"name":"input","namespace":%q,"uid":"1","resourceVersion":"1"},"data":{"x":%q}}`, name.Namespace, huge)
		return true
	})
	f.register("edge", s.kubeconfig(t))
	in := inputsOf(t, f.connected("edge"))
	testenv.Within(t, time.Minute, "the watch of the inputs syncs", func(ctx context.Context) error {
		namespaces, synced, _ := in.Watched()
		secret, err := in.Secret(ctx, name)
		if err != nil {
			return err
		}
		if len(secret.Data["x"]) != 3<<20 {
			return fmt.Errorf("%d bytes were read", len(secret.Data["x"]))
		}
		if len(namespaces) == 0 || !synced { // the reader never caches an object that it does not watch
			return errNotYet
		}
		return nil
	})
	if n := contentsOf(in); n != 0 {
		t.Errorf("%d objects are kept", n)
	}
}

// throttled has the ways in which an API server answers a watch with 429.
var throttled = map[string]func(w http.ResponseWriter){
	"as the answer": func(w http.ResponseWriter) { http.Error(w, "too many requests", http.StatusTooManyRequests) },
	"in the watch": func(w http.ResponseWriter) {
		status := apierrors.NewTooManyRequestsError("too many requests").Status()
		status.Kind, status.APIVersion = "Status", "v1"
		object, _ := json.Marshal(status)
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"type":"ERROR","object":%s}`, object)
	},
}

func TestThrottledWatches_DoNotDelayTheEnd(t *testing.T) {
	for name, answer := range throttled {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var watches atomic.Int64
			forgotten := make(chan string, 1)
			f := newFleet(t, func(o *Options) {
				o.SyncTimeout = time.Minute
				o.OnDeregistered = func(cluster string) { forgotten <- cluster }
			})
			s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
				if !r.URL.Query().Has("watch") {
					return false
				}
				if r.URL.Path == "/api/v1/configmaps" {
					watches.Add(1)
				}
				answer(w)
				return true
			})
			// From the third watch on, the pause is longer than three seconds.
			paused := func() {
				watches.Store(0)
				testenv.Within(t, soon, "three watches of ConfigMaps", func(context.Context) error {
					if n := watches.Load(); n < 3 {
						return fmt.Errorf("%d watches", n)
					}
					return nil
				})
			}
			registration := f.register("edge", s.kubeconfig(t))
			paused()
			if err := hubAdmin.Delete(t.Context(), registration); err != nil {
				t.Fatal(err)
			}
			soak.AtMost(t, "the deregistration", awaitDeregistration(t, forgotten), 3*time.Second)
			f.register("edge", s.kubeconfig(t))
			paused()
			began := time.Now()
			f.stop()
			soak.AtMost(t, "stopping the registry", time.Since(began), 3*time.Second)
		})
	}
}

func TestThrottledWatches_LeaveTheListedObjectsReadable(t *testing.T) {
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if !r.URL.Query().Has("watch") {
			return false
		}
		throttled["in the watch"](w)
		return true
	})
	f := newFleet(t)
	cm := child(t, newNamespace(t, targetAdmin), "throttled")
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	if err := target.Client().Get(t.Context(), client.ObjectKeyFromObject(cm), cm); err != nil {
		t.Error(err)
	}
}

func TestWatchesThatEndAtOnce_AreOpenedOnceASecond(t *testing.T) {
	const rate = 2 * time.Second
	var watches atomic.Int64
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/api/v1/configmaps" || !r.URL.Query().Has("watch") {
			return false
		}
		watches.Add(1)
		w.Header().Set("Content-Type", "application/json")
		for _, event := range []string{
			`{"type":"ADDED","object":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"x","namespace":"default","uid":"1","resourceVersion":"1"}}}`,
			`{"type":"MODIFIED","object":{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"x","namespace":"default","uid":"1","resourceVersion":"2"}}}`,
		} {
			_, _ = io.WriteString(w, event+"\n")
		}
		return true
	})
	f := newFleet(t, longTimeouts)
	f.register("edge", s.kubeconfig(t))
	conn := f.connected("edge")
	testenv.Within(t, soon, "the first burst of watches", func(context.Context) error {
		if n := watches.Load(); n < informers.WatchBurst {
			return fmt.Errorf("%d watches", n)
		}
		return nil
	})
	before, began := watches.Load(), time.Now()
	retry.Wait(t.Context(), rate, nil)
	n, took := watches.Load()-before, time.Since(began)
	if n > int64(took.Seconds())+2 {
		t.Errorf("%d watches were opened in %s", n, took)
	}
	if f.connected("edge") != conn {
		t.Error("the connection was replaced")
	}
}
