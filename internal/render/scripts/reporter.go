// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts

import (
	"encoding/json"
	"maps"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Reporter renders the ConfigMap with the Python package of the reporter, and returns the digest of the code.
func Reporter(c *v1alpha1.Cinder) (_ *corev1.ConfigMap, digest string) {
	code, digest := reporterCode()
	return &corev1.ConfigMap{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{
			Name: render.ReporterName(c.Name), Namespace: c.Namespace, Labels: render.Labels(c.Name, render.ComponentReporter),
		},
		Data: maps.Clone(code),
	}, digest
}

var reporterCode = sync.OnceValues(func() (map[string]string, string) {
	code := map[string]string{}
	for _, entry := range must(embedded.ReadDir("reporter")) {
		if name := entry.Name(); !strings.HasPrefix(name, "test_") {
			code[name] = string(must(embedded.ReadFile("reporter/" + name)))
		}
	}
	return code, render.Digest(string(must(json.Marshal(code))))
})
