// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	capikubeconfig "sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

// ClusterAPIVersion is the API version of the Clusters that the operator reads.
const ClusterAPIVersion = "cluster.x-k8s.io/v1beta2"

// RegistrationKey returns namespace and name of the Secret or Cluster that registers a TargetCluster.
func RegistrationKey(tc *v1alpha1.TargetCluster) client.ObjectKey {
	if tc.Labels[v1alpha1.LabelClusterNamespace] == "" {
		return client.ObjectKeyFromObject(tc)
	}
	namespace, name := v1alpha1.SplitClusterName(tc.Name)
	return client.ObjectKey{Namespace: namespace, Name: name}
}

// ReadClusterAPIRegistration is ReadRegistration for the kubeconfig Secret of a Cluster of Cluster API.
func ReadClusterAPIRegistration(ctx context.Context, hub client.Reader, tc *v1alpha1.TargetCluster, with v1alpha1.Authentication) (*clusters.Registration, error) {
	key := RegistrationKey(tc)
	kubeconfig, err := capikubeconfig.FromSecret(ctx, hub, key)
	if err != nil {
		return nil, err
	}
	reg, err := unlessRefused(clusters.ParseClusterAPIKubeconfig(clusters.AudienceName(key, tc.Namespace), kubeconfig, with, anyAddress))
	if err != nil || key.Namespace == tc.Namespace {
		return reg, err
	}
	// A tenant may have written these addresses, and only the operator knows the allowed ones.
	if reg.Host() != tc.Status.Server {
		return nil, fmt.Errorf("the operator has not accepted its address. To see why: kubectl cinder clusters check %s", tc.Name)
	}
	if reg.Proxy != nil {
		return nil, errors.New("the plugin uses no proxy of a Cluster outside the clusters namespace; add --target-context")
	}
	return reg, nil
}

// IgnoredCluster is a labelled Cluster outside the clusters namespace that has no TargetCluster.
type IgnoredCluster client.ObjectKey

func (c IgnoredCluster) String() string {
	return fmt.Sprintf("Cluster %s/%s has the label %s, but the operator does not read it. Add %[1]s to clusters.clusterAPI.namespaces of the chart. "+
		"Without the chart, add it to --cluster-api-namespaces, and bind the ClusterRole cinder-operator-cluster-api there", c.Namespace, c.Name, v1alpha1.LabelTarget)
}

// IgnoredClusters searches all namespaces, which the operator may not do. It finds nothing on a hub
// without Cluster API, or for a user who may not list Clusters.
func (e *Env) IgnoredClusters(ctx context.Context, hub *Cluster, registered []v1alpha1.TargetCluster) ([]IgnoredCluster, error) {
	list := &metav1.PartialObjectMetadataList{APIVersion: ClusterAPIVersion, Kind: "ClusterList"}
	switch err := hub.List(ctx, list, client.MatchingLabels{v1alpha1.LabelTarget: "true"}); {
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("list the Clusters of Cluster API on the hub: %w", err)
	}
	var ignored []IgnoredCluster
	for _, c := range list.Items {
		name := v1alpha1.NamespacedClusterName(c.Namespace, c.Name)
		if c.Namespace != e.ClustersNamespace && !slices.ContainsFunc(registered, func(tc v1alpha1.TargetCluster) bool { return tc.Name == name }) {
			ignored = append(ignored, IgnoredCluster{Namespace: c.Namespace, Name: c.Name})
		}
	}
	return ignored, nil
}
