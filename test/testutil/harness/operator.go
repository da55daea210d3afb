// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// stopTimeout is how long the operator may take to stop after SIGTERM.
const stopTimeout = 10 * time.Second

// QuickProbes returns flags that make the operator detect an outage within seconds. The timeout of
// a probe stays long enough for a busy machine. Otherwise the operator would report false outages.
func QuickProbes() []string {
	return []string{"--probe-interval=1s", "--probe-timeout=4s", "--probe-failures=2"}
}

// operators is the number of running operators.
var operators atomic.Int32

// Operator is a process of the operator. It runs outside the hub and uses the operator's account
// there.
type Operator struct {
	cmd *exec.Cmd
	// exited is closed when the process has ended. err is set before that.
	exited             chan struct{}
	err                error
	log                string
	metricsAt, probeAt string
	// WebhooksAt is the address of the webhook server. StartBehindService sets it.
	WebhooksAt string
}

// StartOperator starts the operator and waits until it is ready. At the end of the test it stops
// the operator. The test fails if the operator does not stop in time, returns an error, or had a
// data race.
func (l *Lab) StartOperator(t testing.TB, args ...string) *Operator {
	t.Helper()
	o := &Operator{exited: make(chan struct{}), metricsAt: freeAddress(t), probeAt: freeAddress(t)}
	f, err := os.CreateTemp(l.dir, "operator-*.log")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	o.log = f.Name()
	o.cmd = exec.Command(l.operator, append([]string{
		"--kubeconfig", l.Hub.AccountKubeconfig(), "--allow-local-targets", "--leader-elect=false", "--zap-stacktrace-level=panic",
		"--metrics-bind-address", o.metricsAt, "--metrics-secure=false", "--health-probe-bind-address", o.probeAt,
	}, args...)...)
	o.cmd.Stdout, o.cmd.Stderr = f, f
	// The kernel kills the operator if the test process dies.
	o.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := o.cmd.Start(); err != nil {
		t.Fatalf("start the operator: %v", err)
	}
	operators.Add(1)
	go func() {
		defer close(o.exited)
		defer operators.Add(-1)
		o.err = o.cmd.Wait()
	}()
	t.Cleanup(func() {
		o.Stop(t)
		if strings.Contains(o.Log(t), "WARNING: DATA RACE") {
			t.Errorf("the operator met a data race; see its log:\n%s", o.tail())
		}
		if t.Failed() {
			t.Logf("the operator's last words:\n%s", o.tail())
		}
	})
	Eventually(t, time.Minute, "the operator is ready", func(ctx context.Context) error {
		select {
		case <-o.exited:
			t.Fatalf("the operator ended: %v\n%s", o.err, o.tail())
		default:
		}
		_, err := get(ctx, "http://"+o.probeAt+"/readyz")
		return err
	})
	return o
}

// Stop sends SIGTERM to the operator and waits for its end. It does nothing if the operator has
// already ended.
func (o *Operator) Stop(t testing.TB) {
	t.Helper()
	select {
	case <-o.exited:
		return
	default:
	}
	_ = o.cmd.Process.Signal(syscall.SIGTERM)
	select {
	case <-o.exited:
		if o.err != nil {
			t.Errorf("the operator ended with %v\n%s", o.err, o.tail())
		}
	case <-time.After(stopTimeout):
		o.Kill()
		t.Errorf("the operator did not end within %s of SIGTERM\n%s", stopTimeout, o.tail())
	}
}

// Alive reports whether the process runs.
func (o *Operator) Alive() bool {
	select {
	case <-o.exited:
		return false
	default:
		return true
	}
}

// Kill kills the operator with SIGKILL, so the operator cannot clean up.
func (o *Operator) Kill() {
	_ = o.cmd.Process.Kill()
	<-o.exited
}

// Log returns the operator's log.
func (o *Operator) Log(t testing.TB) string {
	t.Helper()
	b, err := os.ReadFile(o.log)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// Metrics returns the response of /metrics.
func (o *Operator) Metrics(t testing.TB) string {
	t.Helper()
	return o.Get(t, "/metrics")
}

// Get returns the response of the server of the metrics to a path.
func (o *Operator) Get(t testing.TB, path string) string {
	t.Helper()
	body, err := get(t.Context(), "http://"+o.metricsAt+path)
	if err != nil {
		t.Fatal(err)
	}
	return body
}

func (o *Operator) tail() string {
	b, err := os.ReadFile(o.log)
	if err != nil {
		return err.Error()
	}
	const most = 16 << 10
	if len(b) > most {
		b = b[len(b)-most:]
		b = b[bytes.IndexByte(b, '\n')+1:]
	}
	return string(b)
}

func get(ctx context.Context, url string) (string, error) {
	// The timeout is long, because the machine may be busy and the operator may be under heavy
	// load.
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	// Compression takes longer than the transfer, especially with the race detector.
	req.Header.Set("Accept-Encoding", "identity")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s answers %s", url, resp.Status)
	}
	return string(body), err
}

// freeAddress returns an address with a free port. No other test gets this port until the test
// ends.
//
// The port is above the range that the kernel uses for outgoing connections. On a busy machine, an
// outgoing connection could otherwise take the port before the server starts.
func freeAddress(t testing.TB) string {
	t.Helper()
	const lowest, highest = 61000, 65535
	for range 100 {
		address := fmt.Sprintf("127.0.0.1:%d", lowest+rand.IntN(highest-lowest))
		// This abstract Unix socket reserves the port across processes. The kernel releases it when
		// the process ends.
		claim, err := net.Listen("unix", "@cinder-e2e/"+address)
		if err != nil {
			continue // another test has the port
		}
		l, err := net.Listen("tcp", address)
		if err != nil {
			_ = claim.Close()
			continue // another server uses the port
		}
		_ = l.Close()
		t.Cleanup(func() { _ = claim.Close() })
		return address
	}
	t.Fatal("no port is free")
	return ""
}

// Path returns the path of a file in the lab's folder.
func (l *Lab) Path(elem ...string) string { return filepath.Join(append([]string{l.dir}, elem...)...) }
