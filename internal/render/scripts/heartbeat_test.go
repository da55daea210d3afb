// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// startBeating starts a mock of Cinder's service class with the real correction, and waits until it
// is ready. testdata/python/cinder/service.py has the faults that a test can cause.
func startBeating(t *testing.T, binary string) *pod {
	t.Helper()
	p := newPod(t, binary)
	p.mkdir(p.export)
	program, err := filepath.Abs("testdata/bin/cinder-scheduler")
	if err != nil {
		t.Fatal(err)
	}
	p.command[0] = filepath.Join(p.dir, binary)
	if err := os.Symlink(program, p.command[0]); err != nil {
		t.Fatal(err)
	}
	p.start("CINDER_HEALTH_INTERVAL=0.1", "CINDER_HEALTH_PATIENCE=1000")
	p.awaitLog("started")
	p.eventually("")
	return p
}

func (p *pod) repair(fault string) {
	p.t.Helper()
	if err := os.Remove(filepath.Join(p.dir, "tmp", fault)); err != nil {
		p.t.Fatal(err)
	}
}

// count returns how often a file in the pod's folder for temporary files contains the text.
func (p *pod) count(file, text string) int {
	content, _ := os.ReadFile(filepath.Join(p.dir, "tmp", file)) // a missing file contains nothing
	return bytes.Count(content, []byte(text))
}

func (p *pod) awaitCount(file, text string, want int) {
	p.t.Helper()
	err := wait.PollUntilContextTimeout(p.t.Context(), 50*time.Millisecond, patience, true, func(context.Context) (bool, error) {
		return p.count(file, text) >= want, nil
	})
	if err != nil {
		p.t.Fatalf("%s contains %q %d times, want %d", file, text, p.count(file, text), want)
	}
}

// stopProcess sends SIGSTOP to the service.
func (p *pod) stopProcess() {
	p.t.Helper()
	var notes struct {
		PID int `json:"pid"`
	}
	text, err := os.ReadFile(filepath.Join(p.dir, "tmp", "cinder-health-heartbeat.json"))
	if err != nil || json.Unmarshal(text, &notes) != nil || notes.PID <= 0 {
		p.t.Fatalf("the notes %q have no process ID: %v", text, err)
	}
	if err := syscall.Kill(notes.PID, syscall.SIGSTOP); err != nil {
		p.t.Fatal(err)
	}
}

// keepsRunning watches the container for longer than the restart of a scheduler takes.
func (p *pod) keepsRunning() {
	p.t.Helper()
	select {
	case <-p.ended:
		p.t.Fatal("the container restarts")
	case <-time.After(3 * time.Second):
	}
}

func TestHeartbeat_AVolumeServiceIsUnreadyWithoutItAndKeepsRunning(t *testing.T) {
	t.Parallel()
	p := startBeating(t, "cinder-volume")
	database := "database " + p.dir[1:] + "/tmp/database on 127.0.0.1"
	for fault, want := range map[string]string{
		"read-only": "database: the service cannot write its heartbeat to " + database + "; check whether it is read-only",
		"locked":    "database: " + database + " does not answer the heartbeat",
		"no-ping":   "heartbeat: the service sends none, because its check",
		"no-timer":  "heartbeat: the service has stopped sending it",
	} {
		p.mkdir("tmp/" + fault)
		p.eventually(want)
		if fault == "no-timer" {
			p.keepsRunning()
		}
		p.repair(fault)
		p.eventually("")
	}
}

// The scheduler gives no work to a service whose last heartbeat is old, and forgets its capabilities.
func TestHeartbeat_AServiceIsReadyAfterAnOutageWhenItSendsOneAgain(t *testing.T) {
	t.Parallel()
	p := startBeating(t, "cinder-volume")
	p.mkdir("tmp/no-timer")
	p.mkdir("tmp/outage")
	p.eventually("message broker: ")
	p.awaitCount("cinder-health.json", `"outage": true`, 1)
	p.repair("outage")
	p.eventually("heartbeat: ")
	p.repair("no-timer")
	p.eventually("")
	p.awaitCount("messages", "publish_service_capabilities", 2)
}

func TestHeartbeat_AStoppedSchedulerRestartsOnlyWhenItsServersAcceptWrites(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{"read-only", "broker-alarm"} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			p := startBeating(t, "cinder-scheduler")
			p.mkdir("tmp/" + fault)
			// A process that is stopped during a write would keep its lock on the database.
			p.mkdir("tmp/no-ping")
			p.eventually("heartbeat: the service sends none")
			p.stopProcess()
			p.eventually("heartbeat: the process of the service is stopped")
			p.keepsRunning()
			p.repair(fault)
			p.ends()
			if log := strings.TrimSpace(p.log()); p.service.ProcessState.Success() || !strings.HasSuffix(log, "so its container starts again") {
				t.Errorf("the container ends with %s after %q", p.service.ProcessState, log)
			}
		})
	}
}

func TestHeartbeat_HowOldItMayBe(t *testing.T) {
	t.Parallel()
	const script = `
import os, sys, time, cinder_heartbeat as heartbeat
notes = dict(binary="cinder-volume", interval=10, down_time=150, stage="sent", pid=os.getpid(), busy=0) | dict(%s)
notes.update(at=time.monotonic() - notes["age"], cpu=time.process_time() - notes["busy"] * notes["age"])
print(heartbeat.halted(notes) or heartbeat.problem(notes) or "ready")
`
	for name, c := range map[string]struct{ notes, want string }{
		"a few are missing":              {"age=45", "ready"},
		"a minute":                       {"age=61", "heartbeat: "},
		"a long report_interval":         {"age=100, interval=120", "ready"},
		"a short service_down_time":      {"age=31, down_time=30", "heartbeat: "},
		"a busy volume service":          {"age=61, busy=0.9", "heartbeat: "},
		"a busy backup service":          {"age=120, busy=0.9, binary='cinder-backup', stage='writing'", "ready"},
		"an idle backup service":         {"age=61, binary='cinder-backup'", "heartbeat: "},
		"a busy one that is down":        {"age=151, busy=0.9, binary='cinder-backup'", "heartbeat: "},
		"a busy one that cannot write":   {"age=61, busy=0.9, binary='cinder-backup', stage='refused'", "database: "},
		"a service that ends gracefully": {"age=61, stopping=True", "heartbeat: the service is shutting down"},
	} {
		cmd := exec.CommandContext(t.Context(), python(), "-B", "-c", fmt.Sprintf(script, c.notes))
		cmd.Env = append(os.Environ(), "OS_DATABASE__CONNECTION=mysql+pymysql://cinder:secret@db/cinder")
		if got, err := cmd.CombinedOutput(); err != nil || !strings.HasPrefix(string(got), c.want) {
			t.Errorf("%s: got %q, error %v, want %q", name, got, err, c.want)
		}
	}
}

// The notes of the last container must not count either.
func TestHeartbeat_AServiceThatNotesNoneIsReady(t *testing.T) {
	t.Parallel()
	p := newPod(t, "cinder-volume")
	p.mkdir(p.export)
	p.write("tmp", map[string]string{
		"cinder-health-heartbeat.json": `{"binary": "cinder-volume", "interval": 10, "down_time": 60, "stage": "sent", "pid": 0, "cpu": 0, "at": -100}`,
	})
	p.start()
	p.eventually("")
}

func TestStart_RunsACinderWhoseHeartbeatsItCannotFollow(t *testing.T) {
	for _, module := range []string{"def main(): print('started')", "class Service:\n def start(self): print('started')\ndef main(): Service().start()"} {
		i := newImage(t)
		i.write("python/cinder/__init__.py", "")
		i.write("python/cinder/service.py", module)
		i.write("usr/bin/cinder-service", "#!/usr/bin/env python3\nimport cinder.service\ncinder.service.main()\n")
		if got, err := i.run("usr/bin", []string{"PYTHONPATH=" + filepath.Join(i.root, "python")}, "start", "cinder-service"); err != nil || got != "started\n" {
			t.Errorf("%q says %q, error %v", module, got, err)
		}
	}
}
