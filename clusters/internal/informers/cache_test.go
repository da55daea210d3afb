// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestUseIndex_OnlyForOneValueOfTheIndexedLabel(t *testing.T) {
	for name, tt := range map[string]struct {
		opts []client.ListOption
		want string
	}{
		"one owner":     {[]client.ListOption{client.MatchingLabels{"owner": "x", "kind": "Cinder"}}, "owner=x"},
		"another label": {[]client.ListOption{client.MatchingLabels{"kind": "Cinder"}}, ""},
		"every owner":   {[]client.ListOption{client.HasLabels{"owner"}}, ""},
		"no label":      {nil, ""},
	} {
		var o client.ListOptions
		o.ApplyOptions(useIndex("owner", tt.opts))
		got := ""
		if o.FieldSelector != nil {
			got = o.FieldSelector.String()
		}
		if got != tt.want {
			t.Errorf("%s: the field selector is %q, want %q", name, got, tt.want)
		}
	}
}
