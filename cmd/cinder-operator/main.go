// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strconv"

	"github.com/spf13/pflag"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
)

// These are the exit codes. exitUsage means an invalid command line, exitFailed an operator that
// could not run.
const (
	exitOK     = 0
	exitFailed = 1
	exitUsage  = 2
)

// gcPercent is the default of GOGC. Most of the heap are caches, which change little. With Go's 100, the
// operator would keep as much garbage as caches.
const gcPercent = 50

func main() {
	limitMemory(os.Getenv("MEMORY_LIMIT"))
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	os.Exit(command(ctrl.SetupSignalHandler(), os.Args[1:], os.Stdout, os.Stderr))
}

// limitMemory sets the memory limit of the Go runtime, so the garbage collector works harder before
// the kernel kills the process. container is the memory limit of the container in bytes. A tenth of
// it stays free for memory that the Go runtime does not count.
func limitMemory(container string) {
	if limit, err := strconv.ParseInt(container, 10, 64); err == nil && limit > 0 {
		debug.SetMemoryLimit(limit / 10 * 9)
	}
}

// command runs the operator until ctx ends and returns the exit code.
func command(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	o, err := parse(args, stdout)
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return exitOK
	case err != nil:
		_, _ = fmt.Fprintf(stderr, "cinder-operator: %v\nRun cinder-operator --help for the flags.\n", err)
		return exitUsage
	case o.Version:
		_, _ = fmt.Fprintln(stdout, versionString())
		return exitOK
	}

	o.Zap.DestWriter = stderr
	log := newLogger(&o.Zap)
	ctrl.SetLogger(log)
	// client-go logs through klog. With this logger, all lines of the process have the same format.
	klog.SetLogger(log.WithName("client-go"))

	if err := run(ctx, o, log); err != nil {
		log.Error(err, "the operator exits with an error")
		return exitFailed
	}
	return exitOK
}
