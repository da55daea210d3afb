// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pause implements "kubectl cinder pause" and "kubectl cinder resume".
package pause

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// waiting holds the flags that control how long a command waits for the operator.
type waiting struct {
	wait    bool
	timeout time.Duration
}

func (w *waiting) addFlags(flags *pflag.FlagSet, until string) {
	flags.BoolVar(&w.wait, "wait", true, "Wait until the operator "+until)
	flags.DurationVar(&w.timeout, "timeout", time.Minute, "How long to wait")
}

// NewCommand returns the command "kubectl cinder pause".
func NewCommand(env *cli.Env) *cobra.Command {
	reason, w := "", waiting{}
	cmd := &cobra.Command{
		Use:   "pause NAME",
		Short: "Stop the operator from changing the objects of a Cinder",
		Long: `Pause a Cinder. The operator still reports its status, but does not change its objects.
A deletion waits until you resume the Cinder.

The command ends when the operator confirms the pause. Wait for that before you change
objects by hand.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: env.CompleteCinders,
		RunE: func(cmd *cobra.Command, args []string) error {
			hub, cinder, err := find(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			if w.wait && !cinder.Paused() && inspect.PauseConfirmed(cinder) {
				// Ready still reports the previous pause. The wait below would mistake it for the
				// new pause.
				if err := w.await(cmd.Context(), env, hub, cinder, false); err != nil {
					return fmt.Errorf("the Cinder is not paused yet: %w", err)
				}
			}
			err = annotate(cmd.Context(), hub, cinder, func(annotations map[string]string) {
				annotations[v1alpha1.AnnotationPaused] = "true"
				if reason != "" {
					annotations[v1alpha1.AnnotationPausedReason] = reason
				}
			})
			if err == nil && w.wait {
				err = w.await(cmd.Context(), env, hub, cinder, true)
			}
			if err != nil {
				return err
			}
			fmt.Fprintf(env.Out, "Cinder %s is paused. To resume it: kubectl cinder resume %s -n %s\n", client.ObjectKeyFromObject(cinder), cinder.Name, cinder.Namespace)
			return nil
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "Reason for the pause, shown in the status of the Cinder")
	w.addFlags(cmd.Flags(), "confirms the pause")
	return cmd
}

// NewResumeCommand returns the command "kubectl cinder resume".
func NewResumeCommand(env *cli.Env) *cobra.Command {
	w := waiting{}
	cmd := &cobra.Command{
		Use:   "resume NAME",
		Short: "Resume the reconciliation of a paused Cinder",
		Long: `Resume a paused Cinder. The command ends when the operator reconciles it again. The condition
Ready then has another reason than Paused.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: env.CompleteCinders,
		RunE: func(cmd *cobra.Command, args []string) error {
			hub, cinder, err := find(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			err = annotate(cmd.Context(), hub, cinder, func(annotations map[string]string) {
				delete(annotations, v1alpha1.AnnotationPaused)
				delete(annotations, v1alpha1.AnnotationPausedReason)
			})
			if err != nil {
				return err
			}
			if w.wait && inspect.PauseConfirmed(cinder) {
				if err := w.await(cmd.Context(), env, hub, cinder, false); err != nil {
					return err
				}
			}
			fmt.Fprintf(env.Out, "Cinder %s is resumed\n", client.ObjectKeyFromObject(cinder))
			return nil
		},
	}
	w.addFlags(cmd.Flags(), "reconciles the Cinder again")
	return cmd
}

// await waits until the operator confirms the pause, or its end.
func (w *waiting) await(ctx context.Context, env *cli.Env, hub *cli.Cluster, cinder *v1alpha1.Cinder, paused bool) error {
	what := "the operator to resume"
	if paused {
		what = "the operator to stop"
	}
	return output.NewProgress(env.ErrOut).Wait(ctx, w.timeout, what, func(ctx context.Context) (string, error) {
		switch err := hub.Get(ctx, client.ObjectKeyFromObject(cinder), cinder); {
		case apierrors.IsNotFound(err) && !paused:
			return "", nil // the end of the pause let a deletion finish
		case err != nil:
			return "", fmt.Errorf("get Cinder %s: %w", client.ObjectKeyFromObject(cinder), err)
		}
		return unconfirmed(cinder, paused)
	})
}

// unconfirmed describes the missing confirmation of the operator. The text is empty once the Cinder is
// in the desired state.
func unconfirmed(cinder *v1alpha1.Cinder, paused bool) (string, error) {
	const hint = ". Check that it runs: kubectl cinder health. The annotation is changed, and takes effect as soon as the operator reads it"
	switch {
	case cinder.Paused() != paused:
		return "", fmt.Errorf("another client changed the annotation %s of Cinder %s in the meantime", v1alpha1.AnnotationPaused, client.ObjectKeyFromObject(cinder))
	case inspect.PauseConfirmed(cinder) == paused:
		return "", nil
	case paused:
		return "the operator has not confirmed the pause" + hint, nil
	}
	return "the operator has not confirmed the end of the pause" + hint, nil
}

func find(ctx context.Context, env *cli.Env, name string) (*cli.Cluster, *v1alpha1.Cinder, error) {
	hub, err := env.Hub()
	if err != nil {
		return nil, nil, err
	}
	namespace, err := env.Namespace()
	if err != nil {
		return nil, nil, err
	}
	cinder := &v1alpha1.Cinder{}
	key := client.ObjectKey{Namespace: namespace, Name: name}
	if err := hub.Get(ctx, key, cinder); err != nil {
		if meta.IsNoMatchError(err) {
			return nil, nil, fmt.Errorf("this cluster is not a hub: it does not serve the kind Cinder. Choose the context of the hub with --context: %w", err)
		}
		return nil, nil, fmt.Errorf("get Cinder %s: %w", key, err)
	}
	return hub, cinder, nil
}

func annotate(ctx context.Context, hub *cli.Cluster, cinder *v1alpha1.Cinder, change func(map[string]string)) error {
	before := cinder.DeepCopy()
	if cinder.Annotations == nil {
		cinder.Annotations = map[string]string{}
	}
	change(cinder.Annotations)
	if err := hub.Patch(ctx, cinder, client.MergeFrom(before), cli.FieldOwner); err != nil {
		return fmt.Errorf("annotate Cinder %s: %w", client.ObjectKeyFromObject(cinder), err)
	}
	return nil
}
