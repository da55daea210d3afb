// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/projection"
)

// awayTimeout limits the first request to a target cluster that is not ready according to the
// operator.
const awayTimeout = 3 * time.Second

// Subject is a Cinder with the objects that belong to it.
type Subject struct {
	Cinder         *v1alpha1.Cinder
	Backends       []v1alpha1.CinderBackend
	BackupBackends []v1alpha1.CinderBackupBackend

	// Cluster is the TargetCluster of the Cinder. It is nil for a Cinder on the hub, for an
	// unregistered cluster, and if the TargetCluster cannot be read.
	Cluster *v1alpha1.TargetCluster
	// Unregistered is true if the hub has no TargetCluster with the name from the spec.
	Unregistered bool

	// On is the connection to the cluster with the children. It is nil if the cluster is
	// unreachable.
	On          *cli.Cluster
	Deployments []appsv1.Deployment
	Jobs        []batchv1.Job
	CronJobs    []batchv1.CronJob
	Pods        []corev1.Pod
	// PodEvents are the warning events of the pods.
	PodEvents []corev1.Event

	// Unseen lists the failed reads with their errors.
	Unseen []string

	// credentials are the values of Secrets that the Redactor hides.
	credentials  []string
	readsSecrets bool
}

// ClusterName returns the name of the target cluster, or "" for the hub.
func (s *Subject) ClusterName() string { return s.Cinder.TargetClusterName() }

// Owned selects the children of the Cinder. A Cinder of another hub can have the same name and namespace.
func (s *Subject) Owned() client.MatchingLabels {
	owned := client.MatchingLabels{
		projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerName: s.Cinder.Name, projection.LabelOwnerNamespace: s.Cinder.Namespace,
	}
	if hub := s.Cinder.Status.HubID; hub != "" {
		owned[projection.LabelOwnerHub] = hub
	}
	return owned
}

// Read reads a Cinder and the objects that belong to it. It returns an error only if it cannot read
// the Cinder itself. Unseen lists all other failed reads.
func Read(ctx context.Context, env *cli.Env, hub *cli.Cluster, key client.ObjectKey) (*Subject, error) {
	return read(ctx, env, hub, key, true)
}

// ReadWithoutSecrets is like Read, but the credentials stay on the target. The output cannot hide them, so do not print what the
// log of a pod may have said.
func ReadWithoutSecrets(ctx context.Context, env *cli.Env, hub *cli.Cluster, key client.ObjectKey) (*Subject, error) {
	return read(ctx, env, hub, key, false)
}

// ReadAgain reads the Cinder in the same way as before.
func (s *Subject) ReadAgain(ctx context.Context, env *cli.Env, hub *cli.Cluster) (*Subject, error) {
	return read(ctx, env, hub, client.ObjectKeyFromObject(s.Cinder), s.readsSecrets)
}

func read(ctx context.Context, env *cli.Env, hub *cli.Cluster, key client.ObjectKey, readsSecrets bool) (*Subject, error) {
	cinder, err := ReadCinder(ctx, hub, key)
	if err != nil {
		return nil, err
	}
	s := &Subject{Cinder: cinder, readsSecrets: readsSecrets}
	s.readHub(ctx, env, hub)
	s.hideIn(env)
	s.readTarget(ctx, env, hub)
	return s, nil
}

// ReadCinder reads a Cinder without its objects.
func ReadCinder(ctx context.Context, hub *cli.Cluster, key client.ObjectKey) (*v1alpha1.Cinder, error) {
	cinder := &v1alpha1.Cinder{}
	switch err := hub.Get(ctx, key, cinder); {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("there is no Cinder %q in namespace %q; \"kubectl cinder status -A\" lists all", key.Name, key.Namespace)
	case err != nil:
		return nil, cli.ReadError("read Cinder "+key.String(), err)
	}
	return cinder, nil
}

func (s *Subject) unseen(what string, err error) {
	if err != nil {
		s.Unseen = append(s.Unseen, fmt.Sprintf("%s: %s", what, Short(err)))
	}
}

func (s *Subject) readHub(ctx context.Context, env *cli.Env, hub *cli.Cluster) {
	here := client.InNamespace(s.Cinder.Namespace)
	backends := &v1alpha1.CinderBackendList{}
	s.unseen("CinderBackends", hub.List(ctx, backends, here))
	s.Backends = slices.DeleteFunc(backends.Items, func(b v1alpha1.CinderBackend) bool { return b.Spec.CinderRef.Name != s.Cinder.Name })
	targets := &v1alpha1.CinderBackupBackendList{}
	s.unseen("CinderBackupBackends", hub.List(ctx, targets, here))
	s.BackupBackends = slices.DeleteFunc(targets.Items, func(b v1alpha1.CinderBackupBackend) bool { return b.Spec.CinderRef.Name != s.Cinder.Name })
	if s.ClusterName() == "" {
		return
	}
	switch tc, err := env.TargetCluster(ctx, hub, s.ClusterName()); {
	case err == nil:
		s.Cluster = tc
	case apierrors.IsNotFound(err):
		s.Unregistered = true
	default:
		s.Unseen = append(s.Unseen, Short(err))
	}
}

func (s *Subject) readTarget(ctx context.Context, env *cli.Env, hub *cli.Cluster) {
	on, err := env.Target(ctx, hub, s.ClusterName())
	if err == nil {
		err = s.sameCluster(ctx, env, on)
	}
	if err != nil {
		s.Unseen = append(s.Unseen, Short(err))
		return
	}
	here, owned := client.InNamespace(s.Cinder.TargetNamespace()), s.Owned()
	first := ctx
	if s.Cluster != nil && !meta.IsStatusConditionTrue(s.Cluster.Status.Conditions, v1alpha1.ConditionReady) {
		// The operator does not reach the cluster either, so a short timeout is enough.
		short, cancel := context.WithTimeout(ctx, awayTimeout)
		defer cancel()
		first = short
	}
	deployments := &appsv1.DeploymentList{}
	if err := on.List(first, deployments, here, owned); err != nil {
		s.unseen(on.String(), err)
		if !answered(err) {
			return // further requests would fail too
		}
	}
	s.On, s.Deployments = on, deployments.Items
	jobs, cronJobs, events := &batchv1.JobList{}, &batchv1.CronJobList{}, &corev1.EventList{}
	s.unseen("Jobs on "+on.String(), on.List(ctx, jobs, here, owned))
	s.unseen("CronJobs on "+on.String(), on.List(ctx, cronJobs, here, owned))
	s.Jobs, s.CronJobs = jobs.Items, cronJobs.Items
	s.Pods, err = s.ListPods(ctx)
	s.unseen("Pods on "+on.String(), err)
	if len(s.TroubledBy(&metav1.LabelSelector{})) > 0 {
		s.unseen("Events on "+on.String(), on.List(ctx, events, here,
			client.MatchingFields{"involvedObject.kind": "Pod", "type": corev1.EventTypeWarning}))
		if s.readsSecrets {
			_ = s.ReadCredentials(ctx, env) // Unseen has the error
		}
	}
	s.PodEvents = events.Items
}

// sameCluster returns an error if --target-context leads to another cluster than the one with the
// Cinder's children.
func (s *Subject) sameCluster(ctx context.Context, env *cli.Env, on *cli.Cluster) error {
	want := s.Cinder.Status.TargetCluster
	if env.TargetContext == "" || want == nil || want.UID == "" {
		return nil
	}
	uid, err := on.UID(ctx)
	if err == nil && string(uid) != want.UID {
		return fmt.Errorf("%s: the Cinder does not run on the cluster of --target-context %s", on, env.TargetContext)
	}
	return err
}

// answered reports whether the error is a response of an API server.
func answered(err error) bool { return apierrors.ReasonForError(err) != "" }

// Short returns an error on one line, without the URL of a failed request.
func Short(err error) string {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = fmt.Errorf("no answer: %w", failed.Err)
	}
	return strings.Join(strings.Fields(err.Error()), " ")
}
