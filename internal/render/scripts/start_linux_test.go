// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
)

// container is the script start with the service that it runs.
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
	c, err := i.start(service, syscall.CLONE_NEWPID)
	if os.IsPermission(err) {
		// Only root may create a PID namespace. Without one, the kernel drops no signal, but the
		// tests still check which process comes first and that it passes signals on.
		c, err = i.start(service, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// start runs the script start. It kills all its processes at the end of the test, or after a timeout.
func (i image) start(service string, cloneFlags uintptr) (container, error) {
	ctx, cancel := context.WithTimeout(i.Context(), patience)
	i.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, "sh", filepath.Join(i.root, "etc/cinder/scripts/start"), service)
	cmd.Env = []string{"PATH=" + filepath.Join(i.root, "usr/bin") + ":" + os.Getenv("PATH")}
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: cloneFlags, Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	out, err := cmd.StdoutPipe()
	if err != nil {
		return container{}, err
	}
	if err := cmd.Start(); err != nil {
		return container{}, err
	}
	i.Cleanup(func() {
		_ = cmd.Cancel()
		_ = cmd.Wait()
	})
	return container{i.T, cmd, bufio.NewScanner(out)}, nil
}

// firstPID returns the process ID of the script, as the service sees it.
func (c container) firstPID() int {
	if c.cmd.SysProcAttr.Cloneflags != 0 {
		return 1
	}
	return c.cmd.Process.Pid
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

// exitCode waits for the end of the container. The code is -1 if a signal has ended the script itself.
func (c container) exitCode() int {
	_ = c.cmd.Wait()
	return c.cmd.ProcessState.ExitCode()
}

// A program handles no signal while it loads. On a busy node, this takes seconds.
func TestStart_StopsAServiceThatStillLoads(t *testing.T) {
	for _, service := range []string{"uwsgi", "cinder-scheduler", "cinder-volume", "cinder-backup"} {
		t.Run(service, func(t *testing.T) {
			c := startContainer(t, service, "echo child of $PPID\nexec sleep 3600\n")
			c.awaitLine(fmt.Sprint("child of ", c.firstPID()))
			c.signal(syscall.SIGTERM)
			if code := c.exitCode(); code != 128+int(syscall.SIGTERM) {
				t.Errorf("the container ends with %d, want the code of a service that SIGTERM has ended", code)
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
