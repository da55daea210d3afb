// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"fmt"
	"maps"
	"net/netip"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

// Registration is an accepted registration. Clients of the cluster are made from these fields only.
type Registration struct {
	transport.Endpoint
	// Audience is the audience of the hub tokens for the cluster. It is empty if Endpoint has a credential.
	Audience string
	// Namespaces are the only namespaces of the target that the operator uses, sorted. Empty means all.
	Namespaces []string
	// AllowedNamespaces are the namespaces of the hub whose custom resources may use the cluster,
	// sorted. The entry "*" allows all. It is nil if the registration does not set it.
	AllowedNamespaces []string
	// AllowedTargetNamespaces are the allowed values of spec.targetNamespace, sorted: HUB=TARGET for one
	// namespace of the hub, or TARGET for all allowed ones.
	AllowedTargetNamespaces []string
	// HostAccessNamespaces are the namespaces of the hub whose backends may be root on the nodes, sorted.
	HostAccessNamespaces []string
	// APIServerCIDRs are the networks from which the target's API servers reach pods. If empty, the
	// operator asks the cluster for the addresses of its API servers.
	APIServerCIDRs []netip.Prefix
}

// AllNamespaces is the entry of AllowedNamespaces that allows every namespace of the hub.
const AllNamespaces = v1alpha1.AdmitsAll

// Allows reports whether custom resources in a namespace of the hub may use the cluster. If the
// registration does not set AllowedNamespaces, Allows returns true, or false if requireList is set.
func (r *Registration) Allows(hubNamespace string, requireList bool) bool {
	if r.AllowedNamespaces == nil {
		return !requireList
	}
	return slices.Contains(r.AllowedNamespaces, AllNamespaces) || slices.Contains(r.AllowedNamespaces, hubNamespace)
}

// AllowsTarget reports whether an allowed namespace of the hub may use a namespace of the target.
func (r *Registration) AllowsTarget(hubNamespace, targetNamespace string) bool {
	entries := r.AllowedTargetNamespaces
	return hubNamespace == targetNamespace || slices.Contains(entries, targetNamespace) || slices.Contains(entries, hubNamespace+"="+targetNamespace)
}

// TargetNamespaces returns the namespaces of the target that AllowedTargetNamespaces names.
func (r *Registration) TargetNamespaces() []string {
	var names []string
	for _, entry := range r.AllowedTargetNamespaces {
		names = append(names, entry[strings.Index(entry, "=")+1:])
	}
	return names
}

// AllowedSummary returns the namespaces that Allows accepts as a short text. It shortens a long
// list in the same way as kubectl.
func (r *Registration) AllowedSummary(requireList bool) string {
	const most = 3
	switch names := r.AllowedNamespaces; {
	case names == nil && requireList:
		return v1alpha1.AdmitsNone
	case names == nil, slices.Contains(names, AllNamespaces):
		return v1alpha1.AdmitsAll
	case len(names) > most:
		return fmt.Sprintf("%s + %d more...", strings.Join(names[:most], ","), len(names)-most)
	default:
		return strings.Join(names, ",")
	}
}

// Covers reports whether the operator may use a namespace of the target.
func (r *Registration) Covers(namespace string) bool {
	return len(r.Namespaces) == 0 || slices.Contains(r.Namespaces, namespace)
}

// WatchedNamespaces returns the namespaces of the target that the operator watches. If limited is
// false, it watches all. The parameter only is the value of the flag --namespace.
func (r *Registration) WatchedNamespaces(only string) (namespaces []string, limited bool) {
	switch {
	case only == "":
		return r.Namespaces, len(r.Namespaces) > 0
	case r.Covers(only):
		return []string{only}, true
	}
	return nil, true
}

// Host returns scheme, host and port of the server. Users see only this part of the address.
func (r *Registration) Host() string { return r.Server.Scheme + "://" + r.Server.Host }

// SameConnection reports whether a connection that was made for r can also serve o. The tokens may
// differ, because a connection can change its token.
func (r *Registration) SameConnection(o *Registration) bool {
	other := *o
	other.Token, other.AllowedNamespaces, other.HostAccessNamespaces = r.Token, r.AllowedNamespaces, r.HostAccessNamespaces
	other.AllowedTargetNamespaces = r.AllowedTargetNamespaces
	return (r.Token == "") == (o.Token == "") && reflect.DeepEqual(*r, other)
}

// Refusal says why a registration is refused.
type Refusal struct {
	// Reason is the reason of the condition Accepted.
	Reason string
	// Field is the invalid field: a key of the registration, or a path into its kubeconfig.
	Field string
	// Message says what is wrong with the field. It omits the value, which may be a credential.
	Message string
}

func (r *Refusal) String() string { return r.Reason + ": " + r.Detail() }

// Detail returns Field and Message as one sentence for a condition.
func (r *Refusal) Detail() string { return strings.TrimSpace(r.Field + " " + r.Message) }

// Parsed is the result of parsing the registration of one cluster. It holds either the accepted
// Registration or the Refusal.
type Parsed struct {
	// Source says whether a Secret or Cluster API registers the cluster.
	Source v1alpha1.TargetClusterSource
	// Ref is the object that registers the cluster. It owns the TargetCluster, and events are
	// recorded on it.
	Ref     corev1.ObjectReference
	Reg     *Registration // nil if refused
	Refusal *Refusal
	// Namespaced says that Ref is a Cluster outside the clusters namespace. It cannot own the TargetCluster.
	Namespaced bool
	// Labels are the labels for the TargetCluster.
	Labels map[string]string
	// Ignored is another object that registers the same name. It is usually empty.
	Ignored corev1.ObjectReference
	// UnknownKeys lists the keys of the Secret, or the annotations of the Cluster, that the operator ignores.
	UnknownKeys string
	// AccountNamespace is the namespace of the ServiceAccount that owns the token, or empty.
	AccountNamespace string
}

// ObjectName returns kind, namespace and name of the object that users must correct.
func (p *Parsed) ObjectName() string { return ObjectName(p.Ref) }

// ListName says where users find a list that is a key of a Secret, or an annotation of a Cluster.
func (p *Parsed) ListName(key, annotation string) string {
	if p.Source == v1alpha1.TargetClusterSourceClusterAPI {
		key = "the annotation " + annotation
	}
	return key + " of the " + p.ObjectName()
}

// ObjectName returns kind, namespace and name of an object for messages.
func ObjectName(ref corev1.ObjectReference) string {
	return fmt.Sprintf("%s %s/%s", ref.Kind, ref.Namespace, ref.Name)
}

func rawFromSecret(secret *corev1.Secret) rawRegistration {
	missing := ""
	if len(secret.Data) > 0 {
		missing = fmt.Sprintf("is missing or empty; the Secret has %s", strings.Join(slices.Sorted(maps.Keys(secret.Data)), ", "))
	}
	// The condition Accepted names unknown keys. A misspelled list would otherwise have no effect
	// without a word.
	unknown := sets.KeySet(secret.Data).Delete(v1alpha1.RegistrationKeyKubeconfig, v1alpha1.RegistrationKeyNamespaces,
		v1alpha1.RegistrationKeyAllowedNamespaces, v1alpha1.RegistrationKeyHostAccessNamespaces, v1alpha1.RegistrationKeyAPIServerCIDRs,
		v1alpha1.RegistrationKeyAllowedTargetNamespaces)
	return rawRegistration{
		Name:              secret.Name,
		Kubeconfig:        secret.Data[v1alpha1.RegistrationKeyKubeconfig],
		Missing:           missing,
		Namespaces:        optionalValue(secret.Data, v1alpha1.RegistrationKeyNamespaces),
		AllowedNamespaces: optionalValue(secret.Data, v1alpha1.RegistrationKeyAllowedNamespaces),
		APIServerCIDRs:    optionalValue(secret.Data, v1alpha1.RegistrationKeyAPIServerCIDRs),
		HostAccess:        string(secret.Data[v1alpha1.RegistrationKeyHostAccessNamespaces]),
		TargetNamespaces:  string(secret.Data[v1alpha1.RegistrationKeyAllowedTargetNamespaces]),
		UnknownKeys:       strings.Join(sets.List(unknown), ", "),
	}
}

// unknownAnnotations lists the annotations of a Cluster that look like those of the operator, but are not.
func unknownAnnotations(annotations map[string]string) string {
	unknown := sets.KeySet(annotations).Delete(v1alpha1.AnnotationNamespaces, v1alpha1.AnnotationAllowedNamespaces,
		v1alpha1.AnnotationHostAccessNamespaces, v1alpha1.AnnotationAPIServerCIDRs, v1alpha1.AnnotationAuthentication, v1alpha1.AnnotationAllowedTargetNamespaces)
	foreign := func(key string) bool { return !strings.HasPrefix(key, "cinder.") }
	return strings.Join(slices.DeleteFunc(sets.List(unknown), foreign), ", ")
}

// UnknownKeysWarning returns a sentence about UnknownKeys, or an empty string.
func (p *Parsed) UnknownKeysWarning() string {
	if p.UnknownKeys == "" || p.Reg == nil {
		return ""
	}
	warning := fmt.Sprintf("the operator does not know these keys of the %s, and ignores them: %s; correct or remove them", p.Ref.Kind, p.UnknownKeys)
	if p.Reg.AllowedNamespaces == nil {
		warning += ", because this registration has no list of allowed namespaces"
	}
	return warning
}

func optionalValue[T string | []byte](data map[string]T, key string) *string {
	raw, ok := data[key]
	if !ok {
		return nil
	}
	return new(string(raw))
}

// ParseOptions allow registrations that are refused by default.
type ParseOptions struct {
	// AllowInsecure accepts a kubeconfig that does not verify the server's certificate.
	AllowInsecure bool
	// AllowLocal accepts a server or proxy with a loopback or link-local address.
	AllowLocal bool
}

// ParseSecret parses a registration Secret by the same rules as the operator. It does
// not call any cluster. Exactly one of the results is nil.
func ParseSecret(secret *corev1.Secret, opts ParseOptions) (*Registration, *Refusal) {
	return parseKubeconfig(rawFromSecret(secret), opts)
}

// ParseClusterAPI parses the kubeconfig of a Cluster of Cluster API by the same rules as the operator.
// Exactly one of the results is nil.
func ParseClusterAPI(name string, kubeconfig []byte, with v1alpha1.Authentication, opts ParseOptions) (*Registration, *Refusal) {
	return parseKubeconfig(rawRegistration{Name: name, Kubeconfig: kubeconfig, Authentication: string(with)}, opts)
}
