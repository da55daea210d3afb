// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestCRDReport(t *testing.T) {
	const crd = "cinderbackupbackends.cinder.openstack.c5c3.io"
	h, err := findHub(account)
	if err != nil {
		t.Fatal(err)
	}
	defer h.disconnect()
	log := &output{}
	r, err := newCRDReport(h.config, prometheus.NewRegistry(), funcr.New(func(_, args string) { _, _ = log.Write([]byte(args + "\n")) }, funcr.Options{}))
	if err != nil {
		t.Fatal(err)
	}
	// awaits waits until the metric has the value.
	awaits := func(want float64) {
		t.Helper()
		err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, 30*time.Second, true, func(context.Context) (bool, error) {
			r.look()
			return testutil.CollectAndCount(r.missing) == 5 && testutil.ToFloat64(r.missing.WithLabelValues(crd)) == want, nil
		})
		if err != nil {
			t.Fatalf("the CRD lacks %v fields, want %v; the log says:\n%s", testutil.ToFloat64(r.missing.WithLabelValues(crd)), want, log)
		}
	}
	awaits(0)
	if log.String() != "" {
		t.Errorf("CRDs of this version are reported:\n%s", log)
	}

	definition := &unstructured.Unstructured{}
	definition.SetAPIVersion("apiextensions.k8s.io/v1")
	definition.SetKind("CustomResourceDefinition")
	// swap replaces the fields below spec in the CRD, and returns the former ones.
	swap := func(change func(map[string]any)) {
		t.Helper()
		if err := admin.Get(t.Context(), client.ObjectKey{Name: crd}, definition); err != nil {
			t.Fatal(err)
		}
		versions, _, _ := unstructured.NestedSlice(definition.Object, "spec", "versions")
		version := versions[0].(map[string]any)
		fields, _, _ := unstructured.NestedMap(version, "schema", "openAPIV3Schema", "properties", "status", "properties")
		change(fields)
		for _, err := range []error{
			unstructured.SetNestedMap(version, fields, "schema", "openAPIV3Schema", "properties", "status", "properties"),
			unstructured.SetNestedSlice(definition.Object, versions, "spec", "versions"),
			admin.Update(t.Context(), definition),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	var reason any
	swap(func(fields map[string]any) { reason = fields["reason"]; delete(fields, "reason") })
	awaits(1)
	r.look()
	if logged := log.String(); strings.Count(logged, "\n") != 1 || !strings.Contains(logged, crd) || !strings.Contains(logged, "helm show crds") || !strings.Contains(logged, "status.reason") {
		t.Errorf("the log says:\n%s\nwant one line with the CRD, the field and the command", logged)
	}
	swap(func(fields map[string]any) { fields["reason"] = reason })
	awaits(0)
}
