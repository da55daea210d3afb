// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"encoding/base64"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// ProductionSecrets creates the Secrets of docs/install/production-checklist.md, and deletes them at the end of
// the test. A Secret that already exists stays as it is.
func (c *Cluster) ProductionSecrets(t *testing.T, namespace string) {
	t.Helper()
	for name, data := range map[string]map[string]string{
		"cinder-database":      {"username": "cinder", "password": "of-the-database"},
		"keystone-admin":       {"username": "admin", "password": "of-the-administrator"},
		"cinder-keystone":      {"password": "of-the-service-user"},
		"cinder-messaging":     {"transport_url": "rabbit://cinder:of-the-broker@rabbitmq.example.org:5671/" + c.Name},
		"locks":                {"backend_url": "etcd3+https://etcd.example.org:2379"},
		"company-ca":           {"ca.crt": string(servertest.CA(t).CertPEM)},
		"ceph-client-cinder-a": {"userKey": base64.StdEncoding.EncodeToString([]byte("a key of cinder-a"))},
		"s3-backups":           {"accessKey": "THE-ACCESS-KEY", "secretKey": "THE-SECRET-KEY"},
	} {
		secret := &corev1.Secret{Namespace: namespace, Name: name, StringData: data}
		err := c.Client.Create(t.Context(), secret)
		if apierrors.IsAlreadyExists(err) {
			continue
		}
		if err != nil {
			t.Fatalf("create Secret %s/%s on %s: %v", namespace, name, c.Name, err)
		}
		t.Cleanup(func() {
			ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
			defer cancel()
			if err := c.Client.Delete(ctx, secret); client.IgnoreNotFound(err) != nil {
				t.Errorf("delete Secret %s/%s on %s: %v", namespace, name, c.Name, err)
			}
		})
	}
}
