// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Provider connects to the registered clusters with the kubeconfig provider of multicluster-runtime. It
// watches the same kinds as the operator, and does nothing else. "make bench-fleet" compares the two.
package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	"sigs.k8s.io/multicluster-runtime/providers/kubeconfig"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/projection"
)

// userAgent separates the requests of this program from those of the operator, whose account it uses.
const userAgent = "kubeconfig-provider"

func main() {
	if err := run(ctrl.SetupSignalHandler()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	// The harness passes the flags of the operator.
	pflag.CommandLine.ParseErrorsAllowlist.UnknownFlags = true
	file, metricsAt, probesAt := pflag.String("kubeconfig", "", ""), pflag.String("metrics-bind-address", "", ""), pflag.String("health-probe-bind-address", "", "")
	pflag.Parse()
	ctrl.SetLogger(logr.Discard())
	cfg, err := clientcmd.BuildConfigFromFlags("", *file)
	if err != nil {
		return err
	}
	cfg.UserAgent = userAgent

	hub := &hubClient{}
	provider := kubeconfig.New(kubeconfig.Options{
		Namespace: clusters.DefaultClustersNamespace,
		RESTOptions: []func(*rest.Config) error{func(target *rest.Config) error {
			// With its own dialer, each target has its own socket, as it has in a real fleet.
			target.Dial, target.UserAgent, target.QPS = (&net.Dialer{}).DialContext, userAgent, -1
			return nil
		}},
		ClusterOptions: []cluster.Option{func(o *cluster.Options) {
			o.Cache = cache.Options{DefaultNamespaces: map[string]cache.Config{hub.lastRead: {}}, DefaultTransform: cache.TransformStripManagedFields()}
		}},
	})
	mgr, err := mcmanager.New(cfg, provider, mcmanager.Options{
		Metrics: metricsserver.Options{BindAddress: *metricsAt}, HealthProbeBindAddress: *probesAt,
		Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{clusters.DefaultClustersNamespace: {}}},
		NewClient: func(cfg *rest.Config, opts client.Options) (_ client.Client, err error) {
			hub.Client, err = client.New(cfg, opts)
			return hub, err
		},
	})
	if err != nil {
		return err
	}
	w := watcher{prometheus.NewGauge(prometheus.GaugeOpts{Name: "provider_clusters_up", Help: "Clusters whose caches are synced."})}
	if err := errors.Join(metrics.Registry.Register(w.up), mgr.AddReadyzCheck("ping", healthz.Ping), mgr.Add(w), provider.SetupWithManager(ctx, mgr)); err != nil {
		return err
	}
	return mgr.Start(ctx)
}

// hubClient remembers which registration the provider has read last. The provider connects one
// cluster at a time, and does not tell its options which one. Each target of the benchmark has a
// namespace of its own name.
type hubClient struct {
	client.Client
	lastRead string
}

// Get implements client.Reader.
func (h *hubClient) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	h.lastRead = key.Name
	return h.Client.Get(ctx, key, obj, opts...)
}

// watcher starts the informers of each cluster.
type watcher struct{ up prometheus.Gauge }

// Start implements manager.Runnable.
func (watcher) Start(context.Context) error { return nil }

// Engage implements multicluster.Aware.
func (w watcher) Engage(ctx context.Context, _ multicluster.ClusterName, c cluster.Cluster) error {
	var kinds []client.Object
	for _, kind := range projection.Kinds() {
		if !kind.Optional { // the clusters of the benchmark serve none of these
			kinds = append(kinds, kind.Object)
		}
	}
	for _, kind := range []string{"Secret", "ConfigMap"} {
		kinds = append(kinds, &metav1.PartialObjectMetadata{APIVersion: corev1.SchemeGroupVersion.String(), Kind: kind})
	}
	for _, kind := range kinds {
		if _, err := c.GetCache().GetInformer(ctx, kind, cache.BlockUntilSynced(false)); err != nil {
			return err
		}
	}
	if c.GetCache().WaitForCacheSync(ctx) {
		w.up.Inc()
	}
	return nil
}
