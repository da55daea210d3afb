// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

// container is the script start as the first process of a PID namespace.
type container struct {
	*testing.T
	cmd    *exec.Cmd
	output *bufio.Scanner
}

// startContainer starts a service. The argument program is a shell script. It replaces the service
// and python3.
func startContainer(t *testing.T, service, program string) container {
	t.Helper()
	i := newImage(t)
	for _, name := range []string{service, "python3", "cinder-manage"} {
		i.write("usr/bin/"+name, "#!/bin/sh\n"+program)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, "sh", filepath.Join(i.root, "etc/cinder/scripts/start"), service)
	cmd.Env = []string{"PATH=" + filepath.Join(i.root, "usr/bin") + ":" + os.Getenv("PATH")}
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWPID}
	if uid := os.Getuid(); uid != 0 {
		cmd.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: uid, HostID: uid, Size: 1}}
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); os.IsPermission(err) {
		t.Skipf("this user may not create a PID namespace: %v", err)
	} else if err != nil {
		t.Fatal(err)
	}
	return container{t, cmd, bufio.NewScanner(out)}
}

func (c container) awaitLine(want string) {
	c.Helper()
	if !c.output.Scan() || c.output.Text() != want {
		c.Fatalf("the service prints %q, want %q", c.output.Text(), want)
	}
}

func (c container) signal(s syscall.Signal) {
	c.Helper()
	if err := c.cmd.Process.Signal(s); err != nil {
		c.Fatal(err)
	}
}

// exitCode waits for the end of the container. The code is -1 if the test had to kill it.
func (c container) exitCode() int {
	_ = c.cmd.Wait()
	return c.cmd.ProcessState.ExitCode()
}

// A program handles no signal while it loads. On a busy node, this takes seconds.
func TestStart_StopsAServiceThatStillLoads(t *testing.T) {
	for _, service := range []string{"uwsgi", "cinder-scheduler", "cinder-volume", "cinder-backup"} {
		t.Run(service, func(t *testing.T) {
			c := startContainer(t, service, "echo loading\nexec sleep 3600\n")
			c.awaitLine("loading")
			c.signal(syscall.SIGTERM)
			if code := c.exitCode(); code < 0 {
				t.Error("the container ignores SIGTERM")
			}
		})
	}
}

func TestStart_LetsAServiceFinishItsWork(t *testing.T) {
	c := startContainer(t, "cinder-backup", `
trap 'echo finishing' TERM
trap 'echo report' USR2
trap 'exit 7' USR1
echo working
while :; do sleep 0.05; done
`)
	c.awaitLine("working")
	c.signal(syscall.SIGTERM)
	c.awaitLine("finishing")
	c.signal(syscall.SIGUSR2)
	c.awaitLine("report")
	c.signal(syscall.SIGUSR1)
	if code := c.exitCode(); code != 7 {
		t.Errorf("the container ends with %d, want the code of the service, 7", code)
	}
}
