// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	namespace            = "openstack"
	release, nextRelease = "2026.1", "2026.2"
	oldestRelease        = "2025.1"
	// timeout limits each wait for a rollout or for Cinder's own work.
	timeout = 5 * time.Minute
	// The nodes of up.sh.
	hubNode, serverNode, freeNode = "node-1", "node-2", "node-3"
)

// backends are those of testdata/cinder.yaml.
var backends = []string{"nfs-a", "nfs-b", "rbd-a"}

// fixture is a Cinder whose processes are real.
type fixture struct {
	lab           *harness.Lab
	target        *harness.Cluster
	cinder        *v1alpha1.Cinder
	api, keystone *gophercloud.ServiceClient
	// fault runs at the next call of midway, if it is set.
	fault func(*testing.T)
	// exportFolder is the folder on the NFS server that has the exports of the volume backends.
	exportFolder string
}

// newFleet starts the environment of up.sh. It has no Cinder yet. extraImages are names for images.sh.
func newFleet(t *testing.T, extraImages ...string) *fixture {
	t.Helper()
	if os.Getenv("CINDER_E2E_FLEET") == "" {
		t.Skip("this test needs root on Debian and takes long; `make help` lists its suite")
	}
	dir := os.Getenv("CINDER_E2E_RUNNING")
	ownLab := dir == ""
	if ownLab {
		dir = t.TempDir()
		up := exec.CommandContext(t.Context(), "./up.sh", "--temporary", "--owner-pid", strconv.Itoa(os.Getpid()))
		up.Env, up.Stderr = append(os.Environ(), "LAB_DIR="+dir, "EXTRA_IMAGES="+strings.Join(extraImages, " ")), os.Stderr
		if err := up.Run(); err != nil {
			t.Fatalf("up.sh: %v", err)
		}
	}
	targets := 2
	if os.Getenv("UNMANAGED") != "" {
		targets = 1
	}
	lab := harness.Attach(t, dir, targets)
	if ownLab {
		t.Cleanup(func() {
			showLogs(t, lab)
			lab.Run(t, "down")
			expectNothingLeft(t)
		})
	}
	return &fixture{lab: lab, target: lab.Targets["edge-1"], cinder: &v1alpha1.Cinder{ObjectMeta: named("cinder")}}
}

// deploy applies the Cinder with its backends, and waits until it is Ready.
func (f *fixture) deploy(t *testing.T, changes ...func(*v1alpha1.Cinder)) {
	t.Helper()
	f.deployFile(t, "cinder.yaml", changes...)
}

// deployFile is deploy for any file of testdata.
func (f *fixture) deployFile(t *testing.T, file string, changes ...func(*v1alpha1.Cinder)) {
	t.Helper()
	began := time.Now()
	f.logIn(t)
	if !f.has(t, "secret/ceph-volumes") { // the users of an earlier Cinder stay
		f.createServiceUser(t)
		f.createCephUser(t, "volumes", "volumes")
		f.createCephUser(t, "backups", "backups")
	}
	if f.lab.AreGone(t.Context(), f.cinder) == nil { // an environment that is kept has it already
		f.apply(t, file)
		for _, change := range changes {
			harness.Change(t, f.lab.Hub, f.cinder, change)
		}
		f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonDBSyncInProgress})
		f.midway(t)
	}
	f.waitReady(t)
	t.Logf("the Cinder is Ready after %s", time.Since(began).Round(time.Second))
	f.api = &gophercloud.ServiceClient{ProviderClient: f.keystone.ProviderClient, Endpoint: f.serviceURL(t, "cinder") + "/v3/"}
}

// run runs a case, and checks that it has damaged no volume and no backup. A failure ends the whole
// test, because each case begins with the Cinder that the last one left.
func (f *fixture) run(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	if !t.Run(name, func(t *testing.T) {
		test(t)
		f.expectAllAvailable(t)
	}) {
		t.FailNow()
	}
}

func named(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name, Namespace: namespace} }

// apply applies a file of testdata on the hub.
func (f *fixture) apply(t *testing.T, file string) {
	t.Helper()
	f.lab.Run(t, "kubectl", harness.HubName, "--", "apply", "--filename", filepath.Join("test/e2e/real/testdata", file))
}

// kubectl runs kubectl in the namespace of the Cinder on the target.
func (f *fixture) kubectl(t *testing.T, args ...string) string {
	t.Helper()
	return strings.TrimSpace(f.lab.Run(t, append([]string{"kubectl", f.target.Name, "--", "--namespace", namespace}, args...)...))
}

// slowKubectl prepares a call of kubectl that may take longer than the limit of the lab's commands.
func (f *fixture) slowKubectl(t *testing.T, args ...string) *exec.Cmd {
	args = append([]string{"--dir", f.lab.Path(), "kubectl", f.target.Name, "--", "--namespace", namespace}, args...)
	cmd := exec.CommandContext(t.Context(), f.lab.Binary(), args...)
	cmd.WaitDelay = time.Second
	return cmd
}

// has reports whether the target has an object, as it can in an environment that is kept.
func (f *fixture) has(t *testing.T, object string) bool {
	t.Helper()
	return f.kubectl(t, "get", object, "--ignore-not-found") != ""
}

// startPod applies testdata/NAME.yaml on the target, and waits for the pod of that name.
func (f *fixture) startPod(t *testing.T, name string) {
	t.Helper()
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/"+name+".yaml")
	if out, err := f.slowKubectl(t, "wait", "--for=condition=Ready", "--timeout", timeout.String(), "pod/"+name).CombinedOutput(); err != nil {
		t.Fatalf("wait for the pod %s: %v\n%s", name, err, out)
	}
}

// as returns a fixture that calls Cinder with the token of another client.
func (f *fixture) as(user *gophercloud.ServiceClient) *fixture {
	other := *f
	other.api = &gophercloud.ServiceClient{ProviderClient: user.ProviderClient, Endpoint: f.api.Endpoint}
	return &other
}

// apiVersion returns a client of Cinder for a microversion.
func (f *fixture) apiVersion(version string) *gophercloud.ServiceClient {
	api := *f.api
	api.Type, api.Microversion = "volume", version
	return &api
}

// exec runs a command in a pod on the target.
func (f *fixture) exec(t *testing.T, pod string, command ...string) string {
	t.Helper()
	return f.kubectl(t, append([]string{"exec", "--quiet", pod, "--"}, command...)...)
}

// serviceURL waits for the Service. A Cinder gets its own only after the migration of the database.
func (f *fixture) serviceURL(t *testing.T, name string) string {
	t.Helper()
	harness.Eventually(t, timeout, "the Service "+name+" exists", harness.Seldom(func(ctx context.Context) error {
		return f.target.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &corev1.Service{})
	}))
	return f.kubectl(t, "get", "service", name, "--output", "jsonpath=http://{.spec.clusterIP}:{.spec.ports[0].port}")
}

func (f *fixture) waitReady(t *testing.T) {
	t.Helper()
	f.lab.WaitReady(t, timeout, f.cinder)
}

// status returns the current status of the Cinder.
func (f *fixture) status(t *testing.T) v1alpha1.CinderStatus {
	t.Helper()
	var now v1alpha1.Cinder
	f.lab.Hub.Get(t, client.ObjectKeyFromObject(f.cinder), &now)
	return now.Status
}

// listPods returns the pods of the Cinder, with those of its Jobs.
func (f *fixture) listPods(ctx context.Context) ([]corev1.Pod, error) {
	var list corev1.PodList
	err := f.target.Client.List(ctx, &list, client.InNamespace(namespace), client.MatchingLabels(render.CommonLabels("cinder")))
	return list.Items, err
}

// pods returns the pods of the services by name, without those that are being deleted.
func (f *fixture) pods(t *testing.T) map[string]*corev1.Pod {
	t.Helper()
	all, err := f.listPods(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	pods := map[string]*corev1.Pod{}
	for _, pod := range all {
		if pod.Spec.RestartPolicy == corev1.RestartPolicyAlways && pod.DeletionTimestamp == nil {
			pods[pod.Name] = &pod
		}
	}
	return pods
}

// podsOf returns those of pods that belong to a component, sorted by name. There is at least one.
func (f *fixture) podsOf(t *testing.T, component string) []*corev1.Pod {
	t.Helper()
	all := f.pods(t)
	var pods []*corev1.Pod
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if all[name].Labels[render.LabelComponent] == component {
			pods = append(pods, all[name])
		}
	}
	if len(pods) == 0 {
		t.Fatalf("the component %s has no pod", component)
	}
	return pods
}

// labGroup returns the control group of the real nodes. It is named after the network namespace of their lab.
func labGroup() string {
	network, err := os.Readlink("/proc/self/ns/net")
	if err != nil {
		panic(err)
	}
	return "cinder-lab-" + strings.Trim(network, "net:[]")
}

// expectNothingLeft checks what a lab with real nodes changes on the machine.
func expectNothingLeft(t *testing.T) {
	t.Helper()
	links, err := net.Interfaces()
	if err != nil {
		t.Fatal(err)
	}
	var left []string
	for _, link := range links {
		if strings.HasPrefix(link.Name, "lab-") {
			left = append(left, link.Name)
		}
	}
	group := labGroup()
	for _, pattern := range []string{"/sys/fs/cgroup/" + group, "/sys/fs/cgroup/*/" + group} {
		groups, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		left = append(left, groups...)
	}
	if len(left) != 0 {
		t.Errorf("the lab has ended and left behind: %v", left)
	}
}

// showLogs prints the ends of the logs of all containers if the test has failed. The lab deletes them.
func showLogs(t *testing.T, lab *harness.Lab) {
	t.Helper()
	if !t.Failed() {
		return
	}
	logs, err := filepath.Glob(lab.Path("logs", "*", "*", "pods", "*", "*", "*.log"))
	if err != nil {
		t.Error(err)
	}
	for _, path := range logs {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Error(err)
		}
		// With t.Log, these lines would follow the failure and hide it.
		fmt.Printf("%s ends with:\n%s\n", path, text[max(0, len(text)-2000):])
	}
}
