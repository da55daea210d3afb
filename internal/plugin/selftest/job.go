// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	_ "embed" // for the script
	"fmt"
	"strconv"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/tempjob"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

//go:embed volumes.py
var script string

// labelRun is on all objects of a run. Its value is the name of the Job.
const labelRun = "cinder.c5c3.io/test-run"

// runTime returns the longest duration of a Job. Its steps are the start of the pod, the login, the
// removal of old volumes, and the creation and the deletion on each backend.
func runTime(step time.Duration, backends int) time.Duration {
	const lastRequests = time.Minute
	return time.Duration(3+2*backends)*step + lastRequests
}

// newJob renders the Job from the pod template of the purge. That template has the image, the
// configuration, the credentials and the pod settings that the operator gives to Jobs, whichever
// version of the operator runs.
func (r *run) newJob() *tempjob.Job {
	c, purge := r.s.Cinder, r.purge
	hosts := make([]string, len(r.backends))
	for i, backend := range r.backends {
		hosts[i] = backend.ServiceHost() + "#" + backend.EffectiveNames().VolumeBackendName
	}
	template := purge.Spec.JobTemplate.Spec.Template.DeepCopy()
	container := workload.OwnContainer(&template.Spec)
	if len(r.types) > 0 {
		container.Env = append(container.Env, workload.JSONVariable("TEST_VOLUME_TYPES", r.types))
	}
	certificate := r.apiCertificate()
	if certificate != "" {
		trust(&template.Spec, certificate)
	}
	container.Command = []string{
		"python3", "-c", script,
		fmt.Sprintf("%s://%s.%s.svc:%d", render.Scheme(certificate != ""), c.Name, c.Namespace, render.APIPort),
		strconv.FormatFloat(r.step.Seconds(), 'f', -1, 64), corev1.TerminationMessagePathDefault, strings.Join(hosts, ","),
		"--config-file", render.SharedConf, "--config-dir", render.SecretConfigDir,
	}
	job := tempjob.New(r.s, "test", labelRun, template, runTime(r.step, r.volumes()))
	job.OwnerReferences = tempjob.OwnedBy("batch/v1", "CronJob", purge)
	return job
}

// apiCertificate returns the name of the Secret with the certificate of the API, or an empty string.
func (r *run) apiCertificate() string {
	for i := range r.s.Deployments {
		if d := &r.s.Deployments[i]; d.Name == r.s.Cinder.Name {
			return workload.MountedAPICertificate(d.Spec.Template)
		}
	}
	return ""
}

// trust gives a pod the certificate of the API and its authority, without the key.
func trust(pod *corev1.PodSpec, secret string) {
	container := workload.OwnContainer(pod)
	container.Env = append(container.Env, corev1.EnvVar{Name: "TEST_API_CERTIFICATES", ValueFrom: &corev1.EnvVarSource{
		SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Key: render.KeyTrustedCertificates},
	}})
}

// newPolicies renders the two NetworkPolicies that let the pod of a Job reach the API. Create them
// only beside the policy of the Cinder: alone, they would close the API for all other clients.
func newPolicies(c *v1alpha1.Cinder, job *batchv1.Job) []*networkingv1.NetworkPolicy {
	test := metav1.LabelSelector{MatchLabels: job.Labels}
	api := metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, render.ComponentAPI)}
	ports := []networkingv1.NetworkPolicyPort{{Port: ptr.To(intstr.FromInt32(render.APIPort))}}
	policy := func(suffix string, spec networkingv1.NetworkPolicySpec) *networkingv1.NetworkPolicy {
		return &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Name: job.Name + suffix}, Spec: *spec.DeepCopy()}
	}
	return []*networkingv1.NetworkPolicy{
		policy("-egress", networkingv1.NetworkPolicySpec{
			PodSelector: test, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
			Egress: []networkingv1.NetworkPolicyEgressRule{{To: []networkingv1.NetworkPolicyPeer{{PodSelector: &api}}, Ports: ports}},
		}),
		policy("-ingress", networkingv1.NetworkPolicySpec{
			PodSelector: api, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress: []networkingv1.NetworkPolicyIngressRule{{From: []networkingv1.NetworkPolicyPeer{{PodSelector: &test}}, Ports: ports}},
		}),
	}
}
