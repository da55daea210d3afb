// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"net"
	"strconv"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/pods"
)

// VolumeTestStep is the default of VolumeTest.Step.
const VolumeTestStep = 2 * time.Minute

// volumeTestAttempts is the number of pods that may fail. Each pod first removes what a killed one has left.
const volumeTestAttempts = 3

// VolumeTest is a run of the program that creates and deletes a volume on each backend.
type VolumeTest struct {
	// Host is the name or the address of the API. Certificate is the name of the Secret with its certificate, if it has one.
	Host, Certificate string
	Backends          []*v1alpha1.CinderBackend
	// Step limits each step.
	Step time.Duration
}

// VolumeTestTime returns the longest duration of a pod. Its steps are the start, the login, the
// removal of old volumes, and the creation and the deletion of each volume.
func VolumeTestTime(step time.Duration, volumes int) time.Duration {
	const lastRequests = time.Minute
	return time.Duration(3+2*volumes)*step + lastRequests
}

// RunIn makes the test the command of a Job's container. The container does not get the key of the certificate.
func (t VolumeTest) RunIn(c *v1alpha1.Cinder, container *corev1.Container) {
	hosts := make([]string, len(t.Backends))
	for i, backend := range t.Backends {
		hosts[i] = backend.ServiceHost() + "#" + backend.EffectiveNames().VolumeBackendName
	}
	container.Env = append(container.Env, testAccess(c, t.Certificate)...)
	container.Command = append([]string{
		"python3", "-c", pods.VolumeTest, testURL(t.Host, t.Certificate),
		strconv.FormatFloat(t.Step.Seconds(), 'f', -1, 64), corev1.TerminationMessagePathDefault, strings.Join(hosts, ","),
	}, sharedConfAlone()...)
}

func testURL(host, certificate string) string {
	return render.Scheme(certificate != "") + "://" + net.JoinHostPort(host, strconv.Itoa(int(render.APIPort)))
}

// testAccess returns the variables that a test needs to call the API, besides the password for Keystone.
func testAccess(c *v1alpha1.Cinder, certificate string) []corev1.EnvVar {
	// The plugin can be newer than the operator that writes this Secret.
	key := apiKey(c.Name)
	key.ValueFrom.SecretKeyRef.Optional = new(true)
	if certificate == "" {
		return []corev1.EnvVar{key}
	}
	return []corev1.EnvVar{key, fromSecret("TEST_API_CERTIFICATES", certificate, render.KeyTrustedCertificates)}
}

// Job renders the operator's Job for the test. It runs again when rerun changes.
func (t VolumeTest) Job(c *v1alpha1.Cinder, f render.Facts, rerun string) *batchv1.Job {
	test := job(c, f, jobIntent{
		name: render.VolumeTestName(c.Name), rerun: rerun,
		env:      append(credentials(c), corev1.EnvVar{Name: "TEST_SERIES", Value: render.Digest(c.Namespace, c.Name)[:6]}),
		deadline: volumeTestAttempts * int64(VolumeTestTime(t.Step, len(t.Backends)).Seconds()),
	})
	test.Spec.BackoffLimit = new(int32(volumeTestAttempts - 1))
	test.Spec.Template.Labels[render.LabelTestRun] = test.Name
	t.RunIn(c, OwnContainer(&test.Spec.Template.Spec))
	test.Annotations[render.AnnotationJobHash] = jobHash(test)
	return test
}
