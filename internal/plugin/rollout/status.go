// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// The exit codes of a wait that ends before the rollout is idle.
const (
	exitStopped     = 2
	exitNeedsPerson = 3
)

// period is the polling interval. Polling recovers by itself after the hub was unreachable.
const period = time.Second

func newStatusCommand(env *cli.Env) *cobra.Command {
	var (
		format  output.Format
		wait    bool
		timeout time.Duration
	)
	cmd := &cobra.Command{
		Use:   "status [NAME]",
		Short: "List the rollouts, or show the progress of one",
		Long: `Without a name, status lists the rollouts. With a name, it shows the phase, the command to run
next, the result of the last run, the waves, and the Cinders that have failed, are skipped,
are changing, or wait in the current wave.

--wait shows the progress until the rollout is idle, is stopped, is suspended or needs an
approval. It is the default on a terminal. In a pipe, each change prints one line. A rollout
is also idle before the first change has reached the hub.

Exit codes: 0; 1 if the hub cannot be read, --timeout expires or you press Ctrl-C. A wait
also ends with 2 if the rollout is stopped, and with 3 if it is suspended or needs an approval.`,
		Example: `  kubectl cinder rollout status

  # In a pipeline
  kubectl cinder rollout status production --wait --timeout 2h

  # The update of the operator, for a script
  kubectl cinder rollout status operator-update -o json`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: env.CompleteRollouts,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case wait && len(args) == 0:
				return errors.New("--wait needs the name of a rollout")
			case wait && format != "":
				return errors.New("--output cannot be used with --wait")
			case len(args) == 0:
				return list(cmd.Context(), env, format)
			}
			s, err := open(cmd.Context(), env, args[0])
			switch {
			case err != nil:
				return err
			case format != "":
				return format.Write(env.Out, s.summary())
			case wait, !cmd.Flags().Changed("wait") && output.IsTerminal(env.Out):
				return s.follow(cmd.Context(), timeout)
			}
			s.show(env.Out, output.NewPainter(env.Out))
			return nil
		},
	}
	flags := cmd.Flags()
	format.AddFlag(flags, output.JSON, output.YAML)
	flags.BoolVar(&wait, "wait", false, "Show the progress until the rollout is idle or needs a person. Defaults to true on a terminal")
	flags.DurationVar(&timeout, "timeout", 0, "How long --wait may take; 0 means no limit")
	return cmd
}

func list(ctx context.Context, env *cli.Env, format output.Format) error {
	hub, err := env.Hub()
	if err != nil {
		return err
	}
	rollouts, namespace := &v1alpha1.CinderRolloutList{}, env.RolloutNamespace()
	if err := hub.List(ctx, rollouts, client.InNamespace(namespace)); err != nil {
		return readError("list the CinderRollouts in namespace "+namespace, err)
	}
	summaries := []summary{}
	t := &output.Table{Header: slices.Concat([]string{"NAME", "PHASE", "WAVE"}, countHeader, []string{"MESSAGE"})}
	for i := range rollouts.Items {
		s := &subject{env: env, hub: hub, CinderRollout: &rollouts.Items[i], heldBy: heldBy(&rollouts.Items[i], rollouts.Items)}
		summaries = append(summaries, s.summary())
		t.Add(slices.Concat([]any{s.Name, output.Cell{Text: s.phase(), Style: s.style()}, cmp.Or(s.Status.Wave, "-")}, countCells(s.Status.RolloutCounts), []any{s.message()})...)
	}
	if format != "" {
		return format.Write(env.Out, map[string][]summary{"rollouts": summaries})
	}
	if len(summaries) == 0 {
		fmt.Fprintf(env.ErrOut, "No CinderRollouts in namespace %s.\n", namespace)
	}
	t.Print(env.Out, output.NewPainter(env.Out))
	return nil
}

// outcome reports whether a wait ends, and with which exit code.
func (s *subject) outcome() (code int, ends bool) {
	switch {
	case s.stale():
		return 0, false
	case inspect.RolloutStopped(s.CinderRollout):
		return exitStopped, true
	case s.needsPerson():
		return exitNeedsPerson, true
	}
	return cli.ExitOK, s.Status.Phase == v1alpha1.RolloutIdle
}

// follow shows the progress until the rollout has an outcome.
func (s *subject) follow(ctx context.Context, timeout time.Duration) error {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	show := s.lines()
	if output.IsTerminal(s.env.Out) {
		show = s.drawing()
	}
	ticks := time.NewTicker(period)
	defer ticks.Stop()
	for unread := ""; ; {
		code, ends := s.outcome()
		show(unread, ends)
		switch {
		case ends && code == cli.ExitOK:
			return nil
		case ends:
			return &cli.ExitError{Code: code}
		}
		select {
		case <-ticks.C:
		case <-ctx.Done():
			if errors.Is(ctx.Err(), context.DeadlineExceeded) {
				return fmt.Errorf("timed out after %s: %s", timeout, cmp.Or(unread, s.headline()))
			}
			return &cli.ExitError{Code: cli.ExitFailed} // after Ctrl-C, a script must not take the rollout for finished
		}
		switch err := s.refresh(ctx); {
		case err == nil:
			unread = ""
		case apierrors.IsNotFound(err):
			return fmt.Errorf("CinderRollout %s was deleted", s.Name)
		case ctx.Err() == nil:
			unread = "The progress is unknown: " + inspect.Short(err)
		}
	}
}

// view shows the current state. unread describes a failed read, and last says that no call follows.
type view func(unread string, last bool)

// drawing replaces the text on a terminal when it changes.
func (s *subject) drawing() view {
	screen, drawn := output.Screen{Out: s.env.Out}, ""
	return func(unread string, last bool) {
		var text strings.Builder
		var paint output.Painter
		if last {
			paint = output.NewPainter(s.env.Out)
		}
		if unread != "" {
			fmt.Fprintln(&text, unread)
		}
		s.show(&text, paint)
		if last || text.String() != drawn {
			drawn = text.String()
			screen.Draw(drawn, last)
		}
	}
}

// lines prints one line for each change of the rollout or of a Cinder, and at the end the whole state.
func (s *subject) lines() view {
	said := map[string]string{}
	say := func(about, line string) {
		if said[about] != line && line != "" {
			fmt.Fprintln(s.env.Out, line)
		}
		said[about] = line
	}
	return func(unread string, last bool) {
		if last {
			if len(said) > 0 {
				fmt.Fprintln(s.env.Out)
			}
			s.show(s.env.Out, output.Painter{})
			return
		}
		say("read", unread)
		if s.stale() {
			say("rollout", "Waiting for the operator to read CinderRollout "+s.Name)
			return
		}
		say("rollout", s.headline())
		for _, c := range s.Status.Cinders {
			if name := c.Namespace + "/" + c.Name; c.State != v1alpha1.RolloutCinderWaiting {
				say(name, strings.TrimSuffix(fmt.Sprintf("Cinder %s of wave %s is %s: %s", name, c.Wave, c.State, oneLine(c.Reason)), ": "))
			}
		}
	}
}
