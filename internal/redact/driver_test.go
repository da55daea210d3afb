// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"testing"

	"c5c3.io/cinder-operator/internal/storage"
)

func TestInSecret_FindsTheValuesOfADriver(t *testing.T) {
	hide := New(InSecret(map[string][]byte{
		storage.KeySecretOptions:           []byte("[array]\nvendor_pin = un\\$usual\nreplication_device = san_ip:192.0.2.7,san_password:replicated\n"),
		storage.KeyFilePrefix + "pin":      []byte("one-line\n"),
		storage.KeyFilePrefix + "api.json": []byte("{\n\"api_token\": \"in-a-document\"\n}\n"),
		"probe.json":                       []byte(`{"address":{"host":"192.0.2.10","port":443},"folders":{}}` + "\n"),
	}))
	const want = "192.0.2.10 refuses *** *** *** ***"
	if got := hide.Text("192.0.2.10 refuses un$usual replicated one-line in-a-document"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
