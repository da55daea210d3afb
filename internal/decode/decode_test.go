// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package decode

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

type sample struct {
	corev1.ResourceRequirements `json:",inline"`

	Name    string               `json:"name"`
	Size    *resource.Quantity   `json:"size"`
	Count   int32                `json:"count"`
	Ports   []intstr.IntOrString `json:"ports"`
	Since   metav1.Time          `json:"since"`
	Record  []byte               `json:"record"`
	Options map[string]string    `json:"options"`
}

// A costly quantity that reached the parser would outlast the test.
func TestJSON_NamesTheFieldAndKeepsTheRest(t *testing.T) {
	for name, c := range map[string]struct{ members, want string }{
		"a fraction as exponent":     {`"limits":{"memory":"1e1.5"}`, `limits[memory]: Invalid value: "1e1.5": must be a quantity`},
		"a tiny quantity":            {`"size":"1e-999999999"`, "size: "},
		"a huge quantity":            {`"size":"1E+0999999999"`, "size: "},
		"an exponent beyond 32 bits": {`"size":"1e4294967297"`, "size: "},
		"a quantity without quotes":  {`"size":1e-999999999`, "size: "},
		"a quantity between spaces":  {"\"size\":\"\u00a01e-999999999 \"", "size: "},
		"a million digits":           {`"size":"1` + strings.Repeat("0", 1<<20) + `Ki"`, `000...": must be a quantity`},
		"an integer beyond 32 bits":  {`"count":2147483648`, `count: Invalid value: "2147483648": must be a 32-bit integer`},
		"an item of a list":          {`"ports":[1,2147483648]`, "ports[1]: "},
		"a time in lower case":       {`"since":"2026-01-01t00:00:00z"`, "since: "},
		"bytes":                      {`"record":"a"`, "record: "},
		"an option is not quoted":    {`"options":{"password":1234}`, "options[password]: Invalid value: must be a string"},
		"no list":                    {`"ports":{}`, "ports: Invalid value: must be a list"},
		"no object":                  {`"limits":[]`, "limits: Invalid value: must be an object"},

		"usual quantities":         {members: `"limits":{"a":"1e1002","b":"1Ei","c":"1e-0009","d":5}`},
		"a string like a quantity": {members: `"options":{"id":"1e999999999"},"ports":null,"limits":null`},
		"an overwritten key":       {members: `"size":"1e-999999999","size":"1"`},
		"a name in another case":   {members: `"Size":"1e-999999999"`},
	} {
		t.Run(name, func(t *testing.T) {
			var got sample
			err := JSON([]byte(`{`+c.members+`,"name":"kept"}`), &got)
			if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
				t.Errorf("got the error %v, want %q", err, c.want)
			}
			if got.Name != "kept" {
				t.Errorf("the other field is %q", got.Name)
			}
		})
	}
}

func TestJSON_RefusesWhatIsNoObject(t *testing.T) {
	for _, data := range []string{"", "{", "[]", `"1e999999999"`} {
		if JSON([]byte(data), &sample{}) == nil {
			t.Errorf("%q was decoded", data)
		}
	}
}
