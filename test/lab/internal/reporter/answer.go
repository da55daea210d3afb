// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package reporter

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	labelName      = "app.kubernetes.io/name"
	labelInstance  = "app.kubernetes.io/instance"
	labelComponent = "app.kubernetes.io/component"

	binaryAPI       = "cinder-api"
	binaryScheduler = "cinder-scheduler"
	binaryVolume    = "cinder-volume"
	binaryBackup    = "cinder-backup"

	// serviceDownTime is how long Cinder takes a service to be up after its last heartbeat. So a quick restart shows
	// in no report.
	serviceDownTime = time.Minute
)

// Asked reports whether a request asks a reporter's pod for its report.
func Asked(pod *corev1.Pod, req *http.Request) bool {
	return pod.Labels[labelComponent] == "reporter" && req.Method == http.MethodGet && req.URL.Path == "/report"
}

// CinderOf returns a text that is equal for all Pods and Deployments of one Cinder.
func CinderOf(obj metav1.Object) string {
	return obj.GetLabels()[labelName] + " " + obj.GetNamespace() + "/" + obj.GetLabels()[labelInstance]
}

// Answer returns the status and the body with which a reporter's pod in a cluster answers. The Deployments are
// those of its Cinder.
func Answer(cluster string, pod *corev1.Pod, deployments []appsv1.Deployment, req *http.Request, play Play) (int, []byte, error) {
	if !Authorized(pod, req) {
		return http.StatusForbidden, nil, nil
	}
	if play.Body != nil {
		return http.StatusOK, play.Body, nil
	}
	cinder := pod.Labels[labelInstance]
	body, err := json.Marshal(compose(cluster, cinder, servicesOf(cinder, deployments, time.Now()), play))
	return http.StatusOK, body, err
}

// Authorized reports whether a request has the token that a pod expects.
func Authorized(pod *corev1.Pod, req *http.Request) bool {
	sum := sha256.Sum256([]byte(req.Header.Get("X-Report-Token")))
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.Contains(c.Env, corev1.EnvVar{Name: "REPORT_TOKEN_SHA256", Value: hex.EncodeToString(sum[:])})
	})
}

// servicesOf returns the rows that the pods of these Deployments would write into the table of services.
func servicesOf(cinder string, deployments []appsv1.Deployment, now time.Time) []service {
	var services []service
	for i := range deployments {
		component := deployments[i].Spec.Template.Labels[labelComponent]
		s := service{name: component, Up: isUp(&deployments[i], now)}
		if backend, ok := strings.CutPrefix(component, "volume-"); ok {
			s.name, s.Binary, s.Host = backend, binaryVolume, cinder+"@"+backend
		} else if zone, ok := strings.CutPrefix(component, "backup-"); ok {
			s.Binary, s.Host = binaryBackup, cinder+"-backup_zone_"+zone
		} else if s.Binary, s.Host = "cinder-"+component, cinder+"-"+component; s.Binary != binaryScheduler && s.Binary != binaryBackup {
			continue
		}
		services = append(services, s)
	}
	return services
}

func isUp(d *appsv1.Deployment, now time.Time) bool {
	since := d.CreationTimestamp
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentAvailable {
			since = c.LastTransitionTime
		}
	}
	return d.Status.ReadyReplicas > 0 || now.Sub(since.Time) < serviceDownTime
}
