// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"errors"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
)

// DefaultClustersNamespace is the default value of the flag --clusters-namespace.
const DefaultClustersNamespace = "c5c3-clusters"

// Options configures a Registry.
type Options struct {
	Config
	// ClustersNamespace is the namespace of the registrations. Empty disables target clusters.
	ClustersNamespace string
	// WithoutHubWorkloads says that the operator may not read or write children on the hub. The
	// registry then watches no children there, and Resolve returns CauseHubWorkloadsOff for a nil
	// reference.
	WithoutHubWorkloads bool
	// OperatorNamespaces are the namespaces of the hub that hold Secrets of the operator itself.
	// The operator serves no custom resources there, in ClustersNamespace, or in the namespace of
	// its own ServiceAccount: see CheckNamespace.
	OperatorNamespaces []string
	// OnDeregistered is called with the name of a deregistered cluster, after its connection and
	// its goroutines have ended.
	OnDeregistered func(cluster string)
	// Metrics registers the metrics of target clusters. Default: the metrics are not exported.
	Metrics prometheus.Registerer
}

func (o Options) validated() (Options, error) {
	if o.Scheme == nil {
		return o, errors.New("clusters: Options.Scheme is required")
	}
	if o.ChildSelector == nil {
		return o, errors.New("clusters: Options.ChildSelector is required")
	}
	if o.Logger.GetSink() == nil {
		o.Logger = logr.Discard()
	}
	o.Timing = o.Timing.WithDefaults()
	return o, nil
}
