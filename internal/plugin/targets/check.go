// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

func newCheckCommand(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "check NAME",
		Short: "Check whether the hub can use a target cluster",
		Long: `Show the status of a target cluster: the connection, the missing permissions of its account,
its optional APIs, and the namespaces whose Cinders may use it. It warns of a credential that
belongs to an administrator or never expires.
Each problem comes with a next step. The exit code is 1 if there is a problem.`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: env.CompleteClusters,
		RunE: func(cmd *cobra.Command, args []string) error {
			hub, err := env.Hub()
			if err != nil {
				return err
			}
			return check(cmd.Context(), env, hub, args[0])
		},
	}
}

func check(ctx context.Context, env *cli.Env, hub *cli.Cluster, name string) error {
	if err := checkHub(ctx, hub, env.ClustersNamespace); err != nil {
		return err
	}
	tc, err := env.TargetCluster(ctx, hub, name)
	if apierrors.IsNotFound(err) {
		return unreported(ctx, env, hub, name)
	}
	if err != nil {
		return err
	}
	cinders, err := cindersOn(ctx, hub, name)
	if err != nil {
		return err
	}
	describe(env, tc, cinders)
	problems := findProblems(tc, cinders)
	painter := output.NewPainter(env.Out)
	for _, w := range slices.Concat(credentialWarnings(tc), permissionWarnings(tc)) {
		w.print(env, painter.Paint(output.Warn, "Warning"), name)
	}
	if len(problems) == 0 {
		fmt.Fprintf(env.Out, "\n%s: the hub can use the cluster\n", painter.Paint(output.Good, "OK"))
		return nil
	}
	for _, p := range problems {
		p.print(env, painter.Paint(output.Bad, "Problem"), name)
	}
	return &cli.ExitError{Code: cli.ExitFailed}
}

// unreported returns an error that explains why the TargetCluster does not exist.
func unreported(ctx context.Context, env *cli.Env, hub *cli.Cluster, name string) error {
	_, err := cli.ReadRegistration(ctx, hub, client.ObjectKey{Namespace: env.ClustersNamespace, Name: name})
	if apierrors.IsNotFound(err) {
		return fmt.Errorf("cluster %q is not registered in namespace %s. %s", name, env.ClustersNamespace, howToRegister(ctx, env, hub, name))
	}
	return fmt.Errorf("cluster %q has the Secret %s/%s, but no TargetCluster. Check that the operator runs with --clusters-namespace=%s, and that the Secret has the label %s=true",
		name, env.ClustersNamespace, name, env.ClustersNamespace, v1alpha1.LabelKubeconfig)
}

// howToRegister returns the next step for a name without a registration. The user may mean a Cluster in another namespace.
func howToRegister(ctx context.Context, env *cli.Env, hub *cli.Cluster, name string) string {
	elsewhere, _ := env.IgnoredClusters(ctx, hub, nil) // only for a hint
	for _, c := range elsewhere {
		if v1alpha1.NamespacedClusterName(c.Namespace, c.Name) == name {
			return c.String()
		}
		if c.Name == name {
			return fmt.Sprintf("A Cluster in another namespace has a name such as %s, and its Cinders need spec.targetClusterRef.namespaced: true. To see all names: kubectl cinder clusters list",
				v1alpha1.NamespacedClusterName(c.Namespace, c.Name))
		}
	}
	return "To see all names: kubectl cinder clusters list. To register it: " + registerAgain("", " --allowed-namespaces NAMESPACE").line(env, name)
}

func describe(env *cli.Env, tc *v1alpha1.TargetCluster, cinders []v1alpha1.Cinder) {
	t := output.Table{}
	t.Add("Cluster:", tc.Name)
	t.Add("Server:", tc.Status.Server)
	t.Add("Kubernetes:", tc.Status.KubernetesVersion)
	for _, owner := range tc.OwnerReferences {
		t.Add("Registered by:", owner.Kind+" "+tc.Namespace+"/"+owner.Name)
	}
	if key := cli.RegistrationKey(tc); key.Namespace != tc.Namespace {
		t.Add("Registered by:", "Cluster "+key.String())
	}
	t.Add("Credential:", credentialSummary(tc.Status.Credential))
	t.Add("Open to:", openTo(&tc.Status))
	t.Add("Limited to:", listOr(tc.Status.Namespaces, "no limit: all namespaces of the cluster"))
	if allowed := tc.Status.AllowedTargetNamespaces; len(allowed) > 0 {
		t.Add("Target namespaces:", strings.Join(allowed, ", "))
	}
	if allowed := tc.Status.HostAccessNamespaces; len(allowed) > 0 {
		t.Add("Host access for:", strings.Join(allowed, ", "))
	}
	t.Add("Used by:", listOr(cinderNames(cinders), "no Cinder"))
	if c := tc.Status.Capabilities; c != nil {
		has, lacks := reported(c)
		t.Add("Optional APIs:", listOr(has, "none"))
		t.Add("Not served:", listOr(lacks, "none"))
	}
	t.Print(env.Out, output.NewPainter(env.Out))
}

func openTo(status *v1alpha1.TargetClusterStatus) string {
	switch status.Admits {
	case "":
		return "no Cinder until the operator accepts the registration"
	case v1alpha1.AdmitsAll:
		return "the Cinders of all namespaces of the hub"
	case v1alpha1.AdmitsNone:
		return "only the Cinders that have children there, because the registration lists no namespaces"
	}
	return "the Cinders of these namespaces of the hub: " + strings.Join(status.AllowedNamespaces, ", ")
}

func cinderNames(cinders []v1alpha1.Cinder) []string {
	var names []string
	for i := range cinders {
		names = append(names, client.ObjectKeyFromObject(&cinders[i]).String())
	}
	return names
}

func findProblems(tc *v1alpha1.TargetCluster, cinders []v1alpha1.Cinder) []problem {
	var out []problem
	for _, kind := range []string{v1alpha1.ConditionAccepted, v1alpha1.ConditionConnected} {
		c := meta.FindStatusCondition(tc.Status.Conditions, kind)
		switch {
		case c == nil:
			return append(out, problem{"the operator has not reported on the cluster", onHub("Check that the operator runs", "kubectl cinder health")})
		case c.Status == metav1.ConditionTrue:
			continue
		}
		out = append(out, problem{fmt.Sprintf("%s: %s", c.Reason, c.Message), stepFor(tc, c.Reason)})
		break // later conditions depend on this one
	}
	if missing := tc.Status.MissingPermissions; lacksRequired(missing) {
		out = append(out, problem{"the registered account lacks these permissions:\n" + permissionList(missing), applyRoles})
	}
	out = append(out, shutOut(tc, cinders)...)
	return append(out, reportedByCinders(cinders, len(out) > 0)...)
}

// reportedByCinders returns the problems with the cluster that only the status of a Cinder shows.
// explained means that a problem of the cluster itself is known. It then accounts for the Cinders
// without a cause.
func reportedByCinders(cinders []v1alpha1.Cinder, explained bool) []problem {
	affected := map[problem][]string{}
	for i := range cinders {
		c := &cinders[i]
		cause, unavailable := inspect.ClusterCause(c)
		create := inspect.CreateNamespace(c.TargetNamespace(), cause)
		var p problem
		switch {
		case cause == v1alpha1.CauseNamespaceMissing:
			p = problem{"the cluster has no namespace " + c.TargetNamespace() + ", which these Cinders need", onTarget("Create it", create)}
		case cause == v1alpha1.CauseNamespaceTerminating:
			p = problem{"the cluster is deleting the namespace " + c.TargetNamespace() + ", which these Cinders need",
				onTarget("Create it again. If the wait times out, the status of the namespace says what blocks its deletion", create)}
		case cause == v1alpha1.CauseAnotherCluster:
			p = problem{"the registration points to a different cluster than before, so the operator changes nothing for these Cinders",
				registerAgain("Register the previous cluster again. If it is lost, set the annotation from the message of Ready on each Cinder instead", "")}
		case unavailable && !explained:
			p = problem{"the operator reports the cluster as unavailable for these Cinders", onHub("Read the message of their condition Ready", "kubectl describe cinders -n "+c.Namespace)}
		default:
			continue
		}
		affected[p] = append(affected[p], client.ObjectKeyFromObject(c).String())
	}
	var out []problem
	for p, names := range affected {
		out = append(out, problem{p.what + ": " + strings.Join(names, ", "), p.next})
	}
	slices.SortFunc(out, func(a, b problem) int { return strings.Compare(a.what, b.what) })
	return out
}

// shutOut returns problems for Cinders that refer to the cluster but may not use it.
func shutOut(tc *v1alpha1.TargetCluster, cinders []v1alpha1.Cinder) []problem {
	status := &tc.Status
	if meta.IsStatusConditionFalse(status.Conditions, v1alpha1.ConditionAccepted) {
		return nil // the status has no lists
	}
	scope := &clusters.Registration{Namespaces: status.Namespaces, AllowedNamespaces: status.AllowedNamespaces, AllowedTargetNamespaces: status.AllowedTargetNamespaces}
	allowed := incompleteList{flag: "allowed-namespaces", entries: status.AllowedNamespaces, what: "these Cinders refer to the cluster, but their namespaces are not allowed to use it"}
	targets := incompleteList{flag: "allowed-target-namespaces", entries: status.AllowedTargetNamespaces, what: "these Cinders are not allowed to use their spec.targetNamespace"}
	served := incompleteList{flag: "namespaces", entries: status.Namespaces, what: "the account has no permissions in the namespaces of these Cinders"}
	key := cli.RegistrationKey(tc)
	var out []problem
	for i := range cinders {
		c := &cinders[i]
		if key.Namespace != tc.Namespace && key.Namespace != c.Namespace {
			out = append(out, problem{fmt.Sprintf("Cinder %s/%s refers to the Cluster of another namespace", c.Namespace, c.Name), step{advice: "Create it in namespace " + key.Namespace + " instead"}})
			continue
		}
		switch {
		case scope.Allows(c.Namespace, status.Admits == v1alpha1.AdmitsNone):
		case admits(scope, c):
			// It is served without a list, and a new list must not exclude it.
			allowed.entries = with(allowed.entries, c.Namespace)
		default:
			allowed.add(c, c.Namespace)
		}
		if !scope.AllowsTarget(c.Namespace, c.TargetNamespace()) {
			targets.add(c, c.Namespace+"="+c.TargetNamespace())
		}
		if !scope.Covers(c.TargetNamespace()) {
			served.add(c, c.TargetNamespace())
		}
	}
	for _, list := range []incompleteList{allowed, targets, served} {
		if len(list.cinders) > 0 {
			out = append(out, problem{list.what + ": " + strings.Join(list.cinders, ", "), list.step(tc)})
		}
	}
	return out
}

// incompleteList is a list of a registration that lacks entries for some Cinders.
type incompleteList struct {
	// flag sets the list. The annotation of a Cluster has the same name.
	flag, what       string
	entries, cinders []string
}

func (l *incompleteList) add(c *v1alpha1.Cinder, entry string) {
	l.cinders = append(l.cinders, client.ObjectKeyFromObject(c).String())
	l.entries = with(l.entries, entry)
}

// step returns the step that writes the whole list.
func (l *incompleteList) step(tc *v1alpha1.TargetCluster) step {
	const advice = "List their namespaces too"
	value := strings.Join(l.entries, ",")
	if tc.Status.Source != v1alpha1.TargetClusterSourceClusterAPI {
		return registerAgain(advice, fmt.Sprintf(" --%s %s", l.flag, cli.Shell(value)))
	}
	key := cli.RegistrationKey(tc)
	return onHub(advice, "kubectl "+cli.Shell("annotate", "--overwrite", "clusters.cluster.x-k8s.io", key.Name, "-n", key.Namespace, v1alpha1.GroupName+"/"+l.flag+"="+value))
}

// with returns the entries of both lists, sorted and without duplicates.
func with(list []string, more ...string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(list, more))))
}
