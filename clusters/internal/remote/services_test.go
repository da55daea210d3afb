// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"encoding/json"
	"net/http"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestIsStatus_AcceptsOnlyAnswersOfTheAPIServer(t *testing.T) {
	status := func(code int32) string {
		raw, err := json.Marshal(metav1.Status{
			APIVersion: "v1", Kind: "Status", Status: metav1.StatusFailure, Code: code,
		})
		if err != nil {
			t.Fatal(err)
		}
		return string(raw)
	}
	for _, tt := range []struct {
		name, kind, body string
		code             int
		want             bool
	}{
		{"a Status", "application/json", status(503), 503, true},
		{"a Status that says another code", "application/json", status(500), 503, false},
		{"a page of the Service", "text/html", "<h1>down</h1>", 503, false},
		{"JSON of the Service", "application/json", `{"reasons":["db"]}`, 503, false},
		{"a good answer", "application/json", status(200), 200, false},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := isStatus(tt.code, http.Header{"Content-Type": {tt.kind}}, []byte(tt.body)); got != tt.want {
				t.Errorf("got %t", got)
			}
		})
	}
}
