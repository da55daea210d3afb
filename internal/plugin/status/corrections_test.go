// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestStatus_NamesTheCorrections(t *testing.T) {
	c := &v1alpha1.Cinder{Namespace: "openstack", Name: "cinder", Status: v1alpha1.CinderStatus{
		Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}},
		Corrections: []v1alpha1.CorrectionsStatus{
			{Services: []string{"api", "scheduler"}, Active: []string{"one", "two"}, UntestedVersion: "30.0.0"},
			{Services: []string{"backup"}, Active: []string{"one"}, Missing: []string{"three", "four"}, MissingGuards: []string{"three"}, Disabled: []string{"five"}},
		},
	}}
	var out strings.Builder
	out.WriteString(Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), &inspect.Subject{Cinder: c}) + "\n")
	if err := output.JSON.Write(&out, summarize(c)); err != nil {
		t.Fatal(err)
	}
	c.Spec.Corrections, c.Status.Corrections = &v1alpha1.CorrectionsSpec{Disabled: []string{"restore", "restor", v1alpha1.CorrectionBatchedPurge}}, nil
	out.WriteString("\n" + Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), &inspect.Subject{Cinder: c}))
	rendertest.Golden(t, "corrections.txt", out.String())
}
