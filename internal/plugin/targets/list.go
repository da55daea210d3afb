// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

const wide output.Format = "wide"

func newListCommand(env *cli.Env) *cobra.Command {
	var format output.Format
	cmd := &cobra.Command{
		Use:     "list",
		Aliases: []string{"ls"},
		Short:   "List the registered clusters",
		Args:    cli.NoName(cli.ExitFailed, "kubectl cinder clusters check"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			hub, err := env.Hub()
			if err != nil {
				return err
			}
			if err := checkHub(cmd.Context(), hub, env.ClustersNamespace); err != nil {
				return err
			}
			list := &v1alpha1.TargetClusterList{}
			if err := hub.List(cmd.Context(), list, client.InNamespace(env.ClustersNamespace)); err != nil {
				return fmt.Errorf("list TargetClusters on the hub: %w", err)
			}
			ignored, err := env.IgnoredClusters(cmd.Context(), hub, list.Items)
			if err != nil {
				fmt.Fprintln(env.ErrOut, "Warning:", err)
			}
			for _, cluster := range ignored {
				fmt.Fprintln(env.ErrOut, "Warning:", cluster)
			}
			if format == output.JSON || format == output.YAML {
				return format.Write(env.Out, typed(list))
			}
			if len(list.Items) == 0 {
				fmt.Fprintf(env.ErrOut, "No cluster is registered in namespace %s. To register one: kubectl cinder clusters register NAME --target-context CONTEXT --allowed-namespaces NAMESPACE\n", env.ClustersNamespace)
				return nil
			}
			table(env, list.Items, format == wide).Print(env.Out, output.NewPainter(env.Out))
			return nil
		},
	}
	format.AddFlag(cmd.Flags(), wide, output.JSON, output.YAML)
	return cmd
}

// typed sets the kind of the list and of its items, because the client leaves the kind empty. It
// also removes the managed fields.
func typed(list *v1alpha1.TargetClusterList) *v1alpha1.TargetClusterList {
	list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindTargetCluster + "List"))
	for i := range list.Items {
		list.Items[i].SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindTargetCluster))
		list.Items[i].ManagedFields = nil
	}
	return list
}

func table(env *cli.Env, items []v1alpha1.TargetCluster, wide bool) *output.Table {
	t := &output.Table{Header: []string{"NAME", "READY", "REASON", "VERSION", "CINDERS", "ADMITS", "AGE"}}
	if wide {
		t.Header = append(t.Header, "SOURCE", "SERVER", "TARGET-NAMESPACES", "CREDENTIAL")
	}
	for i := range items {
		tc := &items[i]
		ready := cmp.Or(meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionReady), &metav1.Condition{Status: metav1.ConditionUnknown, Reason: "NotReported"})
		status := output.Cell{Text: string(ready.Status), Style: output.StyleOf(ready.Status)}
		row := []any{tc.Name, status, ready.Reason, tc.Status.KubernetesVersion, tc.Status.Cinders, cmp.Or(tc.Status.Admits, "-"), env.Age(tc.CreationTimestamp)}
		if wide {
			row = append(row, tc.Status.Source, tc.Status.Server, listOr(tc.Status.Namespaces, "*"), credentialSummary(tc.Status.Credential))
		}
		t.Add(row...)
	}
	return t
}

// permissionList returns the missing permissions as text, with one line for each resource.
func permissionList(missing []v1alpha1.MissingPermission) string {
	type where struct{ group, resource, namespace string }
	var order []where
	verbs := map[where][]string{}
	for _, p := range missing {
		w := where{p.Group, p.Resource, p.Namespace}
		if verbs[w] == nil {
			order = append(order, w)
		}
		verbs[w] = append(verbs[w], p.Verb)
	}
	var lines []string
	for _, w := range order {
		line := "  " + strings.Join(verbs[w], ", ") + " " + w.resource
		if w.group != "" {
			line += "." + w.group
		}
		if w.namespace != "" {
			line += " in namespace " + w.namespace
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
