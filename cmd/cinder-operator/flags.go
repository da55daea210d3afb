// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/netip"
	"time"

	"github.com/spf13/pflag"
	"go.uber.org/zap/zapcore"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"c5c3.io/cinder-operator/clusters"
)

// options holds the values of the command line flags. defaultOptions returns the defaults.
type options struct {
	Kubeconfig string
	Namespace  string
	HubID      string

	HubWorkloads             bool
	HubHostAccessNamespaces  []string
	ClustersNamespace        string
	ClusterAPINamespaces     []string
	ClusterAPIServers        []string
	RequireAllowedNamespaces bool
	AllowInsecureTargets     bool
	AllowLocalTargets        bool
	AbandonAfter             time.Duration
	ConnectGrace             time.Duration
	ProbeInterval            time.Duration
	ProbeTimeout             time.Duration
	ProbeFailures            int

	DefaultImagePullPolicy  string
	MaxConcurrentReconciles int

	LeaderElect             bool
	LeaderElectionNamespace string
	MetricsBindAddress      string
	MetricsSecure           bool
	Profiling               bool
	HealthProbeBindAddress  string
	WebhookBindAddress      string
	WebhookName             string
	WebhookNamespace        string
	WebhookRotate           bool

	Version bool
	Zap     zap.Options
}

func defaultOptions() options {
	return options{
		HubWorkloads:             true,
		ClustersNamespace:        clusters.DefaultClustersNamespace,
		RequireAllowedNamespaces: true,
		AbandonAfter:             5 * time.Minute,
		ConnectGrace:             10 * time.Second,
		ProbeInterval:            10 * time.Second,
		ProbeTimeout:             5 * time.Second,
		ProbeFailures:            5,
		MaxConcurrentReconciles:  20,
		MetricsBindAddress:       ":8443",
		MetricsSecure:            true,
		HealthProbeBindAddress:   ":8081",
		WebhookBindAddress:       "0",
		WebhookName:              "cinder-operator",
		WebhookRotate:            true,
		Zap: zap.Options{
			TimeEncoder: zapcore.RFC3339TimeEncoder,
			// Most errors come from clusters and are retried. A stack trace does not help there.
			StacktraceLevel: zapcore.PanicLevel,
		},
	}
}

// parse reads args, which do not contain the program's name. For --help, parse writes the help text
// to out and returns pflag.ErrHelp. An error of the validation names every flag with an invalid
// value.
func parse(args []string, out io.Writer) (options, error) {
	o := defaultOptions()
	fs := flagSet(&o)
	fs.Usage = func() { usage(out, fs) }
	if err := fs.Parse(args); err != nil {
		return o, err
	}
	if fs.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q: the operator accepts only flags", fs.Arg(0))
	}
	if o.Version {
		return o, nil
	}
	err := o.validate()
	return o, err
}

func usage(out io.Writer, fs *pflag.FlagSet) {
	_, _ = fmt.Fprintf(out, "cinder-operator runs OpenStack Cinder for a fleet of clusters.\n\nUsage:\n  cinder-operator [flags]\n\nFlags:\n%s", fs.FlagUsagesWrapped(100))
}

func flagSet(o *options) *pflag.FlagSet {
	fs := pflag.NewFlagSet("cinder-operator", pflag.ContinueOnError)
	fs.SortFlags = false

	fs.StringVar(&o.Kubeconfig, "kubeconfig", o.Kubeconfig,
		"kubeconfig `file` for the hub; defaults to the service account of the pod, or outside a cluster to $KUBECONFIG or ~/.kube/config")
	fs.StringVar(&o.Namespace, "namespace", o.Namespace,
		"watch custom resources only in this `namespace` of the hub; defaults to all namespaces")
	fs.StringVar(&o.HubID, "hub-id", o.HubID,
		"`identity` of this hub in the labels of all objects that the operator creates; defaults to the UID of the namespace kube-system. Set it if the operator cannot read that namespace, or to keep the identity of a rebuilt hub")

	fs.BoolVar(&o.HubWorkloads, "hub-workloads", o.HubWorkloads,
		"run Cinders without spec.targetClusterRef on the hub; if false, the operator refuses them and needs no permissions for Secrets and workloads on the hub")
	fs.StringSliceVar(&o.HubHostAccessNamespaces, "hub-host-access-namespaces", o.HubHostAccessNamespaces,
		"`namespaces`, separated by commas, whose CinderBackends may be root on the nodes of the hub; defaults to none. A target cluster has this list in its registration")
	fs.StringVar(&o.ClustersNamespace, "clusters-namespace", o.ClustersNamespace,
		"hub `namespace` that holds the registrations of target clusters; an empty value disables target clusters")
	fs.StringSliceVar(&o.ClusterAPINamespaces, "cluster-api-namespaces", o.ClusterAPINamespaces,
		"further hub `namespaces`, separated by commas, whose labelled Clusters of Cluster API serve the Cinders of their own namespace; defaults to none")
	fs.StringSliceVar(&o.ClusterAPIServers, "cluster-api-servers", o.ClusterAPIServers,
		"`addresses`, separated by commas, that these Clusters may name as server or proxy: networks, host names or *.DOMAIN, each with an optional :PORT")
	fs.BoolVar(&o.RequireAllowedNamespaces, "require-allowed-namespaces", o.RequireAllowedNamespaces,
		"if a registration has no allowedNamespaces, serve only the Cinders that have children on its cluster; if false, it admits all namespaces")
	fs.BoolVar(&o.AllowInsecureTargets, "allow-insecure-targets", o.AllowInsecureTargets,
		"allow registrations that do not verify the server's certificate; for testing only")
	fs.BoolVar(&o.AllowLocalTargets, "allow-local-targets", o.AllowLocalTargets,
		"allow registrations whose server or proxy is a loopback or link-local address")
	fs.DurationVar(&o.AbandonAfter, "abandon-after", o.AbandonAfter,
		"how long a deleted Cinder waits if its target cluster is not registered; the operator then abandons the objects on that cluster")
	fs.DurationVar(&o.ConnectGrace, "connect-grace", o.ConnectGrace,
		"how long the operator waits for the first connection to a cluster before it reports the cluster as unavailable; after a restart it waits longer for a cluster that answers")
	fs.DurationVar(&o.ProbeInterval, "probe-interval", o.ProbeInterval,
		"time between two probes of a connected cluster")
	fs.DurationVar(&o.ProbeTimeout, "probe-timeout", o.ProbeTimeout,
		"timeout of one probe")
	fs.IntVar(&o.ProbeFailures, "probe-failures", o.ProbeFailures,
		"number of consecutive failed probes after which a cluster is unreachable")

	fs.StringVar(&o.DefaultImagePullPolicy, "default-image-pull-policy", o.DefaultImagePullPolicy,
		"image pull `policy` for Cinders without spec.image.pullPolicy (Always, IfNotPresent, Never); defaults to IfNotPresent for a digest, and to Always for a tag")
	fs.IntVar(&o.MaxConcurrentReconciles, "max-concurrent-reconciles", o.MaxConcurrentReconciles,
		"number of workers for each kind of resource; one cluster gets at most half of them")

	fs.BoolVar(&o.LeaderElect, "leader-elect", o.LeaderElect,
		"enable leader election with the Lease "+leaseName+"; required for more than one replica")
	fs.StringVar(&o.LeaderElectionNamespace, "leader-election-namespace", o.LeaderElectionNamespace,
		"`namespace` of the Lease for leader election; defaults to the namespace of the pod, and is required outside a cluster")
	fs.StringVar(&o.MetricsBindAddress, "metrics-bind-address", o.MetricsBindAddress,
		"`address` of /metrics; 0 disables it")
	fs.BoolVar(&o.MetricsSecure, "metrics-secure", o.MetricsSecure,
		"serve /metrics over TLS, to callers that the hub's API server authenticates and authorizes; ca.crt in the Secret of --webhook-name verifies the certificate")
	fs.BoolVar(&o.Profiling, "profiling", o.Profiling,
		"serve Go's profiles under /debug/pprof/ beside /metrics, to callers that may get these paths on the hub; with --metrics-secure=false, the address must be a loopback address")
	fs.StringVar(&o.HealthProbeBindAddress, "health-probe-bind-address", o.HealthProbeBindAddress,
		"`address` of /healthz and /readyz; 0 disables them")
	fs.StringVar(&o.WebhookBindAddress, "webhook-bind-address", o.WebhookBindAddress,
		"`address` of the admission webhooks; 0 disables them")
	fs.StringVar(&o.WebhookName, "webhook-name", o.WebhookName,
		"`name` of the webhook configurations; their Service is NAME-webhook, and the Secret NAME-webhook-certificate holds the certificate for webhooks and metrics")
	fs.StringVar(&o.WebhookNamespace, "webhook-namespace", o.WebhookNamespace,
		"`namespace` of the webhook Service and the certificate Secret; defaults to the namespace of the pod. Outside a cluster, set it to serve webhooks or a verifiable certificate for /metrics")
	fs.BoolVar(&o.WebhookRotate, "webhook-rotate-certificates", o.WebhookRotate,
		"create and renew the certificate; if false, cert-manager must manage the Secret and the caBundle of the webhook configurations")

	goflags := flag.NewFlagSet("zap", flag.ContinueOnError)
	o.Zap.BindFlags(goflags)
	fs.AddGoFlagSet(goflags)
	fs.Lookup("zap-time-encoding").Usage = "Zap time encoding (one of 'epoch', 'millis', 'nano', 'iso8601', 'rfc3339' or 'rfc3339nano'). Defaults to 'rfc3339'."

	fs.BoolVar(&o.Version, "version", false, "print the version and exit")
	return fs
}

// nameRule says in words what a DNS label is.
const nameRule = "write one name of at most 63 lower-case letters, digits and inner hyphens"

// validate returns all invalid values in one error, so the user can correct them in one attempt.
func (o *options) validate() error {
	var errs []error
	fault := func(flag, format string, args ...any) {
		errs = append(errs, fmt.Errorf("--%s: %s", flag, fmt.Sprintf(format, args...)))
	}
	for _, f := range []struct{ flag, value string }{
		{"namespace", o.Namespace},
		{"clusters-namespace", o.ClustersNamespace},
		{"leader-election-namespace", o.LeaderElectionNamespace},
		{"webhook-namespace", o.WebhookNamespace},
	} {
		if f.value == "" {
			continue
		}
		if len(validation.IsDNS1123Label(f.value)) > 0 {
			fault(f.flag, "%q is not a valid namespace name: %s", f.value, nameRule)
		}
	}
	for _, namespace := range o.HubHostAccessNamespaces {
		if len(validation.IsDNS1123Label(namespace)) > 0 {
			fault("hub-host-access-namespaces", "%q is not a valid namespace name: %s", namespace, nameRule)
		}
	}
	for _, namespace := range o.ClusterAPINamespaces {
		if len(validation.IsDNS1123Label(namespace)) > 0 {
			fault("cluster-api-namespaces", "%q is not a valid namespace name: %s", namespace, nameRule)
		}
	}
	if len(o.ClusterAPINamespaces) > 0 && o.ClustersNamespace == "" {
		fault("cluster-api-namespaces", "needs --clusters-namespace, which holds the TargetClusters")
	}
	if len(o.ClusterAPINamespaces) > 0 && len(o.ClusterAPIServers) == 0 {
		fault("cluster-api-namespaces", "needs --cluster-api-servers: list the addresses of the clusters' API servers")
	}
	if _, err := clusters.ParseServers(o.ClusterAPIServers); err != nil {
		fault("cluster-api-servers", "%v", err)
	}
	if !o.HubWorkloads && o.ClustersNamespace == "" {
		fault("hub-workloads", "false needs --clusters-namespace: without target clusters, Cinders can run only on the hub")
	}
	// The hub ID becomes a label value and a part of the field manager's name.
	if len(validation.IsValidLabelValue(o.HubID)) > 0 {
		fault("hub-id", "%q is not a valid label value: write at most 63 letters, digits, and inner hyphens, underscores and dots", o.HubID)
	}
	for _, f := range []struct {
		flag  string
		value time.Duration
	}{
		{"abandon-after", o.AbandonAfter},
		{"connect-grace", o.ConnectGrace},
		{"probe-interval", o.ProbeInterval},
		{"probe-timeout", o.ProbeTimeout},
	} {
		if f.value <= 0 {
			fault(f.flag, "must be above zero, not %s", f.value)
		}
	}
	if o.ProbeFailures < 1 {
		fault("probe-failures", "must be at least 1, not %d", o.ProbeFailures)
	}
	if o.MaxConcurrentReconciles < 1 {
		fault("max-concurrent-reconciles", "must be at least 1, not %d", o.MaxConcurrentReconciles)
	}
	switch corev1.PullPolicy(o.DefaultImagePullPolicy) {
	case "", corev1.PullAlways, corev1.PullIfNotPresent, corev1.PullNever:
	default:
		fault("default-image-pull-policy", "must be Always, IfNotPresent or Never, not %q", o.DefaultImagePullPolicy)
	}
	for _, f := range []struct{ flag, value string }{
		{"metrics-bind-address", o.MetricsBindAddress},
		{"health-probe-bind-address", o.HealthProbeBindAddress},
	} {
		if off(f.value) {
			continue
		}
		if _, _, err := net.SplitHostPort(f.value); err != nil {
			fault(f.flag, "%q is not in the form host:port", f.value)
		}
	}
	if address, _ := netip.ParseAddrPort(o.MetricsBindAddress); o.Profiling && !o.protectsMetrics() && !address.Addr().IsLoopback() {
		fault("profiling", "needs the port of the metrics; set --metrics-bind-address, and with --metrics-secure=false use a loopback IP address such as 127.0.0.1:8080")
	}
	if !off(o.WebhookBindAddress) {
		if _, _, err := webhookAddress(o.WebhookBindAddress); err != nil {
			fault("webhook-bind-address", "%v", err)
		}
	}
	if !off(o.WebhookBindAddress) || o.protectsMetrics() {
		if len(validation.IsDNS1123Label(o.WebhookName)) > 0 {
			fault("webhook-name", "%q is not a valid Service name: %s", o.WebhookName, nameRule)
		}
	}
	return errors.Join(errs...)
}

// protectsMetrics reports whether the operator serves /metrics over TLS.
func (o *options) protectsMetrics() bool { return o.MetricsSecure && !off(o.MetricsBindAddress) }

// off reports whether the address flag switches its server off.
func off(address string) bool { return address == "" || address == "0" }
