// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package build

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
)

// progressSteps is the highest number of lines that report the compiled packages of one piece.
const progressSteps = 25

// compile writes the binary of the piece, and reports its progress to out.
func (p Piece) compile(ctx context.Context, module, binary string, out io.Writer) error {
	start := time.Now()
	packages, err := p.uncompiled(ctx, module, out)
	if err != nil {
		return err
	}
	// With -v, Go prints the name of each package that it begins to compile.
	cmd := p.goCommand(ctx, module, "build", "-v", "-o", binary)
	stderr, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return fmt.Errorf("start %s: %w", cmd, err)
	}
	var messages []string
	begun := 0
	for reader := bufio.NewReader(stderr); ; {
		line, err := reader.ReadString('\n')
		if err != nil {
			break // Wait has the result
		}
		line = strings.TrimSuffix(line, "\n")
		index := slices.Index(packages, line)
		if index < 0 {
			messages = append(messages, line)
			continue
		}
		begun++
		switch elapsed := time.Since(start).Round(time.Second); {
		case index == len(packages)-1:
			fmt.Fprintf(out, "  %s: linking after %s\n", p.Name, elapsed)
		case begun*progressSteps/len(packages) > (begun-1)*progressSteps/len(packages):
			fmt.Fprintf(out, "  %s: package %d of %d after %s\n", p.Name, begun, len(packages), elapsed)
		}
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("%s in %s: %w\n%s", cmd, module, err, strings.Join(messages[max(0, len(messages)-20):], "\n"))
	}
	return nil
}

// uncompiled returns the packages that Go's build cache lacks, with the main package last. Go downloads the modules
// for that, and names each one on out.
func (p Piece) uncompiled(ctx context.Context, module string, out io.Writer) ([]string, error) {
	cmd := p.goCommand(ctx, module, "list", "-deps", "-f", "{{if or .Stale (not .DepOnly)}}{{.ImportPath}}{{end}}")
	cmd.Stderr = out
	list, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s in %s: %w", cmd, module, err)
	}
	return strings.Fields(string(list)), nil
}

// goCommand adds the flags and the package of the piece to the arguments.
func (p Piece) goCommand(ctx context.Context, module string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", slices.Concat(args, []string{
		"-trimpath", "-buildvcs=false", "-mod=readonly", "-gcflags=all=-dwarf=false", "-tags", p.Tags, "-ldflags", p.LDFlags, p.Package,
	})...)
	cmd.Dir = module
	// With GOGC, the compiler needs more memory and less time.
	cmd.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "CGO_ENABLED=0", "GOGC=400")
	// The compilers that the Go tool starts belong to its process group: an interrupted build ends them too.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}
