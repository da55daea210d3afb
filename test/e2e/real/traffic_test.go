// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// stalled is the time after which an operation counts as waiting.
	stalled = 20 * time.Second
	// maxRounds limits the rounds that run at the same time.
	maxRounds = 8
)

// operation is a request, and the wait for its result.
type operation struct {
	name  string
	began time.Time
	took  time.Duration
	err   error
}

// traffic is a client that takes volumes through their life, round after round. If a round waits, the next one begins
// beside it. It repeats no request that can have changed something.
type traffic struct {
	*fixture

	t      *testing.T
	source volume
	// sample is the result of readSample for the source.
	sample string

	// succeeded counts the whole rounds.
	succeeded  atomic.Int32
	mu         sync.Mutex
	operations []operation
}

// during runs the client until the event has ended, and returns its operations.
func (c *traffic) during(event func()) []operation {
	ctx, stop := context.WithCancel(c.t.Context())
	var starter sync.WaitGroup
	starter.Go(func() { c.startRounds(ctx) })
	func() {
		defer starter.Wait()
		defer stop()
		event()
	}()
	return c.operations
}

func (c *traffic) startRounds(ctx context.Context) {
	var rounds errgroup.Group
	rounds.SetLimit(maxRounds)
	for ctx.Err() == nil {
		r := c.newRound()
		rounds.Go(r.run)
		for runs := true; runs; {
			select {
			case _, runs = <-r.progress:
			case <-time.After(stalled / 2):
				runs = false
			}
		}
	}
	if err := rounds.Wait(); err != nil {
		c.t.Error(err)
	}
}

// awaitRounds waits until more rounds have succeeded.
func (c *traffic) awaitRounds(more int32) {
	c.t.Helper()
	want := c.succeeded.Load() + more
	harness.Eventually(c.t, timeout, "the client succeeds", func(context.Context) error {
		if left := want - c.succeeded.Load(); left > 0 {
			return fmt.Errorf("%d rounds are missing", left)
		}
		return nil
	})
}

// round ends at its first failure, and leaves its volumes behind.
type round struct {
	*traffic

	// progress gets a value after each operation, and is closed after a success.
	progress chan struct{}
	failed   bool
}

func (c *traffic) newRound() *round {
	const operations = 9
	return &round{traffic: c, progress: make(chan struct{}, operations)}
}

// run returns an error only for wrong data.
func (r *round) run() error {
	type body = map[string]any
	empty := r.do("create", "available", http.MethodPost, "volumes", body{"volume": body{"size": 1, "volume_type": r.source.backend}})
	clone := r.do("clone", "available", http.MethodPost, "volumes", body{"volume": body{"source_volid": r.source.id}})
	attachment := r.do("attach", "attaching", http.MethodPost, "attachments", body{"attachment": body{"volume_uuid": clone, "connector": body{"host": "server"}}})
	r.do("detach", gone, http.MethodDelete, "attachments/"+attachment, nil)
	saved := r.do("back up", "available", http.MethodPost, "backups", body{"backup": body{"volume_id": clone}})
	r.do("restore", "available", http.MethodPost, "backups/"+saved+"/restore", body{"restore": body{"volume_id": empty}})
	if r.failed {
		return nil
	}
	if got := r.readSample(r.t, empty); got != r.sample {
		return fmt.Errorf("volume %s has %q after clone, backup and restore, want %q", empty, got, r.sample)
	}
	for _, path := range []string{"backups/" + saved, "volumes/" + clone, "volumes/" + empty} {
		r.do("delete", gone, http.MethodDelete, path, nil)
	}
	if !r.failed {
		r.succeeded.Add(1)
		close(r.progress)
	}
	return nil
}

// readSample returns a hash of the parts of a volume that fill writes.
func (f *fixture) readSample(t *testing.T, id string) string {
	out, err := f.slowKubectl(t, "exec", "--quiet", "ceph-0", "--", "python3", "-c", `
import rados, rbd, sys, zlib
with rados.Rados(conffile="") as ceph, rbd.Image(ceph.open_ioctx("volumes"), sys.argv[1], read_only=True) as image:
    print([zlib.crc32(image.read(offset << 20, 16 << 20)) for offset in (64, 512)])`, "volume-"+id).CombinedOutput()
	if err != nil {
		t.Errorf("read volume %s: %v\n%s", id, err, out)
	}
	return string(out)
}

// do runs one operation, and returns the ID of what it has created.
func (r *round) do(name, status, method, path string, body any) string {
	if r.failed {
		return ""
	}
	ctx, cancel := context.WithTimeout(r.t.Context(), timeout)
	defer cancel()
	began := time.Now()
	answer, err := r.request(ctx, method, path, body)
	switch {
	case answer.VolumeID != "" && answer.ID == "": // a restore
		path = "volumes/" + answer.VolumeID
	case method == http.MethodPost:
		path += "/" + answer.ID
	}
	if err == nil {
		err = r.await(ctx, path, status)
	}
	r.failed = err != nil
	r.progress <- struct{}{}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.operations = append(r.operations, operation{name + " " + path, began, time.Since(began), err})
	return answer.ID
}

func (r *round) await(ctx context.Context, path, status string) error {
	return wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, stalled/2)
		defer cancel()
		now, err := r.request(ctx, http.MethodGet, path, nil)
		if gophercloud.ResponseCodeIs(err, http.StatusNotFound) {
			now.Status = gone
		}
		if strings.HasPrefix(now.Status, "error") {
			return false, fmt.Errorf("%s %s", now.Status, now.FailReason)
		}
		return now.Status == status, nil
	})
}

type reply struct {
	state
	VolumeID string `json:"volume_id"`
}

func (c *traffic) request(ctx context.Context, method, path string, body any) (reply, error) {
	var answer struct{ Volume, Attachment, Backup, Restore reply }
	opts := &gophercloud.RequestOpts{JSONBody: body, OkCodes: []int{http.StatusOK, http.StatusAccepted}}
	if method != http.MethodDelete {
		opts.JSONResponse = &answer
	}
	_, err := c.apiVersion("3.54").Request(ctx, method, c.api.ServiceURL(path), opts) //nolint:bodyclose // Request closes it
	return cmp.Or(answer.Volume, answer.Attachment, answer.Backup, answer.Restore), err
}

// redialing returns a client that connects again if a pod does not answer, as a load balancer does.
func redialing() http.Client {
	dial := func(ctx context.Context, network, address string) (conn net.Conn, err error) {
		_ = wait.PollUntilContextTimeout(ctx, time.Second, time.Minute, true, func(ctx context.Context) (bool, error) {
			conn, err = (&net.Dialer{Timeout: time.Second}).DialContext(ctx, network, address)
			return err == nil, nil
		})
		return conn, err
	}
	return http.Client{Timeout: 90 * time.Second, Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
}
