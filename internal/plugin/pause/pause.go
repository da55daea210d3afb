// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pause implements "kubectl cinder pause" and "kubectl cinder resume".
package pause

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// NewCommand returns the command "kubectl cinder pause".
func NewCommand(env *cli.Env) *cobra.Command {
	reason, o := "", &options{env: env}
	cmd := &cobra.Command{
		Use:   "pause (NAME | -l SELECTOR)",
		Short: "Stop the operator from changing the objects of a Cinder",
		Long: `Pause a Cinder. The operator still reports its status, but does not change its objects.
A deletion waits until you resume the Cinder.

The command ends when the operator confirms the pause. Wait for that before you change
objects by hand.

With -l, it pauses all Cinders with these labels. If that fails for some, it pauses the
others, and exits with 1.`,
		Example: `  kubectl cinder pause cinder -n openstack --reason "storage is moved"

  # All Cinders of the hub with a label
  kubectl cinder pause -A -l region=west`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: env.CompleteCinders,
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			cinders, err := o.find(ctx, args)
			if err != nil {
				return err
			}
			annotations := map[string]string{v1alpha1.AnnotationPaused: "true"}
			if reason != "" {
				annotations[v1alpha1.AnnotationPausedReason] = reason
			}
			// Ready may still report the previous pause. The last wait would mistake it for the new pause.
			cinders = o.await(ctx, cinders, false, "not paused yet: ", func(c *v1alpha1.Cinder) bool { return !c.Paused() && inspect.PauseConfirmed(c) })
			cinders = o.annotate(ctx, cinders, annotations)
			for _, c := range o.await(ctx, cinders, true, "", func(*v1alpha1.Cinder) bool { return true }) {
				fmt.Fprintf(env.Out, "Cinder %s is paused. To resume it: kubectl cinder resume %s -n %s\n", client.ObjectKeyFromObject(c), c.Name, c.Namespace)
			}
			return errors.Join(o.failed...)
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "Reason for the pause, shown in the status of the Cinder")
	o.addFlags(cmd.Flags(), "confirms the pause")
	return cmd
}

// NewResumeCommand returns the command "kubectl cinder resume".
func NewResumeCommand(env *cli.Env) *cobra.Command {
	o := &options{env: env}
	cmd := &cobra.Command{
		Use:   "resume (NAME | -l SELECTOR)",
		Short: "Resume the reconciliation of a paused Cinder",
		Long: `Resume a paused Cinder. The command ends when the operator reconciles it again. The condition
Ready then has another reason than Paused. It also removes spec.suspend.

With -l, it resumes all Cinders with these labels, whoever has paused them. If that fails
for some, it resumes the others, and exits with 1.`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: env.CompleteCinders,
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			cinders, err := o.find(ctx, args)
			if err != nil {
				return err
			}
			cinders = o.annotate(ctx, o.removeSuspend(ctx, cinders), map[string]string{v1alpha1.AnnotationPaused: "", v1alpha1.AnnotationPausedReason: ""})
			for _, c := range o.await(ctx, cinders, false, "", inspect.PauseConfirmed) {
				fmt.Fprintf(env.Out, "Cinder %s is resumed\n", client.ObjectKeyFromObject(c))
			}
			return errors.Join(o.failed...)
		},
	}
	o.addFlags(cmd.Flags(), "reconciles the Cinder again")
	return cmd
}

// options holds the flags and the state of one run. Each step returns the Cinders for which it has
// succeeded, and adds an error to failed for the others.
type options struct {
	cli.Waiting
	selection cli.Selection

	env    *cli.Env
	hub    *cli.Cluster
	failed []error
}

func (o *options) addFlags(flags *pflag.FlagSet, until string) {
	o.AddFlags(flags, until)
	o.selection.AddFlags(flags)
}

func (o *options) annotate(ctx context.Context, cinders []*v1alpha1.Cinder, annotations map[string]string) []*v1alpha1.Cinder {
	return slices.DeleteFunc(cinders, func(c *v1alpha1.Cinder) bool {
		err := o.hub.Annotate(ctx, c, annotations)
		if err != nil {
			o.failed = append(o.failed, err)
		}
		return err != nil
	})
}

func (o *options) removeSuspend(ctx context.Context, cinders []*v1alpha1.Cinder) []*v1alpha1.Cinder {
	return slices.DeleteFunc(cinders, func(c *v1alpha1.Cinder) bool {
		if !c.Suspended() {
			return false
		}
		patch := fmt.Appendf(nil, `{"metadata":{"uid":%q},"spec":{"suspend":null}}`, c.UID)
		err := o.hub.Patch(ctx, c, client.RawPatch(types.MergePatchType, patch), cli.FieldOwner)
		if err != nil {
			o.failed = append(o.failed, fmt.Errorf("remove spec.suspend of Cinder %s: %w", client.ObjectKeyFromObject(c), err))
		}
		return err != nil
	})
}

// await waits until the operator confirms the pause, or its end, for the Cinders that need it. They share
// one timeout. Errors begin with prefix.
func (o *options) await(ctx context.Context, cinders []*v1alpha1.Cinder, paused bool, prefix string, needs func(*v1alpha1.Cinder) bool) []*v1alpha1.Cinder {
	pending := slices.DeleteFunc(slices.Clone(cinders), func(c *v1alpha1.Cinder) bool { return !needs(c) })
	if !o.Wait || len(pending) == 0 {
		return cinders
	}
	what := "the operator to resume"
	if paused {
		what = "the operator to stop"
	}
	var lost []*v1alpha1.Cinder
	err := output.NewProgress(o.env.ErrOut).Wait(ctx, o.Timeout, what, func(ctx context.Context) (string, error) {
		waitsFor := ""
		pending = slices.DeleteFunc(pending, func(c *v1alpha1.Cinder) bool {
			missing, err := o.ask(ctx, c, paused)
			if ctx.Err() != nil {
				return false
			}
			if err != nil {
				o.failed, lost = append(o.failed, fmt.Errorf("%s%w", prefix, err)), append(lost, c)
			}
			waitsFor = cmp.Or(waitsFor, missing)
			return missing == ""
		})
		return waitsFor, nil
	})
	if err != nil && len(pending) > 0 {
		var names []string
		for _, c := range pending {
			names = append(names, client.ObjectKeyFromObject(c).String())
		}
		o.failed, lost = append(o.failed, fmt.Errorf("Cinder %s: %s%w", strings.Join(names, ", "), prefix, err)), append(lost, pending...)
	}
	return slices.DeleteFunc(cinders, func(c *v1alpha1.Cinder) bool { return slices.Contains(lost, c) })
}

func (o *options) ask(ctx context.Context, c *v1alpha1.Cinder, paused bool) (string, error) {
	key, now := client.ObjectKeyFromObject(c), &v1alpha1.Cinder{}
	switch err := o.hub.Get(ctx, key, now); {
	case apierrors.IsNotFound(err) && !paused:
		return "", nil // the end of the pause let a deletion finish
	case err != nil:
		return "", fmt.Errorf("get Cinder %s: %w", key, err)
	}
	return unconfirmed(now, paused)
}

// unconfirmed describes the missing confirmation of the operator. The text is empty once the Cinder is
// in the desired state.
func unconfirmed(cinder *v1alpha1.Cinder, paused bool) (string, error) {
	switch {
	case cinder.Paused() != paused:
		return "", fmt.Errorf("another client changed spec.suspend or the annotation %s of Cinder %s in the meantime", v1alpha1.AnnotationPaused, client.ObjectKeyFromObject(cinder))
	case inspect.PauseConfirmed(cinder) == paused:
		return "", nil
	case paused:
		return "the operator has not confirmed the pause" + cli.Unconfirmed, nil
	}
	return "the operator has not confirmed the end of the pause" + cli.Unconfirmed, nil
}

func (o *options) find(ctx context.Context, args []string) (_ []*v1alpha1.Cinder, err error) {
	if o.hub, err = o.env.Hub(); err != nil {
		return nil, err
	}
	return o.selection.Find(ctx, o.env, o.hub, args)
}
