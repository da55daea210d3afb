// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restart

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/projection"
)

// askEvery is the interval of the requests for a report.
const askEvery = 3 * time.Second

// idleLimit returns the longest wait for running work. Only volume and backup services have such work.
func idleLimit(c *v1alpha1.Cinder, service string) time.Duration {
	hasWork := strings.HasPrefix(service, render.ComponentBackup) || strings.HasPrefix(service, "volume")
	if !hasWork || c.Spec.Maintenance == nil {
		return 0
	}
	return c.Spec.Maintenance.WaitForIdle.Or(0)
}

// awaitIdle waits as the operator does: until a new report shows no running work, or else for the whole limit.
func (r *restarter) awaitIdle(ctx context.Context, s *inspect.Subject, limit time.Duration) error {
	said := ""
	for since := time.Now(); time.Since(since) < limit; {
		latest, err := readReport(ctx, s)
		why := change.RunningWork(latest, since, time.Now())
		switch {
		case apierrors.IsForbidden(err):
			return fmt.Errorf("ask the reporter for running work: %w; --force skips this", err)
		case err != nil:
			why = "the report is unavailable: " + inspect.Short(err)
		case why == "":
			return nil
		}
		if why != said {
			r.progress.Note("Waiting for up to %s, unless you use --force: %s", limit, why)
			said = why
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(askEvery):
		}
	}
	r.progress.Warn("spec.maintenance.waitForIdle has passed, so the restart begins")
	return nil
}

func readReport(ctx context.Context, s *inspect.Subject) (*report.Report, error) {
	c, key := s.Cinder, &corev1.Secret{}
	// Without its own reporter, the name may be that of a foreign Service, which must not get the token.
	if _, err := s.Service(render.ComponentReporter); err != nil {
		return nil, fmt.Errorf("Cinder %s has no reporter", c.Name)
	}
	if err := s.On.Get(ctx, client.ObjectKey{Namespace: c.TargetNamespace(), Name: projection.DigestKeyName(c.Name)}, key); err != nil {
		return nil, err
	}
	clients, err := corev1client.NewForConfig(s.On.Config)
	if err != nil {
		return nil, err
	}
	request := clients.RESTClient().Get().Namespace(c.TargetNamespace()).Resource("services").
		Name(fmt.Sprintf("%s:%d", render.ReporterName(c.Name), render.APIPort)).SubResource("proxy").Suffix(report.Path)
	body, err := request.SetHeader(report.TokenHeader, projection.KeyedDigest(key, []byte(render.ReportTokenText))).Stream(ctx)
	if err != nil {
		return nil, err
	}
	defer body.Close()
	text, err := io.ReadAll(io.LimitReader(body, report.MaxBytes+1))
	if err != nil {
		return nil, err
	}
	return report.Parse(text, time.Now())
}
