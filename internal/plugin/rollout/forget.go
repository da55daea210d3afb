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

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// forget holds the state of "kubectl cinder rollout forget".
type forget struct {
	cli.Waiting
	dryRun bool

	env *cli.Env
	hub *cli.Cluster
	// name is the name of the missing rollout.
	name string
}

func newForgetCommand(env *cli.Env) *cobra.Command {
	f := &forget{env: env}
	cmd := &cobra.Command{
		Use:   "forget NAME",
		Short: "Free the changes that wait for a missing rollout",
		Long: `A change goes on waiting if its rollout is deleted, or stops naming its namespace. forget lists
these changes, and lets all of them begin at the same time, without waves or approvals. They
still wait for their maintenance windows and for running work. To keep the waves, create the
rollout again instead.

The command annotates the Cinders of all namespaces, or only those in the namespace of -n.`,
		Example:           `  kubectl cinder rollout forget production --dry-run`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if f.hub, err = env.Hub(); err != nil {
				return err
			}
			f.name = args[0]
			return f.run(cmd.Context())
		},
	}
	cmd.Flags().BoolVar(&f.dryRun, "dry-run", false, "List the changes, but do not free them")
	f.AddFlags(cmd.Flags(), "has read the annotations")
	return cmd
}

func (f *forget) run(ctx context.Context) error {
	cinders, err := f.list(ctx)
	if err != nil {
		return err
	}
	if len(cinders) == 0 {
		where := ""
		if namespace := f.env.OnlyNamespace(); namespace != "" {
			where = " in namespace " + namespace
		}
		return fmt.Errorf("nothing to forget: no Cinder%s waits for a missing CinderRollout %q\nNext: %s", where, f.name, f.env.Command("kubectl cinder health", ""))
	}
	f.show(cinders)
	if f.dryRun {
		fmt.Fprintln(f.env.Out, "Nothing is freed (dry run).")
		return nil
	}
	var errs []error
	for i := range cinders {
		var ids []string
		for _, change := range f.changes(&cinders[i]) {
			ids = append(ids, change.ID)
		}
		errs = append(errs, f.hub.Annotate(ctx, &cinders[i], map[string]string{v1alpha1.AnnotationForgetRollout: strings.Join(ids, ",")}))
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("%w\nAll other Cinders of the list are freed", err)
	}
	if f.Wait {
		if err := output.NewProgress(f.env.ErrOut).Wait(ctx, f.Timeout, "the operator", f.unconfirmed); err != nil {
			return err
		}
	}
	fmt.Fprintf(f.env.Out, "CinderRollout %s is forgotten.\nNext: %s\n", f.name, f.env.Command("kubectl cinder status -A", ""))
	return nil
}

// changes returns the changes of a Cinder that wait for the rollout.
func (f *forget) changes(c *v1alpha1.Cinder) []inspect.Change {
	return slices.DeleteFunc(inspect.Changes(c), func(change inspect.Change) bool { return f.name == "" || change.MissingRollout() != f.name })
}

// list returns the Cinders that wait for the rollout.
func (f *forget) list(ctx context.Context) ([]v1alpha1.Cinder, error) {
	list := &v1alpha1.CinderList{}
	if err := f.hub.List(ctx, list, client.InNamespace(f.env.OnlyNamespace())); err != nil {
		return nil, cli.ReadError("list the Cinders of the hub", err)
	}
	return slices.DeleteFunc(list.Items, func(c v1alpha1.Cinder) bool { return len(f.changes(&c)) == 0 }), nil
}

func (f *forget) show(cinders []v1alpha1.Cinder) {
	t := &output.Table{Header: []string{"NAMESPACE", "NAME", "CLUSTER", "UPGRADE", "CHANGED", "RESTARTS"}}
	for i := range cinders {
		c := &cinders[i]
		for _, change := range f.changes(c) {
			changed := cmp.Or(strings.Join(change.Changed, ","), string(change.Kind))
			t.Add(c.Namespace, c.Name, cmp.Or(c.TargetClusterName(), "<hub>"), cmp.Or(change.Upgrade(c), "-"), changed, cmp.Or(strings.Join(change.Restarts, ","), "-"))
		}
	}
	fmt.Fprintf(f.env.Out, "These changes wait for the missing CinderRollout %s:\n\n", f.name)
	t.Print(f.env.Out, output.NewPainter(f.env.Out))
	fmt.Fprintln(f.env.Out)
}

// unconfirmed names a Cinder that still waits for the rollout. A Cinder that is paused or unreachable does not
// count: the operator reads its annotation when it is back.
func (f *forget) unconfirmed(ctx context.Context) (string, error) {
	cinders, err := f.list(ctx)
	if err != nil {
		return "", err
	}
	for i := range cinders {
		c := &cinders[i]
		for _, change := range f.changes(c) {
			switch {
			case !slices.Contains(strings.Split(c.Annotations[v1alpha1.AnnotationForgetRollout], ","), change.ID):
				return "", fmt.Errorf("Cinder %s/%s has another %s by now, which still waits. Review it: %s --dry-run", c.Namespace, c.Name, change.Kind, inspect.ForgetCommand(f.name))
			case change.State == v1alpha1.ChangeWaitingForWave:
				return fmt.Sprintf("the operator has not freed Cinder %s/%s%s", c.Namespace, c.Name, cli.Unconfirmed), nil
			}
		}
	}
	return "", nil
}
