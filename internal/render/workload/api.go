// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// PortName is the name of the API port on the container and on the Service.
const PortName = "api"

// allAddresses comes before a port, and stands for IPv4 and IPv6. The script start changes it for a kernel without IPv6.
const allAddresses = "[::]:"

// loopbackPort is where an API with TLS also serves plain HTTP, for its readiness probe alone.
const loopbackPort = "8777"

// auditDrivers has the driver of oslo.messaging for each destination of the audit log.
var auditDrivers = map[v1alpha1.AuditDestination]string{v1alpha1.AuditToLog: "log", v1alpha1.AuditToNotifications: "messagingv2"}

// API renders the Deployment of the API. It does not set AnnotationInstalledRelease: an upgrade
// rolls out the API last, so the API starts with the new RPC versions of its peers.
func API(c *v1alpha1.Cinder, f render.Facts) *appsv1.Deployment {
	m := serviceMounts(c, f)
	m.addScripts(c, f, scripts.Pod{Component: v1alpha1.ComponentAPI, Keystone: c.Spec.KeystoneEnabled(), AuditLog: c.Spec.AuditLog() != ""})
	if c.Spec.APITLS() != nil {
		m.add(volumeAPICertificate, render.APICertificateDir, true, secret(f.APICertificateName))
	}
	module := "cinder.wsgi.api"
	if to := c.Spec.AuditLog(); to != "" {
		module = "cinder_audit"
		m.env = append(m.env, corev1.EnvVar{Name: "OS_AUDIT_MIDDLEWARE_NOTIFICATIONS__DRIVER", Value: auditDrivers[to]})
	}
	m.env = append(m.env, corev1.EnvVar{Name: "CINDER_API_MODULE", Value: module})
	// The CORS middleware reads the configuration separately, from this path. The mount hides a
	// file that the image may have there.
	m.mounts = append(m.mounts, corev1.VolumeMount{
		Name: volumeConfig, MountPath: render.DefaultConf, SubPath: render.KeyCinderConf, ReadOnly: true,
	})
	m.env = append(m.env, fewArenas, corev1.EnvVar{Name: "CINDER_API_THREADS", Value: strconv.Itoa(int(c.Spec.EffectiveUWSGI().Threads))})
	m.env = append(m.env, accessEnv(c, f)...)
	if prefix := network.ForwardedPrefix(c); prefix != "" {
		// api_access.py accepts only this prefix. The kubelet would expand $(NAME).
		m.env = append(m.env, corev1.EnvVar{Name: "CINDER_API_PREFIX", Value: strings.ReplaceAll(prefix, "$", "$$")})
	}
	readiness := healthcheck(c, 10, 3)
	if c.Spec.KeystoneEnabled() {
		requireLogin(c, readiness)
	}
	return deployment(c, f, service{
		name:      c.Name,
		component: v1alpha1.ComponentAPI,
		label:     render.ComponentAPI,
		replicas:  APIReplicas(c, f.LiveReplicas),
		volumes:   m.volumes,
		container: corev1.Container{
			Name:           ContainerAPI,
			Command:        uwsgi(c),
			Env:            append(credentials(c), m.env...),
			Ports:          []corev1.ContainerPort{{Name: PortName, ContainerPort: render.APIPort, Protocol: corev1.ProtocolTCP}},
			StartupProbe:   healthcheck(c, 5, 60),
			LivenessProbe:  healthcheck(c, 15, 8),
			ReadinessProbe: readiness,
			VolumeMounts:   m.mounts,
		},
	})
}

// APIReplicas returns the replica count of the API Deployment. With autoscaling this is the live
// count, limited to the bounds of the spec. The field must always be applied: without it the
// operator gives up the field, and the API server resets the count to one.
func APIReplicas(c *v1alpha1.Cinder, live *int32) int32 {
	least, largest := c.Spec.EffectiveAPIReplicaBounds()
	if c.Spec.Autoscaling == nil || live == nil {
		return least
	}
	return min(max(*live, least), largest)
}

func uwsgi(c *v1alpha1.Cinder) []string {
	settings := c.Spec.EffectiveUWSGI()
	number := func(n int32) string { return strconv.Itoa(int(n)) }
	command := slices.Concat([]string{start, "uwsgi"}, listeners(c), []string{
		"--master",
		// By default uWSGI reloads on SIGTERM, and --die-on-term makes it stop. The hook lets each
		// worker finish its current request, so that no operation is interrupted. The client does
		// not get the response, because the HTTP router of uWSGI stops at once. So the preStop
		// sleep must drain the clients before.
		"--die-on-term",
		"--hook-master-start", "unix_signal:15 gracefully_kill_them_all",
		// If the application does not load, uWSGI must exit. Otherwise it answers every request
		// with status 500.
		"--need-app",
		// Each worker loads the application after the fork. Otherwise the workers would share
		// database connections.
		"--lazy-apps",
		"--enable-threads",
		// The headers contain tokens, which can exceed the default buffer of 4 KiB.
		"--buffer-size", "65535",
		// The HTTP router reserves memory for each file descriptor that it may open. Some container
		// runtimes allow 2^30 of them, which takes 8 GiB.
		"--max-fd", "65536",
		// By default the HTTP router ends a request after 60 seconds, before the Gateway would.
		"--http-timeout", number(requestTimeout(c)),
		// The default of 4 seconds is too short for a bad link. The correction request-queue makes this
		// the time for the whole body.
		"--socket-timeout", number(bodyTimeout(settings)),
		// By default the HTTP router drops a body that comes in chunks. Each thread may buffer one chunk.
		"--http-chunked-input",
		"--chunked-input-limit", "262144",
		"--processes", number(settings.Processes),
		"--threads", strconv.FormatInt(uwsgiThreads(c), 10),
	})
	if settings.HTTPKeepAlive && settings.HTTPKeepAliveTimeout != nil {
		command = append(command, "--http-keepalive="+number(*settings.HTTPKeepAliveTimeout))
	} else {
		// An open connection stays with a pod that stops, and its next request fails. Nova then
		// leaves a volume in detaching. uWSGI does not announce by itself that it closes a connection.
		command = append(command, "--add-header", "Connection: close")
	}
	if settings.Harakiri != nil {
		command = append(command, "--harakiri", number(*settings.Harakiri))
	}
	return append(command,
		"--module", "cinder_results.wsgi:application",
		"--pyargv", strings.Join(sharedConfAlone(), " "))
}

// bodyTimeout returns the seconds that a client has for the body of a request. They end before harakiri,
// which would restart the process with all its requests.
func bodyTimeout(settings v1alpha1.UWSGISettings) int32 {
	const seconds = 30
	if settings.Harakiri == nil {
		return seconds
	}
	return min(seconds, max(*settings.Harakiri/2, 1))
}

// uwsgiThreads returns the threads of a process. Most of them only hold a request that waits: the
// correction request-queue lets two requests run for each thread of the spec.
func uwsgiThreads(c *v1alpha1.Cinder) int64 {
	const waitingPerPod, minWaitingPerProcess = 256, 64
	settings := c.Spec.EffectiveUWSGI()
	if slices.Contains(c.Spec.DisabledCorrectionsOf(v1alpha1.ComponentAPI), "request-queue") {
		return int64(settings.Threads)
	}
	return 2*int64(settings.Threads) + int64(max(waitingPerPod/max(settings.Processes, 1), minWaitingPerProcess))
}

func listeners(c *v1alpha1.Cinder) []string {
	port := allAddresses + strconv.Itoa(int(render.APIPort))
	if c.Spec.APITLS() == nil {
		return []string{"--http", port}
	}
	const dir = render.APICertificateDir + "/"
	// uWSGI's default list has ciphers without forward secrecy. These also need at least TLS 1.2.
	const ciphers = "ECDHE+AESGCM:ECDHE+CHACHA20"
	return []string{
		"--https", strings.Join([]string{port, dir + corev1.TLSCertKey, dir + corev1.TLSPrivateKeyKey, ciphers}, ","),
		"--http", "127.0.0.1:" + loopbackPort,
	}
}

// requestTimeout returns the seconds that a request may take. It is at least the default of a route,
// so that publishing the API does not change its pods.
func requestTimeout(c *v1alpha1.Cinder) int32 {
	seconds := network.DefaultRequestTimeoutSeconds
	if gateway := c.Spec.Gateway; gateway != nil && gateway.RequestTimeoutSeconds != nil {
		return max(seconds, *gateway.RequestTimeoutSeconds)
	}
	return seconds
}

// healthcheck returns a probe of the API's health check. The health check does not depend on the
// database or the message broker and waits for no other request, so it is safe as a liveness probe.
func healthcheck(c *v1alpha1.Cinder, period, failures int32) *corev1.Probe {
	scheme := corev1.URISchemeHTTP
	if c.Spec.APITLS() != nil {
		scheme = corev1.URISchemeHTTPS
	}
	return &corev1.Probe{
		HTTPGet: &corev1.HTTPGetAction{
			Path: render.HealthPath, Port: intstr.FromString(PortName), Scheme: scheme,
		},
		PeriodSeconds:    period,
		TimeoutSeconds:   period,
		FailureThreshold: failures,
	}
}

// requireLogin changes the readiness probe, so that it gets its answer from cinder_health/api.py. That program has
// its own timeouts, and waits up to two minutes between two refused logins.
func requireLogin(c *v1alpha1.Cinder, probe *corev1.Probe) {
	port := strconv.Itoa(int(render.APIPort))
	if c.Spec.APITLS() != nil {
		port = loopbackPort
	}
	probe.ProbeHandler = corev1.ProbeHandler{Exec: &corev1.ExecAction{
		Command: append([]string{probeScript, "ready", strconv.Itoa(int(probe.PeriodSeconds)), port}, sharedConfAlone()...),
	}}
	probe.TimeoutSeconds = probeStay + 180
}

// Service renders the Service of the API. Its selector contains the component, so it never selects
// the pod of a Job.
func Service(c *v1alpha1.Cinder) *corev1.Service {
	spec := c.Spec.APIService()
	service := httpService(c, c.Name, render.ComponentAPI)
	service.Annotations = maps.Clone(spec.Annotations)
	maps.DeleteFunc(service.Annotations, func(key, _ string) bool { return v1alpha1.ReservedPodKey(key) })
	service.Spec.IPFamilyPolicy = new(cmp.Or(spec.IPFamilyPolicy, corev1.IPFamilyPolicyPreferDualStack))
	if c.Spec.APITLS() != nil {
		service.Spec.Ports[0].AppProtocol = new("https")
	}
	if c.Spec.HasLoadBalancer() {
		service.Spec.Type = corev1.ServiceTypeLoadBalancer
		if spec.LoadBalancerClass != "" {
			service.Spec.LoadBalancerClass = &spec.LoadBalancerClass
		}
		for _, network := range spec.LoadBalancerSourceRanges {
			service.Spec.LoadBalancerSourceRanges = append(service.Spec.LoadBalancerSourceRanges, string(network))
		}
	}
	return service
}

// ListensOnIPv6 reports whether the API pods of a template do. Those of version 0.2.0 do not.
func ListensOnIPv6(template corev1.PodTemplateSpec) bool {
	return slices.ContainsFunc(OwnContainer(&template.Spec).Command, func(word string) bool { return strings.HasPrefix(word, allAddresses) })
}

func httpService(c *v1alpha1.Cinder, name, component string) *corev1.Service {
	return &corev1.Service{
		APIVersion: "v1", Kind: "Service",
		ObjectMeta: meta(c, name, render.Labels(c.Name, component)),
		Spec: corev1.ServiceSpec{
			Type:     corev1.ServiceTypeClusterIP,
			Selector: render.SelectorLabels(c.Name, component),
			Ports: []corev1.ServicePort{{
				Name: PortName, Port: render.APIPort, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromString(PortName),
			}},
		},
	}
}

// PDB renders the PodDisruptionBudget of the API.
func PDB(c *v1alpha1.Cinder) *policyv1.PodDisruptionBudget {
	budget, _ := c.Spec.EffectivePodDisruptionBudget()
	return &policyv1.PodDisruptionBudget{
		APIVersion: "policy/v1", Kind: "PodDisruptionBudget",
		ObjectMeta: meta(c, c.Name, render.Labels(c.Name, render.ComponentAPI)),
		Spec: policyv1.PodDisruptionBudgetSpec{
			Selector:       &metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, render.ComponentAPI)},
			MinAvailable:   budget.MinAvailable,
			MaxUnavailable: budget.MaxUnavailable,
			// All pods are unready while Keystone or the database is down. They must not block a drain.
			UnhealthyPodEvictionPolicy: new(policyv1.AlwaysAllow),
		},
	}
}
