// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// register holds the flags and the state of one run of "kubectl cinder clusters register".
type register struct {
	env      *cli.Env
	progress *output.Progress
	name     string

	admin             cli.AdminFlags
	authentication    v1alpha1.Authentication
	server            string
	serverName        string
	namespaces        []string
	allowedNamespaces []string
	targetNamespaces  []string
	hostAccess        []string
	labels            []string
	createNamespaces  bool
	allowLocal        bool
	dryRun            bool
	force             bool
	timeout           time.Duration

	hub, target *cli.Cluster
	targetUID   types.UID
	// id is the ID of the registration. The tokens on the target have it in an annotation.
	id           string
	registration *registration
	endpoint     endpoint
	// targetCluster is set only for a Cluster of Cluster API.
	targetCluster *v1alpha1.TargetCluster
	// previous is the authentication before this run. It is empty for a new registration.
	previous v1alpha1.Authentication
	// wanted is the new registration as the operator reads it. grant adds the token to test it.
	wanted  *clusters.Registration
	account *access
	// before has the lists of the registration before this run.
	before *clusters.Registration
	// nfsPolicy is the policy for inline NFS volumes with its binding.
	nfsPolicy []*unstructured.Unstructured
	// gaps are the namespaces to create.
	gaps []gap
	// found is the result of the check of the server's address.
	found *reached
	// token is the name of the Secret with the new token.
	token string
}

func newRegisterCommand(env *cli.Env) *cobra.Command {
	r := &register{env: env}
	cmd := &cobra.Command{
		Use:   "register NAME --target-context CONTEXT",
		Short: "Register a target cluster, or renew its registration",
		Long: `Register a cluster under NAME, so that Cinders can name it in spec.targetClusterRef.

The command creates a ServiceAccount for the operator on the target, with only the permissions
that the operator needs, and only in the namespaces that the registration opens. It tests this
account, and writes the registration on the hub. It ends when the operator is connected.
It also installs a policy that refuses inline volumes of csi-driver-nfs in other namespaces.

With --authentication HubToken, the hub stores no credential. The target's API server must then
trust the hub's ServiceAccount issuer. Until it does, the command prints the configuration for it.
This flag also changes an existing registration or a Cluster of Cluster API. No pod restarts.
A Cluster outside the namespace of the registrations has the name NAME.NAMESPACE.

Run it again to renew the token, to change the namespaces, or to finish an interrupted run.
Flags that you omit keep their registered values, but a list of --namespaces follows the other lists.`,
		Example: `  # The cluster of the context edge-1, for the Cinders of two namespaces of the hub
  kubectl cinder clusters register edge-1 --target-context edge-1 --allowed-namespaces openstack,staging --create-namespaces

  # The hub presents short-lived tokens, and stores only the address and the CA
  kubectl cinder clusters register edge-1 --target-context edge-1 --allowed-namespaces openstack --authentication HubToken

  # Limit an existing account to the namespace openstack
  kubectl cinder clusters register edge-1 --target-context edge-1 --namespaces openstack

  # A registered cluster gets changes first, if the first wave of a CinderRollout selects this label
  kubectl cinder clusters register edge-1 --target-context edge-1 --labels stage=canary

  # A kind cluster, which the hub reaches at a different address than your machine does
  kubectl cinder clusters register edge-1 --target-context kind-edge-1 --allowed-namespaces openstack --server https://edge-1-control-plane:6443`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			r.name, r.progress = args[0], output.NewProgress(env.ErrOut)
			return r.run(cmd.Context())
		},
	}
	flags := cmd.Flags()
	r.admin.Add(flags)
	r.scope(flags)
	cli.ListVar(flags, &r.labels, "labels", "Labels of the cluster, which waves of a CinderRollout select: KEY=VALUE sets one, KEY- removes one, and the others stay")
	flags.StringVar((*string)(&r.authentication), "authentication", "",
		"Kubeconfig stores a token, and HubToken stores none. Impersonation limits the kubeconfig of Cluster API to the operator's roles. For a new registration, defaults to Kubeconfig")
	flags.StringVar(&r.server, "server", "", "Address at which the hub reaches the target. For a new registration, defaults to the server of the context")
	flags.StringVar(&r.serverName, "tls-server-name", "", "Server name for the validation of the certificate. Defaults to the host of the address")
	flags.BoolVar(&r.allowLocal, "allow-local-targets", false, "Allow a loopback or link-local address, if the operator also runs with this flag")
	flags.BoolVar(&r.dryRun, "dry-run", false, "Run the checks and print the manifests without the token, but change nothing")
	flags.BoolVar(&r.force, "force", false, "Overwrite the registration of another cluster, or exclude Cinders that use this one")
	flags.DurationVar(&r.timeout, "timeout", 2*time.Minute, "How long to wait until the operator is connected")
	return cmd
}

func (r *register) scope(flags *pflag.FlagSet) {
	cli.ListVar(flags, &r.allowedNamespaces, "allowed-namespaces", "Namespaces of the hub whose Cinders may use the cluster; * means all. For a new registration, defaults to the names in --namespaces")
	cli.ListVar(flags, &r.targetNamespaces, "allowed-target-namespaces",
		"Allowed values of spec.targetNamespace: HUB=TARGET for one namespace of the hub, or TARGET for all allowed ones; \"\" means none")
	cli.ListVar(flags, &r.hostAccess, "host-access-namespaces", "Namespaces of the hub whose CinderBackends may be root on the nodes of the cluster; \"\" means none")
	cli.ListVar(flags, &r.namespaces, "namespaces", "Namespaces of the target that the account is limited to; * means all. For a new account, defaults to those that the other lists open")
	flags.BoolVar(&r.createNamespaces, "create-namespaces", false, "Create the namespaces that are missing: --namespaces and --allowed-target-namespaces on the target, --allowed-namespaces on both")
}

func (r *register) run(ctx context.Context) (err error) {
	if r.authentication, err = clusters.ParseAuthentication(string(r.authentication)); err != nil {
		return fmt.Errorf("--authentication %w", err)
	}
	if err := r.connect(ctx); err != nil {
		return err
	}
	cluster, err := r.clusterOfClusterAPI(ctx)
	if err != nil {
		return err
	}
	if cluster != nil {
		return r.runForClusterAPI(ctx, cluster)
	}
	return r.runForSecret(ctx)
}

func (r *register) runForSecret(ctx context.Context) error {
	before := r.registration.secret.DeepCopy()
	r.previous = r.registration.authentication()
	r.authentication = cmp.Or(r.authentication, r.previous, v1alpha1.AuthenticationKubeconfig)
	if r.authentication == v1alpha1.AuthenticationImpersonation {
		return fmt.Errorf("--authentication Impersonation needs a Cluster %s/%s of Cluster API with the label %s=true, and no registration Secret. For other clusters, choose HubToken or Kubeconfig",
			r.env.ClustersNamespace, r.name, v1alpha1.LabelTarget)
	}
	if err := inOrder(ctx, r.prepare, r.check, r.plan, r.planNFSPolicy); err != nil {
		return err
	}
	if r.dryRun {
		return inOrder(ctx, r.printAccess, r.printRegistration)
	}
	if err := inOrder(ctx, r.makeNamespaces, r.grant, r.applyNFSPolicy, r.registration.write); err != nil {
		return err
	}
	r.progress.Done("Wrote the registration, %s, on the hub", r.registration)
	return r.finish(ctx, func(ctx context.Context) error {
		r.registration.secret.Data, r.registration.secret.Labels = before.Data, before.Labels
		return r.registration.write(ctx)
	})
}

func inOrder(ctx context.Context, steps ...func(context.Context) error) error {
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// plan builds the new registration without a token, and the objects for the target.
func (r *register) plan(context.Context) (err error) {
	if err := r.registration.connectTo(r.endpoint); err != nil {
		return err
	}
	var refusal *clusters.Refusal
	if r.wanted, refusal = r.registration.connection(); refusal != nil {
		return fmt.Errorf("the operator would refuse this registration: %s", refusal)
	}
	r.account, err = newAccess(r.target, r.limits())
	return err
}

// connect connects to the hub and to the target, and makes sure that they are different clusters.
func (r *register) connect(ctx context.Context) error {
	var err error
	if r.hub, err = r.env.Hub(); err != nil {
		return err
	}
	if r.target, err = r.admin.Connect(r.env, r.name); err != nil {
		return err
	}
	hub, err := r.hub.UID(ctx)
	if err != nil {
		return err
	}
	if r.targetUID, err = r.target.UID(ctx); err != nil {
		return err
	}
	if r.targetUID == hub {
		return errors.New("the target is the hub itself. A Cinder without spec.targetClusterRef runs on the hub and needs no registration; for another cluster choose its context with --target-context")
	}
	if err := checkHub(ctx, r.hub, r.env.ClustersNamespace); err != nil {
		return err
	}
	key := client.ObjectKey{Namespace: r.env.ClustersNamespace, Name: r.name}
	r.id = registrationID(hub, key)
	r.registration, err = readRegistration(ctx, r.hub, key)
	return err
}

// prepare builds a draft of the registration from the flags and the previous registration. It
// checks the draft before the command changes anything on the target.
func (r *register) prepare(ctx context.Context) error {
	if err := r.registration.setLabels(r.labels); err != nil {
		return err
	}
	server, err := address(r.target.Config)
	if err != nil {
		return err
	}
	r.endpoint = endpoint{server: server}
	// With --force, the previous registration may belong to another cluster.
	if old := r.registration.endpoint(); old != nil {
		if !r.force || r.leadsToTarget(ctx, old) {
			r.endpoint = *old
		}
	}
	if r.server != "" {
		if r.endpoint.server, err = url.Parse(strings.TrimSpace(r.server)); err != nil || r.endpoint.server.Host == "" {
			return fmt.Errorf("--server %q is not valid; give an address such as https://edge-1.example.org:6443", r.server)
		}
	}
	if r.serverName != "" {
		r.endpoint.serverName = r.serverName
	}
	draft := &registration{secret: &corev1.Secret{Namespace: r.env.ClustersNamespace, Name: r.name}}
	for _, key := range namespaceKeys {
		draft.setList(key, r.registration.list(key), false)
	}
	r.setLists(draft)
	if err := draft.connectTo(r.endpoint); err != nil {
		return err
	}
	return draft.validate(r.allowLocal)
}

// setLists writes the lists that the flags name into a registration.
func (r *register) setLists(to *registration) {
	to.setList(v1alpha1.RegistrationKeyNamespaces, r.namespaces, slices.Contains(r.namespaces, clusters.AllNamespaces))
	to.setList(v1alpha1.RegistrationKeyAllowedNamespaces, r.allowedNamespaces, false)
	to.setList(v1alpha1.RegistrationKeyAllowedTargetNamespaces, r.targetNamespaces, r.targetNamespaces != nil && len(r.targetNamespaces) == 0)
	to.setList(v1alpha1.RegistrationKeyHostAccessNamespaces, r.hostAccess, r.hostAccess != nil && len(r.hostAccess) == 0)
}

// leadsToTarget reports whether the previous registration belongs to the target cluster. It returns
// false if this cannot be checked.
func (r *register) leadsToTarget(ctx context.Context, old *endpoint) bool {
	known, err := authorities(ctx, r.target)
	return err == nil && r.registration.checkSame(ctx, r.env, r.targetUID, old.server, known) == nil
}

// check makes sure that the registration is possible and does not break existing Cinders. It writes
// nothing to the hub or the target.
func (r *register) check(ctx context.Context) error {
	known, err := authorities(ctx, r.target)
	if err != nil {
		return err
	}
	// With --force, the list stays empty, which skips the checks of Cinders.
	var cinders []v1alpha1.Cinder
	if !r.force {
		if err := r.registration.checkSame(ctx, r.env, r.targetUID, r.endpoint.server, known); err != nil {
			return fmt.Errorf("%w. To overwrite it anyway, add --force", err)
		}
		if cinders, err = cindersOn(ctx, r.hub, r.name); err != nil {
			return err
		}
		if err := checkChildren(cinders, r.targetUID); err != nil {
			return err
		}
	}
	own, err := address(r.target.Config)
	if err != nil {
		return err
	}
	named := r.server != "" || r.endpoint.server.Host == own.Host
	if named && len(r.endpoint.ca) > 0 {
		known = append([][]byte{r.endpoint.ca}, known...)
	}
	found, err := candidate{server: r.endpoint.server, serverName: r.endpoint.serverName, named: named}.reach(r.target, known)
	if err != nil {
		return err
	}
	r.found, r.endpoint.ca = found, found.ca
	if found.through != "" {
		r.progress.Warn("This machine does not reach %s. Its certificate was checked through %s. The operator will report whether the hub reaches it. If the address has changed, give the new one with --server", r.endpoint.server, found.through)
	} else {
		r.progress.Done("The server %s answers, and its certificate is valid for this name", r.endpoint.server)
	}
	r.before = r.registration.scope()
	for _, namespace := range r.registration.list(v1alpha1.RegistrationKeyHostAccessNamespaces) {
		if namespace != "" && r.hostAccess != nil && !slices.Contains(r.hostAccess, namespace) {
			r.progress.Warn("Namespace %s loses its host access, so the operator stops the services that use it there", namespace)
		}
	}
	r.setLists(r.registration)
	if err := r.requireAllowed(); err != nil {
		return err
	}
	if err := r.limitAccount(ctx); err != nil {
		return err
	}
	if r.registration.registers() {
		if err := checkScope(r.name, r.before, r.registration.scope(), cinders); err != nil {
			return err
		}
	}
	return r.checkNamespaces(ctx)
}

func secretNames(secrets []corev1.Secret) string {
	var names []string
	for _, s := range secrets {
		names = append(names, s.Namespace+"/"+s.Name)
	}
	return strings.Join(names, ", ")
}

func listOr(items []string, empty string) string {
	if len(items) == 0 {
		return empty
	}
	return strings.Join(items, ", ")
}
