// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package stop

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// NewCommand returns the command "kubectl cinder stop".
func NewCommand(env *cli.Env) *cobra.Command {
	o := &options{env: env, stopped: true}
	cmd := &cobra.Command{
		Use:   "stop (NAME | -l SELECTOR)",
		Short: "Stop all services and Jobs of a Cinder",
		Long: `Stop a Cinder, for example to restore its database. The API stops first, and running work
finishes. Attached volumes keep working, but nobody can attach or detach one.

The command sets spec.stopped, and ends when no service and no Job runs. Wait for that
before you change the database. If you interrupt the command, the stop goes on.`,
		Example: "  kubectl cinder stop cinder -n openstack",
	}
	o.addTo(cmd, "has stopped everything", 3*time.Hour)
	return cmd
}

// NewStartCommand returns the command "kubectl cinder start".
func NewStartCommand(env *cli.Env) *cobra.Command {
	o := &options{env: env}
	cmd := &cobra.Command{
		Use:   "start (NAME | -l SELECTOR)",
		Short: "Start a stopped Cinder",
		Long: `Start a stopped Cinder. The operator first reads the schema of the database. If it is empty,
or belongs to another release, no service starts, and the command says what to do.

After a restore, add --accept-database. If the spec has an earlier release, that one then
counts as installed. A later one gets an ordinary upgrade after the start.

With --accept-database=Newer, the schema may be that of the next
release. With --accept-database=Empty, the operator fills an empty database, and Cinder
forgets all its volumes and backups.`,
		Example: `  kubectl cinder start cinder -n openstack

  # After a restore
  kubectl cinder start cinder -n openstack --accept-database`,
	}
	o.addTo(cmd, "reports Ready", 15*time.Minute)
	cmd.Flags().StringVar((*string)(&o.accept), "accept-database", "", "Accept the database for the release in the spec, if its schema is Current, Newer or Empty")
	cmd.Flags().Lookup("accept-database").NoOptDefVal = string(v1alpha1.SchemaCurrent)
	return cmd
}

// options holds the flags of one command.
type options struct {
	cli.Waiting
	selection cli.Selection
	// stopped is the wanted value of spec.stopped.
	stopped bool
	accept  v1alpha1.SchemaState

	env *cli.Env
	hub *cli.Cluster
}

func (o *options) addTo(cmd *cobra.Command, until string, timeout time.Duration) {
	o.Timeout = timeout
	o.AddFlags(cmd.Flags(), until)
	o.selection.AddFlags(cmd.Flags())
	cmd.Args, cmd.ValidArgsFunction = cobra.MaximumNArgs(1), o.env.CompleteCinders
	cmd.RunE = func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) }
}

// run changes all Cinders first, so that they stop or start at the same time.
func (o *options) run(ctx context.Context, args []string) (err error) {
	if o.accept != "" && !o.accept.Acceptable() {
		return fmt.Errorf("--accept-database=%s is invalid: use Current, Newer or Empty. For an older schema, set the release of the backup in the spec", o.accept)
	}
	if o.hub, err = o.env.Hub(); err != nil {
		return err
	}
	cinders, err := o.selection.Find(ctx, o.env, o.hub, args)
	if err != nil {
		return err
	}
	var errs []error
	var waits []*wait
	for _, c := range cinders {
		before := c.DeepCopy()
		if err := o.patch(ctx, c); err != nil {
			errs = append(errs, fmt.Errorf("Cinder %s: %w", client.ObjectKeyFromObject(c), err))
			continue
		}
		waits = append(waits, newWait(o, before, c))
	}
	for _, w := range waits {
		errs = append(errs, w.run(ctx))
	}
	return errors.Join(errs...)
}

// patch sets spec.stopped together with the annotation, so that no service starts without the acceptance.
func (o *options) patch(ctx context.Context, c *v1alpha1.Cinder) error {
	acceptance := c.Status.Stop.Acceptance(o.accept)
	switch {
	case c.Paused():
		return fmt.Errorf("it is paused, so the operator would do nothing; first run: kubectl cinder resume %s -n %s", c.Name, c.Namespace)
	case o.accept != "" && acceptance == "":
		return fmt.Errorf("--accept-database needs a stopped Cinder; first run: kubectl cinder stop %s -n %s", c.Name, c.Namespace)
	}
	// A nil value removes the field.
	var stopped, accepted any
	if o.stopped {
		stopped = true
	}
	if o.accept != "" {
		accepted = acceptance
	}
	patch, err := json.Marshal(map[string]any{
		"metadata": map[string]any{"uid": c.UID, "annotations": map[string]any{v1alpha1.AnnotationAcceptDatabase: accepted}},
		"spec":     map[string]any{"stopped": stopped},
	})
	if err != nil {
		return err
	}
	if err := o.hub.Patch(ctx, c, client.RawPatch(types.MergePatchType, patch), cli.FieldOwner); err != nil {
		return fmt.Errorf("change spec.stopped: %w", err)
	}
	if o.stopped && !c.Stopped() {
		return errors.New("the hub does not know spec.stopped; update the operator and its CustomResourceDefinitions")
	}
	return nil
}
