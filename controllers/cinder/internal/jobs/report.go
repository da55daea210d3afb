// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"github.com/prometheus/client_golang/prometheus"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
)

// Annotation returns the key of the Cinder's annotation with the UID of the last reported Job of a kind.
func Annotation(kind string) string { return "cinder.c5c3.io/last-" + kind + "-job-uid" }

// Report describes how the end of a kind of Job is reported.
type Report struct {
	// Kind is the argument of Annotation.
	Kind string
	// Annotations are written together with the UID.
	Annotations map[string]string
	// DeferredEvent is the reason of the warning if the Cinder cannot be annotated.
	DeferredEvent string
	// LastChance says that no later pass can report the Job.
	LastChance bool
	// Metrics may be nil.
	Metrics *Metrics
}

// Once annotates the Cinder with an ended Job and counts it. It returns true if the caller has to
// record the event now. The annotation comes first: a crash can lose an event, but never repeat one.
func (r Report) Once(ctx context.Context, p *pass.Pass, job *batchv1.Job) (bool, error) {
	key := Annotation(r.Kind)
	if p.Cinder.Annotations[key] == string(job.UID) {
		return false, nil
	}
	err := p.Annotate(ctx, func(annotations map[string]string) {
		annotations[key] = string(job.UID)
		maps.Copy(annotations, r.Annotations)
	})
	if pass.IsStale(err) {
		return false, err
	}
	warning := pass.Warning{Reason: r.DeferredEvent, Subject: key}
	if err == nil {
		r.Metrics.observe(p.Cinder, job)
	} else {
		log.FromContext(ctx).Error(err, "cannot record on the Cinder that the end of a Job was reported", "job", job.Name)
		consequence := "reports its end later"
		if r.LastChance {
			consequence = "reports its end in no event and no metric"
		}
		warning.Note = fmt.Sprintf("Job %s has ended, but the operator %s, because it cannot annotate the Cinder: %s", job.Name, consequence, err)
		warning.Identity = string(job.UID) + warning.Note
	}
	p.Warn(warning)
	return err == nil, nil
}

// Metrics are the metrics of one kind of Job.
type Metrics struct {
	total    *prometheus.CounterVec
	duration *prometheus.HistogramVec
}

// NewMetrics registers the metrics of a kind of Job. what describes these Jobs in the help texts.
func NewMetrics(reg prometheus.Registerer, name, what string) (*Metrics, error) {
	m := &Metrics{
		total: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "cinder_operator_" + name + "_total",
			Help: "Ended " + what + ", by result.",
		}, []string{"cinder", "namespace", "result"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "cinder_operator_" + name + "_duration_seconds",
			Help:    "Seconds from start to end of " + what + ".",
			Buckets: prometheus.ExponentialBuckets(1, 2, 13),
		}, []string{"cinder", "namespace"}),
	}
	return m, errors.Join(reg.Register(m.total), reg.Register(m.duration))
}

func (m *Metrics) observe(cr *v1alpha1.Cinder, job *batchv1.Job) {
	if m == nil {
		return
	}
	result := "succeeded"
	if jobstatus.Failed(job) {
		result = "failed"
	}
	m.total.WithLabelValues(cr.Name, cr.Namespace, result).Inc()
	if start := job.Status.StartTime; start != nil {
		m.duration.WithLabelValues(cr.Name, cr.Namespace).Observe(max(0, jobstatus.EndTime(job).Sub(start.Time).Seconds()))
	}
}

// Forget deletes the series of a Cinder.
func (m *Metrics) Forget(cinder types.NamespacedName) {
	match := prometheus.Labels{"cinder": cinder.Name, "namespace": cinder.Namespace}
	m.total.DeletePartialMatch(match)
	m.duration.DeletePartialMatch(match)
}
