// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package orphans

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/owners"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/projection"
)

type deletion struct {
	command
	yes, data bool
	// running are the Cinders, as NAMESPACE/NAME, whose objects are deleted although they still
	// have pods.
	running []string
}

func newDeleteCommand(env *cli.Env) *cobra.Command {
	d := &deletion{env: env}
	cmd := &cobra.Command{
		Use:   "delete CLUSTER",
		Short: "Delete the orphans on one cluster",
		Long: `List the orphans on a cluster, ask for confirmation, and delete them.

The command deletes only objects with the label of this hub. Before each deletion, it checks
again that no Cinder on the hub owns the object. It keeps databases and PersistentVolumeClaims
unless you add --delete-data, which destroys their data.

It also keeps all objects of a Cinder that still has pods, or waits for its successor. On a
rebuilt hub, such a Cinder may not be restored yet, and volumes depend on its services. If you
deleted the Cinder on purpose, name it with --running.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: env.CompleteClusters,
		RunE: func(cmd *cobra.Command, args []string) error {
			return d.run(cmd.Context(), args[0])
		},
	}
	d.addFlags(cmd.Flags())
	cmd.Flags().BoolVar(&d.yes, "yes", false, "Delete without asking for confirmation")
	cmd.Flags().BoolVar(&d.data, "delete-data", false, "Also delete databases and PersistentVolumeClaims, with all their data")
	cli.ListVar(cmd.Flags(), &d.running, "running", "Delete the objects of this Cinder (NAMESPACE/NAME) even if it still has pods. Its volumes become unusable")
	return cmd
}

func (d *deletion) run(ctx context.Context, name string) error {
	if err := d.connect(ctx); err != nil {
		return err
	}
	on, found, err := d.orphansOn(ctx, name)
	if err != nil {
		return err
	}
	if len(found) == 0 {
		fmt.Fprintf(d.env.ErrOut, "No orphans of this hub (%s) on cluster %q\n", d.search.hubID, name)
		return nil
	}
	t := newTable()
	addRows(t, name, found)
	t.Print(d.env.Out, output.NewPainter(d.env.Out))
	withPods, err := deploymentsWithPods(ctx, on, found)
	if err != nil {
		return err
	}
	chosen, warnings := d.choose(found, withPods)
	for _, warning := range warnings {
		fmt.Fprintln(d.env.ErrOut, output.NewPainter(d.env.ErrOut).Paint(output.Bad, "WARNING: "+warning))
	}
	if len(chosen) == 0 {
		return nil
	}
	if !d.yes {
		if err := d.ask(name, len(chosen)); err != nil {
			return err
		}
	}
	lookup, err := d.lookup(ctx, on, name)
	if err != nil {
		return err
	}
	for _, o := range chosen {
		if err := d.delete(ctx, on, lookup, o); err != nil {
			return err
		}
	}
	return nil
}

func ownerOf(o projection.Orphan) string { return o.OwnerNamespace + "/" + o.OwnerName }

// deploymentsWithPods returns the names of the Deployments that have pods, by owner. Pods that are not
// ready count too: their storage may be unreachable for a short time only.
func deploymentsWithPods(ctx context.Context, on *cli.Cluster, found []projection.Orphan) (map[string][]string, error) {
	names := map[string][]string{}
	for _, o := range found {
		if o.GroupVersionKind.Kind != "Deployment" {
			continue
		}
		deployment := &appsv1.Deployment{}
		if err := on.Get(ctx, client.ObjectKey{Namespace: o.Namespace, Name: o.Name}, deployment); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("get %s on %s: %w", o.Ref, on, err)
		}
		if deployment.Status.Replicas > 0 {
			names[ownerOf(o)] = append(names[ownerOf(o)], o.Name)
		}
	}
	return names, nil
}

// choose decides which orphans to delete. It keeps all objects of a Cinder with pods or a successor unless --running
// names it, because volumes may depend on these pods. It keeps data without --delete-data.
func (d *deletion) choose(found []projection.Orphan, withPods map[string][]string) (chosen []projection.Orphan, warnings []string) {
	inUse := func(owner string) bool { return len(withPods[owner]) > 0 && !slices.Contains(d.running, owner) }
	for _, owner := range slices.Sorted(maps.Keys(withPods)) {
		if inUse(owner) {
			warnings = append(warnings, fmt.Sprintf("the former Cinder %s still has pods (Deployments %s), so its objects are kept. If the Cinder was lost, restore it on the hub, with the same cluster and target namespace. If it was deleted on purpose, add --running %s",
				owner, strings.Join(withPods[owner], ", "), owner))
		}
	}
	waits := map[string]bool{}
	for _, o := range found {
		if owner := ownerOf(o); o.Offered && !slices.Contains(d.running, owner) {
			waits[owner] = true
			warnings = append(warnings, fmt.Sprintf("the former Cinder %[1]s has left its objects for a successor, so they are kept. Create that successor, or add --running %[1]s", owner))
		}
	}
	var data, secrets []string
	for _, o := range found {
		switch {
		case inUse(ownerOf(o)), waits[ownerOf(o)]:
			continue
		case isData(o):
			data = append(data, o.Ref.String())
			if !d.data {
				continue
			}
		case o.GroupVersionKind.Kind == "Secret":
			secrets = append(secrets, o.Ref.String())
		}
		chosen = append(chosen, o)
	}
	switch {
	case len(data) == 0:
	case d.data:
		warnings = append(warnings, "these objects are deleted WITH ALL THEIR DATA: "+strings.Join(data, ", "))
	default:
		warnings = append(warnings, "not deleted, because they hold data: "+strings.Join(data, ", ")+". To delete them with their data, add --delete-data")
	}
	if len(secrets) > 0 {
		warnings = append(warnings, "these Secrets may hold credentials that exist nowhere else: "+strings.Join(secrets, ", "))
	}
	return chosen, warnings
}

// ask makes the user confirm the deletion with the name of the cluster. It returns an error if the
// input is not a terminal.
func (d *deletion) ask(name string, count int) error {
	if !output.IsTerminal(d.env.In) {
		return errors.New("nothing is deleted without a confirmation. Run the command on a terminal, or add --yes")
	}
	fmt.Fprintf(d.env.ErrOut, "Delete these %d objects? You cannot undo this. To confirm, type the name of the cluster: ", count)
	answer, err := bufio.NewReader(d.env.In).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("read the answer: %w", err)
	}
	if strings.TrimSpace(answer) != name {
		return errors.New("nothing was deleted")
	}
	return nil
}

// delete deletes one object. It first reads the object and its Cinder again, because both may have
// changed since the list was printed.
func (d *deletion) delete(ctx context.Context, on *cli.Cluster, lookup owners.Lookup, o projection.Orphan) error {
	now := &metav1.PartialObjectMetadata{}
	now.SetGroupVersionKind(o.GroupVersionKind)
	err := on.Get(ctx, client.ObjectKey{Namespace: o.Namespace, Name: o.Name}, now)
	switch {
	case apierrors.IsNotFound(err):
		return nil // the garbage collector deleted it together with its owner
	case err != nil:
		return fmt.Errorf("read %s on %s: %w", o.Ref, on, err)
	case now.UID != o.UID, !labelled(now, o, d.search.hubID):
		fmt.Fprintf(d.env.ErrOut, "%s was not deleted, because it has changed\n", o.Ref)
		return nil
	}
	exists, err := lookup.HasOwner(ctx, o)
	if err != nil {
		return fmt.Errorf("get %s %s/%s on the hub: %w", o.OwnerKind, o.OwnerNamespace, o.OwnerName, err)
	}
	if exists {
		return fmt.Errorf("%s %s/%s exists again on the hub; nothing more is deleted", o.OwnerKind, o.OwnerNamespace, o.OwnerName)
	}
	err = on.Delete(ctx, now, client.PropagationPolicy(metav1.DeletePropagationBackground),
		client.Preconditions{UID: &now.UID, ResourceVersion: &now.ResourceVersion})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete %s on %s: %w", o.Ref, on, err)
	}
	fmt.Fprintf(d.env.Out, "Deleted %s\n", o.Ref)
	return nil
}

// labelled reports whether the labels of an object still name the owner that o has.
func labelled(obj metav1.Object, o projection.Orphan, hubID string) bool {
	have := obj.GetLabels()
	return have[projection.LabelOwnerHub] == hubID && have[projection.LabelOwnerKind] == o.OwnerKind &&
		have[projection.LabelOwnerNamespace] == o.OwnerNamespace && have[projection.LabelOwnerName] == o.OwnerName
}
