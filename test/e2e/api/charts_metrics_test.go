// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Prometheus uses the ServiceMonitor of the chart: it verifies the certificate of the operator and
// sends the token of a ServiceAccount.
func (l chartLab) testMetrics(t *testing.T) {
	l.install(t)
	l.Run(t, "crds", harness.HubName, "prometheus-operator")
	for _, webhooks := range []bool{true, false} {
		t.Run(fmt.Sprintf("webhooks.enabled=%t", webhooks), func(t *testing.T) {
			// Each operator makes its own certificate.
			l.Hub.Delete(t, &corev1.Secret{Namespace: harness.SystemNamespace, Name: harness.WebhookSecret})
			helm(t, l.Hub, "upgrade", release, l.Chart("cinder-operator"), "--reset-values", "--wait", "--timeout", "2m",
				"--set", fmt.Sprintf("metrics.serviceMonitor.enabled=true,webhooks.enabled=%t", webhooks))
			args := append(l.flags(t, harness.SystemNamespace, release), "--metrics-secure", "--webhook-namespace", harness.SystemNamespace)
			run := l.StartOperator
			if webhooks {
				run = l.StartBehindService
			}
			begin := l.Hub.Mark(t)
			prometheus := l.StartPrometheusWith(t, run(t, args...), l.scrapeAccess(t))
			if found := prometheus.Ask(t, "cinder_operator_build_info"); len(found) != 1 {
				t.Errorf("Prometheus has the series %v", found)
			}
			expectNothingForbidden(t, begin)
			used := begin.Rights(t)
			for _, right := range []string{"authentication.k8s.io/tokenreviews create", "authorization.k8s.io/subjectaccessreviews create"} {
				if !used[right] {
					t.Errorf("the operator does not use the permission %s", right)
				}
			}
		})
	}
}

// scrapeAccess returns the certificate and the token that the ServiceMonitor of the chart names.
func (l chartLab) scrapeAccess(t *testing.T) harness.Access {
	t.Helper()
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(schema.GroupVersionKind{Group: "monitoring.coreos.com", Version: "v1", Kind: "ServiceMonitor"})
	l.Hub.Get(t, client.ObjectKey{Namespace: harness.SystemNamespace, Name: release}, monitor)
	endpoints, _, _ := unstructured.NestedSlice(monitor.Object, "spec", "endpoints")
	endpoint, _ := endpoints[0].(map[string]any)
	serverName, _, _ := unstructured.NestedString(endpoint, "tlsConfig", "serverName")
	return harness.Access{
		ServerName: serverName,
		CA:         l.secretValue(t, endpoint, "tlsConfig", "ca", "secret"),
		Token:      l.secretValue(t, endpoint, "authorization", "credentials"),
	}
}

// secretValue waits for the value of a SecretKeySelector in obj.
func (l chartLab) secretValue(t *testing.T, obj map[string]any, path ...string) []byte {
	t.Helper()
	selector, _, _ := unstructured.NestedStringMap(obj, path...)
	var value []byte
	harness.Eventually(t, harness.ReadyTimeout, fmt.Sprintf("Secret %s has the key %s", selector["name"], selector["key"]), func(ctx context.Context) error {
		secret := &corev1.Secret{}
		if err := l.Hub.Client.Get(ctx, client.ObjectKey{Namespace: harness.SystemNamespace, Name: selector["name"]}, secret); err != nil {
			return err
		}
		if value = secret.Data[selector["key"]]; len(value) == 0 {
			return fmt.Errorf("the Secret has %d keys", len(secret.Data))
		}
		return nil
	})
	return value
}
