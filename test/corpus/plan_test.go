// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apiserver/pkg/util/compatibility"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/preview"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// warningList collects the warnings of the responses to one client.
type warningList struct{ texts []string }

func (w *warningList) HandleWarningHeaderWithContext(_ context.Context, _ int, _, text string) {
	w.texts = append(w.texts, text)
}

// verdict is what the hub and the plan must agree on.
type verdict struct {
	Refusals, Warnings []string
	// EmptyKey says that the plan has a refusal that only server-side apply gets.
	EmptyKey bool
}

// comparable leaves out the warnings that a header cannot carry: those with a line break, and those after the first 4096
// characters. Without sameWords, it keeps only the refused fields.
func (v verdict) comparable(sameWords bool) verdict {
	const fitIntoHeaders = 10
	v.Warnings = slices.DeleteFunc(v.Warnings, func(text string) bool { return strings.ContainsAny(text, "\r\n") })
	if v.Warnings = v.Warnings[:min(len(v.Warnings), fitIntoHeaders)]; len(v.Warnings) == 0 {
		v.Warnings = nil
	}
	if !sameWords {
		v.Refusals = slices.Clone(v.Refusals)
		for i, text := range v.Refusals {
			v.Refusals[i], _, _ = strings.Cut(text, ": ")
		}
	}
	return v
}

// Each manifest goes to the API server with the webhooks, and into a plan. Both must have the same words, if the server has
// the version of the libraries. The plan must also refuse what server-side apply refuses.
func TestPlan_EqualsTheAnswerOfTheHub(t *testing.T) {
	requests := slices.Concat(Rejections(t, schemaCorpora), Rejections(t, webhookCorpora), Corrections(t, schemaCorpora))
	for _, m := range Load(t, "compatible/*.yaml") {
		requests = append(requests, Request{Manifest: m, Verb: Create})
	}
	requests = slices.DeleteFunc(requests, func(r Request) bool { return r.Verb == UpdateStatus || r.Kind() == "targetcluster" })
	byBefore := map[string][]Request{}
	for _, r := range requests {
		file := ""
		if r.Before != nil {
			file = r.Before.File
		}
		byBefore[file] = append(byBefore[file], r)
	}

	warnings, cfg := &warningList{}, rest.CopyConfig(hub.Config)
	cfg.WarningHandlerWithContext = warnings
	c, err := client.New(cfg, client.Options{Scheme: harness.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	server, err := discovery.NewDiscoveryClientForConfigOrDie(cfg).ServerVersion()
	if err != nil {
		t.Fatal(err)
	}
	sameWords := server.Minor == strconv.Itoa(int(compatibility.DefaultBuildEffectiveVersion().BinaryVersion().Minor()))
	in := preview.Input{Hub: &preview.Hub{}, ClustersNamespace: newNamespace(t, withWebhooks)}
	var classes schedulingv1.PriorityClassList
	if err := c.List(t.Context(), &classes); err != nil {
		t.Fatal(err)
	}
	for _, class := range classes.Items {
		in.Hub.PriorityClasses = append(in.Hub.PriorityClasses, class.Name)
	}
	namespace, refused, warned := in.ClustersNamespace, 0, 0
	for _, group := range byBefore {
		stored := &unstructured.Unstructured{}
		in.Before = nil
		if before := group[0].Before; before != nil {
			if stored, err = apply(t, hub.Client, before.in(namespace)); err != nil {
				t.Fatal(err)
			}
			in.Before = append(in.Before, stored)
		}
		for _, r := range group {
			t.Run(r.Name(), func(t *testing.T) {
				warnings.texts = nil
				err := r.send(t, client.NewDryRunClient(client.WithFieldValidation(c, metav1.FieldValidationStrict)), namespace, stored.GetResourceVersion())
				want := answerOf(t, err, warnings.texts, r.in(namespace))
				in.After = []*unstructured.Unstructured{asRead(t, r.in(namespace))}
				got := planned(t, in)
				if diff := cmp.Diff(want.comparable(sameWords), got.comparable(sameWords)); diff != "" && !got.EmptyKey {
					t.Errorf("-hub +plan:\n%s", diff)
				}
				// The plan has the worse of the two answers. Server-side apply has its own words for a wrong type.
				_, errApply := apply(t, client.NewDryRunClient(c), r.in(namespace))
				if anyRefuses := err != nil || errApply != nil; anyRefuses != (len(got.Refusals) > 0) {
					t.Errorf("server-side apply returns %v, and the plan %q", errApply, got.Refusals)
				}
				refused, warned = refused+min(len(want.Refusals), 1), warned+min(len(want.Warnings), 1)
			})
		}
		if in.Before != nil {
			if err := hub.Client.Delete(t.Context(), stored); err != nil {
				t.Fatal(err)
			}
		}
	}
	t.Logf("%d requests, %d refused, %d with warnings; the words are compared: %t", len(requests), refused, warned, sameWords)
	if refused == 0 || refused == len(requests) || warned == 0 {
		t.Error("the requests do not cover refusals, warnings and valid objects")
	}
}

// asRead gives the numbers of a manifest the types that the plugin reads.
func asRead(t *testing.T, u *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	text, err := json.Marshal(u.Object)
	u.Object = nil
	if err := errors.Join(err, json.Unmarshal(text, &u.Object)); err != nil {
		t.Fatal(err)
	}
	return u
}

func answerOf(t *testing.T, err error, warnings []string, obj client.Object) (v verdict) {
	t.Helper()
	for _, text := range warnings {
		v.Warnings = append(v.Warnings, strings.TrimPrefix(text, fmt.Sprintf("%s %s: ", obj.GetObjectKind().GroupVersionKind().Kind, client.ObjectKeyFromObject(obj))))
	}
	if err == nil {
		return v
	}
	status, ok := errors.AsType[*apierrors.StatusError](err)
	if !apierrors.IsInvalid(err) || !ok {
		t.Fatalf("the response has no violations: %v", err)
	}
	_, causes := violations(status.ErrStatus)
	for _, cause := range causes {
		v.Refusals = append(v.Refusals, strings.TrimPrefix(cause.Field, "<nil>")+": "+cause.Message)
	}
	slices.Sort(v.Refusals)
	return v
}

func planned(t *testing.T, in preview.Input) (v verdict) {
	t.Helper()
	plan, err := preview.Of(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range plan.Entries {
		for _, f := range e.Refusals {
			v.Refusals = append(v.Refusals, f.Field+": "+f.Message)
			v.EmptyKey = v.EmptyKey || f.Reason == preview.EmptyKey
		}
		for _, f := range e.Warnings {
			if f.Reason == "" {
				v.Warnings = append(v.Warnings, f.Message)
			}
		}
	}
	slices.Sort(v.Refusals)
	return v
}
