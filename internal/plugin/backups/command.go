// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

type options struct {
	allNamespaces bool
	selector      string
	format        output.Format
}

// NewCommand returns the command "kubectl cinder backups".
func NewCommand(env *cli.Env) *cobra.Command {
	o := options{}
	cmd := &cobra.Command{
		Use:   "backups",
		Short: "List the last proven restore of each backup target, and the last dump of each database",
		Long: `List each backup target of each Cinder. LAST RESTORE is the age of the last test that
restored the right bytes, and TEST is the result of the newest test. The tests need
spec.volumeTest. LAST DUMP is the age of the last successful run of the CronJob of
spec.dbBackup. DIGEST is that of the image that the API runs.

-o json and -o yaml have the exact times and the whole digest.

Exit codes: 0, even if a test has failed; 1 if the hub cannot be read.`,
		Example: `  kubectl cinder backups -A

  # For an audit
  kubectl cinder backups -A -o json`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return o.run(cmd.Context(), env) },
	}
	flags := cmd.Flags()
	flags.BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "Show the Cinders of all namespaces")
	flags.StringVarP(&o.selector, "selector", "l", "", "List only the Cinders with these labels, such as region=west")
	o.format.AddFlag(flags, output.JSON, output.YAML)
	return cmd
}

func (o options) run(ctx context.Context, env *cli.Env) error {
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return fmt.Errorf("--selector is invalid: %w", err)
	}
	hub, err := env.Hub()
	if err != nil {
		return err
	}
	namespace, err := env.Namespace()
	if err != nil {
		return err
	}
	if o.allNamespaces {
		namespace = ""
	}
	cinders, targets := &v1alpha1.CinderList{}, &v1alpha1.CinderBackupBackendList{}
	if err := hub.List(ctx, cinders, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return cli.ReadError("list the Cinders of the hub", err)
	}
	// The status of a Cinder does not name the targets that nobody tests.
	if err := hub.List(ctx, targets, client.InNamespace(namespace)); err != nil {
		return cli.ReadError("list the CinderBackupBackends of the hub", err)
	}
	all := summarize(cinders.Items, targets.Items)
	switch {
	case o.format != "":
		return o.format.Write(env.Out, all)
	case len(all.Cinders) > 0:
		all.print(env)
	case o.selector != "":
		fmt.Fprintf(env.ErrOut, "No Cinders match the selector %s.\n", o.selector)
	case namespace != "":
		fmt.Fprintf(env.ErrOut, "No Cinders in namespace %s. \"kubectl cinder backups -A\" lists all namespaces.\n", namespace)
	default:
		fmt.Fprintln(env.ErrOut, "No Cinders on this hub.")
	}
	return nil
}
