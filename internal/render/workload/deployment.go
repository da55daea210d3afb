// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"maps"
	"math"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// revisionHistory is the number of old ReplicaSets that a Deployment keeps. The operator keeps the
// same number of old ConfigMaps and Secrets, so an older ReplicaSet could not start a pod.
const revisionHistory int32 = 3

// startDeadline is the number of seconds that a new pod may take before Kubernetes reports a failed
// rollout. It is the default of Kubernetes.
const startDeadline int64 = 600

// The seconds in which a new API pod usually starts, and those that an old one keeps for its last requests.
const apiStart, apiDrain int64 = 20, 10

// service contains the differences between the Deployments.
type service struct {
	name      string
	component v1alpha1.Component
	// label is the value of the component label. For a volume service it contains the name of the
	// backend.
	label    string
	replicas int32
	// onlyOne marks a process that owns a host name in the service registry. Two such pods must
	// never run at the same time, so the old pod must end before the new one starts.
	onlyOne   bool
	container corev1.Container
	volumes   []corev1.Volume
	// peers selects the pods that should run on other nodes; it may be nil.
	peers *metav1.LabelSelector
	// labels and annotations are added to those of the pods.
	labels, annotations map[string]string
}

func deployment(c *v1alpha1.Cinder, f render.Facts, s service) *appsv1.Deployment {
	spec := c.Spec.DeploymentSpecOf(s.component)
	strategy := c.Spec.EffectiveStrategy(s.component)
	if s.onlyOne {
		s.replicas = 1
		strategy = appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
	}
	if strategy.Type == appsv1.RollingUpdateDeploymentStrategyType && strategy.RollingUpdate == nil {
		// render.MaxUserConnections allows for one surge pod. The default of Kubernetes is 25
		// percent, which can be more pods.
		strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{
			MaxSurge:       new(intstr.FromInt32(1)),
			MaxUnavailable: new(intstr.FromInt32(0)),
		}
	}
	template := corev1.PodTemplateSpec{
		Labels: render.Labels(c.Name, s.label), Annotations: podAnnotations(f, s.component != v1alpha1.ComponentAPI),
		Spec: servicePod(c, f, s, spec),
	}
	maps.Copy(template.Labels, s.labels)
	maps.Copy(template.Annotations, s.annotations)
	finishPod(c, s.component, &template)
	if s.onlyOne {
		// A pod with exports may have an fsGroup, from the cluster or for image conversion. The kubelet
		// must then leave the files alone if their folder has that group.
		template.Spec.SecurityContext.FSGroupChangePolicy = new(corev1.FSGroupChangeOnRootMismatch)
	}
	return &appsv1.Deployment{
		APIVersion: "apps/v1", Kind: "Deployment",
		ObjectMeta: meta(c, s.name, render.Labels(c.Name, s.label)),
		Spec: appsv1.DeploymentSpec{
			Replicas:             new(s.replicas),
			RevisionHistoryLimit: new(revisionHistory),
			// An old pod may use its whole grace period to finish its work. That is not a failed
			// rollout.
			ProgressDeadlineSeconds: new(int32(min(startDeadline+spec.EffectiveTerminationGracePeriodSeconds(s.component), math.MaxInt32))),
			Selector:                selectorOf(c, s.label),
			Strategy:                strategy,
			Template:                template,
		},
	}
}

// preStopSleep returns the seconds for which a pod that stops goes on serving. The last pod of the API gets
// all requests until its replacement is ready, so by default it serves for longer.
func preStopSleep(c *v1alpha1.Cinder, component v1alpha1.Component) int64 {
	spec := c.Spec.DeploymentSpecOf(component)
	sleep := spec.EffectivePreStopSleepSeconds()
	explicit := spec != nil && spec.PreStopSleepSeconds != nil
	if component != v1alpha1.ComponentAPI || explicit {
		return sleep
	}
	drain := max(apiDrain, int64(ptr.Deref(c.Spec.EffectiveUWSGI().Harakiri, 0))+1)
	return max(sleep, min(apiStart, spec.EffectiveTerminationGracePeriodSeconds(component)-drain))
}

func servicePod(c *v1alpha1.Cinder, f render.Facts, s service, spec *v1alpha1.DeploymentSpec) corev1.PodSpec {
	container := s.container
	finishContainer(c, f, &container)
	container.Resources = c.Spec.EffectiveResources(s.component)
	if sleep := preStopSleep(c, s.component); sleep > 0 {
		container.Lifecycle = &corev1.Lifecycle{
			PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: sleep}},
		}
	}
	pod := corev1.PodSpec{
		TerminationGracePeriodSeconds: new(spec.EffectiveTerminationGracePeriodSeconds(s.component)),
		Containers:                    []corev1.Container{container},
		Volumes:                       s.volumes,
	}
	if spec != nil {
		spec = spec.DeepCopy()
		pod.PriorityClassName = spec.PriorityClassName
		pod.NodeSelector = spec.NodeSelector
		pod.Tolerations = spec.Tolerations
		pod.Affinity = spec.Affinity
		if len(spec.TopologySpreadConstraints) > 0 {
			pod.TopologySpreadConstraints = spec.TopologySpreadConstraints
		}
	}
	if !s.onlyOne {
		s.peers = selectorOf(c, s.label)
	}
	defaultSpread := spec == nil || spec.TopologySpreadConstraints == nil
	if s.peers != nil && defaultSpread {
		var sameLabels []string
		if !s.onlyOne {
			// If the old pods of a rollout counted, all new ones could get the same node.
			sameLabels = []string{appsv1.DefaultDeploymentUniqueLabelKey}
		}
		pod.Affinity = spread(pod.Affinity, s.peers, sameLabels)
		pod.TopologySpreadConstraints = spreadOverNodes(s.peers, sameLabels)
	}
	if s.onlyOne {
		pod.Affinity = apart(pod.Affinity, render.SelectorLabels(c.Name, s.label))
	}
	return pod
}

func selectorOf(c *v1alpha1.Cinder, component string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, component)}
}

func meta(c *v1alpha1.Cinder, name string, labels map[string]string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Name: name, Namespace: c.TargetNamespace(), Labels: labels}
}

// podAnnotations returns the digests of values that a process reads only when it starts. The rest
// of the pod template does not change with these values, so the annotations must restart the pods.
func podAnnotations(f render.Facts, bus bool) map[string]string {
	annotations := map[string]string{
		render.AnnotationDBConnectionHash: f.DBConnectionHash,
		render.AnnotationAuthtokenHash:    f.AuthtokenHash,
		render.AnnotationTransportURLHash: f.TransportURLHash,
	}
	if bus {
		annotations[render.AnnotationInstalledRelease] = f.InstalledRelease
	}
	maps.DeleteFunc(annotations, func(_, value string) bool { return value == "" })
	return annotations
}
