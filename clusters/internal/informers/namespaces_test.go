// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

func TestInputs_ForgetContentThatNobodyReads(t *testing.T) {
	now := time.Now()
	contents := map[string]*cachedContent{
		"read":     {obj: &corev1.Secret{}, lastRead: now.Add(-contentTTL / 2)},
		"not read": {obj: &corev1.Secret{}, lastRead: now.Add(-contentTTL - time.Second)},
	}
	c := &Cache{
		opts:       Options{NamespacesInUse: func(context.Context) ([]string, error) { return []string{"openstack"}, nil }},
		namespaces: map[string]*namespaceWatcher{"openstack": {informers: map[schema.GroupVersionKind]*informer{gvkSecret: {contents: contents}}}},
	}
	c.syncNamespaces(t.Context())
	if _, ok := contents["read"]; !ok || len(contents) != 1 {
		t.Errorf("in memory are %v", contents)
	}
}
