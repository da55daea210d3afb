// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"c5c3.io/cinder-operator/test/lab/internal/controlplane"
	"c5c3.io/cinder-operator/test/lab/internal/layout"
)

// TestOutages uses edge-2 alone, because other tests need the API servers of their clusters.
func TestOutages(t *testing.T) {
	t.Parallel()
	const cluster = "edge-2"
	client := shared.client(t, cluster)
	configMaps := client.CoreV1().ConfigMaps(metav1.NamespaceDefault)
	if _, err := configMaps.Create(t.Context(), &corev1.ConfigMap{Name: "kept"}, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	state := func() controlplane.State { return shared.status(t).Clusters[2].State }
	// Any of the client's timeouts may expire first.
	const timeouts = "Client.Timeout|deadline exceeded|TLS handshake timeout"
	begin := func(name string, want controlplane.State, clientSees string, command ...string) {
		t.Helper()
		shared.must(t, command...)
		if got := state(); got != want {
			t.Errorf("%s: the state is %s, want %s", name, got, want)
		}
		if err := askBriefly(t, cluster); err == nil || !containsOne(err.Error(), clientSees) {
			t.Errorf("%s: the client saw %v", name, err)
		}
		if _, err := shared.client(t, "hub").CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{}); err != nil {
			t.Errorf("%s: the hub suffers: %v", name, err)
		}
	}
	end := func(operation string) {
		t.Helper()
		shared.must(t, operation, cluster)
		if got := state(); got != controlplane.Running {
			t.Errorf("the state after %s is %s", operation, got)
		}
		if _, err := configMaps.Get(t.Context(), "kept", metav1.GetOptions{}); err != nil {
			t.Errorf("after %s: %v", operation, err)
		}
	}
	begin("a killed API server refuses connections", controlplane.Killed, "refused", "kill", cluster)
	cutAnEvent(t, cluster)
	end("start")
	for _, line := range shared.auditLog(t, cluster) {
		if !json.Valid([]byte(line)) {
			t.Errorf("a killed API server cut an event, and the audit log went on behind it: %q", line)
		}
	}

	begin("a paused API server does not answer", controlplane.Paused, timeouts, "pause", cluster)
	patient := commandsThatWait(t, cluster)
	end("resume")
	if err := <-patient; err != nil {
		t.Errorf("a command that an API server kept waiting: %v", err)
	}

	begin("a TCP hole completes no handshake", controlplane.HoleTCP, timeouts, "black-hole", cluster, "--kind", "tcp")
	begin("a TLS hole, in its place, answers no request", controlplane.HoleTLS, timeouts, "black-hole", cluster, "--kind", "tls")
	end("start")

	if _, err := shared.run("resume", cluster); err == nil || !strings.Contains(err.Error(), "it is running, not paused") {
		t.Errorf("resuming what runs: %v", err)
	}
	shared.apply(t, cluster, web)
	awaitWeb(t, client)

	was := identity(t, cluster)
	shared.must(t, "wipe", cluster)
	if now := identity(t, cluster); now == was {
		t.Errorf("the wiped cluster still has the identity %s", was)
	}
	if _, err := configMaps.Get(t.Context(), "kept", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		t.Errorf("after wipe: %v", err)
	}
	shared.apply(t, cluster, web)
	awaitWeb(t, client)
}

// identity returns the UID of a cluster's kube-system.
func identity(t *testing.T, cluster string) types.UID {
	t.Helper()
	system, err := shared.client(t, cluster).CoreV1().Namespaces().Get(t.Context(), metav1.NamespaceSystem, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return system.UID
}

// cutAnEvent adds an incomplete line to a cluster's audit log, as if the API server was killed
// during a write.
func cutAnEvent(t *testing.T, cluster string) {
	t.Helper()
	log, err := os.OpenFile(layout.Dir(shared.dir).AuditLog(cluster), os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	if _, err := log.WriteString(`{"kind":"Event","apiVer`); err != nil {
		t.Fatal(err)
	}
}

// askBriefly sends one request with the default timeouts of a client.
func askBriefly(t *testing.T, cluster string) error {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", layout.Dir(shared.dir).Kubeconfig(cluster))
	if err != nil {
		t.Fatal(err)
	}
	config.Timeout = time.Second
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		t.Fatal(err)
	}
	_, err = client.CoreV1().ConfigMaps(metav1.NamespaceDefault).Get(t.Context(), "kept", metav1.GetOptions{})
	return err
}

// commandsThatWait starts commands that need an unresponsive API server. It returns after ten
// seconds, when most clients would have given up the TLS handshake. The commands run in their own
// processes, because connections of this process are already open.
func commandsThatWait(t *testing.T, cluster string) <-chan error {
	t.Helper()
	var commands errgroup.Group
	for _, args := range [][]string{
		{"crds", cluster, "vpa"},
		{"job-end", cluster, "--job", "patient"},
		{"account", cluster, "--namespace", "default", "--service-account", "default"},
	} {
		commands.Go(func() error {
			if out, err := shared.command(t.Context(), args...).CombinedOutput(); err != nil {
				return fmt.Errorf("lab %s: %w\n%s", strings.Join(args, " "), err, out)
			}
			return nil
		})
	}
	ended := make(chan error, 1)
	go func() { ended <- commands.Wait() }()
	select {
	case err := <-ended:
		t.Errorf("the commands ended although the API server was silent: %v", err)
		ended <- err
	case <-time.After(12 * time.Second):
	}
	return ended
}

func containsOne(text, alternatives string) bool {
	for alternative := range strings.SplitSeq(alternatives, "|") {
		if strings.Contains(text, alternative) {
			return true
		}
	}
	return false
}

// TestLabs_RunSideBySideAndEndCompletely covers the two unplanned ways in which a lab can end. The
// shared lab covers the planned end, after all tests.
func TestLabs_RunSideBySideAndEndCompletely(t *testing.T) {
	t.Parallel()
	b := newBed(t)
	b.mustUp(t, "--targets", "0", "--nodes", "none")
	list := b.must(t, "list")
	for _, dir := range []string{b.dir, shared.dir} {
		if !strings.Contains(list, dir+"\t") {
			t.Errorf("the list lacks %s:\n%s", dir, list)
		}
	}
	if _, err := b.up("--targets", "1", "--nodes", "none"); err == nil || !strings.Contains(err.Error(), "another lab runs") {
		t.Errorf("a different lab in the same folder: %v", err)
	}
	if out, err := b.up("--targets", "0", "--nodes", "none"); err != nil || !strings.Contains(out, "is up") {
		t.Errorf("the same lab again: %s %v", out, err)
	}

	// The kernel ends the processes of a killed supervisor, and the folder can be used again.
	status := b.status(t)
	if err := syscall.Kill(status.PID, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	awaitGone(t, pids(status))
	if _, err := shared.kubectl("hub", "get", "namespaces"); err != nil {
		t.Errorf("the other lab suffers: %v", err)
	}
	for _, socket := range []string{status.Socket, layout.Dir(b.dir).EgressSocket("hub")} {
		// A killed process releases its memory before its files.
		eventually(t, "socket "+socket+" is free", func() (bool, string) {
			listener, err := net.Listen("unix", socket)
			if err != nil {
				return false, err.Error()
			}
			return listener.Close() == nil, ""
		})
	}

	owner := exec.Command("/bin/sleep", "600")
	if err := owner.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- owner.Wait() }()
	b.mustUp(t, "--targets", "0", "--nodes", "none", "--temporary", "--owner-pid", strconv.Itoa(owner.Process.Pid))
	status = b.status(t)
	if err := owner.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	<-ended
	awaitGone(t, pids(status))
	if _, err := os.Stat(b.dir); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the folder is left behind: %v", err)
	}
}

func TestUp_LeavesNothingWhenInterrupted(t *testing.T) {
	t.Parallel()
	b := newBed(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	up := b.command(ctx, "up", "--targets", "0", "--nodes", "none")
	if err := up.Start(); err != nil {
		t.Fatal(err)
	}
	var processes []int
	eventually(t, "an API server starts", func() (bool, string) {
		status, err := b.run("status")
		if err != nil || !strings.Contains(status, "kube-apiserver") {
			return false, status
		}
		processes = pids(b.status(t))
		return true, ""
	})
	if err := up.Process.Signal(syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	ended := up.Wait()
	if exit, ok := errors.AsType[*exec.ExitError](ended); !ok || exit.ExitCode() != 130 {
		t.Errorf("the interrupted command ended with %v", ended)
	}
	awaitGone(t, processes)
}
