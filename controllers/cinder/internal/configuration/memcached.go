// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"fmt"
	"net"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// memcached has the fields of a Memcached that the operator reads.
type memcached struct {
	Status struct {
		// ServerList has the addresses of the servers, as host:port.
		ServerList []string `json:"serverList"`
	} `json:"status"`
}

// serverName matches a host name or an IP address. A comma or a space would break the list of
// servers in the configuration.
var serverName = regexp.MustCompile(`^[A-Za-z0-9._:-]+$`)

// memcachedServers returns the servers in the status of the Memcached that spec.cache.clusterRef
// names, sorted. Without any, the configuration uses the Service of the Memcached.
func memcachedServers(ctx context.Context, p *pass.Pass) ([]string, error) {
	ref := p.Cinder.Spec.Cache.ClusterRef
	if ref == nil {
		return nil, nil
	}
	kind := inputs.MemcachedKind
	if served, err := p.Target.Serves(kind); err != nil {
		return nil, err
	} else if !served {
		kind = inputs.OldMemcachedKind
	}
	obj, message, err := inputs.Reference(ctx, p, kind, types.NamespacedName{Namespace: p.Cinder.TargetNamespace(), Name: ref.Name})
	if err != nil || message != "" {
		return nil, err
	}
	var cache memcached
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, &cache); err != nil {
		return nil, fmt.Errorf("read the status of Memcached %s/%s on %s: %w", p.Cinder.TargetNamespace(), ref.Name, p.Target, err)
	}
	servers := slices.DeleteFunc(cache.Status.ServerList, func(server string) bool {
		host, port, err := net.SplitHostPort(server)
		return err != nil || !serverName.MatchString(host) || inputs.ParsePort(port) == 0
	})
	slices.Sort(servers)
	return slices.Compact(servers), nil
}
