// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// LockServer returns the digest of the lock server of a replica; empty if it has none.
func LockServer(d *appsv1.Deployment) string {
	return d.Spec.Template.Annotations[render.AnnotationLockServer]
}

// storageService returns the service of a replica. host is the host name of the first replica.
func storageService(c *v1alpha1.Cinder, f render.Facts, component v1alpha1.Component, r render.Replica, host string) service {
	s := service{name: r.Name(), component: component, label: r.Component(), onlyOne: true, annotations: map[string]string{}}
	if f.LockServer != "" {
		s.annotations[render.AnnotationLockServer] = f.LockServer
	}
	if c.Spec.Coordination != nil {
		s.peers = render.ReplicaSelector(r)
	}
	if r.Index > 0 {
		s.labels = map[string]string{render.LabelReplicaHost: render.HostLabel(r.Host(host))}
	}
	return s
}

// volumeReplicaConf returns the options of a replica of a volume service. The schema allows only plain names.
//
// Unless the user names a cluster, it has the name of the first host. Cinder names queues and pools after both, so they
// stay the same for any number of replicas. With another name, one pod without a cluster could not serve the volumes.
func volumeReplicaConf(c *v1alpha1.Cinder, b render.Backend, r render.Replica) string {
	if b.Replicas <= 1 {
		return ""
	}
	text := fmt.Sprintf("[%s]\nbackend_host = %s\n", b.Names.Section, r.Host(b.Names.Host))
	_, inSecret := c.Spec.SecretConfig["DEFAULT"]["cluster"]
	if b.Names.Cluster == "" && v1alpha1.Unquote(c.Spec.ExtraConfig["DEFAULT"]["cluster"]) == "" && !inSecret {
		text += "[DEFAULT]\ncluster = " + b.Names.Host + "\n"
	}
	return text
}

func backupReplicaConf(r render.Replica) string {
	if r.Index == 0 {
		return ""
	}
	return "[DEFAULT]\nhost = " + r.Host(render.BackupHost(r.Cinder, r.Zone)) + "\n"
}

// addReplicaConf mounts options that differ between the replicas, which share their Secrets. It returns the
// directories that the process must read.
func (m *mounts) addReplicaConf(s service, text string, dirs ...string) []string {
	if text == "" {
		return dirs
	}
	s.annotations[render.AnnotationReplicaConf] = text
	field := &corev1.ObjectFieldSelector{APIVersion: "v1", FieldPath: "metadata.annotations['" + render.AnnotationReplicaConf + "']"}
	source := &corev1.DownwardAPIVolumeSource{Items: []corev1.DownwardAPIVolumeFile{{Path: "replica.conf", FieldRef: field}}}
	m.add("replica-config", render.ReplicaDir, true, corev1.VolumeSource{DownwardAPI: source})
	return append(dirs, render.ReplicaDir)
}

// ReplicaBudgets renders a PodDisruptionBudget for each service on the message bus that has several replicas.
func ReplicaBudgets(c *v1alpha1.Cinder, f render.Facts) (budgets []*policyv1.PodDisruptionBudget) {
	add := func(name, component string, replicas int, pods *metav1.LabelSelector) {
		if replicas <= 1 || c.Spec.Coordination == nil {
			return
		}
		budgets = append(budgets, &policyv1.PodDisruptionBudget{
			APIVersion: "policy/v1", Kind: "PodDisruptionBudget",
			ObjectMeta: meta(c, name, render.Labels(c.Name, component)),
			Spec: policyv1.PodDisruptionBudgetSpec{
				Selector: pods,
				// maxUnavailable would not count a Deployment that has no pod.
				MinAvailable:               new(intstr.FromInt(replicas - 1)),
				UnhealthyPodEvictionPolicy: new(policyv1.AlwaysAllow),
			},
		})
	}
	schedulers := int(c.Spec.EffectiveReplicas(v1alpha1.ComponentScheduler))
	add(render.SchedulerName(c.Name), render.ComponentScheduler, schedulers, selectorOf(c, render.ComponentScheduler))
	for _, b := range f.SortedBackends() {
		r := render.Replica{Cinder: c.Name, Backend: b.Name}
		add(r.Name(), r.Component(), b.Replicas, render.ReplicaSelector(r))
	}
	for _, target := range f.Backups {
		r := render.BackupReplica(c.Name, target.Zone)
		add(r.Name(), r.Component(), c.Spec.BackupReplicas(), render.ReplicaSelector(r))
	}
	return budgets
}

// ReplicaCleanup renders the Job that removes former replicas from the service registry. Their pods must be gone.
func ReplicaCleanup(c *v1alpha1.Cinder, f render.Facts, hosts []string) *batchv1.Job {
	return job(c, f, jobIntent{
		name:     render.ReplicaCleanupName(c.Name),
		command:  append([]string{render.ScriptsDir + "/" + scripts.RemoveReplicas}, sharedConfAlone()...),
		script:   scripts.RemoveReplicas,
		env:      append(connections(c), JSONVariable("REPLICA_HOSTS", hosts)),
		deadline: detachDeadline,
	})
}
