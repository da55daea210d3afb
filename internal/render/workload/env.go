// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// envKeystonePassword is the variable with the password that the API needs to check tokens.
const envKeystonePassword = "OS_KEYSTONE_AUTHTOKEN__PASSWORD" //nolint:gosec // the name of a variable

// AsksKeystone reports whether the pods of a rendered Deployment have the password to check the
// tokens of clients.
func AsksKeystone(template corev1.PodTemplateSpec) bool {
	return slices.ContainsFunc(OwnContainer(&template.Spec).Env, func(e corev1.EnvVar) bool { return e.Name == envKeystonePassword })
}

// credentials returns the environment variables with the credentials, which every process and Job
// gets. oslo.config prefers the environment to any file, so the ConfigMap needs no credential.
func credentials(c *v1alpha1.Cinder) []corev1.EnvVar {
	env := connections(c)
	if c.Spec.KeystoneEnabled() {
		names := []string{envKeystonePassword, "OS_SERVICE_USER__PASSWORD"}
		if !c.Spec.HasNovaPassword() {
			names = append(names, "OS_NOVA__PASSWORD")
		}
		for _, name := range names {
			env = append(env, fromSecret(name, render.ServiceUserSecret(c), render.KeyPassword))
		}
	}
	return env
}

// withoutServiceUser returns the variables that do not need the Secret of the service user.
func withoutServiceUser(c *v1alpha1.Cinder, env []corev1.EnvVar) []corev1.EnvVar {
	return slices.DeleteFunc(slices.Clone(env), func(e corev1.EnvVar) bool {
		return e.ValueFrom != nil && e.ValueFrom.SecretKeyRef != nil && e.ValueFrom.SecretKeyRef.Name == render.ServiceUserSecret(c)
	})
}

// connections returns the environment variables with the URLs of the database and the message bus.
func connections(c *v1alpha1.Cinder) []corev1.EnvVar {
	return []corev1.EnvVar{
		fromSecret("OS_DATABASE__CONNECTION", render.DBConnectionName(c.Name), render.KeyConnection),
		fromSecret("OS_DEFAULT__TRANSPORT_URL", render.TransportURLName(c.Name), render.KeyTransportURL),
	}
}

// migration returns the environment variables of the db-sync Job. Its database can differ from the
// database of the services.
func migration(c *v1alpha1.Cinder) []corev1.EnvVar {
	env := credentials(c)
	env[0] = fromSecret(env[0].Name, render.DBConnectionName(c.Name), render.KeyMigration)
	return env
}

func fromSecret(name, secret, key string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{
		SecretKeyRef: &corev1.SecretKeySelector{
			Name: secret,
			Key:  key,
		},
	}}
}

// memoryVariable tells a service how much memory it has, and so how much work it can do at once.
// A service without a limit gets its request, but at least its usual memory.
func memoryVariable(resources corev1.ResourceRequirements, usual int64) corev1.EnvVar {
	const name = "CINDER_MEMORY_MIB"
	if resources.Limits.Memory().IsZero() {
		return corev1.EnvVar{Name: name, Value: strconv.FormatInt(max(resources.Requests.Memory().Value(), usual)>>20, 10)}
	}
	return fromResource(name, corev1.ResourceLimitsMemory)
}

// fromResource returns a variable with a limit in MiB. The kubelet fills it in, so it also has
// the value of a LimitRange or an autoscaler.
func fromResource(name string, source corev1.ResourceName) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{
		ResourceFieldRef: &corev1.ResourceFieldSelector{Resource: string(source), Divisor: resource.MustParse("1Mi")},
	}}
}

// JSONVariable returns a variable with a value in JSON. The text has no dollar sign, which Kubernetes would expand.
func JSONVariable(name string, value any) corev1.EnvVar {
	text, _ := json.Marshal(value) //nolint:errchkjson // the values are parts of a spec
	return corev1.EnvVar{Name: name, Value: strings.ReplaceAll(string(text), "$", `\u0024`)}
}

// busEnv returns the environment variables of a process that gets its work from the message bus.
func busEnv(c *v1alpha1.Cinder, f render.Facts) []corev1.EnvVar {
	return append(credentials(c),
		corev1.EnvVar{Name: "CINDER_AMQP_PORT", Value: strconv.Itoa(int(f.EffectiveBrokerPort()))})
}

// probeScript passes the question of a probe to a process that runs in the pod.
const probeScript = render.ScriptsDir + "/probe"

// probeStay is the number of seconds for which one run of probeScript repeats a check that succeeds.
const probeStay = 60

// busReady returns a readiness probe. It checks that the process is connected to the message broker
// and the database, and that its storage works. There is no liveness probe: a restart repairs neither the broker nor
// the storage, and it interrupts running work.
func busReady() *corev1.Probe {
	// After the failures that make the pod unready, the script waits up to 5 minutes for a change.
	const period, failures, wait = 5, 3, 300
	return &corev1.Probe{
		Exec: &corev1.ExecAction{
			Command: []string{probeScript, "ready", strconv.Itoa(period), strconv.Itoa(failures), strconv.Itoa(wait)},
		},
		InitialDelaySeconds: 5,
		PeriodSeconds:       period,
		TimeoutSeconds:      probeStay + wait + 30,
		FailureThreshold:    failures,
	}
}
