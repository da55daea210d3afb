// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/internal/crdcheck"
)

// crdInterval is the time between two checks of the hub's CustomResourceDefinitions. The API
// server's response is small while no definition changes.
const crdInterval = time.Minute

// crdReport reports CustomResourceDefinitions that are older than the operator, as log lines and as
// a metric. Helm upgrades the operator but not its CustomResourceDefinitions.
type crdReport struct {
	checker  *crdcheck.Checker
	missing  *prometheus.GaugeVec
	log      logr.Logger
	interval time.Duration
	// logged holds the missing fields that are already logged, by CustomResourceDefinition. It keeps
	// the same error from being logged every minute.
	logged map[string][]string
}

func newCRDReport(hub *rest.Config, reg prometheus.Registerer, log logr.Logger) (*crdReport, error) {
	client, err := discovery.NewDiscoveryClientForConfig(hub)
	if err != nil {
		return nil, fmt.Errorf("set up the check of the CustomResourceDefinitions: %w", err)
	}
	r := &crdReport{
		checker: crdcheck.New(client.OpenAPIV3()),
		missing: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "cinder_operator_crd_missing_fields",
			Help: "Fields that a CustomResourceDefinition on the hub lacks because it is older than the operator. The API server drops them from every object.",
		}, []string{"crd"}),
		log: log, interval: crdInterval, logged: map[string][]string{},
	}
	if err := reg.Register(r.missing); err != nil {
		return nil, fmt.Errorf("register the metric of the CustomResourceDefinitions: %w", err)
	}
	return r, nil
}

// Start implements manager.Runnable. Only the leader runs it.
func (r *crdReport) Start(ctx context.Context) error {
	for {
		r.look()
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(r.interval):
		}
	}
}

func (r *crdReport) look() {
	found, err := r.checker.Check()
	if err != nil {
		// Other checks report an unreachable hub. The last result stays valid.
		r.log.V(1).Info("the CustomResourceDefinitions cannot be checked", "cause", err.Error())
		return
	}
	for _, crd := range found {
		r.missing.WithLabelValues(crd.Name).Set(float64(len(crd.Missing)))
		if len(crd.Missing) > 0 && !slices.Equal(crd.Missing, r.logged[crd.Name]) {
			r.log.Error(nil, fmt.Sprintf("CustomResourceDefinition %s is older than this operator. It lacks fields, and the API server drops them from every object. Update it: %s",
				crd.Name, crdcheck.Remedy), "fields", crd.Missing)
		}
		r.logged[crd.Name] = crd.Missing
	}
}
