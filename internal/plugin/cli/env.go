// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/duration"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// FieldOwner is the field manager of all that the plugin writes. Flux removes the fields of each manager
// whose name starts with "kubectl".
const FieldOwner = client.FieldOwner("cinder-kubectl-plugin")

// callTimeout limits every request if the user does not set --request-timeout. Without a limit, a
// command would hang on a cluster that is down instead of reporting it.
const callTimeout = 10 * time.Second

// Scheme contains the built-in kinds, the Gateway API, and the operator's kinds.
var Scheme = newScheme()

func newScheme() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	utilruntime.Must(v1alpha1.AddToScheme(s))
	utilruntime.Must(gatewayv1.Install(s))
	return s
}

// Env holds the streams, flags and settings that all commands share.
type Env struct {
	// IOStreams writes through Filter. No command has another way to print.
	genericiooptions.IOStreams
	Filter *output.Filter

	// ClustersNamespace is the namespace on the hub that holds the registrations.
	ClustersNamespace string

	// Version is the text that the plugin prints as its version.
	Version string

	// Age returns the time since t as text. Tests replace it to get the same output in every run.
	Age func(metav1.Time) string

	// TargetContext is the kubeconfig context for the target cluster. If it is empty, commands use
	// the credentials of the registration.
	TargetContext string

	flags *genericclioptions.ConfigFlags
}

// New returns the environment for the given streams.
func New(streams genericiooptions.IOStreams) *Env {
	flags := genericclioptions.NewConfigFlags(true)
	// The plugin reads credentials from the kubeconfig only, so it drops the flags for credentials
	// and for rare connection settings.
	flags.CacheDir, flags.ClusterName, flags.AuthInfoName, flags.APIServer, flags.ProxyURL = nil, nil, nil, nil, nil
	flags.TLSServerName, flags.Insecure, flags.CertFile, flags.KeyFile, flags.CAFile = nil, nil, nil, nil, nil
	flags.BearerToken, flags.DisableCompression, flags.ImpersonateUID, flags.ImpersonateUserExtra = nil, nil, nil, nil
	filter := output.NewFilter()
	streams.Out, streams.ErrOut = filter.Stream(streams.Out), filter.Stream(streams.ErrOut)
	return &Env{IOStreams: streams, Filter: filter, flags: flags, Age: age}
}

func age(t metav1.Time) string {
	if t.IsZero() {
		return "<unknown>"
	}
	return duration.HumanDuration(time.Since(t.Time))
}

// AddFlags adds the flags that all commands have.
func (e *Env) AddFlags(flags *pflag.FlagSet) {
	e.flags.AddFlags(flags)
	flags.Lookup("request-timeout").Usage = "Timeout of a single request to a cluster, such as 30s; 0 means " + callTimeout.String()
	flags.StringVar(&e.ClustersNamespace, "clusters-namespace", clusters.DefaultClustersNamespace,
		"Namespace on the hub that holds the registrations of target clusters")
}

// AddTargetFlag adds --target-context. Commands that read one Cinder use it.
func (e *Env) AddTargetFlag(flags *pflag.FlagSet) {
	flags.StringVar(&e.TargetContext, "target-context", "",
		"Kubeconfig context for the Cinder's target cluster. Defaults to the credentials of its registration, which cannot read logs")
}

// Namespace returns the value of --namespace. Without the flag, it returns the namespace of the
// kubeconfig context.
func (e *Env) Namespace() (string, error) {
	namespace, _, err := e.flags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("read the kubeconfig: %w", err)
	}
	return namespace, nil
}

// OnlyNamespace returns the value of --namespace, or "" without the flag. Commands that read all
// namespaces by default use it.
func (e *Env) OnlyNamespace() string { return *e.flags.Namespace }

// RolloutNamespace returns the value of --namespace. Without the flag, it returns the namespace of the
// registrations.
func (e *Env) RolloutNamespace() string { return cmp.Or(e.OnlyNamespace(), e.ClustersNamespace) }

// Hub connects to the hub, which is the cluster of the kubeconfig context.
func (e *Env) Hub() (*Cluster, error) {
	cfg, err := e.flags.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	return e.Connect("", cfg)
}

// Connect connects to a cluster with the given client configuration. name is empty for the hub.
func (e *Env) Connect(name string, cfg *rest.Config) (*Cluster, error) {
	cfg = rest.CopyConfig(cfg)
	if cfg.Timeout == 0 {
		cfg.Timeout = callTimeout
	}
	// A command sends few requests, so it needs no rate limit. A rate limiter would also return an
	// error of its own before the deadline of a wait.
	cfg.QPS = -1
	cfg.UserAgent = "kubectl-cinder"
	cfg.WarningHandler = rest.NewWarningWriter(e.ErrOut, rest.WarningWriterOptions{Deduplicate: true})
	c, err := client.NewWithWatch(cfg, client.Options{Scheme: Scheme})
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", describe(name), err)
	}
	return &Cluster{Name: name, Config: cfg, WithWatch: c}, nil
}

// Cluster is a connection to the hub or to a target cluster.
type Cluster struct {
	// Name is the name of the registration. It is empty for the hub.
	Name   string
	Config *rest.Config
	client.WithWatch
}

func (c *Cluster) String() string { return describe(c.Name) }

// UID returns the identity of the cluster, which is the UID of its namespace kube-system.
func (c *Cluster) UID(ctx context.Context) (types.UID, error) {
	ns := &corev1.Namespace{}
	if err := c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, ns); err != nil {
		return "", fmt.Errorf("get namespace %s on %s: %w", metav1.NamespaceSystem, c, err)
	}
	return ns.UID, nil
}

func describe(name string) string {
	if name == "" {
		return "the hub"
	}
	return fmt.Sprintf("target cluster %q", name)
}
