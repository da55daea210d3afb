// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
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
	Mapper *meta.DefaultRESTMapper
	// Capabilities are the optional APIs that a TargetCluster shows.
	Capabilities v1alpha1.TargetClusterCapabilities

	kinds map[schema.GroupVersionKind]*meta.RESTMapping
	// stale are the group versions whose aggregated API server does not answer.
	stale map[schema.GroupVersion]bool
	// replaced is closed after the next discovery.
	replaced chan struct{}
}

// discover returns the kinds that a cluster serves. It copies the kinds of stale group versions
// from old, so that they do not disappear during a short outage. old may be nil.
//
// The discovery of client-go takes no context, so a cluster could make it wait for any time.
func discover(ctx context.Context, httpClient *http.Client, server *url.URL, old *ServedKinds) (*ServedKinds, error) {
	var groups []apidiscoveryv2.APIGroupDiscovery
	for _, path := range []string{"/api", "/apis"} {
		list, err := discoverGroups(ctx, httpClient, server.JoinPath(path))
		if err != nil {
			return nil, fmt.Errorf("discover the served kinds: %w", err)
		}
		groups = append(groups, list...)
	}
	var versions []schema.GroupVersion
	kinds := 0
	for _, group := range groups {
		for _, version := range group.Versions {
			versions = append(versions, schema.GroupVersion{Group: group.Name, Version: version.Version})
			kinds += len(version.Resources)
		}
	}
	if len(versions) > maxVersions || kinds > maxKinds {
		return nil, errTooManyAPIs
	}
	s := &ServedKinds{
		Mapper: meta.NewDefaultRESTMapper(versions), replaced: make(chan struct{}),
		kinds: map[schema.GroupVersionKind]*meta.RESTMapping{}, stale: map[schema.GroupVersion]bool{},
	}
	for _, group := range groups {
		for _, version := range group.Versions {
			s.addVersion(schema.GroupVersion{Group: group.Name, Version: version.Version}, version)
		}
	}
	if old != nil {
		for gvk, mapping := range old.kinds {
			if s.stale[gvk.GroupVersion()] {
				s.add(mapping, "")
			}
		}
	}
	if len(s.kinds) > maxKinds {
		return nil, errTooManyAPIs
	}
	return s, nil
}

func discoverGroups(ctx context.Context, httpClient *http.Client, from *url.URL) ([]apidiscoveryv2.APIGroupDiscovery, error) {
	code, _, body, err := transport.Get(ctx, httpClient, from, map[string]string{"Accept": acceptDiscovery}, math.MaxInt64)
	switch {
	case err != nil:
		return nil, err
	case code == http.StatusNotAcceptable:
		return nil, ErrOldCluster
	case code != http.StatusOK:
		return nil, &transport.StatusError{Path: from.Path, Code: code}
	}
	var list apidiscoveryv2.APIGroupDiscoveryList
	if err := json.Unmarshal(body, &list); err != nil {
		return nil, fmt.Errorf("read the response to %s: %w", from.Path, err)
	}
	if list.Kind != "APIGroupDiscoveryList" {
		return nil, ErrOldCluster
	}
	return list.Items, nil
}

func (s *ServedKinds) addVersion(gv schema.GroupVersion, version apidiscoveryv2.APIVersionDiscovery) {
	if version.Freshness == apidiscoveryv2.DiscoveryFreshnessStale {
		s.stale[gv] = true
		return
	}
	for _, r := range version.Resources {
		if r.ResponseKind == nil {
			continue
		}
		scope := meta.RESTScopeRoot
		if r.Scope == apidiscoveryv2.ScopeNamespace {
			scope = meta.RESTScopeNamespace
		}
		s.add(&meta.RESTMapping{GroupVersionKind: gv.WithKind(r.ResponseKind.Kind), Resource: gv.WithResource(r.Resource), Scope: scope}, r.SingularResource)
	}
}

func (s *ServedKinds) add(m *meta.RESTMapping, singular string) {
	gvk := m.GroupVersionKind
	if len(gvk.Group)+len(gvk.Version)+len(gvk.Kind)+len(m.Resource.Resource)+len(singular) > maxNames {
		return
	}
	s.kinds[gvk] = m
	s.Mapper.AddSpecific(gvk, m.Resource, gvk.GroupVersion().WithResource(cmp.Or(singular, strings.ToLower(gvk.Kind))), m.Scope)
	// A controller-runtime cache that is limited to namespaces looks up the scope of the List kind.
	s.Mapper.Add(gvk.GroupVersion().WithKind(gvk.Kind+"List"), m.Scope)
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

// serves reports whether the cluster serves the kind. It returns an error if that is not known.
func (s *ServedKinds) serves(gvk schema.GroupVersionKind) (bool, error) {
	switch {
	case s == nil:
		return false, errors.New("API discovery has not run yet")
	case s.kinds[gvk] == nil && s.stale[gvk.GroupVersion()]:
		return false, fmt.Errorf("discover %s: its API server does not answer", gvk.GroupVersion())
	}
	return s.kinds[gvk] != nil, nil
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
	mapping, err := served.Mapper.RESTMapping(gk, versions...)
	if meta.IsNoMatchError(err) {
		m.cache.opts.Connection.RequestDiscovery()
	}
	return mapping, err
}
