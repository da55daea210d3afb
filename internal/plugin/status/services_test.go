// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestStatus_ShowsServicesAndCapacityOfReadyCinders(t *testing.T) {
	backend := func(name string, state v1alpha1.ServiceState, full *int32) v1alpha1.ServiceStatus {
		s := v1alpha1.ServiceStatus{Type: v1alpha1.ServiceVolume, Backend: name, State: state}
		if full != nil {
			s.Capacity = &v1alpha1.CapacityStatus{Size: new(resource.MustParse("2Ti")), FullPercent: full}
		}
		return s
	}
	cinder := func(name string, conditions []metav1.Condition, services ...v1alpha1.ServiceStatus) v1alpha1.Cinder {
		return v1alpha1.Cinder{Namespace: "openstack", Name: name, Status: v1alpha1.CinderStatus{
			Conditions: append(conditions, metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}), Services: services,
		}}
	}
	var unknown []metav1.Condition
	for _, typ := range []string{v1alpha1.ConditionServicesUp, v1alpha1.ConditionVolumesHealthy, v1alpha1.ConditionUpgradeable} {
		unknown = append(unknown, metav1.Condition{Type: typ, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonReportUnavailable, Message: "the reporter has no ready pod"})
	}
	noReport := cinder("no-report", unknown, backend("nfs-a", v1alpha1.ServiceRunning, nil))
	sick := cinder("sick", []metav1.Condition{
		{Type: v1alpha1.ConditionVolumesHealthy, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonWorkStuck, Message: "volumes are stuck"},
		{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonServiceDisabled, Message: "nfs-c is disabled"},
		{Type: v1alpha1.ConditionUpgradeable, Status: metav1.ConditionTrue},
	}, v1alpha1.ServiceStatus{Type: v1alpha1.ServiceScheduler, State: v1alpha1.ServiceUp},
		backend("nfs-a", v1alpha1.ServiceFull, new(int32(100))), backend("nfs-b", v1alpha1.ServiceUp, new(int32(40))), backend("nfs-c", v1alpha1.ServiceDisabled, nil))
	empty := cinder("empty", nil, backend("nfs-a", v1alpha1.ServiceUp, new(int32(0))))

	env := cli.New(genericiooptions.NewTestIOStreamsDiscard())
	env.Age = func(metav1.Time) string { return "5m" }
	var out strings.Builder
	cinderTable(env, []v1alpha1.Cinder{empty, noReport, cinder("old-operator", nil), sick}).Print(&out, output.Painter{})
	for _, c := range []*v1alpha1.Cinder{&noReport, &sick} {
		out.WriteString("\n" + Text(env, &inspect.Subject{Cinder: c}) + "\n")
		if err := output.JSON.Write(&out, summarize(c)); err != nil {
			t.Fatal(err)
		}
	}
	rendertest.Golden(t, "services.txt", out.String())
}

func TestText_HasANextStepForAServiceThatDoesNotWork(t *testing.T) {
	c := &v1alpha1.Cinder{Name: "c", Namespace: "n"}
	c.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}, {Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionFalse},
	}
	for state, want := range map[v1alpha1.ServiceState]string{
		v1alpha1.ServiceFull: "Next: kubectl get cinderbackends -n n", v1alpha1.ServiceDown: "Next: kubectl cinder logs c volume-a -n n",
	} {
		c.Status.Services = []v1alpha1.ServiceStatus{{Type: v1alpha1.ServiceVolume, Backend: "a", State: state}}
		if text := Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), &inspect.Subject{Cinder: c}); !strings.Contains(text, want) {
			t.Errorf("the output lacks %q:\n%s", want, text)
		}
	}
}
