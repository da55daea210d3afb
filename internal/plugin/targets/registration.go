// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"bytes"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// registration is the Secret on the hub that registers a cluster.
type registration struct {
	hub    *cli.Cluster
	secret *corev1.Secret
	// exists is true if the Secret exists on the hub.
	exists bool
}

func readRegistration(ctx context.Context, hub *cli.Cluster, key client.ObjectKey) (*registration, error) {
	r := &registration{hub: hub, secret: &corev1.Secret{}}
	err := hub.Get(ctx, key, r.secret)
	switch {
	case apierrors.IsNotFound(err):
		r.secret = &corev1.Secret{Namespace: key.Namespace, Name: key.Name}
	case err != nil:
		return nil, fmt.Errorf("get the registration, Secret %s on the hub: %w", key, err)
	default:
		r.exists = true
	}
	return r, nil
}

func (r *registration) String() string {
	return "Secret " + client.ObjectKeyFromObject(r.secret).String()
}

// registers reports whether the Secret exists and has the label of a registration.
func (r *registration) registers() bool {
	return r.exists && r.secret.Labels[v1alpha1.LabelKubeconfig] == "true"
}

// list returns a value of the Secret as a list. The list is empty only if the key does not exist,
// because that means no limit. A value without any name gives one entry that matches no namespace.
func (r *registration) list(key string) []string {
	raw, ok := r.secret.Data[key]
	if !ok {
		return nil
	}
	if names := clusters.SplitList(string(raw)); len(names) > 0 {
		return names
	}
	return []string{""}
}

// setList stores values as a comma-separated value of the Secret. If remove is true, it removes the
// key. If values is nil, it changes nothing.
func (r *registration) setList(key string, values []string, remove bool) {
	switch {
	case remove:
		delete(r.secret.Data, key)
	case values != nil:
		r.set(key, []byte(strings.Join(values, ",")))
	}
}

// setLabels applies entries of the form KEY=VALUE or KEY- to the labels of the Secret.
func (r *registration) setLabels(entries []string) error {
	for _, entry := range entries {
		key, value, set := strings.Cut(entry, "=")
		remove := false
		if !set {
			key, remove = strings.CutSuffix(entry, "-")
		}
		switch faults := append(validation.IsQualifiedName(key), validation.IsValidLabelValue(value)...); {
		case !set && !remove:
			return fmt.Errorf("--labels %q is not valid; write KEY=VALUE to set a label, or KEY- to remove one", entry)
		case len(faults) > 0:
			return fmt.Errorf("--labels %q is not valid: %s", entry, faults[0])
		case key == v1alpha1.LabelKubeconfig:
			return fmt.Errorf("--labels cannot change %s, which makes the Secret a registration", key)
		case set:
			metav1.SetMetaDataLabel(&r.secret.ObjectMeta, key, value)
		default:
			delete(r.secret.Labels, key)
		}
	}
	return nil
}

func (r *registration) set(key string, value []byte) {
	if r.secret.Data == nil {
		r.secret.Data = map[string][]byte{}
	}
	r.secret.Data[key] = value
}

// endpoint holds the connection settings of the hub for the target cluster.
type endpoint struct {
	server     *url.URL
	serverName string
	proxy      string
	ca         []byte
	// token is empty for hub tokens.
	token string
}

// endpoint returns the current connection settings without the token. It returns nil if the
// registration does not exist or its kubeconfig is invalid.
func (r *registration) endpoint() *endpoint {
	if !r.exists {
		return nil
	}
	old, refusal := r.connection()
	if refusal != nil {
		return nil
	}
	e := &endpoint{server: old.Server, serverName: old.ServerName, ca: old.CA}
	if old.Proxy != nil {
		e.proxy = old.Proxy.String()
	}
	return e
}

// namespaceKeys are the keys of a registration that flags set.
var namespaceKeys = []string{
	v1alpha1.RegistrationKeyNamespaces, v1alpha1.RegistrationKeyAllowedNamespaces,
	v1alpha1.RegistrationKeyAllowedTargetNamespaces, v1alpha1.RegistrationKeyHostAccessNamespaces,
}

// listKeys are the keys of a registration apart from its kubeconfig.
var listKeys = slices.Concat(namespaceKeys, []string{v1alpha1.RegistrationKeyAPIServerCIDRs})

// connection parses the kubeconfig of the registration. It ignores the other values, because the
// user may run the command to correct them.
func (r *registration) connection() (*clusters.Registration, *clusters.Refusal) {
	only := r.secret.DeepCopy()
	for _, key := range listKeys {
		delete(only.Data, key)
	}
	return cli.ParseRegistration(only)
}

// authentication returns how the registration authenticates. It is empty without a valid kubeconfig.
func (r *registration) authentication() v1alpha1.Authentication {
	reg, refusal := r.connection()
	if refusal != nil {
		return ""
	}
	return reg.Credential().Authentication
}

// connectTo writes a kubeconfig for the endpoint into the Secret.
func (r *registration) connectTo(e endpoint) error {
	name := r.secret.Name
	config := clientcmdapi.Config{
		CurrentContext: name,
		Clusters:       map[string]*clientcmdapi.Cluster{name: {Server: e.server.String(), TLSServerName: e.serverName, ProxyURL: e.proxy, CertificateAuthorityData: e.ca}},
		Contexts:       map[string]*clientcmdapi.Context{name: {Cluster: name}},
	}
	if e.token != "" {
		config.AuthInfos = map[string]*clientcmdapi.AuthInfo{accountName: {Token: e.token}}
		config.Contexts[name].AuthInfo = accountName
	}
	kubeconfig, err := clientcmd.Write(config)
	if err != nil {
		return fmt.Errorf("write the kubeconfig of %s: %w", name, err)
	}
	r.set(v1alpha1.RegistrationKeyKubeconfig, kubeconfig)
	if r.secret.Labels == nil {
		r.secret.Labels = map[string]string{}
	}
	r.secret.Labels[v1alpha1.LabelKubeconfig] = "true"
	return nil
}

// validate returns an error if the operator would refuse the registration.
func (r *registration) validate(allowLocal bool) error {
	_, refusal := clusters.ParseRegistrationSecret(r.secret, clusters.ParseOptions{AllowLocal: allowLocal})
	if refusal == nil {
		return nil
	}
	next := ""
	if refusal.Reason == v1alpha1.ReasonLocalAddressRefused {
		next = ". Set --server to an address that the hub can reach; for a kind cluster, that is https://NAME-control-plane:6443. For an operator that runs with --allow-local-targets, as in a lab, add --allow-local-targets here too"
	}
	return fmt.Errorf("the operator would refuse this registration: %s%s", refusal, next)
}

// write creates the Secret, or updates the version that readRegistration returned. It returns an
// error if the Secret has changed in the meantime, so no change is lost.
func (r *registration) write(ctx context.Context) error {
	var err error
	if r.exists {
		err = r.hub.Update(ctx, r.secret, cli.FieldOwner)
	} else {
		err = r.hub.Create(ctx, r.secret, cli.FieldOwner)
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
		return fmt.Errorf("another client changed %s on the hub at the same time; review the change, and run the command again: %w", r, err)
	case err != nil:
		return fmt.Errorf("write %s on the hub: %w", r, err)
	}
	r.exists = true
	return nil
}

// checkSame returns an error if the registration exists and leads to another cluster than the one
// with the given UID. It also returns an error if it cannot check this.
func (r *registration) checkSame(ctx context.Context, env *cli.Env, target types.UID, server *url.URL, authorities [][]byte) error {
	if !r.exists {
		return nil
	}
	old, refusal := r.connection()
	if refusal != nil {
		return fmt.Errorf("%s exists on the hub, but its kubeconfig cannot be used to check which cluster it registers: %s", r, refusal)
	}
	uid, err := r.clusterUID(ctx, env, old)
	switch {
	case err == nil && uid == target:
		return nil
	case err == nil:
		return fmt.Errorf("%s on the hub registers another cluster: the UID of its namespace kube-system is %s, and that of the target is %s. Choose another name, or another context", r, uid, target)
	case old.Server.Host == server.Host && slices.ContainsFunc(authorities, func(ca []byte) bool { return bytes.Equal(bytes.TrimSpace(ca), bytes.TrimSpace(old.CA)) }):
		// The old token may have expired. Users run this command to replace it.
		return nil
	}
	return fmt.Errorf("%s on the hub registers the cluster at %s. The command cannot verify that this is the target: %w", r, old.Host(), err)
}

func (r *registration) clusterUID(ctx context.Context, env *cli.Env, reg *clusters.Registration) (types.UID, error) {
	c, err := env.ConnectAsOperator(ctx, r.hub, r.secret.Name, reg)
	if err != nil {
		return "", err
	}
	return c.UID(ctx)
}

// cindersOn returns the Cinders that refer to the cluster.
func cindersOn(ctx context.Context, hub *cli.Cluster, name string) ([]v1alpha1.Cinder, error) {
	list := &v1alpha1.CinderList{}
	if err := hub.List(ctx, list); err != nil {
		return nil, fmt.Errorf("list the Cinders on the hub: %w", err)
	}
	return slices.DeleteFunc(list.Items, func(c v1alpha1.Cinder) bool {
		return c.Spec.TargetClusterRef == nil || c.TargetClusterName() != name
	}), nil
}

// checkChildren returns an error if the children of a Cinder are on another cluster than the one
// with the given UID.
func checkChildren(cinders []v1alpha1.Cinder, target types.UID) error {
	var elsewhere []string
	for _, c := range cinders {
		if on := c.Status.TargetCluster; on != nil && on.UID != string(target) && !clusters.IsFallbackUID(types.UID(on.UID)) {
			elsewhere = append(elsewhere, c.Namespace+"/"+c.Name)
		}
	}
	if len(elsewhere) == 0 {
		return nil
	}
	return fmt.Errorf("the services of these Cinders run on another cluster than the target: %s. If that cluster still exists, register it instead. If it is lost, add --force, and then annotate each Cinder with %s=%s",
		strings.Join(elsewhere, ", "), v1alpha1.AnnotationAcceptCluster, target)
}
