// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// A registration changes its server and its token together, while the operator still connects with
// the former ones.
func TestRegistry_AChangedServerGetsNoTokenOfTheFormerOne(t *testing.T) {
	var mu sync.Mutex
	received := map[string]map[string]bool{}
	server := func(name string) *stage {
		received[name] = map[string]bool{}
		return newStage(t, targetConfig, func(_ http.ResponseWriter, r *http.Request) bool {
			mu.Lock()
			defer mu.Unlock()
			received[name][strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")] = true
			return false
		})
	}
	names := []string{"one", "two"}
	servers := []*stage{server(names[0]), server(names[1])}
	f := newFleet(t)
	for i := range 24 {
		at := i / 2 % 2
		token := fmt.Sprintf("%s-%d", names[at], i)
		f.register("edge", kubeconfig(t, targetConfig, servers[at].URL, withToken(token), func(c, _ fields) {
			c["certificate-authority-data"] = encode(servertest.CA(t).CertPEM)
		}))
		if i%3 != 0 {
			continue
		}
		testenv.Within(t, soon, "the server receives its token", func(context.Context) error {
			mu.Lock()
			defer mu.Unlock()
			if !received[names[at]][token] {
				return errNotYet
			}
			return nil
		})
	}
	f.stop()
	mu.Lock()
	defer mu.Unlock()
	for name, tokens := range received {
		for token := range tokens {
			if !strings.HasPrefix(token, name+"-") {
				t.Errorf("server %s received %q", name, token)
			}
		}
		t.Logf("server %s received %v", name, slices.Sorted(maps.Keys(tokens)))
	}
}
