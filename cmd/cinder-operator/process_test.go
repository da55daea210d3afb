// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// process is an operator that runs in a copy of this test binary.
type process struct {
	t       *testing.T
	cmd     *exec.Cmd
	out     *output
	exited  chan struct{}
	code    int
	metrics string
	health  string
}

// output collects the output of a process. A test can read it concurrently.
type output struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.String()
}

// freeAddress returns an unused address. Its port is above the range for outgoing connections.
func freeAddress(t *testing.T) string {
	t.Helper()
	const lowest, highest = 61000, 65535
	for range 100 {
		l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", lowest+rand.IntN(highest-lowest)))
		if err != nil {
			continue // the port is in use
		}
		_ = l.Close()
		return l.Addr().String()
	}
	t.Fatal("no port is free")
	return ""
}

// start runs the operator with the given flags. It is killed at the end of the
// test if it still runs then.
func start(t *testing.T, args ...string) *process {
	t.Helper()
	p := &process{t: t, out: &output{}, exited: make(chan struct{}), metrics: freeAddress(t), health: freeAddress(t)}
	p.cmd = exec.CommandContext(t.Context(), os.Args[0], append([]string{
		"--metrics-bind-address=" + p.metrics, "--metrics-secure=false", "--health-probe-bind-address=" + p.health,
	}, args...)...)
	p.cmd.Env = append(withoutHub(os.Environ()), runMainEnv+"=1")
	p.cmd.Stdout, p.cmd.Stderr = p.out, p.out
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(p.exited)
		err := p.cmd.Wait()
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			p.code = exit.ExitCode()
		} else if err != nil {
			p.code = -1
		}
	}()
	t.Cleanup(func() {
		_ = p.cmd.Process.Kill()
		<-p.exited
		if t.Failed() {
			t.Logf("the operator wrote:\n%s", p.out)
		}
	})
	return p
}

// withoutHub removes the variables from an environment that could select a real cluster.
func withoutHub(env []string) []string {
	out := []string{"HOME=/nonexistent"}
	for _, e := range env {
		if !strings.HasPrefix(e, "KUBECONFIG=") && !strings.HasPrefix(e, "HOME=") && !strings.HasPrefix(e, "KUBERNETES_SERVICE_") {
			out = append(out, e)
		}
	}
	return out
}

// wait waits until the process ends, and returns its exit code.
func (p *process) wait(limit time.Duration) int {
	p.t.Helper()
	select {
	case <-p.exited:
		return p.code
	case <-time.After(limit):
		p.t.Fatalf("the operator did not end within %s", limit)
		return 0
	}
}

// awaitResponse polls url until ok accepts the response.
func (p *process) awaitResponse(url string, ok func(status int, body string) bool) string {
	p.t.Helper()
	var last string
	testenv.Eventually(p.t, url, func(ctx context.Context) error {
		select {
		case <-p.exited:
			p.t.Fatalf("%s: the operator ended; the last answer: %.2000s", url, last)
		default:
		}
		status, body, err := get(ctx, url)
		last = fmt.Sprintf("%d %v %s", status, err, body)
		if err != nil || !ok(status, body) {
			return fmt.Errorf("the last answer: %.2000s", last)
		}
		return nil
	})
	return last
}

func get(ctx context.Context, url string) (int, string, error) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return 0, "", err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	return resp.StatusCode, string(body), err
}
