// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
	"c5c3.io/cinder-operator/pods"
)

// LabelBackupTest is on each Job of BackupTest.
const LabelBackupTest = "cinder.c5c3.io/backup-test"

const (
	// A step can exceed its limit behind the work of users, until the pod has run for backupTestPatience.
	backupTestStep, backupTestPatience = 10 * time.Minute, 6 * time.Hour
	backupTestDeadline                 = backupTestPatience + 12*backupTestStep
	// backupTestGrace is the time in which a stopped pod deletes its objects.
	backupTestGrace = 2 * time.Minute
)

// BackupTest is a run of the program that backs up and restores a volume with one backup target.
type BackupTest struct {
	// Host and Certificate are those of VolumeTest.
	Host, Certificate string
	// Target and OtherTargets are the names of the CinderBackupBackends.
	Target       string
	OtherTargets []string
	// BackupHost, Zone and OtherZones belong to their backup services. A target without a zone has none here.
	BackupHost, Zone string
	OtherZones       []string
	// BackupZone is the zone that a backup names. Without it, the zone of the volume counts.
	BackupZone string
	// Backends has the backend for the volume, and then those that the scheduler may choose instead. It must not be empty.
	Backends []render.Backend
}

// backupTestRequest is Request of check_backups.py.
type backupTestRequest struct {
	URL        string        `json:"url"`
	ResultFile string        `json:"result_file"`
	Name       string        `json:"name"`
	OtherNames []string      `json:"other_names"`
	Host       string        `json:"host"`
	Zone       string        `json:"zone"`
	OtherZones []string      `json:"other_zones"`
	BackupZone string        `json:"backup_zone"`
	Backends   []testBackend `json:"backends"`
	Seconds    float64       `json:"seconds"`
	Patience   float64       `json:"patience"`
}

type testBackend struct {
	Name              string    `json:"name"`
	Host              string    `json:"host"`
	VolumeBackendName string    `json:"volume_backend_name"`
	Store             testStore `json:"store,omitzero"`
}

// testStore says where the volumes of a backend are.
type testStore struct {
	Folders []string          `json:"folders,omitempty"`
	Ceph    map[string]string `json:"ceph,omitempty"`
}

// storeOf returns what a pod needs to open the volumes of a backend. It needs nothing if it cannot: only the driver
// of an array knows how.
func storeOf(b render.Backend) (store testStore, needs storage.Needs) {
	switch {
	case b.Probe.Test == storage.ProbeCephPool:
		store.Ceph, needs = map[string]string{}, b.NeedsFor(b.Plan)
		for _, option := range b.Options {
			if slices.Contains([]string{"rbd_ceph_conf", "rbd_cluster_name", "rbd_pool", "rbd_user"}, option.Name) {
				store.Ceph[option.Name] = option.Value
			}
		}
	case b.Class == storage.NFSClass:
		needs.Exports = b.DataPath.Exports
		for _, export := range needs.Exports {
			store.Folders = append(store.Folders, export.MountPath)
		}
	}
	return store, needs
}

// CanCompare reports whether a BackupTest can write and read the volumes of a backend.
func CanCompare(b render.Backend) bool {
	_, needs := storeOf(b)
	return len(needs.Files)+len(needs.Exports) > 0
}

// backupTestObjects returns the name of the type, the volumes and the backups in Cinder.
func backupTestObjects(target string) string {
	return render.FitName(2*render.MaxName, "cinder-operator-test-backup", target)
}

// Job renders the Job of the test. It runs again when rerun changes. Its pod has no access to the backup target, and no
// login for the database or the message bus.
func (t BackupTest) Job(c *v1alpha1.Cinder, f render.Facts, rerun string) *batchv1.Job {
	request := backupTestRequest{
		URL: testURL(t.Host, t.Certificate), ResultFile: corev1.TerminationMessagePathDefault,
		Name: backupTestObjects(t.Target), OtherNames: []string{},
		Host: t.BackupHost, Zone: t.Zone, OtherZones: append([]string{}, t.OtherZones...), BackupZone: t.BackupZone,
		Seconds: backupTestStep.Seconds(), Patience: backupTestPatience.Seconds(),
	}
	for _, other := range t.OtherTargets {
		request.OtherNames = append(request.OtherNames, backupTestObjects(other))
	}
	env := testAccess(c, t.Certificate)
	if c.Spec.KeystoneEnabled() {
		env = append(env, fromSecret(envKeystonePassword, render.ServiceUserSecret(c), render.KeyPassword))
	}
	const program = "backup-test"
	var storageEnv []corev1.EnvVar
	test := job(c, f, jobIntent{
		name: render.BackupTestName(c.Name, t.Target), rerun: rerun, env: env,
		command: append([]string{"python3", programDir + program + "/check_backups.py"}, sharedConfAlone()...),
		storage: func(m *mounts) {
			request.Backends = m.addTestBackends(t.Backends)
			storageEnv = m.env
		},
		deadline: int64(backupTestDeadline.Seconds()), failsAtOnce: []int32{exitInUse},
	})
	test.Labels[LabelBackupTest] = "true"
	test.Spec.BackoffLimit = new(int32(volumeTestAttempts - 1))
	template := &test.Spec.Template
	// The NetworkPolicies of the volume test select this label.
	template.Labels[render.LabelTestRun] = render.VolumeTestName(c.Name)
	template.Spec.TerminationGracePeriodSeconds = new(int64(backupTestGrace.Seconds()))
	runBeside(&template.Spec, &Volume(c, f, t.Backends[0]).Spec.Template.Spec)
	container := OwnContainer(&template.Spec)
	container.Env = slices.Concat(container.Env, storageEnv, []corev1.EnvVar{fewArenas, JSONVariable("TEST_REQUEST", request)})
	container.Resources = checkResources(c)
	addProgram(template, program, map[string]string{
		"check_backups.py": pods.BackupTest, "check_volumes.py": pods.VolumeTest, "volume_data.py": pods.BackupTestData,
	})
	test.Annotations[render.AnnotationJobHash] = jobHash(test)
	return test
}

// addTestBackends mounts the storage of the backends. A backend gets no store if an earlier one has taken its paths.
func (m *mounts) addTestBackends(backends []render.Backend) (all []testBackend) {
	for _, b := range backends {
		backend := testBackend{Name: b.Name, Host: b.Names.Host + "@" + b.Names.Section, VolumeBackendName: b.Names.VolumeBackendName}
		store, needs := storeOf(b)
		conflicts := len(m.conflicts)
		if m.addNeeds(b, needs, ""); len(m.conflicts) == conflicts {
			backend.Store = store
		}
		all = append(all, backend)
	}
	return all
}

// runBeside gives a pod the nodes of a volume service. Other nodes may not reach its storage.
func runBeside(pod, service *corev1.PodSpec) {
	pod.NodeSelector, pod.Tolerations, pod.Affinity = service.NodeSelector, service.Tolerations, nil
	if service.Affinity != nil && service.Affinity.NodeAffinity != nil {
		pod.Affinity = &corev1.Affinity{NodeAffinity: service.Affinity.NodeAffinity}
	}
}
