// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"

	"c5c3.io/cinder-operator/clusters/internal/informers"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"

	corev1 "k8s.io/api/core/v1"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/workqueue"

	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

var gvkCluster = schema.GroupVersionKind{Group: "cluster.x-k8s.io", Version: "v1beta2", Kind: "Cluster"}

const (
	// capiNameLabel is a label of every Secret that Cluster API keeps for a cluster.
	capiNameLabel = "cluster.x-k8s.io/cluster-name"
	// capiKubeconfigSuffix follows the name of the Cluster in the name of its kubeconfig Secret.
	capiKubeconfigSuffix = "-kubeconfig"
	// registrationWorkers is the number of workers. If the hub does not answer one read of a
	// kubeconfig, the other workers continue.
	registrationWorkers = 4
)

// ReconcilerOptions configures a Reconciler.
type ReconcilerOptions struct {
	ParseOptions
	// Namespace is the namespace of the registrations on the hub.
	Namespace string
	Timing    transport.Timing
	Logger    logr.Logger
	// Reader reads from the API server of the hub, and Watches watches its objects.
	Reader  client.Reader
	Watches *informers.WatchFactory
	// Served returns what the hub serves. Discovered is closed when that is known.
	Served     func() *informers.ServedKinds
	Discovered <-chan struct{}

	// Register registers a cluster or updates its registration. Deregister removes a cluster.
	Register   func(name string, registration *Parsed)
	Deregister func(name string)
	// Registered returns the names of all registered clusters.
	Registered func() []string
	// OnSynced is called when all registrations are known.
	OnSynced func()
}

// Reconciler keeps the clusters of the Registry in line with their registrations on the
// hub. A registration is a Secret with the label v1alpha1.LabelKubeconfig, or a Cluster of Cluster
// API with the label v1alpha1.LabelTarget. If both have the same name, the Secret wins.
type Reconciler struct {
	ReconcilerOptions
	queue   workqueue.TypedRateLimitingInterface[string]
	secrets atomic.Pointer[informers.Watch]
	// clusterObjects watches the Cluster objects of Cluster API. It is nil until this watch is
	// synchronised. noClusterAPI is true if the hub did not serve Clusters when it was asked.
	clusterObjects atomic.Pointer[informers.Watch]
	noClusterAPI   atomic.Bool
}

// NewReconciler returns a Reconciler. Run starts it.
func NewReconciler(opts ReconcilerOptions) *Reconciler {
	return &Reconciler{
		ReconcilerOptions: opts,
		queue: workqueue.NewTypedRateLimitingQueue(
			workqueue.NewTypedItemExponentialFailureRateLimiter[string](opts.Timing.RetryMin, opts.Timing.RetryMax)),
	}
}

// Synced reports whether all registrations are known that existed at the start.
func (r *Reconciler) Synced() bool {
	secrets := r.secrets.Load()
	return secrets != nil && secrets.Synced() && (r.noClusterAPI.Load() || r.clusterObjects.Load() != nil)
}

// MayExist reports whether a registration of this name exists, or whether that is not known yet.
func (r *Reconciler) MayExist(name string) bool {
	return !r.Synced() || r.get(&r.secrets, name) != nil || r.get(&r.clusterObjects, name) != nil
}

func (r *Reconciler) get(from *atomic.Pointer[informers.Watch], name string) *unstructured.Unstructured {
	w := from.Load()
	if w == nil {
		return nil
	}
	obj, _ := w.Get(types.NamespacedName{Namespace: r.Namespace, Name: name})
	u, _ := obj.(*unstructured.Unstructured)
	return u
}

// Run reconciles the registrations until ctx ends. It returns when all its goroutines have ended.
func (r *Reconciler) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	secrets := r.watch(ctx, &running, informers.Key{GVK: informers.GVKSecret, Metadata: false}, "secrets", v1alpha1.LabelKubeconfig+"=true", "")
	r.secrets.Store(secrets)
	running.Go(func() {
		if secrets.WaitForSync() {
			r.enqueueAll()
		}
	})
	running.Go(func() { r.watchClusterAPI(ctx, &running) })
	for range registrationWorkers {
		running.Go(func() {
			for r.processNext(ctx) {
			}
		})
	}
	<-ctx.Done()
	r.queue.ShutDown()
}

// watch watches one kind. It enqueues the name of each changed object without suffix.
func (r *Reconciler) watch(ctx context.Context, running *sync.WaitGroup, kind informers.Key, resource, selector, suffix string) *informers.Watch {
	enqueue := func(ev target.Event) {
		if name, ok := strings.CutSuffix(ev.Object.GetName(), suffix); ok {
			r.queue.Add(name)
		}
	}
	o := informers.WatchOptions{
		Kind: kind, Resource: kind.GVK.GroupVersion().WithResource(resource), Namespace: r.Namespace, Selector: selector,
		Transform: cache.TransformStripManagedFields(), Handler: informers.EventHandler("", enqueue),
		// The hub may serve no Clusters. Later a 404 is a fault like any other: the watch tries again,
		// and keeps the Clusters that it has.
		Refuses: func(err error) bool {
			return kind.GVK == gvkCluster && r.clusterObjects.Load() == nil && apierrors.IsNotFound(err)
		},
	}
	if kind.Metadata {
		o.Transform = informers.StripMetadata(kind.GVK)
	}
	w, run := r.Watches.NewWatch(ctx, o)
	running.Go(run)
	return w
}

// watchClusterAPI watches Clusters and the Secrets with their kubeconfigs, as soon as the hub
// serves Clusters.
func (r *Reconciler) watchClusterAPI(ctx context.Context, running *sync.WaitGroup) {
	select {
	case <-ctx.Done():
		return
	case <-r.Discovered:
	}
	for {
		served, err := r.Served().Serves(gvkCluster)
		if served {
			clusters := r.watch(ctx, running, informers.Key{GVK: gvkCluster, Metadata: false}, "clusters", v1alpha1.LabelTarget+"=true", "")
			secrets := r.watch(ctx, running, informers.Key{GVK: informers.GVKSecret, Metadata: true}, "secrets", capiNameLabel, capiKubeconfigSuffix)
			if clusters.WaitForSync() && secrets.WaitForSync() {
				r.clusterObjects.Store(clusters)
				r.enqueueAll()
				return
			}
			// Clusters were served a moment ago, and no longer are.
			clusters.Stop()
			secrets.Stop()
		}
		if err == nil && !served && !r.noClusterAPI.Swap(true) {
			r.enqueueAll()
		}
		if !retry.Wait(ctx, min(r.Timing.RetryMax, time.Second), nil) {
			return
		}
	}
}

// enqueueAll enqueues every registration. It runs when another watch is synchronised: only then
// reconcile can see the objects of this watch, or conclude that a cluster is no longer registered.
func (r *Reconciler) enqueueAll() {
	for _, w := range []*informers.Watch{r.secrets.Load(), r.clusterObjects.Load()} {
		if w == nil {
			continue
		}
		for _, name := range w.Names() {
			r.queue.Add(name)
		}
	}
	if r.Synced() {
		for _, name := range r.Registered() {
			r.queue.Add(name)
		}
		r.OnSynced()
	}
}

func (r *Reconciler) processNext(ctx context.Context) bool {
	name, shutdown := r.queue.Get()
	if shutdown {
		return false
	}
	defer r.queue.Done(name)
	if err := r.reconcile(ctx, name); err != nil {
		if ctx.Err() == nil {
			r.Logger.WithValues("cluster", name).Error(err, "Reading the registration failed")
		}
		r.queue.AddRateLimited(name)
		return true
	}
	r.queue.Forget(name)
	return true
}

// reconcile registers, updates or deregisters one cluster. If its kubeconfig cannot be read, the
// last registration stays.
func (r *Reconciler) reconcile(ctx context.Context, name string) error {
	secret, cluster := r.get(&r.secrets, name), r.get(&r.clusterObjects, name)
	switch {
	case secret != nil:
		registration, err := r.fromSecret(secret)
		if err != nil {
			return err
		}
		if cluster != nil {
			registration.Ignored = referenceTo(cluster)
		}
		r.Register(name, registration)
	case cluster != nil:
		registration, err := r.fromClusterAPI(ctx, cluster)
		// The first failure only causes a retry. If the retry fails too, register the cluster without
		// a kubeconfig, so that its TargetCluster shows the error.
		if err == nil || r.queue.NumRequeues(name) > 0 && !slices.Contains(r.Registered(), name) {
			r.Register(name, registration)
		}
		return err
	case r.Synced():
		r.Deregister(name)
	}
	return nil
}

func (r *Reconciler) fromSecret(from *unstructured.Unstructured) (*Parsed, error) {
	secret := &corev1.Secret{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(from.Object, secret); err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", client.ObjectKeyFromObject(from), err)
	}
	return r.parse(v1alpha1.TargetClusterSourceSecret, from, rawFromSecret(secret)), nil
}

// fromClusterAPI reads the kubeconfig of a Cluster from its Secret on the hub. If that fails, it
// also returns a registration that contains the error.
func (r *Reconciler) fromClusterAPI(ctx context.Context, cluster *unstructured.Unstructured) (*Parsed, error) {
	ctx, cancel := context.WithTimeout(ctx, r.Timing.CallTimeout)
	defer cancel()
	annotation := func(key string) *string {
		if v, ok := cluster.GetAnnotations()[key]; ok {
			return &v
		}
		return nil
	}
	raw := rawRegistration{
		Namespaces:        annotation(v1alpha1.AnnotationNamespaces),
		AllowedNamespaces: annotation(v1alpha1.AnnotationAllowedNamespaces),
		APIServerCIDRs:    annotation(v1alpha1.AnnotationAPIServerCIDRs),
	}
	secret := cluster.GetName() + capiKubeconfigSuffix
	initialized, _, _ := unstructured.NestedBool(cluster.Object, "status", "initialization", "controlPlaneInitialized")
	if !initialized {
		// A Cluster that was moved from another hub may have lost its status. It is registered in
		// any case, because the operator would otherwise take the cluster for deregistered.
		raw.Missing = "is not there yet: the control plane of the Cluster is not initialised"
		return r.parse(v1alpha1.TargetClusterSourceClusterAPI, cluster, raw), nil
	}
	var err error
	raw.Kubeconfig, err = capikubeconfig.FromSecret(ctx, r.Reader, client.ObjectKeyFromObject(cluster))
	switch {
	case apierrors.IsNotFound(err):
		raw.Missing = "is missing: there is no Secret " + secret
	case err != nil && strings.HasPrefix(err.Error(), "missing key"): // capikubeconfig has no error type for this case
		raw.Missing = "is missing: the Secret " + secret + ` has no key "value"`
	case err != nil:
		raw.Missing = "cannot be read from the hub; the operator tries again: " + transport.Describe(err)
		err = fmt.Errorf("read the kubeconfig of Cluster %s: %w", client.ObjectKeyFromObject(cluster), err)
		return r.parse(v1alpha1.TargetClusterSourceClusterAPI, cluster, raw), err
	}
	return r.parse(v1alpha1.TargetClusterSourceClusterAPI, cluster, raw), nil
}

func (r *Reconciler) parse(source v1alpha1.TargetClusterSource, from *unstructured.Unstructured, raw rawRegistration) *Parsed {
	p := &Parsed{Source: source, Ref: referenceTo(from), UnknownKeys: raw.UnknownKeys}
	p.Reg, p.Refusal = parseKubeconfig(raw, r.ParseOptions)
	return p
}

func referenceTo(u *unstructured.Unstructured) corev1.ObjectReference {
	return corev1.ObjectReference{APIVersion: u.GetAPIVersion(), Kind: u.GetKind(), Namespace: u.GetNamespace(), Name: u.GetName(), UID: u.GetUID()}
}
