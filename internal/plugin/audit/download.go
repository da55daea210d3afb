// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/plugin/tempjob"
	"c5c3.io/cinder-operator/internal/render"
)

const (
	// maxReport is enough for about 400,000 findings.
	maxReport = 128 << 20
	// tokenHeader is that of the reporter, whose server the pod runs.
	tokenHeader = "X-Report-Token"
)

// download gets a report that does not fit into a termination message. It fails at once if the container ends.
func download(ctx context.Context, on *cli.Cluster, job *tempjob.Job, token string, timeout time.Duration) (r report, err error) {
	if err := expose(ctx, job); err != nil {
		return r, err
	}
	runs := job.Until("it runs", tempjob.Ended)
	err = output.NewProgress(io.Discard).Wait(ctx, timeout, "the report of Job "+job.Name, func(ctx context.Context) (string, error) {
		if waitsFor, err := runs(ctx); err != nil {
			return "", err
		} else if waitsFor == "" {
			return "", fmt.Errorf("Job %s has ended", job.Name)
		}
		var failure error
		if r, failure = get(ctx, on.Config, job.Namespace, job.Name, token); failure != nil {
			return inspect.Short(failure), nil // a new Service has no endpoint yet
		}
		return "", nil
	})
	return r, err
}

// expose lets the API server reach the pod. Its address is not known on every cluster, so the token alone guards
// the report.
func expose(ctx context.Context, job *tempjob.Job) error {
	pod, port := map[string]string{labelRun: job.Name}, intstr.FromInt32(render.APIPort)
	if err := job.Add(ctx, "NetworkPolicy", &networkingv1.NetworkPolicy{
		Name: job.Name,
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: pod}, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress: []networkingv1.NetworkPolicyIngressRule{{Ports: []networkingv1.NetworkPolicyPort{{Port: &port}}}},
		},
	}); err != nil {
		return err
	}
	return job.Add(ctx, "Service", &corev1.Service{
		Name: job.Name,
		Spec: corev1.ServiceSpec{Selector: pod, Ports: []corev1.ServicePort{{Port: render.APIPort, TargetPort: port}}},
	})
}

// get asks a Service for the report, through the API server.
func get(ctx context.Context, cluster *rest.Config, namespace, service, token string) (report, error) {
	cfg := rest.CopyConfig(cluster)
	cfg.Timeout = max(cfg.Timeout, time.Minute)
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return report{}, err
	}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		return report{}, err
	}
	// After a redirect, the credentials for the cluster would go to an address that the pod chooses.
	direct := &http.Client{Transport: transport, Timeout: cfg.Timeout, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	at, err := url.JoinPath(server.String(), "api/v1/namespaces", namespace, "services", fmt.Sprint(service, ":", render.APIPort), "proxy/report")
	if err != nil {
		return report{}, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, at, http.NoBody)
	if err != nil {
		return report{}, err
	}
	req.Header.Set(tokenHeader, token)
	answer, err := direct.Do(req)
	if err != nil {
		return report{}, err
	}
	defer answer.Body.Close()
	switch answer.StatusCode {
	case http.StatusOK:
	case http.StatusForbidden:
		return report{}, errors.New(`the request is forbidden; you need the permission "get services/proxy"`)
	default:
		return report{}, fmt.Errorf("the API server answers with status %d for Service %s", answer.StatusCode, service)
	}
	text, err := io.ReadAll(io.LimitReader(answer.Body, maxReport+1))
	if err != nil {
		return report{}, err
	}
	if len(text) > maxReport {
		return report{Error: fmt.Sprintf("the report has more than %d MiB", maxReport>>20)}, nil
	}
	return parse(text)
}
