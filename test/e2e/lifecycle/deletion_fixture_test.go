// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// abandonAfter is the flag --abandon-after of the operator in these tests.
	abandonAfter = 15 * time.Second
	// longerThanAbandonAfter is how long the tests watch a Cinder that must not abandon its
	// children.
	longerThanAbandonAfter = abandonAfter + 2*time.Second
)

// abandonFlags returns flags for an operator that detects an outage within seconds and abandons the
// children of a deleted Cinder after d.
func abandonFlags(d time.Duration) []string {
	return append(harness.QuickProbes(), "--connect-grace=3s", "--abandon-after="+d.String())
}

// deletion is a Cinder to delete. It has a registration and a namespace of its own, so that several
// of them can share an operator.
type deletion struct {
	fixture
	registration *corev1.Secret
	// children are the children of the Cinder before its deletion.
	children []string
	mark     harness.Mark
}

// deployForDeletion waits until the Cinder has all its children. name is the name of the
// registration and of the namespace.
func deployForDeletion(t *testing.T, operator *harness.Operator, name string, edge *harness.Cluster, change ...func(*corev1.Secret)) *deletion {
	t.Helper()
	createNamespace(t, name, edge)
	d := &deletion{mark: edge.Mark(t), registration: lab.Register(t, name, edge, change...)}
	d.fixture = fixture{T: t, edge: edge, operator: operator, cinder: harness.Cinder(name, "cinder", name)}
	d.backend, d.backup = lab.Deploy(t, d.cinder)
	lab.WaitReady(t, 2*harness.ReadyTimeout, d.cinder)
	d.children = d.list()
	if !slices.Contains(d.children, "Deployment/cinder") || !slices.Contains(d.children, "Deployment/cinder-volume-cinder-nfs") {
		t.Fatalf("the children are %v", d.children)
	}
	d.expectNoDeletes()
	return d
}

func (d *deletion) list() []string {
	d.Helper()
	have, err := d.edge.Children(d.Context(), d.cinder)
	if err != nil {
		d.Fatal(err)
	}
	return have
}

// expectNoDeletes checks in the audit log of the target that the operator has deleted nothing.
func (d *deletion) expectNoDeletes() {
	d.Helper()
	for _, r := range d.mark.Writes(d) {
		if strings.HasPrefix(r.Verb, "delete") && r.ObjectRef.Namespace == d.cinder.Namespace {
			d.Errorf("the operator must not delete children: %s %s", r.Verb, r.RequestURI)
		}
	}
}

// expectChildren checks that all children still exist.
func (d *deletion) expectChildren() {
	d.Helper()
	now := d.list()
	for _, child := range d.children {
		if !slices.Contains(now, child) {
			d.Errorf("%s is gone; the remaining children are %v", child, now)
		}
	}
}

// setRegistration changes a value of the registration.
func (d *deletion) setRegistration(key, value string) {
	d.Helper()
	harness.Change(d, lab.Hub, d.registration, func(r *corev1.Secret) { r.Data[key] = []byte(value) })
}

// setKubeconfig replaces the registered kubeconfig and returns the previous one.
func (d *deletion) setKubeconfig(value string) (previous string) {
	d.Helper()
	previous = string(d.registration.Data[v1alpha1.RegistrationKeyKubeconfig])
	d.setRegistration(v1alpha1.RegistrationKeyKubeconfig, value)
	return previous
}

func (d *deletion) deregister() {
	d.Helper()
	lab.Hub.Delete(d, d.registration)
}

func (d *deletion) registerAgain(change ...func(*corev1.Secret)) {
	d.Helper()
	d.registration = lab.Register(d, d.registration.Name, d.edge, change...)
}

// onlyItsNamespace limits a registration to the namespace of the Cinder.
func (d *deletion) onlyItsNamespace(r *corev1.Secret) {
	r.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(d.cinder.Namespace)
}

func (d *deletion) annotate(key, value string) {
	d.Helper()
	patch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, key, value))
	if err := lab.Hub.Client.Patch(d.Context(), d.cinder, patch); err != nil {
		d.Fatal(err)
	}
}

func (d *deletion) deleteCinder() {
	d.Helper()
	lab.Hub.Delete(d, d.cinder.DeepCopy())
}

func unavailable(message string) harness.Want {
	return harness.Want{Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable, Message: message}
}

// waitForUnavailable waits until the Cinder reports its cluster as unavailable.
func (d *deletion) waitForUnavailable(message string) {
	d.Helper()
	lab.WaitFor(d, time.Minute, d.cinder, unavailable(message))
}

// expectWaiting waits until the deleted Cinder reports the reason why it still exists, and the
// annotation that ends the wait. Then it checks for the given time that the Cinder stays. Halfway
// through, it triggers a reconciliation.
func (d *deletion) expectWaiting(message string, during time.Duration) {
	d.Helper()
	lab.WaitFor(d, time.Minute, d.cinder, unavailable(message), unavailable(v1alpha1.AnnotationAbandonChildren+"=true"))
	d.expectFinalizers(message, during/2)
	d.annotate("test.example.org/trigger", time.Now().Format(time.RFC3339Nano))
	d.expectFinalizers(message, during/2)
	d.expectNoDeletes()
}

// expectFinalizers checks that the Cinder keeps its finalizers and reports no other reason.
func (d *deletion) expectFinalizers(message string, during time.Duration) {
	d.Helper()
	harness.Consistently(d, during, "the Cinder keeps its finalizers", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(d.cinder), d.cinder); err != nil {
			return err
		}
		for _, f := range []string{v1alpha1.FinalizerCinder, v1alpha1.FinalizerRemoteChildren} {
			if !slices.Contains(d.cinder.Finalizers, f) {
				return fmt.Errorf("finalizers are %v", d.cinder.Finalizers)
			}
		}
		for _, c := range d.cinder.Status.Conditions {
			if c.Type == v1alpha1.ConditionSecretsReady && (c.Reason != v1alpha1.ReasonTargetClusterUnavailable || !strings.Contains(c.Message, message)) {
				return fmt.Errorf("SecretsReady has %s: %s", c.Reason, c.Message)
			}
		}
		return nil
	})
}

// expectDeletedChildren waits until the Cinder and its children are gone. It also checks that the
// operator has not reported abandoned children.
func (d *deletion) expectDeletedChildren() {
	d.Helper()
	lab.Hub.WaitGone(d, harness.ReadyTimeout, d.cinder)
	d.edge.WaitNoChildren(d, 30*time.Second, d.cinder)
	for _, e := range d.abandonEvents() {
		d.Errorf("the operator abandoned children: %s", e.Note)
	}
	lab.WaitEvent(d, 10*time.Second, d.cinder, "DatabaseFinalized")
}

// expectAbandonedChildren waits until the Cinder is gone. It also checks that all children still
// exist, and that one warning and the log of the operator name them.
func (d *deletion) expectAbandonedChildren(within time.Duration) {
	d.Helper()
	lab.Hub.WaitGone(d, within, d.cinder)
	lab.WaitEvent(d, 10*time.Second, d.cinder, "RemoteChildrenAbandoned")
	events := slices.DeleteFunc(d.abandonEvents(), func(e eventsv1.Event) bool { return e.Type != corev1.EventTypeWarning })
	if len(events) != 1 {
		d.Fatalf("there are %d warnings: %+v", len(events), events)
	}
	for _, part := range []string{
		"namespace " + d.cinder.Namespace, fmt.Sprintf("%q", d.registration.Name),
		"Deployment cinder", "Deployment cinder-volume-cinder-nfs", "Service cinder",
	} {
		if !strings.Contains(events[0].Note, part) {
			d.Errorf("the warning does not name %s: %s", part, events[0].Note)
		}
	}
	line := ""
	for l := range strings.Lines(d.operator.Log(d)) {
		if strings.Contains(l, "children abandoned") && strings.Contains(l, fmt.Sprintf(`"namespace":%q`, d.cinder.Namespace)) {
			line = l
		}
	}
	for _, child := range d.children {
		kind, name, _ := strings.Cut(child, "/")
		if kind == "ConfigMap" || kind == "Secret" && strings.Count(name, "-") > 2 {
			// The log omits the digest at the end of such names.
			name = name[:strings.LastIndex(name, "-")]
		}
		if !strings.Contains(line, name) || !strings.Contains(line, kind) {
			d.Errorf("the log does not name %s: %q", child, line)
		}
	}
	d.expectNoDeletes()
	d.expectChildren()
}

// abandonEvents returns the events about abandoned children of the Cinder. Its backends can have
// such events too.
func (d *deletion) abandonEvents() []eventsv1.Event {
	d.Helper()
	events, err := d.events(d.Context(), "RemoteChildrenAbandoned")
	if err != nil {
		d.Fatal(err)
	}
	return slices.DeleteFunc(events, func(e eventsv1.Event) bool { return e.Regarding.UID != d.cinder.UID })
}

// forbidDeletes makes the target reject all deletions in the namespace of the Cinder. It returns a
// function that allows them again.
func (d *deletion) forbidDeletes(message string) (allow func()) {
	d.Helper()
	name := "forbid-deletes-" + d.cinder.Namespace
	policy := &admissionv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			FailurePolicy: new(admissionv1.Fail),
			MatchConstraints: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: d.cinder.Namespace}},
				ResourceRules: []admissionv1.NamedRuleWithOperations{{
					Operations: []admissionv1.OperationType{admissionv1.Delete},
					APIGroups:  []string{"", "apps", "batch", "policy"}, APIVersions: []string{"*"}, Resources: []string{"*"}}},
			},
			Validations: []admissionv1.Validation{{Expression: "false", Message: message}},
		},
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny}},
	}
	for _, obj := range []client.Object{policy, binding} {
		d.edge.Create(d, obj)
		deleteAtEnd(d.T, d.edge, obj)
	}
	canary := &corev1.ConfigMap{ObjectMeta: d.named("canary")}
	d.edge.Create(d, canary)
	harness.Eventually(d, 30*time.Second, "the target rejects deletions", func(ctx context.Context) error {
		err := d.edge.Client.Delete(ctx, canary, client.DryRunAll)
		if err == nil {
			return errors.New("it accepts them")
		}
		if !strings.Contains(err.Error(), message) {
			return err
		}
		return nil
	})
	return func() {
		d.edge.Delete(d, binding)
		d.edge.Delete(d, policy)
	}
}
