// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// NewCommand returns the command "kubectl cinder report".
func NewCommand(env *cli.Env) *cobra.Command {
	file := ""
	cmd := &cobra.Command{
		Use:   "report [NAME]",
		Short: "Write a support bundle for one Cinder",
		Long: `report writes a support bundle (tar.gz) for one Cinder. It contains the custom resources,
the objects that the operator created for them, pods, events, versions, the logs of
Cinder, and the lines of the operator's log that are about this Cinder, its backends or
its cluster. You can omit the name if the namespace has one Cinder.

The archive lists only the keys of Secrets. Their values are removed from all files.
Very short values, numbers and common words such as "cinder" or "admin" look like other
text, so a log may still contain them: do not send a report while you use such a
password. Names of hosts, networks and people are not removed. README.txt in the archive
lists the removed data and the objects that could not be read.

The account of a registration has no permission to read pod logs. To include the logs
of Cinder, pass your own context for the target cluster with --target-context.`,
		Example: `  kubectl cinder report cinder -n openstack --target-context edge-1`,
		Args:    cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			hub, err := env.Hub()
			if err != nil {
				return err
			}
			key, err := which(cmd.Context(), env, hub, args)
			if err != nil {
				return err
			}
			s, err := inspect.Read(cmd.Context(), env, hub, key)
			if err != nil {
				return err
			}
			return save(env, collect(cmd.Context(), env, hub, s), key, file)
		},
	}
	env.AddTargetFlag(cmd.Flags())
	cmd.Flags().StringVarP(&file, "file", "f", "", "File to write (default cinder-report-NAMESPACE-NAME-TIME.tar.gz in this folder)")
	return cmd
}

// which returns the key of the Cinder from the arguments. Without an argument, it returns the only
// Cinder in the namespace.
func which(ctx context.Context, env *cli.Env, hub *cli.Cluster, args []string) (client.ObjectKey, error) {
	namespace, err := env.Namespace()
	if err != nil {
		return client.ObjectKey{}, err
	}
	if len(args) == 1 {
		return client.ObjectKey{Namespace: namespace, Name: args[0]}, nil
	}
	list := &v1alpha1.CinderList{}
	if err := hub.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return client.ObjectKey{}, cli.ReadError("list the Cinders in namespace "+namespace, err)
	}
	var names []string
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	switch len(names) {
	case 0:
		return client.ObjectKey{}, fmt.Errorf("there is no Cinder in namespace %q; \"kubectl cinder status -A\" lists all", namespace)
	case 1:
		return client.ObjectKeyFromObject(&list.Items[0]), nil
	}
	return client.ObjectKey{}, fmt.Errorf("namespace %q has several Cinders; name one of %s", namespace, strings.Join(names, ", "))
}

func save(env *cli.Env, b *bundle, key client.ObjectKey, file string) error {
	now := time.Now().UTC()
	folder := fmt.Sprintf("cinder-report-%s-%s-%s", key.Namespace, key.Name, now.Format("20060102T150405Z"))
	if file == "" {
		file = folder + ".tar.gz"
	}
	env.Filter.Hide(b.secrets, []string{key.Namespace, key.Name, file})
	files, err := b.files()
	if err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600) //nolint:gosec // the user names the file
	if err != nil {
		return err
	}
	defer f.Close()
	if err := write(f, files, folder, now); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	if err := f.Close(); err != nil {
		return fmt.Errorf("write %s: %w", file, err)
	}
	fmt.Fprintf(env.Out, "Wrote %s with %d files. Review it before you share it.\n", file, len(files))
	if len(b.unread) > 0 {
		fmt.Fprintln(env.Out, "\nLeft out, because it could not be read:")
		for _, line := range b.unread {
			fmt.Fprintln(env.Out, "  "+line)
		}
	}
	return nil
}
