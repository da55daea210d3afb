// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// backupTarget is the storage of the backups.
type backupTarget string

const toNFS, toCeph, toS3 backupTarget = "NFS", "Ceph", "S3"

// backupTargets has the order in which a Cinder can change between them.
var backupTargets = []backupTarget{toNFS, toCeph, toS3}

// modelSetup is the part of the Cinder that differs between the runs of the model.
type modelSetup struct {
	// replicas is for the scheduler, the Ceph backend and the backup service.
	replicas    int32
	backups     backupTarget
	uncorrected bool
}

// rank orders the setups. A Cinder can only change to a higher one.
func (s modelSetup) rank() int {
	rank := int(s.replicas)*len(backupTargets) + slices.Index(backupTargets, s.backups)
	if s.uncorrected {
		rank += 10
	}
	return rank
}

func (s modelSetup) overridden(t *testing.T) modelSetup {
	t.Helper()
	switch replicas := os.Getenv("CINDER_MODEL_REPLICAS"); replicas {
	case "":
	case "1", "2":
		s.replicas = int32(replicas[0] - '0')
	default:
		t.Fatalf("CINDER_MODEL_REPLICAS is %q; want 1 or 2", replicas)
	}
	switch backups := os.Getenv("CINDER_MODEL_BACKUPS"); backups {
	case "":
	case "NFS", "Ceph":
		s.backups = backupTarget(backups)
	default:
		t.Fatalf("CINDER_MODEL_BACKUPS is %q; want NFS or Ceph", backups)
	}
	return s
}

func (s modelSetup) apply(c *v1alpha1.Cinder) {
	if s.replicas > 1 {
		several := &v1alpha1.DeploymentSpec{Replicas: &s.replicas}
		c.Spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "locks"}}
		c.Spec.Scheduler, c.Spec.Backup = &v1alpha1.SchedulerSpec{Deployment: several}, &v1alpha1.BackupSpec{Deployment: several}
	}
	if s.uncorrected {
		c.Spec.Corrections = &v1alpha1.CorrectionsSpec{}
		for _, correction := range v1alpha1.Corrections() {
			c.Spec.Corrections.Disabled = append(c.Spec.Corrections.Disabled, correction.Name)
		}
	}
}

func withModelQuotas(c *v1alpha1.Cinder) {
	c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"quota_volumes": "100", "quota_snapshots": "100", "quota_backups": "100"}}
}

// modelLab is a small Cinder with the backends of the model.
type modelLab struct {
	*fixture
	setup modelSetup
	// apiURL is the Service of the API, and logs a folder with the logs of all pods.
	apiURL, logs string
	// broken stays set if a change or the repair of a fault fails.
	broken bool
	// fewAudits leaves one audit under load, and one at the end of a group.
	fewAudits bool
	// findings are those of the last audit.
	findings []audit.Finding
}

// expectNoNewFindings runs the audit. It ignores what an earlier failure has left.
func (l *modelLab) expectNoNewFindings(t *testing.T) {
	t.Helper()
	l.findings = l.expectCleanAudit(t, l.findings...).Findings
}

// newModelLab starts a Cinder that has its first setup from the beginning, which saves restarts.
func newModelLab(t *testing.T, release string, setup modelSetup, changes ...func(*v1alpha1.Cinder)) *modelLab {
	t.Helper()
	// The node copies each image into its memory.
	t.Setenv("CINDER_E2E_IMAGES", strings.Join(filter(strings.Fields(os.Getenv("CINDER_E2E_IMAGES")), func(folder string) bool {
		return !strings.HasPrefix(filepath.Base(folder), "cinder-") || strings.HasPrefix(filepath.Base(folder), "cinder-"+release)
	}), " "))
	f, _ := newSmallLab(t, harness.Options{}, withModelQuotas, setup.apply, func(c *v1alpha1.Cinder) {
		c.Spec.OpenStackRelease, c.Spec.Image.Tag, c.Spec.VolumeTypes = release, release, nil
		for _, change := range changes {
			change(c)
		}
	})
	t.Cleanup(func() {
		if hold, err := time.ParseDuration(os.Getenv("CINDER_MODEL_HOLD")); err == nil && t.Failed() {
			t.Logf("the lab in %s stays for %s", f.lab.Path(), hold)
			time.Sleep(hold)
		}
	})
	f.exportFolder = f.cinder.Namespace
	createExports(t, f.lab.Path("exports", "nfs.example.org", smallBackups))
	if setup.replicas > 1 {
		f.startLockServer(t)
	}
	f.lab.Hub.Create(t, f.cinder)
	f.startCeph(t)
	f.lab.Hub.Create(t, f.modelBackups(t, setup.backups))
	f.attachModelBackends(t, setup.replicas)
	return f.asModelLab(t, setup)
}

func (f *fixture) asModelLab(t *testing.T, setup modelSetup) *modelLab {
	t.Helper()
	l := &modelLab{fixture: f, setup: setup, apiURL: f.serviceURL(t, f.cinder.Name), logs: t.TempDir()}
	if folder := os.Getenv("CINDER_MODEL_LOGS"); folder != "" {
		l.logs = filepath.Join(folder, f.cinder.Spec.OpenStackRelease)
		must(t, os.MkdirAll(l.logs, 0o755))
		t.Cleanup(func() { f.keepLogs(l.logs) })
	}
	// This is the route of up.sh, and disappears with the node. The API server's proxy would hide
	// whether a request has reached Cinder.
	command(t, "ip", "route", "replace", "198.19.0.0/16", "via", f.nodeAddress(t), "dev", "lab-node1", "src", "198.18.0.1", "onlink")
	return l
}

// client returns a fixture that calls the Service of the API for a project.
func (l *modelLab) client(t *testing.T, project string) *fixture {
	t.Helper()
	own := *l.fixture
	own.api = blockStorage(t, l.lab.Hub, l.cinder, project)
	own.api.Endpoint, own.api.HTTPClient = l.apiURL+"/v3/"+project+"/", redialing()
	own.api.HTTPClient.Transport = withAPIKey{own.api.HTTPClient.Transport, l.lab.Hub, l.cinder}
	own.api.HTTPClient.Timeout = timeout
	return &own
}

// use changes the Cinder to a setup, and waits until it has no older pod.
func (l *modelLab) use(t *testing.T, next modelSetup) {
	t.Helper()
	t.Logf("the setup is %+v", next)
	l.broken = true
	l.keepLogs(l.logs)
	last, old := l.setup, l.pods(t)
	all := next.replicas != last.replicas || next.uncorrected != last.uncorrected
	maps.DeleteFunc(old, func(_ string, pod *corev1.Pod) bool {
		component := pod.Labels[render.LabelComponent]
		return component == render.ComponentReporter || !all && (next == last || component != render.ComponentBackup)
	})
	if next.backups != last.backups {
		l.giveUpOldBackups(t)
		l.lab.Remove(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named(last.backups.name())})
		l.lab.Hub.Create(t, l.modelBackups(t, next.backups))
	}
	if next.replicas != last.replicas {
		l.startLockServer(t)
	}
	if all {
		harness.Change(t, l.lab.Hub, l.cinder, next.apply)
	}
	if next.replicas != last.replicas {
		harness.Change(t, l.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named(modelCeph)}, func(b *v1alpha1.CinderBackend) { b.Spec.Replicas = &next.replicas })
	}
	l.setup = next
	if next != last {
		harness.Eventually(t, 2*timeout, "the pods have the new setup", harness.Seldom(func(ctx context.Context) error { return l.replaced(ctx, old) }))
		l.lab.WaitFor(t, timeout, l.cinder, harness.Want{Type: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonUpToDate})
	}
	l.waitServices(t)
	if next.uncorrected && !last.uncorrected {
		l.waitForBackups(t)
	}
	l.broken = false
}

// waitForBackups is for a Cinder without corrections, which fails backups until the second report of a new backup service.
func (l *modelLab) waitForBackups(t *testing.T) {
	t.Helper()
	source := l.createVolume(t, modelCeph)
	harness.Eventually(t, timeout, "a backup succeeds", harness.Seldom(func(context.Context) error {
		if end := l.waitBackupEnd(t, l.backUp(t, source, backups.CreateOpts{}).resource); end.Status != "available" {
			return fmt.Errorf("%+v", end)
		}
		return nil
	}))
}

// waitServices looks at the pods, because the status on the hub can be older than a fault.
func (l *modelLab) waitServices(t *testing.T) {
	t.Helper()
	want := map[string]int32{render.ComponentAPI: 1, render.ComponentScheduler: l.setup.replicas, render.VolumeComponent(modelNFS): 1}
	for _, backend := range []string{modelCeph, ""} {
		for _, replica := range render.Replicas(l.cinder.Name, backend, int(l.setup.replicas)) {
			want[replica.Component()] = 1
		}
	}
	harness.Eventually(t, timeout, "all services are ready", harness.Seldom(func(ctx context.Context) error {
		pods, err := l.listPods(ctx)
		if err != nil {
			return err
		}
		for component, count := range want {
			own := filter(pods, func(pod corev1.Pod) bool { return pod.Labels[render.LabelComponent] == component })
			if ready := len(filter(own, isReady)); len(own) != ready || ready != int(count) {
				return fmt.Errorf("%d of %d pods of %s are ready, want %d", ready, len(own), component, count)
			}
		}
		return nil
	}))
}

func (f *fixture) startLockServer(t *testing.T) {
	t.Helper()
	ip := inFamily(t, f.target, locksIP)
	url := "http://" + net.JoinHostPort(ip, "2379")
	object := metav1.ObjectMeta{Name: "locks", Namespace: namespace, Labels: map[string]string{"app": "locks"}}
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("locks"), StringData: map[string]string{"backend_url": "etcd3+" + url}})
	f.target.Create(t, &corev1.Service{ObjectMeta: object, Spec: corev1.ServiceSpec{ClusterIP: ip, Selector: object.Labels, Ports: []corev1.ServicePort{{Port: 2379}}}})
	f.target.Create(t, &corev1.Pod{ObjectMeta: object, Spec: corev1.PodSpec{Containers: []corev1.Container{{
		Name: "etcd", Image: "registry.example.org/lab/locks:1",
		Command:   []string{"etcd", "--data-dir=/tmp/etcd", "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=" + url},
		Resources: corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceCPU: quantity.MustParse("200m")}},
	}}}})
	f.kubectl(t, "wait", "--for=condition=Ready", "--timeout=100s", "pod/locks")
}

// addModelBackends gives a running small Cinder a Ceph, and a backend with snapshots on each storage.
func (f *fixture) addModelBackends(t *testing.T) {
	t.Helper()
	f.startCeph(t)
	harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackupBackend{ObjectMeta: named(smallBackups)}, func(b *v1alpha1.CinderBackupBackend) {
		b.Spec.Compression = f.modelBackups(t, toNFS).Spec.Compression
	})
	f.attachModelBackends(t, 1)
}

func (f *fixture) startCeph(t *testing.T) {
	t.Helper()
	createExports(t, f.export(modelNFS), f.lab.Path("exports", "disks", "ceph"))
	f.kubectl(t, "create", "configmap", "start", "--from-file", "hack/tilt/servers/ceph.sh", "--from-file", "test/e2e/real/testdata/start/radosgw.sh")
	f.kubectl(t, "label", "node", hubNode, "lab/ceph=true")
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/ceph.yaml")
	if out, err := f.slowKubectl(t, "rollout", "status", "statefulset/ceph", "--timeout", timeout.String()).CombinedOutput(); err != nil {
		t.Fatalf("wait for Ceph: %v\n%s", err, out)
	}
}

// modelBackends returns a backend with snapshots on each storage. They do not exist yet.
func (f *fixture) modelBackends(t *testing.T) (nfs, ceph *v1alpha1.CinderBackend) {
	t.Helper()
	nfs, ceph = harness.Backend(f.cinder, modelNFS), harness.Backend(f.cinder, modelCeph)
	nfs.Spec.NFS.Snapshots = true
	ceph.Spec.Type, ceph.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	ceph.Spec.RBD = &v1alpha1.RBDBackendSpec{RBDPoolSpec: f.smallPool(t, "volumes")}
	return nfs, ceph
}

func (f *fixture) attachModelBackends(t *testing.T, cephReplicas int32) {
	t.Helper()
	nfs, ceph := f.modelBackends(t)
	nfs.Spec.MigrateTo, ceph.Spec.MigrateTo = []string{modelCeph}, []string{modelNFS}
	if cephReplicas > 1 {
		ceph.Spec.Replicas = &cephReplicas
	}
	f.attach(t, nfs, ceph)
	// A restore into a new volume uses the default type.
	var answer struct {
		Type struct{ ID string } `json:"volume_type"`
	}
	if _, err := f.api.Get(t.Context(), f.api.ServiceURL("types", "default"), &answer, nil); err != nil { //nolint:bodyclose // Get closes it
		t.Fatal(err)
	}
	if err := volumetypes.CreateExtraSpecs(t.Context(), f.api, answer.Type.ID, volumetypes.ExtraSpecsOpts{"volume_backend_name": modelNFS}).Err; err != nil {
		t.Fatal(err)
	}
}

func (f *fixture) nodeAddress(t *testing.T) string {
	t.Helper()
	return f.kubectl(t, "get", "pod", "ceph-0", "--output", "jsonpath={.status.hostIP}")
}

// smallPool creates the user of a pool in the Ceph of the small Cinder.
func (f *fixture) smallPool(t *testing.T, name string) v1alpha1.RBDPoolSpec {
	t.Helper()
	if f.cinder.Spec.OpenStackRelease == oldestRelease {
		f.createOldCephUser(t, name, name)
	} else {
		f.createCephUser(t, name, name)
	}
	return v1alpha1.RBDPoolSpec{
		Pool: name, User: name, KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph-" + name},
		Monitors: []v1alpha1.CephHost{v1alpha1.CephHost(f.nodeAddress(t))}, Networks: []v1alpha1.CIDR{"198.18.0.0/24", "fd00:c5c3::/64"},
	}
}

func (b backupTarget) name() string {
	return map[backupTarget]string{toNFS: smallBackups, toCeph: "rbd-backups", toS3: "s3"}[b]
}

// modelBackups prepares the storage of a backup target, and returns the target. It does not exist yet.
func (f *fixture) modelBackups(t *testing.T, target backupTarget) *v1alpha1.CinderBackupBackend {
	t.Helper()
	b := harness.BackupBackend(f.cinder, target.name())
	if target == toCeph {
		b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackupBackendTypeRBD, nil
		b.Spec.RBD = &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: f.smallPool(t, "backups")}
		return b
	}
	// The default, zlib, takes most of the time for the zeros of a volume.
	b.Spec.Compression = v1alpha1.BackupCompressionZstd
	if target == toS3 {
		b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackupBackendTypeS3, nil
		b.Spec.S3 = &v1alpha1.S3BackupBackendSpec{
			Endpoint: v1alpha1.ServerURL("https://" + f.startGatewayForS3(t)), Bucket: "bucket",
			CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "objects"}, CABundleSecretRef: &v1alpha1.KeyRefSpec{Name: "objects"},
		}
	}
	return b
}
