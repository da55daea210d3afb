// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tilt

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/version"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	repository = "../../.."
	// tiltTimeout leaves time for the first build of Helm and of the lab.
	tiltTimeout = 20 * time.Minute
	// leftOut is the exit code of hack/conda-tool.sh on a machine without micromamba.
	leftOut = 77
)

// checkout is a copy of the working tree, with a Tilt that keeps its state beside the copy.
type checkout struct {
	dir, tilt string
	env       []string
	// readyTimeout is how long a Cinder may need for a change.
	readyTimeout time.Duration
}

func newCheckout(t *testing.T) checkout {
	t.Helper()
	tilt := findTilt(t)
	// The path of t.TempDir can be too long for Tilt's sockets.
	folder, err := os.MkdirTemp("", "tilt-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(folder) })
	c := checkout{dir: filepath.Join(folder, "checkout"), tilt: tilt, readyTimeout: harness.ReadyTimeout}
	copyTree(t, c.dir)

	// Tilt asks a server for the newest version, even with check_updates=False. This one takes its place.
	cloud := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(cloud.Close)
	c.env = append(os.Environ(),
		"TILT_DISABLE_ANALYTICS=1", "TILT_CLOUD_ADDRESS="+strings.Replace(cloud.URL, "http://127.0.0.1", "localhost", 1),
		"TILT_HOST=127.0.0.1", "TILT_PORT="+harness.FreePort(t), "DOCKER_HOST=unix://"+filepath.Join(folder, "no-engine"), "LAB_DIR=")
	for _, name := range []string{"TILT_DEV_DIR", "TILT_CONFIG", "XDG_DATA_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR", "KUBECONFIG", "KUBECACHEDIR"} {
		c.env = append(c.env, name+"="+filepath.Join(folder, strings.ToLower(name)))
	}
	c.env = append(c.env, separateCache(t, folder)...)
	return c
}

// separateCache returns environment variables that make folder the cache folder, because Tilt writes
// keys there. Go, the tools and the lab keep their caches.
func separateCache(t *testing.T, folder string) []string {
	t.Helper()
	goCache, err := exec.CommandContext(t.Context(), "go", "env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	tools := filepath.Join(cache, "cinder-operator")
	if err := errors.Join(os.MkdirAll(tools, 0o755), os.Symlink(tools, filepath.Join(folder, "cinder-operator"))); err != nil {
		t.Fatal(err)
	}
	return []string{"XDG_CACHE_HOME=" + folder, "GOCACHE=" + strings.TrimSpace(string(goCache))}
}

func findTilt(t *testing.T) string {
	t.Helper()
	minimum := regexp.MustCompile(`constraint=">=([0-9.]+)"`).FindStringSubmatch(read(t, filepath.Join(repository, "Tiltfile")))
	if minimum == nil {
		t.Fatal("the Tiltfile has no minimum version")
	}
	onPath := exec.CommandContext(t.Context(), "tilt", "version")
	onPath.Env = append(os.Environ(), "TILT_DISABLE_ANALYTICS=1", "TILT_DEV_DIR="+t.TempDir())
	if out, err := onPath.Output(); err == nil {
		if found, err := version.ParseGeneric(string(out)); err == nil && found.AtLeast(version.MustParseGeneric(minimum[1])) {
			return onPath.Path
		}
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(repository, "hack", "conda-tool.sh"), "tilt").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		if exit.ExitCode() == leftOut {
			t.Skipf("left out: the PATH has no Tilt %s or newer. %s", minimum[1], exit.Stderr)
		}
		t.Fatalf("install Tilt: %v\n%s", err, exit.Stderr)
	} else if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

// copyTree copies the files that git does not ignore.
func copyTree(t *testing.T, to string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "git", "-C", repository, "ls-files", "-z", "--cached", "--others", "--exclude-standard").Output()
	if err != nil {
		t.Fatalf("list the files of the working tree: %v", err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(out), "\x00"), "\x00") {
		info, err := os.Stat(filepath.Join(repository, name))
		if errors.Is(err, fs.ErrNotExist) {
			continue // deleted, but not committed
		} else if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(to, name), read(t, filepath.Join(repository, name)))
		// Docker builds an image again for a file with another mode.
		if err := os.Chmod(filepath.Join(to, name), info.Mode()); err != nil {
			t.Fatal(err)
		}
	}
}

// with returns the checkout with more environment variables, and writes its tilt-settings.yaml.
func (c checkout) with(t *testing.T, settings string, env ...string) checkout {
	t.Helper()
	write(t, filepath.Join(c.dir, "tilt-settings.yaml"), settings)
	c.env = append(c.env[:len(c.env):len(c.env)], env...)
	return c
}

// command returns a command that gets SIGTERM when the context or the test's process ends. Tilt then stops its servers.
func (c checkout) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = c.dir, c.env
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = time.Minute
	return cmd
}

func (c checkout) try(t *testing.T, program string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(t.Context(), tiltTimeout)
	defer cancel()
	out, err := c.command(ctx, program, args...).CombinedOutput()
	return string(out), err
}

// run runs Tilt. An error ends the test.
func (c checkout) run(t *testing.T, args ...string) string {
	t.Helper()
	return c.must(t, c.tilt, args...)
}

// must runs a program. An error ends the test.
func (c checkout) must(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := c.try(t, program, args...)
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", filepath.Base(program), args, err, out)
	}
	return out
}

// refuses runs Tilt, which must fail with the message.
func (c checkout) refuses(t *testing.T, message string, args ...string) {
	t.Helper()
	if out, err := c.try(t, c.tilt, args...); err == nil || !strings.Contains(out, message) {
		t.Fatalf("tilt %q ended with %v, want a failure with %q\n%s", args, err, message, out)
	}
}

// up runs 'tilt up' until the test ends. It returns a function that waits for a text in Tilt's log.
func (c checkout) up(t *testing.T, flags ...string) (logs func(text string)) {
	t.Helper()
	log, err := os.Create(filepath.Join(t.TempDir(), "tilt.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	cmd := c.command(t.Context(), c.tilt, append([]string{"up", "--stream"}, flags...)...)
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("the log of tilt up:\n%s", read(t, log.Name()))
		}
	})
	return func(text string) {
		t.Helper()
		harness.Eventually(t, 5*time.Minute, "Tilt logs "+text, func(context.Context) error {
			if !strings.Contains(read(t, log.Name()), text) {
				return errors.New("not in the log")
			}
			return nil
		})
	}
}

// click presses a button for the first time, and waits until its command has succeeded.
func (c checkout) click(t *testing.T, button string) {
	t.Helper()
	status := func() string { return c.run(t, "get", "uiresource", button, "-o", "jsonpath={.status.updateStatus}") }
	if got := status(); got != "none" {
		t.Fatalf("the button %q has the status %q without a click", button, got)
	}
	c.run(t, "trigger", button)
	harness.Eventually(t, 2*c.readyTimeout, "the button "+button, harness.Seldom(func(context.Context) error {
		got := status()
		if got == "error" {
			t.Fatalf("the command of the button %q failed", button)
		} else if got != "ok" {
			return errors.New("its status is " + got)
		}
		return nil
	}))
}

func read(t *testing.T, file string) string {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// write writes an executable file.
func write(t *testing.T, file, content string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(content), 0o755)); err != nil {
		t.Fatal(err)
	}
}
