// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// maxMessage is the maximum length of a message in a table. The tree shows the whole message.
const maxMessage = 100

// fleet prints a table of Cinders, those that are not ready first, and a table of the target
// clusters that are not ready.
func fleet(ctx context.Context, env *cli.Env, hub *cli.Cluster, namespace string, o options) error {
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return fmt.Errorf("--selector is invalid: %w", err)
	}
	cinders := &v1alpha1.CinderList{}
	if err := hub.List(ctx, cinders, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return cli.ReadError("list the Cinders of the hub", err)
	}
	if o.format != "" {
		return o.format.Write(env.Out, summarizeAll(cinders.Items))
	}
	paint := output.NewPainter(env.Out)
	switch {
	case len(cinders.Items) == 0 && o.selector != "":
		fmt.Fprintf(env.ErrOut, "No Cinders match the selector %s.\n", o.selector)
	case len(cinders.Items) == 0 && namespace != "":
		fmt.Fprintf(env.ErrOut, "No Cinders in namespace %s. \"kubectl cinder status -A\" lists all namespaces.\n", namespace)
	case len(cinders.Items) == 0:
		fmt.Fprintln(env.ErrOut, "No Cinders on this hub.")
	}
	cinderTable(env, cinders.Items).Print(env.Out, paint)

	clusters := &v1alpha1.TargetClusterList{}
	if err := hub.List(ctx, clusters, client.InNamespace(env.ClustersNamespace)); err != nil {
		fmt.Fprintf(env.ErrOut, "Target clusters are not shown: %s\n", inspect.Short(err))
		return nil
	}
	if table := clusterTable(env, clusters.Items); len(table.Rows) > 0 {
		if len(cinders.Items) > 0 {
			fmt.Fprintln(env.Out)
		}
		table.Print(env.Out, paint)
	}
	return nil
}

func cinderTable(env *cli.Env, cinders []v1alpha1.Cinder) *output.Table {
	slices.SortStableFunc(cinders, func(a, b v1alpha1.Cinder) int {
		return cmp.Or(cmp.Compare(urgency(&b), urgency(&a)), strings.Compare(a.Namespace+"/"+a.Name, b.Namespace+"/"+b.Name))
	})
	t := &output.Table{Header: []string{"NAMESPACE", "NAME", "READY", "CLUSTER", "RELEASE", "SERVICES", "FULLEST", "AGE"}}
	paused := slices.ContainsFunc(cinders, func(c v1alpha1.Cinder) bool { return c.Paused() })
	if paused {
		t.Header = append(t.Header, "PAUSED")
	}
	backedUp := slices.ContainsFunc(cinders, func(c v1alpha1.Cinder) bool { return c.Spec.DBBackup != nil })
	if backedUp {
		t.Header = append(t.Header, "DB BACKUP")
	}
	changing := slices.ContainsFunc(cinders, func(c v1alpha1.Cinder) bool { return len(inspect.Changes(&c)) > 0 })
	if changing {
		t.Header = append(t.Header, "CHANGE")
	}
	sick := len(cinders) > 0 && urgency(&cinders[0]) > 0
	if sick {
		t.Header = append(t.Header, "NOT READY FOR", "REASON", "MESSAGE")
	}
	for i := range cinders {
		c := &cinders[i]
		ready, why := output.Cell{Text: "Yes", Style: output.Good}, []any{"-", "-", "-"}
		if cause := inspect.CauseOf(c); cause != nil {
			ready, why = output.Cell{Text: "No", Style: output.Bad}, []any{env.Age(cause.Since), cause.Reason, cut(cause.Message)}
		} else if problem := firstProblem(c); problem != nil {
			why = []any{"-", problem.Reason, cut(problem.Message)}
		}
		row := []any{c.Namespace, c.Name, ready, cmp.Or(c.TargetClusterName(), "<hub>"), release(c), servicesCell(c), fullestCell(c), env.Age(c.CreationTimestamp)}
		if paused {
			row = append(row, pauseCell(c))
		}
		if backedUp {
			row = append(row, dbBackupCell(env, c))
		}
		if changing {
			row = append(row, changeCell(c))
		}
		if sick {
			row = append(row, why...)
		}
		t.Add(row...)
	}
	return t
}

func pauseCell(c *v1alpha1.Cinder) output.Cell {
	if c.Paused() {
		return output.Cell{Text: "Yes", Style: output.Warn}
	}
	return output.Cell{Text: "-"}
}

// changeCell returns the states of the changes that are not applied.
func changeCell(c *v1alpha1.Cinder) string {
	var states []string
	for _, change := range inspect.Changes(c) {
		state := change.ShownState(c)
		switch change.Kind {
		case inspect.OperatorUpdate:
			state = "operator:" + state
		case inspect.PreviousChange:
			state = "previous:" + state
		}
		states = append(states, state)
	}
	return cmp.Or(strings.Join(states, ","), "-")
}

// urgency is 2 for a Cinder that is not ready, 1 for a ready one with a problem, and 0 otherwise.
func urgency(c *v1alpha1.Cinder) int {
	switch {
	case !inspect.Ready(c):
		return 2
	case firstProblem(c) != nil:
		return 1
	}
	return 0
}

// release returns the installed release, and during an upgrade also the next one.
func release(c *v1alpha1.Cinder) string {
	if c.Status.TargetRelease != "" {
		return c.Status.InstalledRelease + "->" + c.Status.TargetRelease
	}
	return cmp.Or(c.Status.InstalledRelease, "-")
}

// clusterTable returns a table with the target clusters that are not ready.
func clusterTable(env *cli.Env, clusters []v1alpha1.TargetCluster) *output.Table {
	t := &output.Table{Header: []string{"TARGET CLUSTER", "READY", "CINDERS", "NOT READY FOR", "REASON", "MESSAGE"}}
	for i := range clusters {
		tc := &clusters[i]
		if ready := inspect.ReadyCondition(tc, tc.Status.Conditions); ready.Status != metav1.ConditionTrue {
			t.Add(tc.Name, output.Cell{Text: "No", Style: output.Bad}, tc.Status.Cinders, env.Age(ready.LastTransitionTime), ready.Reason, cut(ready.Message))
		}
	}
	return t
}

func cut(message string) string {
	message = strings.Join(strings.Fields(message), " ")
	if utf8.RuneCountInString(message) <= maxMessage {
		return message
	}
	return string([]rune(message)[:maxMessage-3]) + "..."
}
