// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// fleet is the output of -o json. Scripts read these types: add fields, but never rename or remove one.
type fleet struct {
	Cinders []cinder `json:"cinders"`
}

type cinder struct {
	Namespace        string       `json:"namespace"`
	Name             string       `json:"name"`
	TargetCluster    string       `json:"targetCluster,omitempty"`
	Release          string       `json:"release,omitempty"`
	Digest           string       `json:"digest,omitempty"`
	LastDBBackupTime *metav1.Time `json:"lastDBBackupTime,omitempty"`
	// DBBackupProblem is the message of the condition DBBackupReady while it is False.
	DBBackupProblem string   `json:"dbBackupProblem,omitempty"`
	Targets         []target `json:"targets"`
}

type target struct {
	v1alpha1.BackupTestStatus

	Type             string `json:"type"`
	AvailabilityZone string `json:"availabilityZone,omitempty"`
}

// The results of targets whose status has none.
const (
	notTested v1alpha1.BackupTestResult = "NotTested"
	pending   v1alpha1.BackupTestResult = "Pending"
)

func summarize(cinders []v1alpha1.Cinder, targets []v1alpha1.CinderBackupBackend) fleet {
	byCinder := map[client.ObjectKey][]*v1alpha1.CinderBackupBackend{}
	for i := range targets {
		key := client.ObjectKey{Namespace: targets[i].Namespace, Name: targets[i].Spec.CinderRef.Name}
		byCinder[key] = append(byCinder[key], &targets[i])
	}
	all := fleet{Cinders: make([]cinder, len(cinders))}
	for i := range cinders {
		all.Cinders[i] = cinderOf(&cinders[i], byCinder[client.ObjectKeyFromObject(&cinders[i])])
	}
	slices.SortFunc(all.Cinders, func(a, b cinder) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return all
}

func cinderOf(c *v1alpha1.Cinder, targets []*v1alpha1.CinderBackupBackend) cinder {
	s := cinder{
		Namespace: c.Namespace, Name: c.Name, TargetCluster: c.TargetClusterName(), Release: c.Status.InstalledRelease,
		LastDBBackupTime: c.Status.LastDBBackupTime, Targets: []target{},
	}
	if image := c.Status.APIImage; image != nil {
		s.Digest = image.Digest
	}
	if dump := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionDBBackupReady); dump != nil && dump.Status == metav1.ConditionFalse {
		s.DBBackupProblem = dump.Message
	}
	for _, b := range targets {
		s.Targets = append(s.Targets, target{BackupTestStatus: testOf(c, b.Name), Type: string(b.Spec.Type), AvailabilityZone: string(b.Spec.AvailabilityZone)})
	}
	slices.SortFunc(s.Targets, func(a, b target) int { return cmp.Compare(a.Name, b.Name) })
	return s
}

func testOf(c *v1alpha1.Cinder, name string) v1alpha1.BackupTestStatus {
	test := v1alpha1.BackupTestStatus{Name: name}
	if i := slices.IndexFunc(c.Status.BackupTests, func(t v1alpha1.BackupTestStatus) bool { return t.Name == name }); i >= 0 {
		test = c.Status.BackupTests[i]
	}
	if c.Spec.VolumeTest == nil {
		test.Result, test.Message = notTested, "the Cinder has no spec.volumeTest"
	}
	test.Result = cmp.Or(test.Result, pending)
	return test
}
