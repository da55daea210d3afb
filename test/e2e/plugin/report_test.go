// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"archive/tar"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// markers has a fake credential for each place in which the operator or Cinder stores one. Some
// contain characters that URLs and JSON escape.
var markers = map[string]string{
	"database password":           `mark-db/&"%€-Zq1`,
	"message bus password":        "mark-bus-Zq2+x",
	"service user password":       "mark-keystone-Zq3",
	"cephx key":                   "bWFyay1jZXBoeC1acTQtMDEyMzQ1Njc4OTAxMjM0NQ==",
	"option in extraConfig":       "mark-extra-config-Zq5",
	"option of a backend":         "mark-extra-options-Zq6",
	"another key of a Secret":     "mark-registration-Zq7",
	"environment of the operator": "mark-environment-Zq8",
	"any environment":             "mark-any-environment-Zq11",
	"last applied configuration":  "mark-last-applied-Zq9",
	"ConfigMap with a policy":     "mark-policy-Zq10",
}

// unquoted lists the markers that never appear in logs. They do not look like credentials, so the
// command must remove them by their place.
var unquoted = []string{"any environment", "last applied configuration", "ConfigMap with a policy"}

// quoted returns a text that contains the other markers in every form.
func quoted() string {
	var out strings.Builder
	for _, name := range slices.Sorted(maps.Keys(markers)) {
		if slices.Contains(unquoted, name) {
			continue
		}
		m := markers[name]
		fmt.Fprintf(&out, "quotes %s: %s %s %s %s %s %s\n", strings.ReplaceAll(name, "password", "pw"), m, url.QueryEscape(m), url.PathEscape(m),
			base64.StdEncoding.EncodeToString([]byte(m)), base64.URLEncoding.EncodeToString([]byte("user:"+m)), base64.StdEncoding.EncodeToString([]byte("ab"+m+"cd")))
	}
	return out.String()
}

func TestReport_HoldsNoSecret(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "report", edge)
	// Fake nodes have no logs, so the proxy returns them.
	proxy := edge.Proxy(t)
	proxy.Override(func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, "/log") {
			return false
		}
		_, _ = io.WriteString(w, "the log begins\n"+quoted()+"the log ends\n")
		return true
	})
	lab.StartOperator(t)
	lab.Register(t, "edge-1", edge, harness.With(proxy.Kubeconfig(t)), func(s *corev1.Secret) {
		s.Data["note"] = []byte(markers["another key of a Secret"])
	})

	c := harness.Cinder(ns, "cinder", "edge-1")
	c.Annotations = map[string]string{"kubectl.kubernetes.io/last-applied-configuration": markers["last applied configuration"]}
	c.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
	c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "service-user", Key: "password"}}
	c.Spec.Database.SecretRef.Name, c.Spec.Messaging.SecretRef.Name = "database", "bus"
	c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"san_password": markers["option in extraConfig"]}}
	c.Spec.PolicyOverrides = &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: "policy"}}
	secret := func(name string, data map[string]string) {
		edge.Create(t, &corev1.Secret{Namespace: ns, Name: name, StringData: data})
	}
	secret("database", map[string]string{"username": "cinder", "password": markers["database password"]})
	secret("bus", map[string]string{"transport_url": "rabbit://cinder:" + url.QueryEscape(markers["message bus password"]) + "@rabbitmq." + ns + ".svc:5672/cinder"})
	secret("service-user", map[string]string{"password": markers["service user password"]})
	secret("ceph", map[string]string{"userKey": markers["cephx key"]})
	edge.Create(t, &corev1.ConfigMap{Namespace: ns, Name: "policy", Data: map[string]string{
		"policy.yaml": `"volume:create": "password:` + markers["ConfigMap with a policy"] + `"` + "\n"}})

	backend := harness.Backend(c, "nfs")
	backend.Spec.ExtraOptions = map[string]string{"nas_password": markers["option of a backend"]}
	ceph := harness.Backend(c, "rbd")
	ceph.Spec.Type, ceph.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	ceph.Spec.RBD = &v1alpha1.RBDBackendSpec{
		Pool: "volumes", User: "cinder", Monitors: []v1alpha1.CephHost{"192.0.2.1"}, Networks: []v1alpha1.CIDR{"192.0.2.0/24"}, KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph"}}
	for _, obj := range []client.Object{c, backend, ceph} {
		lab.Hub.Create(t, obj)
		t.Cleanup(func() { lab.Remove(t, obj) })
	}
	// The operator runs as a process, so the test creates its pod.
	operator := &corev1.Pod{
		Namespace: harness.SystemNamespace, Name: "cinder-operator-0", Labels: map[string]string{"app.kubernetes.io/name": "cinder-operator"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{
			Name: "cinder-operator", Image: "registry.example.org/cinder-operator:v1.2.3",
			Env: []corev1.EnvVar{
				{Name: "PROXY_PASSWORD", Value: markers["environment of the operator"]}, {Name: "ANYTHING", Value: markers["any environment"]},
			},
		}}},
	}
	lab.Hub.Create(t, operator)
	t.Cleanup(func() { lab.Remove(t, operator) })
	lab.WaitReady(t, harness.ReadyTimeout, c)
	lab.WaitFor(t, harness.ReadyTimeout, c, harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
	var deleted string
	for _, pod := range edge.ServicePods(t, c) {
		deleted = pod.GenerateName + "x2x9z"
	}
	edge.Create(t, &corev1.Event{
		Namespace: ns, Name: "quotes", Reason: "Quotes", Message: quoted()[:1000], Type: corev1.EventTypeWarning,
		InvolvedObject: corev1.ObjectReference{APIVersion: "v1", Kind: "Pod", Namespace: ns, Name: deleted},
	})

	file := filepath.Join(t.TempDir(), "report.tar.gz")
	got := run(t, "report", "-n", ns, "--file", file)
	if got.Code != cli.ExitOK || got.Err != "" {
		t.Fatalf("exit code %d: %s", got.Code, got.Err)
	}
	files := unpack(t, file)
	token := string(lab.Hub.Config.BearerToken)
	for name, content := range files {
		for what, marker := range markers {
			for _, form := range forms(marker) {
				if at := strings.Index(content, form); at >= 0 {
					t.Fatalf("%s holds the marker of the %s as %q: ...%s...", name, what, form, content[max(0, at-60):min(len(content), at+60)])
				}
			}
		}
		if token != "" && strings.Contains(content, token) {
			t.Errorf("%s holds the token of the hub", name)
		}
		if strings.Contains(content, "PRIVATE KEY") || strings.Contains(content, "eyJ") {
			t.Errorf("%s holds a key or a token", name)
		}
	}
	// The bundle must contain the texts around the secrets. Otherwise this test would prove
	// nothing.
	log := files["target/logs/"+firstLog(files)]
	if !strings.Contains(log, "the log begins\nquotes another key of a Secret: ***") || !strings.Contains(log, "the log ends") {
		t.Errorf("the log says:\n%s", log)
	}
	for name, want := range map[string]string{
		"hub/cinder.yaml": "san_password: '***'", "hub/cinderbackends.yaml": "nas_password: '***'", "hub/operator-pods.yaml": "ANYTHING",
		"hub/registration.yaml": "kubeconfig: '***'", "target/secrets.yaml": "userKey: '***'", "target/configmaps.yaml": "[DEFAULT]",
		"target/events.yaml": "Quotes", "target/pods.yaml": "transport-url-hash: '***'", "status.txt": "is ready",
		"target/deployments.yaml": "name: cinder-reporter", "target/services.yaml": "name: cinder-reporter",
	} {
		if !strings.Contains(files[name], want) {
			t.Errorf("%s does not say %q:\n%.2000s", name, want, files[name])
		}
	}
	if configMaps := files["target/configmaps.yaml"]; !strings.Contains(configMaps, " bytes of code") || strings.Contains(configMaps, "import ") {
		t.Errorf("want only the keys and sizes of the code of the pods:\n%.2000s", configMaps)
	}
	if secrets := files["target/secrets.yaml"]; !strings.Contains(secrets, "applied.json: '***'") {
		t.Errorf("want only the key of the applied specs:\n%s", secrets)
	}
	if names := strings.Join(slices.Collect(maps.Keys(files)), " "); !strings.Contains(names, "target/logs/cinder-reporter-") {
		t.Errorf("the log of the reporter is not among %s", names)
	}
	golden(t, "report/readme.txt", files["README.txt"])
}

func TestReport_HasTheRolloutWithoutOtherCinders(t *testing.T) {
	ns := lab.Namespace(t, "report-rollout")
	withChanges(t, ns, "oslo", waiting("change-1", v1alpha1.ChangeWaitingForWave), nil)
	newRollout(t, harness.ClustersNamespace, stoppedIn(ns))
	file := filepath.Join(t.TempDir(), "report.tar.gz")
	expect(t, run(t, "report", "-n", ns, "--file", file), cli.ExitOK, "Wrote")
	if got := unpack(t, file)["hub/cinderrollouts.yaml"]; !strings.Contains(got, "name: oslo") || strings.Contains(got, "paris") {
		t.Errorf("the archive has the rollouts:\n%s", got)
	}
}

// The same rule applies to the logs of the operator and of Cinder.
func TestReport_TakesNoLogWithoutTheSecretsThatItMayQuote(t *testing.T) {
	ns := lab.Namespace(t, "report-logs")
	cinder := harness.Cinder(ns, "cinder", "")
	lab.Hub.Create(t, cinder)
	t.Cleanup(func() { lab.Remove(t, cinder) })
	operator := &corev1.Pod{
		Namespace: harness.SystemNamespace, Name: "cinder-operator-1", Labels: map[string]string{"app.kubernetes.io/name": "cinder-operator"},
		Spec: corev1.PodSpec{SchedulerName: "none", Containers: []corev1.Container{{Name: "cinder-operator", Image: "registry.example.org/cinder-operator:v1.2.3"}}},
	}
	lab.Hub.Create(t, operator)
	t.Cleanup(func() { lab.Remove(t, operator) })
	operator.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "cinder-operator", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	if err := lab.Hub.Client.Status().Update(t.Context(), operator); err != nil {
		t.Fatal(err)
	}
	refused := ""
	proxy := lab.Hub.Proxy(t)
	proxy.Override(func(w http.ResponseWriter, r *http.Request) bool {
		switch {
		case strings.HasSuffix(r.URL.Path, "/log"):
			for _, namespace := range []string{ns, "other-team"} {
				fmt.Fprintf(w, `2026-01-05T12:00:00Z {"kind":"Cinder","namespace":%q,"name":"cinder"}`+"\n", namespace)
			}
		case refused != "" && strings.HasSuffix(r.URL.Path, "/namespaces/"+refused+"/secrets"):
			w.WriteHeader(http.StatusForbidden)
		default:
			return false
		}
		return true
	})
	admin := adminThrough(t, lab.Hub, proxy, ns)
	for _, refused = range []string{"", ns, harness.ClustersNamespace, harness.SystemNamespace} {
		file := filepath.Join(t.TempDir(), "report.tar.gz")
		if got := runAs(t, admin, "report", "-n", ns, "--file", file); got.Code != cli.ExitOK {
			t.Fatalf("exit code %d: %s", got.Code, got.Err)
		}
		files := unpack(t, file)
		log, taken := files["hub/logs/cinder-operator-1_cinder-operator.log"]
		if taken != (refused == "") {
			t.Errorf("without the Secrets of namespace %q the archive has the log %q", refused, log)
		}
		if strings.Contains(log, "other-team") {
			t.Errorf("the archive has the lines of another Cinder:\n%s", log)
		}
		if refused != "" && !strings.Contains(files["README.txt"], "Logs of the operator: left out") {
			t.Errorf("README.txt says:\n%s", files["README.txt"])
		}
	}
}

// forms returns the encodings in which a text may contain a marker. Of base64 the middle part is
// sufficient.
func forms(marker string) []string {
	out := []string{marker, url.QueryEscape(marker), url.PathEscape(marker)}
	for offset := range 3 {
		encoded := base64.RawStdEncoding.EncodeToString([]byte(strings.Repeat("x", offset) + marker))
		out = append(out, encoded[4:len(encoded)-4], base64.RawURLEncoding.EncodeToString([]byte(strings.Repeat("x", offset) + marker))[4:len(encoded)-4])
	}
	return out
}

// unpack reads an archive. It removes the top folder from the names.
func unpack(t *testing.T, path string) map[string]string {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	zipped, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]string{}
	for archive := tar.NewReader(zipped); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(archive)
		if err != nil {
			t.Fatal(err)
		}
		_, name, _ := strings.Cut(header.Name, "/")
		out[name] = string(content)
	}
}

func firstLog(files map[string]string) string {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if log, ok := strings.CutPrefix(name, "target/logs/"); ok {
			return log
		}
	}
	return ""
}
