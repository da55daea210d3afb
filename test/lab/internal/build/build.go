// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package build

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"
)

// Binaries are the folders of what was built.
type Binaries struct {
	// Assets holds etcd, kube-apiserver, kube-controller-manager, kube-scheduler and kubectl. It serves envtest
	// as KUBEBUILDER_ASSETS.
	Assets string
	// Kwok is the path of the fake kubelet.
	Kwok string
	// ControlPlane holds the kube-apiserver, kube-controller-manager and kube-scheduler of another version of Kubernetes.
	// If it is empty, those of Assets run.
	ControlPlane string
}

// Path is the path of one of the components.
func (b Binaries) Path(component string) string {
	if b.ControlPlane != "" && strings.HasPrefix(component, "kube-") {
		return filepath.Join(b.ControlPlane, component)
	}
	return filepath.Join(b.Assets, component)
}

// Ensure returns the binaries, and builds those that the cache lacks. Only fake nodes need kwok. Progress goes to out
// as lines. Ensure returns early with an error when ctx ends.
func Ensure(ctx context.Context, out io.Writer, withKwok bool) (Binaries, error) {
	sources, err := Sources()
	if err != nil {
		return Binaries{}, err
	}
	cache, err := CacheDir()
	if err != nil {
		return Binaries{}, err
	}
	var kube, kwok string
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() (err error) {
		kube, err = Kube.ensure(ctx, sources, cache, out)
		return err
	})
	if withKwok {
		group.Go(func() error {
			dir, err := Kwok.ensure(ctx, sources, cache, out)
			kwok = filepath.Join(dir, Kwok.Name)
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return Binaries{}, err
	}
	return Binaries{Assets: kube, Kwok: kwok}, nil
}

// ensure returns the folder in the cache that holds the piece. The folder appears by a rename, so one that is there
// is complete; whoever builds holds the lock, so the same piece is never built twice at once.
func (p Piece) ensure(ctx context.Context, sources, cache string, out io.Writer) (string, error) {
	key, err := p.key(sources)
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, key)
	if complete(dir) {
		return dir, nil
	}
	if err := os.MkdirAll(cache, 0o755); err != nil {
		return "", fmt.Errorf("create the cache: %w", err)
	}
	unlock, err := lock(ctx, filepath.Join(cache, key+".lock"), func() {
		fmt.Fprintf(out, "waiting for another build of %s %s\n", p.Name, p.Version)
	})
	if err != nil {
		return "", fmt.Errorf("lock the build of %s: %w", p.Name, err)
	}
	defer unlock()
	if complete(dir) {
		return dir, nil
	}
	fmt.Fprintf(out, "building %s %s (minutes with an empty build cache)\n", p.Name, p.Version)
	start := time.Now()
	if err := p.build(ctx, filepath.Join(sources, p.Name), dir, out); err != nil {
		return "", fmt.Errorf("build %s %s: %w", p.Name, p.Version, err)
	}
	fmt.Fprintf(out, "built %s %s in %s\n", p.Name, p.Version, time.Since(start).Round(time.Second))
	return dir, nil
}

func complete(dir string) bool {
	_, err := os.Stat(dir)
	return err == nil
}

// build compiles into a temporary folder beside the final one and renames it.
func (p Piece) build(ctx context.Context, module, dir string, out io.Writer) error {
	leftovers, err := filepath.Glob(dir + ".tmp-*")
	if err != nil {
		return err
	}
	for _, leftover := range leftovers {
		// The lock is ours, so nobody is building into it any more.
		if err := os.RemoveAll(leftover); err != nil {
			return err
		}
	}
	tmp, err := os.MkdirTemp(filepath.Dir(dir), filepath.Base(dir)+".tmp-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(tmp)
	if err := os.Chmod(tmp, 0o755); err != nil {
		return err
	}
	if err := p.compile(ctx, module, filepath.Join(tmp, p.Name), out); err != nil {
		return errors.Join(err, ctx.Err())
	}
	for _, name := range p.Names {
		if err := os.Symlink(p.Name, filepath.Join(tmp, name)); err != nil {
			return err
		}
	}
	return os.Rename(tmp, dir)
}

// lock takes an exclusive lock that the kernel drops when this process ends, however it ends. The lock file stays:
// removing it would let two processes lock two files of the same name.
func lock(ctx context.Context, path string, waiting func()) (unlock func(), err error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR|syscall.O_CLOEXEC, 0o644)
	if err != nil {
		return nil, err
	}
	logged := false
	for {
		err := unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB)
		if err == nil {
			return func() { file.Close() }, nil
		}
		if !errors.Is(err, unix.EWOULDBLOCK) && !errors.Is(err, unix.EINTR) {
			file.Close()
			return nil, err
		}
		if !logged {
			waiting()
			logged = true
		}
		select {
		case <-ctx.Done():
			file.Close()
			return nil, ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
}
