// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package target

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Target is one connection to a cluster on which children live: the hub or a target cluster. After
// the connection is replaced, all calls fail with an UnavailableError.
type Target interface {
	// Name returns the registered name of the cluster. It is empty for the hub.
	Name() string
	// String returns the name of the cluster for messages, such as `the hub` or `edge-1`.
	String() string
	// IsHub reports whether this is the cluster that holds the custom resources.
	IsHub() bool
	// UID returns the UID of the cluster's kube-system namespace, or the FallbackUID.
	UID() types.UID
	// HasUID reports whether uid identifies this cluster. It also accepts the FallbackUID, because
	// the account may have gained access to kube-system after uid was stored.
	HasUID(uid types.UID) bool
	// CheckIdentity asks the cluster for its UID, and returns an UnavailableError if it is another
	// one. Call it before you conclude from missing children that your work is done.
	CheckIdentity(ctx context.Context) error
	// Client writes to the API server and reads children from the cache. A read of another kind fails.
	Client() Client
	// APIReader reads from the API server.
	APIReader() client.Reader
	// Inputs reads objects that users own.
	Inputs() Inputs
	// Serves answers from the last discovery. It returns an error if the answer is not known.
	Serves(gvk schema.GroupVersionKind) (bool, error)
	// ServiceProxy sends a GET request to a Service through services/proxy of the API server.
	ServiceProxy(ctx context.Context, req ServiceRequest) (ServiceResponse, error)
	// APIServerCIDRs returns the networks from which the API servers of the cluster reach pods,
	// sorted. They may be a few minutes old.
	APIServerCIDRs(ctx context.Context) ([]string, error)
	// CheckSpace returns an UnavailableError if the operator must not create or enlarge children in
	// the namespace. Otherwise one namespace could get the cluster disconnected for all others.
	CheckSpace(namespace string) error
	// ClockOffset returns how far the clock of the cluster is ahead of the operator's, to a few seconds. It is
	// negative for a late clock, and zero for the hub.
	ClockOffset() time.Duration
}

// Inputs reads objects that users own. An object comes from memory if a watch shows that it has not
// changed, and else from the API server. The error for a missing object is an apierrors NotFound.
type Inputs interface {
	Secret(ctx context.Context, key types.NamespacedName) (*corev1.Secret, error)
	ConfigMap(ctx context.Context, key types.NamespacedName) (*corev1.ConfigMap, error)
	// Reference returns an object that a custom resource names but does not own. It may have no
	// content except its identity, its status, and the fields of a server's spec that say how to
	// connect to it. Of a Secret or ConfigMap it has only the identity and the resourceVersion.
	Reference(ctx context.Context, gvk schema.GroupVersionKind, key types.NamespacedName) (*unstructured.Unstructured, error)
}

// Client writes to the API server of a cluster, and reads children from the cache.
type Client interface {
	client.Reader
	Create(ctx context.Context, obj client.Object, opts ...client.CreateOption) error
	Patch(ctx context.Context, obj client.Object, patch client.Patch, opts ...client.PatchOption) error
	Delete(ctx context.Context, obj client.Object, opts ...client.DeleteOption) error
}

// ServiceRequest describes a GET request to a Service.
type ServiceRequest struct {
	Namespace, Name string
	// Port is the name or the number of the Service port.
	Port string
	// Path is the HTTP path with its leading slash.
	Path string
	// HeaderName and HeaderValue are an optional header. The API server does not pass Authorization on.
	HeaderName, HeaderValue string
	// BodyLimit is the number of bytes to read of the response. Defaults to 4 KiB.
	BodyLimit int64
	// TLS makes the API server use HTTPS. It does not verify the certificate.
	TLS bool
}

// ServiceResponse is the response of the Service, or of the API server if it could not reach the
// Service.
type ServiceResponse struct {
	StatusCode int
	// Body is the response body, cut to the limit of the request.
	Body []byte
	// FromProxy is true if the API server answered instead of the Service, for example because the
	// Service has no endpoints or refused the connection. Body is then a metav1.Status.
	FromProxy bool
}

// ChildKind is a kind of object that the operator creates on a cluster.
type ChildKind struct {
	// Object is an empty object of the kind: typed, or unstructured with its GroupVersionKind set.
	// Cached reads of the kind must use the same form.
	Object client.Object
	// Optional says that a cluster may not serve the kind. The operator creates such objects only
	// on clusters that do.
	Optional bool
	// WithoutGeneration says that the API server does not update the generation of this kind. So
	// projection detects changes by the resourceVersion. The registry ignores this field.
	WithoutGeneration bool
}

// Event describes a change of an object on a cluster.
type Event struct {
	// Cluster is the registered name of the cluster. It is empty for the hub.
	Cluster string
	// Object is one of the following. Handlers must not change it.
	//
	//   - a child, as the cache holds it
	//   - the *metav1.PartialObjectMetadata of any Secret or ConfigMap, with its GroupVersionKind
	//     but without labels and annotations
	//   - an unstructured object of a kind in Options.References, as Inputs.Reference returns it
	Object client.Object
	// Old is the object before an update. It is nil for other changes.
	Old client.Object
	// Deleted is true if the object was deleted. Object is then its last known state.
	Deleted bool
}

// DisplayName returns the name of a cluster for messages: "the hub" if name is empty.
func DisplayName(name string) string { return cmp.Or(name, "the hub") }

const fallbackUIDPrefix = "sha256-"

// IsFallbackUID reports whether uid is a hash of server address and CA, and not the UID of a
// kube-system namespace.
func IsFallbackUID(uid types.UID) bool { return strings.HasPrefix(string(uid), fallbackUIDPrefix) }

// FallbackUID returns a hash of the server address and the CA. The hash identifies a cluster whose
// kube-system namespace the account cannot read.
func FallbackUID(server string, ca []byte) types.UID {
	sum := sha256.Sum256([]byte(server + "\x00" + string(ca)))
	return types.UID(fallbackUIDPrefix + hex.EncodeToString(sum[:16]))
}
