// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"
	"io"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// Text returns the output of "kubectl cinder status NAME" without colours.
func Text(env *cli.Env, s *inspect.Subject) string {
	var out strings.Builder
	show(env, s, &out, output.Painter{})
	return out.String()
}

// show prints the cause, the next command, the tree, and the objects that could not be read.
func show(env *cli.Env, s *inspect.Subject, w io.Writer, paint output.Painter) {
	name := s.Cinder.Namespace + "/" + s.Cinder.Name
	switch cause, problem, guards := s.Cause(), firstProblem(s.Cinder), inspect.MissingGuardsOf(s.Cinder); {
	case cause == nil && problem == nil && len(guards) > 0:
		fmt.Fprintln(w, paint.Paint(output.Warn, fmt.Sprintf("Cinder %s is ready, but has a problem: %s", name, guards[0].Message)))
		fmt.Fprintf(w, "Next: %s\n", paint.Paint(output.Bold, env.Command(guards[0].Next, s.Cinder.TargetClusterName())))
	case cause == nil && problem == nil:
		fmt.Fprintln(w, paint.Paint(output.Good, fmt.Sprintf("Cinder %s is ready.", name)))
	case cause == nil:
		fmt.Fprintln(w, paint.Paint(output.Warn, fmt.Sprintf("Cinder %s is ready, but has a problem: %s", name, problem.Message)))
		if next, on := inspect.NextFor(s.Cinder); next != "" {
			fmt.Fprintf(w, "Next: %s\n", paint.Paint(output.Bold, env.Command(next, on)))
		}
	default:
		fmt.Fprintln(w, paint.Paint(output.Bad, fmt.Sprintf("Cinder %s is not ready: %s", name, cause.Message)))
		fmt.Fprintf(w, "Next: %s\n", paint.Paint(output.Bold, env.Command(cause.Next, cause.On)))
	}
	for _, change := range inspect.Changes(s.Cinder) {
		fmt.Fprintf(w, "Its %s is not applied yet: %s.\n", change.Kind, change.Why(s.Cinder))
	}
	fmt.Fprintln(w)
	tree(env, s).Print(w, paint)
	if len(s.Unseen) > 0 {
		fmt.Fprintf(w, "\nNot shown:\n")
		for _, line := range s.Unseen {
			fmt.Fprintln(w, "  "+line)
		}
	}
}

func tree(env *cli.Env, s *inspect.Subject) *output.Node {
	c := s.Cinder
	root := &output.Node{Text: "Cinder " + c.Name, Style: output.Bold}
	if c.Status.InstalledRelease != "" {
		root.Text += ", release " + c.Status.InstalledRelease
	}
	if c.Status.UpgradePhase != "" {
		root.Text += fmt.Sprintf(", upgrading to %s (%s)", c.Status.TargetRelease, c.Status.UpgradePhase)
	}
	if c.Paused() {
		root.Text += ", paused"
	}
	t := &treeBuilder{env: env, s: s}
	if cause := inspect.CauseOf(c); cause != nil {
		t.cause = cause.Message
	} else if problem := firstProblem(c); problem != nil {
		t.cause = problem.Message
	}
	t.conditions(root)
	t.changes(root)
	t.warnings(root)
	t.satellites(root)
	t.services(root)
	t.volumeTypes(root)
	t.dbBackups(root)
	t.corrections(root)
	if c.Spec.TargetClusterRef == nil {
		t.children(root.Add(output.Plain, "On the hub"))
		return root
	}
	t.children(t.cluster(root))
	return root
}

// treeBuilder builds the tree of one Cinder.
type treeBuilder struct {
	env *cli.Env
	s   *inspect.Subject
	// cause is the message in the first line of the output. The tree refers to it with "see above".
	cause string
}

func (t *treeBuilder) message(message string) string {
	if t.cause == "" || message == "" {
		return message
	}
	if strings.Contains(t.cause, message) {
		return "see above"
	}
	return strings.ReplaceAll(message, t.cause, "see above")
}

// conditions adds one line for each condition that is not True. All True conditions share one line.
// All conditions that wait for an earlier one share another.
func (t *treeBuilder) conditions(parent *output.Node) {
	good, pending := 0, 0
	for _, typ := range append(v1alpha1.CinderSubConditions(), v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ConditionDeletionProtected, v1alpha1.ConditionAPIProtected) {
		c := meta.FindStatusCondition(t.s.Cinder.Status.Conditions, typ)
		switch {
		case c == nil:
		case c.Status == metav1.ConditionUnknown && c.Reason == v1alpha1.ReasonPending:
			pending++
		case c.Status == metav1.ConditionTrue:
			good++
		case typ != v1alpha1.ConditionSecretsReady && causedByStop(c):
			pending++
		default:
			t.condition(parent, c.Type+" is", c)
		}
	}
	good += len(inspect.ReportConditions(t.s.Cinder, metav1.ConditionTrue))
	for _, c := range inspect.ReportConditions(t.s.Cinder, metav1.ConditionFalse) {
		t.condition(parent, c.Type+" is", &c)
	}
	// One missing report makes several conditions Unknown.
	for unknown := inspect.ReportConditions(t.s.Cinder, metav1.ConditionUnknown); len(unknown) > 0; {
		first := unknown[0]
		var types []string
		unknown = slices.DeleteFunc(unknown, func(c metav1.Condition) bool {
			if c.Message == first.Message {
				types = append(types, c.Type)
			}
			return c.Message == first.Message
		})
		switch {
		case first.Reason == v1alpha1.ReasonPending, first.Reason == v1alpha1.ReasonStopped:
			pending += len(types)
		case len(types) == 1:
			t.condition(parent, first.Type+" is", &first)
		default:
			t.condition(parent, strings.Join(types, ", ")+" are", &first)
		}
	}
	if pending > 0 {
		parent.Add(output.Faint, "%s not checked yet", output.Count(pending, "condition"))
	}
	if good > 0 {
		parent.Add(output.Good, "%s True", output.Count(good, "condition"))
	}
}

func causedByStop(c *metav1.Condition) bool {
	return c.Reason == v1alpha1.ReasonStopping || c.Reason == v1alpha1.ReasonStopped
}

func (t *treeBuilder) condition(parent *output.Node, subject string, c *metav1.Condition) {
	parent.Add(output.StyleOf(c.Status), "%s %s for %s (%s): %s", subject, c.Status, t.env.Age(c.LastTransitionTime), c.Reason, t.message(c.Message))
}

// changes adds the changes that wait or are in progress. They are no faults.
func (t *treeBuilder) changes(parent *output.Node) {
	c := t.s.Cinder
	if upToDate := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionUpToDate); upToDate != nil && upToDate.Status == metav1.ConditionFalse {
		held := upToDate.Reason == v1alpha1.ReasonChangeInProgress && inspect.DataCheck(c) != ""
		if !held {
			parent.Add(output.Plain, "%s is False (%s): %s", upToDate.Type, upToDate.Reason, t.message(upToDate.Message))
		}
	}
	for _, change := range inspect.Changes(c) {
		node := parent.Add(output.Plain, "The %s %s is %s old (%s)", change.Kind, change.ID, t.env.Age(change.Since), change.ShownState(c))
		if len(change.Changed) > 0 {
			node.Add(output.Plain, "Changed: %s", strings.Join(change.Changed, ", "))
		}
		if len(change.Restarts) > 0 {
			node.Add(output.Plain, "Restarts: %s", strings.Join(change.Restarts, ", "))
		}
		for _, wait := range change.WaitsFor {
			node.Add(waitStyle(wait), "%s: %s", inspect.WaitName(wait), t.message(wait.Message))
		}
		if change.Deferred() {
			node.Add(output.Plain, "%s: %s", applyNowLabel(change), t.env.Command(change.ApplyNowCommand(c), ""))
		}
		if upgrade := change.Upgrade(c); upgrade != "" && change.Deferred() && !change.OnlyUpgrades() {
			node.Add(output.Plain, "To apply it without the upgrade %s: %s", upgrade, t.env.Command(change.ApplyNowCommand(c)+" --without-upgrade", ""))
		}
		if name := change.MissingRollout(); name != "" {
			node.Add(output.Warn, "To go on without CinderRollout %s: %s", name, t.env.Command(inspect.ForgetCommand(name), ""))
		}
	}
}

func waitStyle(wait v1alpha1.ChangeWait) output.Style {
	failed := wait.Check != nil && wait.Check.Failed
	if failed || wait.Reason == v1alpha1.WaitRolloutStopped {
		return output.Warn
	}
	return output.Plain
}

func applyNowLabel(change inspect.Change) string {
	label := "To apply it at once"
	if len(change.Checks()) > 0 {
		label = "To apply it as soon as its checks pass"
	}
	if change.Lists(v1alpha1.WaitRolloutStopped) {
		label += ", despite the stopped rollout"
	}
	return label
}

// warnings adds one line for the problems that only events describe. A ready Cinder can have them.
func (t *treeBuilder) warnings(parent *output.Node) {
	c := t.s.Cinder
	for _, kill := range c.Status.MemoryKills {
		parent.Add(output.Warn, "%s ran out of memory %s ago: %s", kill.Workload, t.env.Age(kill.Time), t.message(kill.Message))
	}
	var names []string
	for _, w := range c.Status.Warnings {
		if w.Reason == v1alpha1.EventOutOfMemory {
			continue
		}
		if w.Subject != "" {
			w.Reason += " (" + w.Subject + ")"
		}
		names = append(names, w.Reason)
	}
	if len(names) > 0 {
		parent.Add(output.Warn, "Warnings: %s. See: %s", strings.Join(names, ", "), t.env.Command("kubectl describe cinder -n "+c.Namespace+" "+c.Name, ""))
	}
}

// satellites adds the volume backends and the backup backends.
func (t *treeBuilder) satellites(root *output.Node) {
	var ready []string
	add := func(kind string, obj metav1.Object, conditions []metav1.Condition) {
		name, c := kind+" "+obj.GetName(), inspect.ReadyCondition(obj, conditions)
		switch deleted := obj.GetDeletionTimestamp() != nil; {
		case deleted && c.Status == metav1.ConditionTrue:
			root.Add(output.Warn, "%s is terminating", name)
		case deleted:
			root.Add(output.Warn, "%s is terminating: %s", name, t.message(c.Message))
		case c.Status == metav1.ConditionTrue:
			ready = append(ready, name)
		default:
			root.Add(output.StyleOf(c.Status), "%s is not ready for %s: %s", name, t.env.Age(c.LastTransitionTime), t.message(c.Message))
		}
	}
	for i := range t.s.Backends {
		add("CinderBackend", &t.s.Backends[i], t.s.Backends[i].Status.Conditions)
	}
	for i := range t.s.BackupBackends {
		add("CinderBackupBackend", &t.s.BackupBackends[i], t.s.BackupBackends[i].Status.Conditions)
	}
	fold(root, ready, "ready")
}

// fold adds one line for all parts without a problem.
func fold(parent *output.Node, names []string, are string) {
	switch len(names) {
	case 0:
	case 1:
		parent.Add(output.Good, "%s is %s", names[0], are)
	default:
		parent.Add(output.Good, "%s are %s", strings.Join(names, ", "), are)
	}
}

func (t *treeBuilder) cluster(root *output.Node) *output.Node {
	s, name := t.s, t.s.ClusterName()
	if namespace := s.Cinder.TargetNamespace(); namespace != s.Cinder.Namespace {
		name += " (namespace " + namespace + ")"
	}
	switch {
	case s.Unregistered:
		return root.Add(output.Bad, "Target cluster %s is not registered", name)
	case s.Cluster == nil:
		return root.Add(output.Plain, "Target cluster %s", name)
	}
	if ready := inspect.ReadyCondition(s.Cluster, s.Cluster.Status.Conditions); ready.Status != metav1.ConditionTrue {
		return root.Add(output.Bad, "Target cluster %s is not ready: %s", name, ready.Message)
	}
	node := root.Add(output.Good, "Target cluster %s is connected, Kubernetes %s", name, s.Cluster.Status.KubernetesVersion)
	if c := meta.FindStatusCondition(s.Cluster.Status.Conditions, v1alpha1.ConditionPermitted); c != nil && c.Status == metav1.ConditionFalse {
		node.Add(output.Warn, "%s", c.Message)
	}
	return node
}

// children adds the Deployments, the Jobs, and their pods with problems.
func (t *treeBuilder) children(parent *output.Node) {
	s := t.s
	if s.On == nil {
		return
	}
	var ready []string
	for i := range s.Deployments {
		d := &s.Deployments[i]
		lacks := deploymentLacks(d)
		if lacks == "" {
			ready = append(ready, d.Name)
			continue
		}
		t.pods(parent.Add(output.Bad, "Deployment %s %s", d.Name, lacks), d.Spec.Selector)
	}
	fold(parent, prefixed("Deployment ", ready), "ready")
	var done []string
	for i := range s.Jobs {
		job := &s.Jobs[i]
		switch {
		case jobstatus.Succeeded(job):
			done = append(done, job.Name)
		case jobstatus.Failed(job):
			t.pods(parent.Add(output.Bad, "Job %s has failed", job.Name), job.Spec.Selector)
		default:
			t.pods(parent.Add(output.Warn, "Job %s has been running for %s", job.Name, t.env.Age(job.CreationTimestamp)), job.Spec.Selector)
		}
	}
	fold(parent, prefixed("Job ", done), "done")
}

func prefixed(kind string, names []string) []string {
	if len(names) == 0 {
		return nil
	}
	if len(names) > 1 {
		kind = strings.TrimSpace(kind) + "s "
	}
	return append([]string{kind + names[0]}, names[1:]...)
}

// deploymentLacks returns the reason why a Deployment is not ready, or an empty string. It does not
// rely on the number of ready pods alone: pods of the previous template may be ready while the new
// pods are not.
func deploymentLacks(d *appsv1.Deployment) string {
	want, s := ptr.Deref(d.Spec.Replicas, 1), d.Status
	var lacks string
	switch {
	case !podstatus.Observed(d):
		return "was changed, and its rollout has not started yet"
	case podstatus.OldPods(d) > 0:
		lacks = fmt.Sprintf("is replacing its pods: %d of %d new, %d old", s.UpdatedReplicas, want, podstatus.OldPods(d))
	case !podstatus.Available(d):
		lacks = fmt.Sprintf("has %d of %d pods ready", s.AvailableReplicas, want)
	default:
		return ""
	}
	for _, c := range s.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			lacks += ": " + c.Message
		}
	}
	return lacks
}

// pods adds the pods with problems. A nil selector matches no pod.
func (t *treeBuilder) pods(node *output.Node, selector *metav1.LabelSelector) {
	for _, pod := range t.s.TroubledBy(selector) {
		node.Add(output.Bad, "Pod %s, %s old: %s", pod.Name, t.env.Age(pod.CreationTimestamp), t.s.PodTrouble(&pod))
	}
}
