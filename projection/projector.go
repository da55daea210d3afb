// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/clusters"
)

// defaultMaxRemembered is the default for Options.MaxRemembered: about 2,000 owners with 30 children each.
const defaultMaxRemembered = 1 << 16

// Options configure a Projector.
type Options struct {
	// Scheme must contain the types of the owners and of the typed children. Required.
	Scheme *runtime.Scheme
	// HubUID is the identity of the hub, as HubID returns it. Required.
	HubUID string
	// Kinds are the kinds that a sweep deletes. Default: Kinds().
	Kinds []clusters.ChildKind
	// MaxRemembered limits the number of objects whose last apply is remembered. For an evicted
	// object, the next apply compares all fields of the object with the intent. Default: 65,536.
	MaxRemembered int
	// ReadTimeout limits the total time of one live read over all its pages and kinds: a sweep, a
	// search for orphans, or the search for revisions in use. Default: one minute.
	ReadTimeout time.Duration
	// Metrics is the registry for the counter of writes. Default: the counter is not registered.
	Metrics prometheus.Registerer
}

// Projector creates Scopes. It is safe for concurrent use.
type Projector struct {
	scheme  *runtime.Scheme
	hubUID  string
	manager string
	kinds   []clusters.ChildKind
	// byResourceVersion holds the kinds whose changes are detected by resourceVersion instead of
	// generation.
	byResourceVersion map[string]bool
	readTimeout       time.Duration
	applied, keys     *appliedCache
	revisionsInUse    *revisionsInUse
	writes            *prometheus.CounterVec
	// longLists holds the UIDs of the clusters from which a list of several pages is being read.
	longLists sync.Map
	// creating holds the owner of each child that is being created.
	creating sync.Map
}

// New returns a Projector.
func New(o Options) *Projector {
	if o.Kinds == nil {
		o.Kinds = Kinds()
	}
	if o.MaxRemembered <= 0 {
		o.MaxRemembered = defaultMaxRemembered
	}
	if o.ReadTimeout <= 0 {
		o.ReadTimeout = readTimeout
	}
	p := &Projector{
		scheme:            o.Scheme,
		hubUID:            o.HubUID,
		manager:           FieldManager(o.HubUID),
		kinds:             o.Kinds,
		byResourceVersion: map[string]bool{},
		readTimeout:       o.ReadTimeout,
		applied:           newAppliedCache(o.MaxRemembered),
		keys:              newAppliedCache(o.MaxRemembered),
		revisionsInUse:    newRevisionsInUse(),
		writes:            newWritesCounter(o.Metrics),
	}
	for _, k := range o.Kinds {
		if gvk, err := apiutil.GVKForObject(k.Object, o.Scheme); err == nil && k.WithoutGeneration {
			p.byResourceVersion[gvk.GroupKind().String()] = true
		}
	}
	return p
}

// HubID returns the value of LabelOwnerHub on the children.
func (p *Projector) HubID() string { return p.hubUID }

// Forget removes all remembered state about the children of an owner. It must be called when the
// owner is gone.
func (p *Projector) Forget(owner types.UID) {
	p.applied.dropOwner(owner)
	p.keys.dropOwner(owner)
	p.revisionsInUse.dropOwner(owner)
}

// ForgetCluster removes the metrics of a cluster. It must be called when the cluster is
// deregistered.
func (p *Projector) ForgetCluster(name string) {
	p.writes.DeletePartialMatch(prometheus.Labels{"cluster": name})
}

// Scope is one owner on one target. It keeps no state between passes: create a new one for each
// pass.
type Scope struct {
	p      *Projector
	target clusters.Target
	owner  ownerID
	// namespace is that of the children.
	namespace string
	labels    map[string]string
	// ownerDeleted is true while the owner is being deleted.
	ownerDeleted bool
	// digestKey is the Secret that Digest has applied last. A pass needs many digests.
	digestKey atomic.Pointer[corev1.Secret]
	// pruningForbidden is the result of PruningForbidden.
	pruningForbidden atomic.Pointer[error]
}

// ownerID identifies the owner in the labels and owner references of its children.
type ownerID struct {
	APIVersion, Kind, Namespace, Name string
	UID                               types.UID
}

func (o ownerID) String() string { return o.Kind + " " + o.Namespace + "/" + o.Name }

// Scope returns the scope of an owner on a target. It fails if the owner's name or namespace is not
// a valid label value, or if the owner has no UID because it was never stored.
//
// The children are in the namespace of the owner, unless its method TargetNamespace returns another one.
func (p *Projector) Scope(t clusters.Target, owner client.Object) (*Scope, error) {
	gvk, err := apiutil.GVKForObject(owner, p.scheme)
	if err != nil {
		return nil, fmt.Errorf("kind of the owner %s/%s: %w", owner.GetNamespace(), owner.GetName(), err)
	}
	id := ownerID{
		APIVersion: gvk.GroupVersion().String(),
		Kind:       gvk.Kind,
		Namespace:  owner.GetNamespace(),
		Name:       owner.GetName(),
		UID:        owner.GetUID(),
	}
	switch {
	case p.hubUID == "":
		return nil, errors.New("projection without the identity of the hub")
	case id.Namespace == "":
		return nil, fmt.Errorf("%s %s has no namespace", id.Kind, id.Name)
	case id.UID == "":
		return nil, fmt.Errorf("%s has no UID", id)
	case len(id.Name) > maxLabelValue:
		return nil, fmt.Errorf("the name of %s has %d characters: it must fit into a label value of at most %d", id, len(id.Name), maxLabelValue)
	}
	if errs := validation.IsValidLabelValue(id.Name); len(errs) > 0 {
		return nil, fmt.Errorf("the name of %s is not a valid label value: %s", id, strings.Join(errs, "; "))
	}
	s := &Scope{p: p, target: t, owner: id, namespace: id.Namespace, ownerDeleted: owner.GetDeletionTimestamp() != nil, labels: map[string]string{
		LabelOwnerKind:      id.Kind,
		LabelOwnerName:      id.Name,
		LabelOwnerNamespace: id.Namespace,
		LabelOwnerHub:       p.hubUID,
	}}
	if o, ok := owner.(interface{ TargetNamespace() string }); ok && o.TargetNamespace() != id.Namespace {
		s.namespace = o.TargetNamespace()
		s.labels[LabelTargetNamespace] = s.namespace
	}
	return s, nil
}

// Target returns the cluster of this scope.
func (s *Scope) Target() clusters.Target { return s.target }

// Labels returns the ownership labels of this scope's children. The caller may change the map.
func (s *Scope) Labels() map[string]string { return maps.Clone(s.labels) }

// ownerReference returns the owner reference for a child on the hub, with which the garbage
// collector deletes the child together with its owner. A child on another cluster must not have
// one: the owner does not exist there, so the garbage collector would delete the child at once.
func (s *Scope) ownerReference() (metav1.OwnerReference, bool) {
	if !s.target.IsHub() {
		return metav1.OwnerReference{}, false
	}
	return metav1.OwnerReference{
		APIVersion:         s.owner.APIVersion,
		Kind:               s.owner.Kind,
		Name:               s.owner.Name,
		UID:                s.owner.UID,
		Controller:         new(true),
		BlockOwnerDeletion: new(true),
	}, true
}
