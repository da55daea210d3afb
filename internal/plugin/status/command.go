// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"errors"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

type options struct {
	allNamespaces bool
	wait, watch   bool
	timeout       time.Duration
}

// NewCommand returns the command "kubectl cinder status".
func NewCommand(env *cli.Env) *cobra.Command {
	o := options{}
	cmd := &cobra.Command{
		Use:   "status [NAME]",
		Short: "List Cinders, or show one Cinder with its objects",
		Long: `Without a name, status lists the Cinders of a namespace and the target clusters that
are not ready. Cinders that are not ready come first.

With a name, it shows one Cinder and its objects on the hub and on the target cluster
as a tree. The first lines say why the Cinder is not ready, and which command to run
next. Healthy objects share one line.

--wait shows the progress until the Cinder is ready, and --watch until you press
Ctrl-C. On a terminal, each change updates the tree. Otherwise each change prints
one line.

Exit codes: 0, even if a Cinder is not ready; 1 if the hub cannot be read or --timeout
expires.`,
		Example: `  # All Cinders of the hub
  kubectl cinder status -A

  # Why is this one not ready?
  kubectl cinder status cinder -n openstack

  # Wait until it is ready
  kubectl cinder status cinder -n openstack --wait --timeout 10m`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			hub, err := env.Hub()
			if err != nil {
				return err
			}
			namespace, err := env.Namespace()
			if err != nil {
				return err
			}
			if len(args) == 0 {
				if o.wait || o.watch {
					return errors.New("--wait and --watch need the name of a Cinder")
				}
				if o.allNamespaces {
					namespace = ""
				}
				return fleet(cmd.Context(), env, hub, namespace)
			}
			if o.allNamespaces {
				return errors.New("--all-namespaces cannot be used with the name of a Cinder; set its namespace with -n")
			}
			key := client.ObjectKey{Namespace: namespace, Name: args[0]}
			if o.wait || o.watch {
				return follow(cmd.Context(), env, hub, key, o)
			}
			s, err := inspect.Read(cmd.Context(), env, hub, key)
			if err != nil {
				return err
			}
			show(env, s, env.Out, output.NewPainter(env.Out))
			return nil
		},
	}
	flags := cmd.Flags()
	env.AddTargetFlag(flags)
	flags.BoolVarP(&o.allNamespaces, "all-namespaces", "A", false, "Show the Cinders of all namespaces")
	flags.BoolVar(&o.wait, "wait", false, "Show the progress until the Cinder is ready")
	flags.BoolVarP(&o.watch, "watch", "w", false, "Show every change until you press Ctrl-C")
	flags.DurationVar(&o.timeout, "timeout", 0, "How long --wait may take; 0 means no limit")
	return cmd
}
