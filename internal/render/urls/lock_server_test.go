// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package urls

import (
	"fmt"
	"strings"
	"testing"
)

func TestParseLockServer(t *testing.T) {
	for text, want := range map[string]string{
		"etcd3+https://etcd":                                      "[2379]",
		"etcd3+http://[2001:db8::1]:80/?api_version=v3":           "[80]",
		"redis://user:s3cret@%:@valkey:6380/0":                    "[6380]",
		"redis://a:26379?sentinel=main&sentinel_fallback=b:26380": "[26379 6379 26380]",
		"rediss://:s3cret@valkey":                                 "must start with",
		"mysql://user:s3cret@db":                                  "must start with",
		"redis://:s3cret/@valkey":                                 "must have the form",
		"redis://:s3cret?@valkey":                                 "must have the form",
		"etcd3+https://a:2379,b:2379":                             "with one host",
		"etcd3+https://root:s3cret@etcd":                          "sends no password",
		"redis://valkey/3":                                        "?db=NUMBER",
		"redis://valkey:65536":                                    "between 1 and 65535",
	} {
		server, err := ParseLockServer(text)
		if got := fmt.Sprint(server.Ports, server.Address, err); !strings.Contains(got, want) || strings.Contains(got, "s3cret") {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
