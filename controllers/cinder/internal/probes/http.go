// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/render"
)

const (
	healthPath = "/healthcheck"
	// probeTimeout is shorter than the deadline of other calls to a cluster, because a healthy API
	// answers at once.
	probeTimeout = 5 * time.Second
)

// probe is the result of a health probe. The reason is empty if the API is healthy.
type probe struct {
	reason, message string
	// remedy says what the user must do if the fault is not in the pods of the API. It is usually empty.
	remedy string
}

// Direct reports whether this process can resolve the names of Services on the cluster.
func (h *Prober) Direct(target clusters.Target) bool {
	return target.IsHub() && h.inCluster
}

// probeAPI probes an API once. It connects directly if it can resolve the name of the Service, and
// otherwise through the API server of the cluster. It returns an error if the cluster did not
// answer.
func (h *Prober) probeAPI(ctx context.Context, a api) (probe, error) {
	probing, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	if h.Direct(a.target) {
		url := fmt.Sprintf("%s://%s.%s.svc:%d%s", render.Scheme(a.tls), a.cinder.Name, a.namespace, render.APIPort, healthPath)
		return directProbe(probing, h.http, url), nil
	}
	resp, err := a.target.ServiceProxy(probing, clusters.ServiceRequest{
		Namespace: a.namespace, Name: a.cinder.Name, Port: strconv.Itoa(int(render.APIPort)), Path: healthPath, TLS: a.tls,
	})
	switch _, unavailable := clusters.AsUnavailable(err); {
	case err == nil && resp.FromProxy:
		return fromProxy(resp), nil
	case err == nil:
		return fromStatus(resp.StatusCode), nil
	case probing.Err() == nil && unavailable:
		return probe{}, err
	case probing.Err() == nil:
		return fromError(err), nil
	}
	// The probe timed out. Find out whether only the API hangs, or the whole cluster.
	if err := clusterAnswers(ctx, a); err != nil {
		return probe{}, err
	}
	return probe{reason: v1alpha1.ReasonHealthCheckTimeout, message: noAnswer}, nil
}

// clusterAnswers returns an error if the API server of the cluster does not answer a small request.
// An error response, such as Forbidden, counts as an answer.
func clusterAnswers(ctx context.Context, a api) error {
	service := types.NamespacedName{Namespace: a.namespace, Name: a.cinder.Name}
	err := a.target.APIReader().Get(ctx, service, &corev1.Service{})
	if err == nil {
		return nil
	}
	var status apierrors.APIStatus
	if _, unavailable := clusters.AsUnavailable(err); !unavailable && errors.As(err, &status) {
		return nil
	}
	return fmt.Errorf("get Service %s on %s: %w", service, a.target, err)
}

const noAnswer = "the API did not answer on " + healthPath + " in time"

func directProbe(ctx context.Context, c *http.Client, url string) probe {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return fromError(err)
	}
	resp, err := c.Do(req)
	if err != nil {
		return fromError(err)
	}
	defer resp.Body.Close()
	// Read the body, so that an interrupted response counts as a failed probe.
	if _, err := io.Copy(io.Discard, io.LimitReader(resp.Body, 4096)); err != nil {
		return fromError(err)
	}
	return fromStatus(resp.StatusCode)
}

func fromStatus(code int) probe {
	if code >= 200 && code < 300 {
		return probe{}
	}
	return probe{reason: v1alpha1.ReasonAPIUnhealthy, message: fmt.Sprintf("the API answers %d on %s", code, healthPath)}
}

func fromError(err error) probe {
	timeout, isNet := errors.AsType[net.Error](err)
	dial, isOp := errors.AsType[*net.OpError](err)
	_, isDNS := errors.AsType[*net.DNSError](err)
	switch {
	case errors.Is(err, context.DeadlineExceeded), isNet && timeout.Timeout():
		return probe{reason: v1alpha1.ReasonHealthCheckTimeout, message: noAnswer}
	case isDNS, isOp && dial.Op == "dial":
		return probe{reason: v1alpha1.ReasonConnectionFailed, message: "the API cannot be reached: " + withoutPorts(err)}
	}
	return probe{reason: v1alpha1.ReasonHealthCheckFailed, message: "the health probe failed: " + withoutPorts(err)}
}

// withoutPorts returns the text of the innermost error. The outer texts of a network error contain
// the local port, which would change the condition after every probe.
func withoutPorts(err error) string {
	for {
		inner := errors.Unwrap(err)
		if inner == nil {
			return err.Error()
		}
		err = inner
	}
}

// fromProxy returns the result for an error response that the API server of the cluster sent
// instead of the Service.
func fromProxy(resp clusters.ServiceResponse) probe {
	text := strings.ToLower(string(resp.Body))
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
	}
	switch {
	case has("no endpoints available"), resp.StatusCode == http.StatusNotFound && has(`endpoints \"`):
		// A new Service has no Endpoints object yet.
		return probe{reason: v1alpha1.ReasonEndpointNotReady, message: "the API Service has no endpoints"}
	case has("dial", "connection refused", "no route to host"):
		return probe{reason: v1alpha1.ReasonConnectionFailed, message: "the cluster's API server cannot connect to the API"}
	case has("timeout", "deadline exceeded", "timed out"), resp.StatusCode == http.StatusGatewayTimeout:
		return probe{reason: v1alpha1.ReasonHealthCheckTimeout, message: noAnswer}
	case resp.StatusCode == http.StatusUnauthorized:
		return probe{
			reason: v1alpha1.ReasonHealthCheckFailed, remedy: "renew the credential of the operator's account",
			message: "the cluster's API server answers 401 to the health probe",
		}
	case resp.StatusCode == http.StatusForbidden:
		return probe{
			reason: v1alpha1.ReasonHealthCheckFailed, remedy: "apply the roles of this operator version again",
			message: `the operator's account lacks the permission "get services/proxy" for the health probe`,
		}
	}
	return probe{reason: v1alpha1.ReasonHealthCheckFailed, message: fmt.Sprintf("the cluster's API server answers %d to the health probe", resp.StatusCode)}
}

// newProbeClient returns the HTTP client of direct probes. It closes each connection after the
// probe: a kept connection would always reach the same API pod.
func newProbeClient() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			DisableKeepAlives: true, DialContext: (&net.Dialer{Timeout: probeTimeout}).DialContext,
			TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // like the kubelet; a health probe sends no credential
		},
		// Do not follow redirects: a redirect means that the API is not healthy.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
