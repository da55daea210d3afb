// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"crypto/sha256"
	"fmt"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// ContainerReporter is the name of the reporter's container.
const ContainerReporter = "reporter"

// Reporter renders the Deployment of the reporter. It needs the same connections as the scheduler, so
// its pod has the placement and the metadata of the scheduler's pods. token is what the hub sends; the
// pod gets only its SHA-256.
//
// The reporter listens on the port of the API, which the NetworkPolicy already opens for the hub.
func Reporter(c *v1alpha1.Cinder, f render.Facts, token string) *appsv1.Deployment {
	name := render.ReporterName(c.Name)
	m := serviceMounts(c, f)
	m.addScripts(c, f, scripts.Pod{Script: scripts.Reporter})
	f.AuthtokenHash, f.InstalledRelease = "", ""
	d := deployment(c, f, service{
		name: name, component: v1alpha1.ComponentScheduler, label: render.ComponentReporter, replicas: 1, volumes: m.volumes,
		container: corev1.Container{
			Name:    ContainerReporter,
			Command: append([]string{"python3", "-m", scripts.Reporter}, sharedConfAlone()...),
			Env: append(connections(c),
				scriptsPath,
				corev1.EnvVar{Name: "REPORT_SCHEMA_ID", Value: SchemaID(c, f)},
				corev1.EnvVar{Name: "REPORT_PORT", Value: strconv.Itoa(int(render.APIPort))},
				corev1.EnvVar{Name: "REPORT_TOKEN_SHA256", Value: fmt.Sprintf("%x", sha256.Sum256([]byte(token)))}),
			Ports: []corev1.ContainerPort{{Name: PortName, ContainerPort: render.APIPort, Protocol: corev1.ProtocolTCP}},
			ReadinessProbe: &corev1.Probe{
				HTTPGet:        &corev1.HTTPGetAction{Path: "/healthz", Port: intstr.FromString(PortName)},
				TimeoutSeconds: 5,
			},
			VolumeMounts: m.mounts,
		},
	})
	// The account has one connection for the reporter. Recreate would wait for a pod on a lost node.
	d.Spec.Strategy = appsv1.DeploymentStrategy{
		Type:          appsv1.RollingUpdateDeploymentStrategyType,
		RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(0)), MaxUnavailable: new(intstr.FromInt32(1))},
	}
	pod := &d.Spec.Template.Spec
	pod.Containers[0].Resources, pod.Containers[0].Lifecycle = c.Spec.EffectiveReporterResources(), nil
	pod.Containers[0].Env = append(pod.Containers[0].Env, optionalParts(c)...)
	// The rules that keep schedulers apart would also keep the reporter away from them.
	pod.TopologySpreadConstraints = nil
	if affinity := pod.Affinity; affinity != nil {
		pod.Affinity = nil
		if affinity.NodeAffinity != nil {
			pod.Affinity = &corev1.Affinity{NodeAffinity: affinity.NodeAffinity}
		}
	}
	if c.Spec.Coordination != nil {
		// Kubernetes would wait 5 minutes before it replaces the pod of a lost node.
		pod.Tolerations = append(pod.Tolerations, corev1.Toleration{
			Key: corev1.TaintNodeUnreachable, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(10)),
		})
	}
	return d
}

// optionalParts returns the variables that switch more parts of the report on.
func optionalParts(c *v1alpha1.Cinder) (env []corev1.EnvVar) {
	var names []v1alpha1.OpenStackName
	for _, t := range c.Spec.VolumeTypes {
		names = append(names, t.Name)
	}
	if len(names) > 0 {
		env = append(env, JSONVariable("REPORT_VOLUME_TYPES", names))
	}
	if c.Spec.Notifications != nil {
		env = append(env, JSONVariable("REPORT_NOTIFICATIONS", true))
	}
	if c.Spec.Coordination != nil {
		env = append(env, JSONVariable("REPORT_LOCKS", true))
	}
	return env
}

// ReporterService renders the Service through which the hub reads the report.
func ReporterService(c *v1alpha1.Cinder) *corev1.Service {
	return httpService(c, render.ReporterName(c.Name), render.ComponentReporter)
}
