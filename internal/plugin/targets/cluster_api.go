// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// clusterOfClusterAPI returns the Cluster that registers the name, or nil if the command must write a
// Secret. For a Cluster, the command changes only the authentication, and the limits of a new account.
func (r *register) clusterOfClusterAPI(ctx context.Context) (*metav1.PartialObjectMetadata, error) {
	if r.registration.exists || r.force {
		return nil, nil
	}
	tc, err := r.env.TargetCluster(ctx, r.hub, r.name)
	if tc.Status.Source != v1alpha1.TargetClusterSourceClusterAPI {
		return nil, client.IgnoreNotFound(err)
	}
	key := cli.RegistrationKey(tc)
	r.targetCluster, r.previous = tc, cli.AuthenticationOf(tc)
	nothingToBind := r.authentication == "" && r.previous == v1alpha1.AuthenticationKubeconfig
	changesAddress := r.server != "" || r.serverName != ""
	changesLists := r.hostAccess != nil || r.targetNamespaces != nil || len(slices.Concat(r.namespaces, r.allowedNamespaces, r.labels)) > 0
	if nothingToBind || changesAddress || changesLists {
		return nil, fmt.Errorf("cluster %q is registered already, by the Cluster %s of Cluster API. The command can change only its --authentication. "+
			"Change its annotations instead, or choose another name. To register it with a Secret anyway, add --force", r.name, key)
	}
	r.authentication = cmp.Or(r.authentication, r.previous)
	cluster := &metav1.PartialObjectMetadata{APIVersion: cli.ClusterAPIVersion, Kind: "Cluster"}
	if err := r.hub.Get(ctx, key, cluster); err != nil {
		return nil, fmt.Errorf("get Cluster %s on the hub: %w", key, err)
	}
	return cluster, nil
}

func (r *register) runForClusterAPI(ctx context.Context, cluster *metav1.PartialObjectMetadata) error {
	if err := r.planForClusterAPI(ctx, cluster); err != nil {
		return err
	}
	// The kubeconfig of Cluster API needs no roles.
	if r.authentication != v1alpha1.AuthenticationKubeconfig {
		steps := []func(context.Context) error{r.checkNamespaces, r.planNFSPolicy, r.makeNamespaces, r.grant, r.applyNFSPolicy}
		if r.dryRun {
			steps = []func(context.Context) error{r.checkNamespaces, r.planNFSPolicy, r.printAccess}
		}
		if err := inOrder(ctx, steps...); err != nil {
			return err
		}
	}
	annotations := map[string]string{v1alpha1.AnnotationAuthentication: string(r.authentication)}
	if _, limited := cluster.Annotations[v1alpha1.AnnotationNamespaces]; !limited && len(r.limits()) > 0 {
		annotations[v1alpha1.AnnotationNamespaces] = strings.Join(r.limits(), ",")
	}
	before := map[string]string{}
	var shown []string
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		before[key] = cluster.Annotations[key]
		shown = append(shown, key+"="+annotations[key])
	}
	if r.dryRun {
		fmt.Fprintf(r.env.Out, "# On %s, annotate %s with %s\n", r.hub, nameOf(cluster), strings.Join(shown, " and "))
		return nil
	}
	if err := r.hub.Annotate(ctx, cluster, annotations); err != nil {
		return err
	}
	r.progress.Done("Annotated %s on the hub with %s", nameOf(cluster), strings.Join(shown, " and "))
	return r.finish(ctx, func(ctx context.Context) error { return r.hub.Annotate(ctx, cluster, before) })
}

// planForClusterAPI reads the registration from the Cluster, and checks that it leads to the target.
func (r *register) planForClusterAPI(ctx context.Context, cluster *metav1.PartialObjectMetadata) (err error) {
	if r.wanted, err = cli.ReadClusterAPIRegistration(ctx, r.hub, r.targetCluster, r.authentication); err != nil {
		return fmt.Errorf("read the kubeconfig of %s: %w", nameOf(cluster), err)
	}
	known, err := authorities(ctx, r.target)
	if err != nil {
		return err
	}
	r.endpoint.server = r.wanted.Server
	r.found, err = candidate{server: r.wanted.Server, serverName: r.wanted.ServerName}.reach(r.target, known)
	if err == nil {
		// The server has the CA of the target. It gets credentials of the Cluster, so it must have its CA too.
		r.found.config.CAData = r.wanted.CA
		err = answers(r.found.config)
	}
	if isUnknownAuthority(err) {
		return fmt.Errorf("%s is another cluster than the target: it has another CA. Choose its context with --target-context", nameOf(cluster))
	}
	if err != nil {
		return err
	}
	// The other steps read the lists from this Secret, which the command never writes.
	for annotation, key := range map[string]string{
		v1alpha1.AnnotationNamespaces:              v1alpha1.RegistrationKeyNamespaces,
		v1alpha1.AnnotationAllowedNamespaces:       v1alpha1.RegistrationKeyAllowedNamespaces,
		v1alpha1.AnnotationAllowedTargetNamespaces: v1alpha1.RegistrationKeyAllowedTargetNamespaces,
	} {
		if value, ok := cluster.Annotations[annotation]; ok {
			r.registration.set(key, []byte(value))
		}
	}
	if cluster.Namespace != r.env.ClustersNamespace {
		r.registration.set(v1alpha1.RegistrationKeyAllowedNamespaces, []byte(cluster.Namespace))
	}
	r.before = r.registration.scope()
	if r.authentication != v1alpha1.AuthenticationKubeconfig {
		if err := r.limitAccount(ctx); err != nil {
			return err
		}
	}
	r.account, err = newAccess(r.target, r.limits())
	return err
}
