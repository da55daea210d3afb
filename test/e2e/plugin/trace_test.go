// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/logs"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The pods of the lab run no program, so the test sets the answer of the Job, and a proxy sends the logs.
func TestTraceAndLogs(t *testing.T) {
	const volume, password = "3bbbfa4a-29c7-4d7e-985c-7e950712c2eb", "correct-horse"
	edge := lab.Targets["edge-1"]
	ns, proxy := lab.Namespace(t, "trace", edge), edge.Proxy(t)
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge, harness.With(proxy.Kubeconfig(t)))
	edge.Create(t, &corev1.Secret{Namespace: ns, Name: "login", StringData: map[string]string{"username": "cinder", "password": password}})
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	cinder.Spec.Database.SecretRef.Name = "login"
	cinder.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}}
	backend, _ := lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)

	answer := func(t *testing.T, text string) {
		lab.Run(t, "job-end", edge.Name, "--namespace", ns, "--job", "cinder-trace-*", "--exit-code", "0", "--message", text)
	}
	// serve leaves a request to the API server if log returns false.
	serve := func(log func(*http.Request) (string, bool)) {
		proxy.Override(func(w http.ResponseWriter, r *http.Request) bool {
			if !strings.HasSuffix(r.URL.Path, "/log") {
				return false
			}
			text, ok := log(r)
			if ok {
				fmt.Fprint(w, text)
			}
			return ok
		})
	}
	inTurn := func(texts ...string) {
		var calls atomic.Int64
		serve(func(*http.Request) (string, bool) {
			if i := int(calls.Add(1)); i <= len(texts) {
				return texts[i-1], true
			}
			return "", false
		})
	}
	at := func(second int, text string) string {
		return fmt.Sprintf("2026-01-02T03:04:%02d.5Z %s\n", second, text)
	}
	answer(t, fmt.Sprintf(`{"objects":[{"kind":"Volume","id":%q,"status":"error","host":"%s#pool","created":"2026-01-02 03:04:00"}],`+
		`"messages":[{"time":"2026-01-02 03:04:03","request":"req-a","text":"schedule allocate volume: no backend"}]}`, volume, backend.ServiceHost()))

	t.Run("a registration reads the state, but no log", func(t *testing.T) {
		golden(t, "trace/without-logs.txt", run(t, "trace", "cinder", volume, "-n", ns).Out)
		expect(t, run(t, "logs", "cinder", "api", "-n", ns), cli.ExitFailed, "--target-context edge-1")
	})
	t.Run("a message leads to the lines of a container that has crashed", func(t *testing.T) {
		pods := &corev1.PodList{}
		if err := edge.Client.List(t.Context(), pods, client.InNamespace(ns), client.MatchingLabels{render.LabelComponent: render.VolumeComponent(backend.Name)}); err != nil {
			t.Fatal(err)
		}
		pods.Items[0].Status.ContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 137}
		if err := edge.Client.Status().Update(t.Context(), &pods.Items[0]); err != nil {
			t.Fatal(err)
		}
		const header = "2026-01-02 03:04:00.000 7 ERROR cinder.manager "
		const request = header + "[None req-a user project - - - -] "
		serve(func(r *http.Request) (string, bool) {
			return map[string]string{
				"cinder-scheduler":  at(1, request+"first \x1b[2J") + at(3, request+"No valid backend"),
				"cinder-volumetrue": at(2, request+"create failed") + at(2, header+"OSError: "+password),
			}[r.FormValue("container")+r.FormValue("previous")], true
		})
		golden(t, "trace/volume.txt", run(t, "trace", "cinder", volume, "-n", ns).Out)
		expect(t, run(t, "logs", "cinder", "volume-"+backend.Name, "-n", ns, "-p"), cli.ExitOK, "OSError: ***")
	})
	t.Run("a failed read of the database is no answer", func(t *testing.T) {
		answer(t, `{"error":"cannot read the database"}`)
		expect(t, run(t, "trace", "cinder", volume, "-n", ns), cli.ExitFailed, "State and messages: cannot read the database")
		expect(t, run(t, "trace", "cinder", "my-volume", "-n", ns), cli.ExitFailed, "is not an ID")
	})
	t.Run("logs merges the pods, also if one fails", func(t *testing.T) {
		inTurn(at(1, "a")+at(3, strings.Repeat("x", 3*logs.MaxLine))+at(4, "d"), at(2, "b")+"unable to retrieve \x1b"+password)
		got := run(t, "logs", "cinder", "api", "-n", ns)
		expect(t, got, cli.ExitFailed, "a\nb\n(a line of more than 128 KiB is left out)\nd\n")
		expect(t, got, cli.ExitFailed, "unable to retrieve  ***")
	})
	t.Run("logs follows through a lost connection until it is refused", func(t *testing.T) {
		inTurn(at(1, "a"), at(1, "a")+at(2, "b"))
		if got := run(t, "logs", "cinder", "scheduler", "-n", ns, "-f"); got.Out != "a\nb\n" {
			t.Errorf("got:\n%s", got.both())
		}
	})
	t.Run("logs hides a password that changes while it follows", func(t *testing.T) {
		const next = "battery-staple"
		var calls atomic.Int64
		serve(func(r *http.Request) (string, bool) {
			switch calls.Add(1) {
			case 1:
				// This stands for a new revision of a Secret, without the wait for a restart.
				rendered := &corev1.Secret{Namespace: ns, Name: "rotated", StringData: map[string]string{"password": next}}
				rendered.Labels = (&inspect.Subject{Cinder: cinder}).Owned()
				if err := edge.Client.Create(r.Context(), rendered); err != nil {
					t.Error(err)
				}
				return at(1, password), true
			case 2:
				return at(2, next+" "+password), true
			}
			return "", false
		})
		if got := run(t, "logs", "cinder", "scheduler", "-n", ns, "-f"); got.Out != "***\n*** ***\n" {
			t.Errorf("got:\n%s", got.both())
		}
	})
	harness.Eventually(t, time.Minute, "the Jobs are gone", func(ctx context.Context) error {
		jobs := &batchv1.JobList{}
		if err := edge.Client.List(ctx, jobs, client.InNamespace(ns), client.HasLabels{"cinder.c5c3.io/trace-run"}); err != nil || len(jobs.Items) == 0 {
			return err
		}
		return fmt.Errorf("Job %s is left", jobs.Items[0].Name)
	})
}
