// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package servertest

import (
	"encoding/json"
	"fmt"
	"runtime"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/test/testutil/soak"
)

// Repeat joins the texts that of returns for the numbers below n.
func Repeat(n int, of func(i int) string) string {
	parts := make([]string, n)
	for i := range parts {
		parts[i] = of(i)
	}
	return strings.Join(parts, ",")
}

// HostileJSON returns texts that take far more memory than their length, each with about n elements.
func HostileJSON(n int) map[string]string {
	list := func(items string) string {
		return `{"kind":"DeploymentList","apiVersion":"apps/v1","items":[` + items + `]}`
	}
	times := func(what string) string { return what + strings.Repeat(","+what, n-1) }
	containers := func(what string) string {
		return list(`{"spec":{"template":{"spec":{"containers":[` + times(what) + `]}}}}`)
	}
	custom := func(content string) string {
		return `{"kind":"Own","apiVersion":"example.org/v1","spec":` + content + `}`
	}
	return map[string]string{
		"empty items":                 list(times("{}")),
		"items that are numbers":      list(times("0")),
		"items that are null":         list(times("null")),
		"empty containers":            containers("{}"),
		"containers that are numbers": containers("0"),
		"a key that appears twice":    list(`{"metadata":{"finalizers":["a","` + strings.Repeat("x", 200*n) + `"],"finalizers":["a"]}}`),
		"custom numbers":              custom("[" + times("1000") + "]"),
		"custom objects":              custom("[" + times(`{"a":1}`) + "]"),
		"custom nested objects":       custom(strings.Repeat(`{"a":`, 9000) + "0" + strings.Repeat("}", 9000)),
		"custom lists":                custom("[" + times("[0]") + "]"),
		"a large custom object":       custom(`{"x":0,` + Repeat(n, func(i int) string { return fmt.Sprintf(`"%d":0`, i) }) + "}"),
	}
}

// CheckDecodedSize decodes a text of HostileJSON, and passes the result and its memory in bytes to
// accept. Other goroutines may take or free memory meanwhile, so the test fails only if accept
// refuses three measurements. Only "make soak" measures memory.
func CheckDecodedSize(t *testing.T, name, content string, accept func(decoded any, took int64) bool) {
	t.Helper()
	if !soak.Enabled() {
		t.Skip(`this test measures memory; "make soak" runs it`)
	}
	var took int64
	for range 3 {
		before := HeapInUse()
		var decoded any = &appsv1.DeploymentList{}
		if strings.Contains(name, "custom") {
			decoded = &unstructured.Unstructured{}
		}
		_ = json.Unmarshal([]byte(content), decoded) // a decoder keeps what it has read before an error
		took = HeapInUse() - before
		if runtime.KeepAlive(decoded); accept(decoded, took) {
			return
		}
	}
	t.Errorf("%s: the estimate is wrong; %d bytes take %d after decoding", name, len(content), took)
}

// HeapInUse collects the garbage, and returns the bytes that remain on the heap.
func HeapInUse() int64 {
	runtime.GC()
	runtime.GC() // a sync.Pool frees its content at the second collection
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}
