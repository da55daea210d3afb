// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// completeTimeout limits how long the shell waits after the user presses Tab.
const completeTimeout = 3 * time.Second

// CompleteClusters completes the name of a registered cluster. It completes the first argument
// only.
func (e *Env) CompleteClusters(cmd *cobra.Command, args []string, begun string) ([]string, cobra.ShellCompDirective) {
	return e.complete(cmd, args, begun, e.ClustersNamespace, v1alpha1.KindTargetCluster)
}

// CompleteCinders completes the name of a Cinder in the namespace of the command. It completes the
// first argument only.
func (e *Env) CompleteCinders(cmd *cobra.Command, args []string, begun string) ([]string, cobra.ShellCompDirective) {
	namespace, err := e.Namespace()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return e.complete(cmd, args, begun, namespace, v1alpha1.KindCinder)
}

// CompleteRollouts completes the name of a CinderRollout. It completes the first argument only.
func (e *Env) CompleteRollouts(cmd *cobra.Command, args []string, begun string) ([]string, cobra.ShellCompDirective) {
	return e.complete(cmd, args, begun, e.RolloutNamespace(), v1alpha1.KindCinderRollout)
}

// complete returns the names that start with begun. It returns no names after an error, because the
// shell would insert the error text into the user's command line.
func (e *Env) complete(cmd *cobra.Command, args []string, begun, namespace, kind string) ([]string, cobra.ShellCompDirective) {
	const none = cobra.ShellCompDirectiveNoFileComp
	if len(args) > 0 {
		return nil, none
	}
	hub, err := e.Hub()
	if err != nil {
		return nil, none
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), completeTimeout)
	defer cancel()
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind + "List"))
	if err := hub.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, none
	}
	var out []string
	for i := range list.Items {
		if name := list.Items[i].Name; strings.HasPrefix(name, begun) {
			out = append(out, name)
		}
	}
	return out, none
}
