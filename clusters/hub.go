// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/target"
)

// newHub returns the connection to the hub. It has its own cache for children, beside the manager's
// cache for the custom resources.
func newHub(opts Options, connections remote.Options) (*remote.Connection, error) {
	if opts.WithoutHubWorkloads {
		connections.Children, connections.References = nil, nil
		connections.NamespacesInUse = func(context.Context, string) ([]string, error) { return nil, nil }
	}
	return remote.NewHub(opts.Hub.GetConfig(), opts.Hub.GetHTTPClient(), &connections)
}

func (r *Registry) resolveHub() (Target, error) {
	switch {
	case r.opts.WithoutHubWorkloads:
		return nil, target.HubWorkloadsOff()
	case !r.hub.Synced():
		return nil, &UnavailableError{Cause: CauseNotKnownYet, Message: "the operator has just started and is still syncing the hub's caches"}
	}
	return r.hub, nil
}

// CheckNamespace returns an *UnavailableError if a namespace of the hub holds credentials of the
// operator. The operator serves no custom resources there: a custom resource can pass any Secret of
// its namespace to an image that its author chooses.
func (r *Registry) CheckNamespace(namespace string) error {
	var holds string
	switch {
	case namespace == "":
		return nil
	case namespace == r.opts.ClustersNamespace:
		holds = "the kubeconfigs of target clusters"
	case slices.Contains(r.opts.OperatorNamespaces, namespace):
		holds = "credentials of the operator"
	case namespace == r.accountNamespace:
		holds = "the operator's ServiceAccount"
	default:
		return nil
	}
	return target.NamespaceReserved("", fmt.Sprintf("namespace %q", namespace), holds)
}

// namespacesInUse leaves out the reserved namespaces, so that the operator watches nothing there.
func (r *Registry) namespacesInUse(ctx context.Context, cluster string) ([]string, error) {
	all, err := r.opts.NamespacesInUse(ctx, cluster)
	return slices.DeleteFunc(slices.Clone(all), func(namespace string) bool { return r.CheckNamespace(namespace) != nil }), err
}

// hubAccountNamespace returns the namespace of the ServiceAccount that cfg authenticates as. It
// returns an empty string if cfg uses another credential.
func hubAccountNamespace(cfg *rest.Config) (string, error) {
	token := cfg.BearerToken
	if token == "" && cfg.BearerTokenFile != "" {
		content, err := os.ReadFile(cfg.BearerTokenFile)
		if err != nil {
			return "", fmt.Errorf("read the hub's token: %w", err)
		}
		token = strings.TrimSpace(string(content))
	}
	return registration.ServiceAccountNamespace(token), nil
}
