// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// period is the polling interval. Polling recovers by itself after the hub was unreachable. A watch
// would need extra code for that.
const period = time.Second

// follow shows the progress of a Cinder. With --wait it ends when the Cinder is ready, with --watch
// when the user presses Ctrl-C.
func follow(ctx context.Context, env *cli.Env, hub *cli.Cluster, key client.ObjectKey, o options) error {
	if o.timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, o.timeout)
		defer cancel()
	}
	var screen progress = &lines{env: env, said: map[string]string{}}
	if output.IsTerminal(env.Out) {
		screen = &drawing{env: env, hub: hub}
	}
	ticks := time.NewTicker(period)
	defer ticks.Stop()
	var last *v1alpha1.Cinder
	for {
		c := &v1alpha1.Cinder{}
		err := hub.Get(ctx, key, c)
		switch {
		case err == nil:
			if err := screen.show(ctx, c); err != nil {
				return err
			}
			last = c
			if o.wait && inspect.Ready(c) {
				return nil
			}
		case last == nil && ctx.Err() == nil:
			return fmt.Errorf("read Cinder %s: %w", key, err)
		case client.IgnoreNotFound(err) == nil:
			fmt.Fprintf(env.Out, "Cinder %s was deleted.\n", key)
			if o.wait {
				return &cli.ExitError{Code: cli.ExitFailed}
			}
			return nil
		}
		select {
		case <-ctx.Done():
			if !errors.Is(ctx.Err(), context.DeadlineExceeded) {
				return nil // Ctrl-C
			}
			return timeoutError(env, key, last, o.timeout)
		case <-ticks.C:
		}
	}
}

func timeoutError(env *cli.Env, key client.ObjectKey, last *v1alpha1.Cinder, after time.Duration) error {
	if last == nil {
		return fmt.Errorf("the hub did not answer within %s", after)
	}
	if cause := inspect.CauseOf(last); cause != nil {
		return fmt.Errorf("Cinder %s is not ready after %s: %s\nNext: %s", key, after, cause.Message, env.Command(cause.Next, cause.On))
	}
	return nil
}

// progress shows the current state of a Cinder. follow calls show at every poll.
type progress interface {
	show(ctx context.Context, c *v1alpha1.Cinder) error
}

// lines prints one line for each change of a condition. follow uses it if the output is not a
// terminal.
type lines struct {
	env  *cli.Env
	said map[string]string
}

func (l *lines) show(_ context.Context, c *v1alpha1.Cinder) error {
	for _, condition := range c.Status.Conditions {
		if condition.Reason == v1alpha1.ReasonPending {
			continue
		}
		text := fmt.Sprintf("%s is %s (%s)", condition.Type, condition.Status, condition.Reason)
		if condition.Status != metav1.ConditionTrue {
			text += ": " + condition.Message
		}
		if l.said[condition.Type] != text {
			l.said[condition.Type] = text
			fmt.Fprintln(l.env.Out, text)
		}
	}
	return nil
}

// drawing shows the tree on a terminal. At each change, it replaces the previous tree.
type drawing struct {
	env     *cli.Env
	hub     *cli.Cluster
	version string
	drawn   time.Time
	height  int
}

// refresh is the interval for drawing the tree if the Cinder does not change. Its pods may change
// in the meantime.
const refresh = 5 * time.Second

func (d *drawing) show(ctx context.Context, c *v1alpha1.Cinder) error {
	if c.ResourceVersion == d.version && time.Since(d.drawn) < refresh {
		return nil
	}
	s, err := inspect.Read(ctx, d.env, d.hub, client.ObjectKeyFromObject(c))
	if err != nil {
		return nil //nolint:nilerr // the next look says whether the Cinder is gone
	}
	d.version, d.drawn = c.ResourceVersion, time.Now()
	var text bytes.Buffer
	var paint output.Painter
	if inspect.Ready(s.Cinder) {
		// fit may cut the text at any character, also inside a colour code. Only the last state is
		// never cut, so only this one gets colours.
		paint = output.NewPainter(d.env.Out)
	}
	show(d.env, s, &text, paint)
	width, height := 80, 24
	if f, ok := d.env.Out.(*os.File); ok {
		if w, h, err := term.GetSize(int(f.Fd())); err == nil {
			width, height = w, h
		}
	}
	d.redraw(d.env.Out, fit(text.String(), width, height, inspect.Ready(s.Cinder)))
	return nil
}

func (d *drawing) redraw(w io.Writer, rows []string) {
	if d.height > 0 {
		fmt.Fprintf(w, "\x1b[%dA\x1b[J", d.height)
	}
	fmt.Fprintln(w, strings.Join(rows, "\n"))
	d.height = len(rows)
}

// fit cuts the text to the size of the terminal, because redraw cannot replace lines that wrap or
// scroll. The last state is never replaced, so fit returns it whole.
func fit(text string, width, height int, last bool) []string {
	rows := strings.Split(strings.TrimRight(text, "\n"), "\n")
	if last {
		return rows
	}
	if len(rows) >= height {
		rows = rows[:max(height-1, 1)]
	}
	for i, row := range rows {
		if letters := []rune(row); len(letters) > width {
			rows[i] = string(letters[:max(width-1, 0)]) + "…"
		}
	}
	return rows
}
