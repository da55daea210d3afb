// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"encoding/json"
	"errors"
	"fmt"

	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

func estimate(t *testing.T, content string) int64 {
	t.Helper()
	_, largest, err := (&jsonSizer{}).add([]byte(content))
	if err != nil {
		t.Fatal(err)
	}
	return largest
}

// honest returns a list of ordinary Deployments.
func honest(n int) *appsv1.DeploymentList {
	list := &appsv1.DeploymentList{ResourceVersion: "1"}
	written := metav1.Now()
	fields := map[string]any{}
	for i := range 40 {
		fields[fmt.Sprintf("f:field-%d", i)] = map[string]any{".": map[string]any{}, "f:value": map[string]any{}}
	}
	raw, _ := json.Marshal(map[string]any{"f:metadata": fields})
	labels := map[string]string{}
	for i := range 8 {
		labels[fmt.Sprintf("app.kubernetes.io/label-%d", i)] = "cinder-api"
	}
	container := corev1.Container{
		Image: "registry.example.org/openstack/cinder:2026.1", Command: []string{"/bin/sh", "-c", "exec cinder-api"},
		Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": resource.MustParse("100m"), "memory": resource.MustParse("1Gi")}},
		Ports:     []corev1.ContainerPort{{Name: "api", ContainerPort: 8776}, {Name: "metrics", ContainerPort: 9090}},
	}
	pod := corev1.PodSpec{ServiceAccountName: "cinder", Tolerations: []corev1.Toleration{{Key: "a", Operator: corev1.TolerationOpExists}}}
	for i := range 10 {
		name := fmt.Sprintf("volume-%d", i)
		container.Env = append(container.Env, corev1.EnvVar{Name: strings.ToUpper(name), Value: "value"})
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: "/etc/" + name, ReadOnly: true})
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, Secret: &corev1.SecretVolumeSource{SecretName: name}})
	}
	for i := range 3 {
		container.Name = fmt.Sprintf("container-%d", i)
		pod.Containers = append(pod.Containers, container)
	}
	for i := range n {
		list.Items = append(list.Items, appsv1.Deployment{
			Namespace: "openstack", Name: fmt.Sprintf("cinder-%d", i), UID: types.UID(fmt.Sprint(i)), Labels: labels, CreationTimestamp: written,
			ManagedFields: []metav1.ManagedFieldsEntry{
				{Manager: "cinder-operator", Operation: metav1.ManagedFieldsOperationApply, Time: &written, FieldsV1: metav1.NewFieldsV1(string(raw))},
				{Manager: "kube-controller-manager", Operation: metav1.ManagedFieldsOperationUpdate, Time: &written, FieldsV1: metav1.NewFieldsV1(string(raw))},
			},
			Spec:   appsv1.DeploymentSpec{Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: pod}},
			Status: appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{{Type: appsv1.DeploymentAvailable}, {Type: appsv1.DeploymentProgressing}}},
		})
	}
	return list
}

// own returns a list of ordinary custom resources.
func own(n int) string {
	const fields = `{"f:metadata":{"f:finalizers":{".":{},"v:\"k8s.mariadb.com/finalizer\"":{}},"f:labels":{"f:a":{},"f:b":{},"f:c":{},"f:d":{},"f:e":{}}},` +
		`"f:spec":{"f:a":{},"f:b":{},"f:c":{},"f:d":{"f:name":{},"f:key":{}},"f:e":{},"f:f":{},"f:g":{}}}`
	item := func(i int) string {
		return fmt.Sprintf(`{"apiVersion":"k8s.mariadb.com/v1alpha1","kind":"User","metadata":{"name":"u%d","namespace":"openstack","uid":"%d","resourceVersion":"1",`+
			`"generation":1,"creationTimestamp":"2026-01-01T00:00:00Z","finalizers":["k8s.mariadb.com/finalizer"],"labels":{"a":"b","b":"c","c":"d","d":"e","e":"f"},`+
			`"managedFields":[{"manager":"cinder-operator","operation":"Apply","fieldsV1":%s},{"manager":"mariadb-operator","operation":"Update","fieldsV1":%s}]},`+
			`"spec":{"a":"a","b":"b","c":20,"d":{"name":"x","key":"y"},"e":true,"f":"f","g":"g"},"status":{"conditions":[{"type":"Ready","status":"True","reason":"Created"}]}}`,
			i, i, fields, fields)
	}
	return `{"kind":"UserList","apiVersion":"k8s.mariadb.com/v1alpha1","metadata":{"resourceVersion":"1"},"items":[` + servertest.Repeat(n, item) + `]}`
}

func TestJSONSizer_AllowsOrdinaryPages(t *testing.T) {
	const page = 100 // objects, as informers ask for
	deployments, err := json.Marshal(honest(page))
	if err != nil {
		t.Fatal(err)
	}
	limit := Limits{}.WithDefaults().Decoded
	for name, content := range map[string]string{"Deployments": string(deployments), "custom resources": own(page)} {
		n := estimate(t, content)
		t.Logf("%d KiB of %s are estimated at %d KiB", len(content)>>10, name, n>>10)
		if n > limit/4 {
			t.Errorf("%s are estimated at %d MiB, which is close to the limit", name, n>>20)
		}
	}
}

// TestJSONSizer_KnowsHostileTexts compares the estimate with the memory that the decoded text
// really takes. The estimate may be too low by a factor, which the limits allow for.
func TestJSONSizer_KnowsHostileTexts(t *testing.T) {
	const tolerated = 4
	for name, content := range servertest.HostileJSON(5_000) {
		servertest.CheckDecodedSize(t, name, content, func(_ any, took int64) bool { return tolerated*estimate(t, content) >= took })
	}
}

func TestJSONSizer_GivesTheSameResultForAnyParts(t *testing.T) {
	part := `{"a\"b{[":[{},[0,{"x":"\\"}],"],}\\\""],"c":{"d":[1,2],"e":null}, "f" : "\u0022," }` + "\n"
	content := []byte(strings.Repeat(part, 3))
	want, largest, err := (&jsonSizer{}).add(content)
	if err != nil || want < 3*jsonValueSize || largest > want/2 {
		t.Fatalf("the estimate is %d, of the largest value %d, %v", want, largest, err)
	}
	for cut := range content {
		s := &jsonSizer{}
		got, _, _ := s.add(content[:cut])
		for i := cut; i < len(content); i++ {
			n, _, err := s.add(content[i : i+1])
			if err != nil {
				t.Fatal(err)
			}
			got += n
		}
		if got != want || len(s.brackets) != 0 || s.inString || s.escaped {
			t.Fatalf("cut at %d the estimate is %d, want %d; the state is %+v", cut, got, want, s)
		}
	}
}

func TestJSONSizer_RefusesOtherTexts(t *testing.T) {
	for _, content := range []string{"k8s\x00", "[{}]", "0", "kind: List", `"x"`, "{}]", strings.Repeat(`{"a":`, maxJSONDepth+1)} {
		if _, _, err := (&jsonSizer{}).add([]byte(content)); !errors.Is(err, errNoJSON) {
			t.Errorf("%.20q: %v", content, err)
		}
	}
}
