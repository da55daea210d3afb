// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strings"

	apidiscoveryv2 "k8s.io/api/apidiscovery/v2"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

// acceptDiscovery asks for all kinds of a cluster in one response.
const acceptDiscovery = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"

// The limits are several times what real clusters serve. maxNames is the length of all names of a kind.
const maxVersions, maxKinds, maxNames = 2000, 10000, 1000

var (
	// ErrOldCluster says that the cluster does not know acceptDiscovery.
	ErrOldCluster  = errors.New("its Kubernetes version is older than 1.30")
	errTooManyAPIs = fmt.Errorf("it serves more than %d versions of API groups, or %d kinds", maxVersions, maxKinds)
)

// ServedKinds is the result of one discovery. It never changes.
type ServedKinds struct {
	// Capabilities are the optional APIs that a TargetCluster shows.
	Capabilities v1alpha1.TargetClusterCapabilities

	// ETags identify the responses of discoveryPaths. They are empty if the cluster sends none.
	ETags [len(discoveryPaths)]string

	kinds map[schema.GroupVersionKind]resource
	// versions has the preferred version of each group first.
	versions []schema.GroupVersion
	// stale are the group versions whose aggregated API server does not answer.
	stale map[schema.GroupVersion]bool
	// replaced is closed after the next discovery.
	replaced chan struct{}
}

type resource struct {
	name       string
	namespaced bool
}

var discoveryPaths = [...]string{"/api", "/apis"}

// unchanged reports whether the cluster confirms the responses from which s was made.
func (s *ServedKinds) unchanged(ctx context.Context, httpClient *http.Client, server *url.URL) (bool, error) {
	if s == nil || slices.Contains(s.ETags[:], "") {
		return false, nil
	}
	for n, path := range discoveryPaths {
		code, _, _, err := transport.Get(ctx, httpClient, server.JoinPath(path), map[string]string{"Accept": acceptDiscovery, "If-None-Match": s.ETags[n]}, 0)
		if code != http.StatusNotModified {
			return false, err
		}
	}
	return true, nil
}

// discover returns the kinds that a cluster serves. It copies the kinds of stale group versions
// from old, so that they do not disappear during a short outage. old may be nil.
//
// The discovery of client-go takes no context, so a cluster could make it wait for any time.
func discover(ctx context.Context, httpClient *http.Client, server *url.URL, old *ServedKinds) (*ServedKinds, error) {
	if same, err := old.unchanged(ctx, httpClient, server); err != nil {
		return nil, fmt.Errorf("discover the served kinds: %w", err)
	} else if same {
		s := *old
		s.replaced = make(chan struct{})
		return &s, nil
	}
	s := &ServedKinds{replaced: make(chan struct{}), kinds: map[schema.GroupVersionKind]resource{}, stale: map[schema.GroupVersion]bool{}}
	var groups []apidiscoveryv2.APIGroupDiscovery
	for n, path := range discoveryPaths {
		list, etag, err := discoverGroups(ctx, httpClient, server.JoinPath(path))
		if err != nil {
			return nil, fmt.Errorf("discover the served kinds: %w", err)
		}
		if groups = append(groups, list...); len(etag) <= maxNames {
			s.ETags[n] = etag
		}
	}
	kinds := 0
	for _, group := range groups {
		for _, version := range group.Versions {
			s.versions = append(s.versions, schema.GroupVersion{Group: group.Name, Version: version.Version})
			kinds += len(version.Resources)
		}
	}
	if len(s.versions) > maxVersions || kinds > maxKinds {
		return nil, errTooManyAPIs
	}
	for _, group := range groups {
		for _, version := range group.Versions {
			s.addVersion(schema.GroupVersion{Group: group.Name, Version: version.Version}, version)
		}
	}
	if old != nil {
		for gvk, r := range old.kinds {
			if s.stale[gvk.GroupVersion()] {
				s.add(gvk, r)
			}
		}
	}
	if len(s.kinds) > maxKinds {
		return nil, errTooManyAPIs
	}
	return s, nil
}

func discoverGroups(ctx context.Context, httpClient *http.Client, from *url.URL) ([]apidiscoveryv2.APIGroupDiscovery, string, error) {
	code, header, body, err := transport.Get(ctx, httpClient, from, map[string]string{"Accept": acceptDiscovery}, math.MaxInt64)
	switch {
	case err != nil:
		return nil, "", err
	case code == http.StatusNotAcceptable:
		return nil, "", ErrOldCluster
	case code != http.StatusOK:
		return nil, "", &transport.StatusError{Path: from.Path, Code: code}
	}
	var list apidiscoveryv2.APIGroupDiscoveryList
	if err := json.Unmarshal(body, &list); err != nil {
		return nil, "", fmt.Errorf("read the response to %s: %w", from.Path, err)
	}
	if list.Kind != "APIGroupDiscoveryList" {
		return nil, "", ErrOldCluster
	}
	return list.Items, header.Get("ETag"), nil
}

func (s *ServedKinds) addVersion(gv schema.GroupVersion, version apidiscoveryv2.APIVersionDiscovery) {
	if version.Freshness == apidiscoveryv2.DiscoveryFreshnessStale {
		s.stale[gv] = true
		return
	}
	for _, r := range version.Resources {
		if r.ResponseKind != nil {
			s.add(gv.WithKind(r.ResponseKind.Kind), resource{r.Resource, r.Scope == apidiscoveryv2.ScopeNamespace})
		}
	}
}

func (s *ServedKinds) add(gvk schema.GroupVersionKind, r resource) {
	if len(gvk.Group)+len(gvk.Version)+len(gvk.Kind)+len(r.name) > maxNames {
		return
	}
	s.kinds[gvk] = r
	switch {
	case gvk.Group == "gateway.networking.k8s.io" && gvk.Kind == "HTTPRoute":
		s.Capabilities.GatewayAPI = true
	case gvk.Group == "autoscaling.k8s.io" && gvk.Kind == "VerticalPodAutoscaler":
		s.Capabilities.VerticalPodAutoscaler = true
	case gvk.Group == "rabbitmq.com" && gvk.Kind == "RabbitmqCluster":
		s.Capabilities.RabbitMQ = true
	case gvk.Group == "k8s.mariadb.com":
		s.Capabilities.MariaDB = true
	case gvk.Group == "external-secrets.io":
		s.Capabilities.ExternalSecrets = true
	}
}

func (s *ServedKinds) has(gvk schema.GroupVersionKind) bool {
	_, ok := s.kinds[gvk]
	return ok
}

func (s *ServedKinds) mapping(gvk schema.GroupVersionKind) *meta.RESTMapping {
	m := &meta.RESTMapping{GroupVersionKind: gvk, Resource: gvk.GroupVersion().WithResource(s.kinds[gvk].name), Scope: meta.RESTScopeRoot}
	if s.kinds[gvk].namespaced {
		m.Scope = meta.RESTScopeNamespace
	}
	return m
}

// NewMapper returns a mapper of all kinds. It is too large to keep one for each cluster.
func (s *ServedKinds) NewMapper() meta.RESTMapper {
	all := meta.NewDefaultRESTMapper(s.versions)
	for gvk := range s.kinds {
		m := s.mapping(gvk)
		all.AddSpecific(gvk, m.Resource, gvk.GroupVersion().WithResource(strings.ToLower(gvk.Kind)), m.Scope)
		// A controller-runtime cache that is limited to namespaces looks up the scope of the List kind.
		all.Add(gvk.GroupVersion().WithKind(gvk.Kind+"List"), m.Scope)
	}
	return all
}

// serves reports whether the cluster serves the kind. It returns an error if that is not known.
func (s *ServedKinds) serves(gvk schema.GroupVersionKind) (bool, error) {
	switch {
	case s == nil:
		return false, errors.New("API discovery has not run yet")
	case !s.has(gvk) && s.stale[gvk.GroupVersion()]:
		return false, fmt.Errorf("discover %s: its API server does not answer", gvk.GroupVersion())
	}
	return s.has(gvk), nil
}

// mapper answers from the last discovery and never calls the cluster. The mapper of
// controller-runtime calls the cluster without a context, while the cache holds its lock.
//
// Clients and caches use only RESTMapping. The other methods find nothing.
type mapper struct {
	meta.RESTMapper
	cache *Cache
}

// RESTMapping implements meta.RESTMapper. If the kind is unknown, it requests a new discovery.
func (m mapper) RESTMapping(gk schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	served := m.cache.Served()
	if served == nil {
		return m.RESTMapper.RESTMapping(gk, versions...)
	}
	if len(versions) > 0 && served.has(gk.WithVersion(versions[0])) {
		return served.mapping(gk.WithVersion(versions[0])), nil
	}
	mapping, err := served.NewMapper().RESTMapping(gk, versions...)
	if meta.IsNoMatchError(err) {
		m.cache.opts.Connection.RequestDiscovery()
	}
	return mapping, err
}
