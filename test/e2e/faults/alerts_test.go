// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestEachAlertFires(t *testing.T) {
	const ns = "alerts"
	edge, hub := lab.Targets["edge-1"], lab.Hub
	createNamespace(t, ns, edge, lab.Targets["edge-2"])
	op := lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "healthy", edge)
	cinder := harness.Cinder(ns, "cinder", "healthy")
	_, backups := lab.Deploy(t, cinder)
	createNamespace(t, "alerts-window", edge)
	waiting := harness.Cinder("alerts-window", "waiting", "healthy")
	backendOfWaiting, backupsOfWaiting := lab.Deploy(t, waiting)
	for _, obj := range []client.Object{cinder, backendOfWaiting, backupsOfWaiting, waiting} {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
	}
	harness.Change(t, hub, waiting, func(c *v1alpha1.Cinder) {
		c.Spec.PodAnnotations = map[string]string{"example.org/changed": "true"}
		inSixMonths := fmt.Sprintf("0 0 1 %d *", time.Now().AddDate(0, 6, 0).Month())
		c.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: inSixMonths, Duration: "1h"}}}
	})
	lab.WaitFor(t, harness.ReadyTimeout, waiting, harness.Want{Type: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonWaitingForWindow})
	prometheus := lab.StartPrometheus(t, op, quickAlertRules(t))
	noAlert := func(ctx context.Context) error {
		all, err := prometheus.Alerts(ctx)
		for _, alert := range all.Alerts {
			// With the quick rules, the change is overdue after a second.
			if alert.State == promv1.AlertStateFiring && alert.Labels["alertname"] != "CinderChangeOverdue" {
				err = errors.Join(err, fmt.Errorf("%v fires", alert.Labels))
			}
		}
		return err
	}
	harness.Eventually(t, time.Minute, "no alert fires after the first scrapes", noAlert)
	harness.Consistently(t, 4*time.Second, "no alert fires for a healthy fleet with a waiting change", noAlert)
	prometheus.WaitAlert(t, time.Minute, "CinderChangeOverdue", "cinder", "waiting")
	expectAlertsOfARollout(t, prometheus, waiting)

	op.Stop(t)
	corrections := v1alpha1.Corrections()
	guard := corrections[slices.IndexFunc(corrections, func(c v1alpha1.Correction) bool { return c.Guard && c.RunsIn(v1alpha1.ComponentVolume) })].Name
	edge.Report(t, ns, "down=backup", "full", "failing", "stuck", "stranded", "missing="+guard)
	t.Cleanup(func() { edge.Report(t, ns) })
	prometheus.WaitAlert(t, time.Minute, "CinderOperatorDown")
	removeFieldFromCRD(t)
	op = lab.StartOperator(t, harness.QuickProbes()...)

	// One registration has an invalid kubeconfig, and one Cinder has no registered target.
	lab.Register(t, "refused", edge, harness.With([]byte("none")))
	hub.Create(t, harness.Cinder(ns, "lost", "nowhere"))

	// The hub has no Secrets for a Cinder. Finalizers block the deletion of its backend and of
	// another Cinder.
	unready := harness.Cinder(ns, "unready", "")
	hub.Create(t, unready)
	backend, held := harness.Backend(unready, "backend"), harness.Cinder(ns, "held", "")
	for _, obj := range []client.Object{backend, held} {
		obj.SetFinalizers([]string{"example.org/held"})
		hub.Create(t, obj)
		hub.Delete(t, obj)
	}

	stopped := harness.Cinder(ns, "stopped", "")
	stopped.Spec.Stopped, stopped.Spec.DBBackup = new(true), &v1alpha1.DBBackupSpec{CronJobName: "missing"}
	hub.Create(t, stopped)

	// The Cinder of this child does not exist.
	lab.Targets["edge-2"].Create(t, &corev1.ConfigMap{Name: "orphan", Namespace: ns, Labels: map[string]string{
		projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerName: "gone", projection.LabelOwnerNamespace: ns,
		projection.LabelOwnerHub: string(hub.UID(t)),
	}})
	lab.Register(t, "orphans", lab.Targets["edge-2"])

	// A rollout stops if a selector is invalid.
	createTemporary(t, hub, &v1alpha1.CinderRollout{
		Name: "invalid", Namespace: harness.ClustersNamespace,
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{"unused"}, Waves: []v1alpha1.RolloutWave{
			{Name: "canary", ClusterSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"no label": "true"}}},
		}},
	})
	harness.Change(t, hub, waiting, func(c *v1alpha1.Cinder) {
		c.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: "at night", Duration: "1h"}}}
	})

	rejectStatusOfBackups(t, backups)
	hub.Create(t, harness.BackupBackend(unready, "refused"))
	failPurge(t, edge, cinder)
	harness.Change(t, hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = "2025.2", "2025.2" })

	t.Setenv("MEMORY_LIMIT", "2000000000") // only the standby has a limit
	standby := startStandby(t)
	prometheus.Scrape(t, op, standby)
	reconnectRepeatedly(t, op, prometheus, "unstable")

	for _, want := range [][]string{
		{"CinderTargetClusterDown", "cluster", "refused"},
		{"CinderTargetClusterNotRegistered", "target_cluster", "nowhere"},
		{"CinderTargetClusterUnstable", "cluster", "unstable"},
		{"CinderChildrenAbandoned", "cluster", "orphans"},
		{"CinderNotReady", "namespace", ns, "cinder", "unready"},
		{"CinderStopped", "namespace", ns, "cinder", "stopped"},
		{"CinderDBBackupOverdue", "namespace", ns, "cinder", "stopped"},
		{"CinderUpgradeStuck", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderDBPurgeFailing", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderServiceDown", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderNoBackendAvailable", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderRequestsFailing", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderWorkStuck", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderVolumesStranded", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderGuardMissing", "namespace", ns, "cinder", "cinder", "target_cluster", "healthy"},
		{"CinderBackendDetachStuck", "namespace", ns, "name", "backend"},
		{"CinderDeletionStuck", "namespace", ns, "cinder", "held"},
		{"CinderRolloutStopped", "rollout", "invalid"},
		{"CinderMaintenanceWindowInvalid", "cinder", "waiting"},
		{"CinderOperatorNoLeader", "namespace", harness.SystemNamespace},
		{"CinderOperatorReconcileErrors", "controller", "cinderbackupbackend"},
		{"CinderOperatorMemoryHigh"},
		{"CinderCRDsOutdated"},
		{"CinderWebhookCertificateExpires"},
	} {
		alert := prometheus.WaitAlert(t, time.Minute, want[0], want[1:]...)
		t.Logf("%s: %s", want[0], alert.Annotations["description"])
		if text := string(alert.Annotations["description"]); strings.Contains(text, "<") || strings.Contains(text, "()") {
			t.Errorf("%s has the description %q", want[0], text)
		}
	}
}

// expectAlertsOfARollout lets the change of a Cinder wait for an approval, for a suspended rollout, and for a
// deleted one. The change still waits at the end.
func expectAlertsOfARollout(t *testing.T, prometheus *harness.Prometheus, cinder *v1alpha1.Cinder) {
	t.Helper()
	harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.PodAnnotations = nil })
	lab.WaitFor(t, harness.ReadyTimeout, cinder, harness.UpToDate(v1alpha1.ReasonUpToDate))
	r := &v1alpha1.CinderRollout{
		Name: "production", Namespace: harness.ClustersNamespace,
		Spec: v1alpha1.CinderRolloutSpec{
			Namespaces: []string{cinder.Namespace}, SettleTime: "0s", Waves: []v1alpha1.RolloutWave{{Name: "all", Approval: v1alpha1.ApprovalRequired}},
		},
	}
	createTemporary(t, lab.Hub, r)
	lab.WaitRollout(t, r, "is idle", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == v1alpha1.RolloutIdle })
	harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) {
		c.Spec.PodAnnotations, c.Spec.Maintenance = map[string]string{"example.org/changed": "again"}, nil
	})
	prometheus.WaitAlert(t, time.Minute, "CinderRolloutNeedsApproval", "rollout", r.Name)
	harness.Change(t, lab.Hub, r, func(r *v1alpha1.CinderRollout) {
		r.Annotations = map[string]string{v1alpha1.AnnotationSuspended: "true"}
	})
	prometheus.WaitAlert(t, time.Minute, "CinderRolloutSuspended", "rollout", r.Name)
	lab.Hub.Delete(t, r)
	prometheus.WaitAlert(t, time.Minute, "CinderRolloutMissing", "rollout", r.Name)
}

// quickAlertRules returns the rules of config/prometheus with delays of seconds instead of minutes, and
// with a low threshold for the memory.
func quickAlertRules(t *testing.T) string {
	t.Helper()
	spec := strings.Replace(lab.AlertRules(t), "go_gc_gomemlimit_bytes > 0.6", "go_gc_gomemlimit_bytes > 0.001", 1)
	spec = regexp.MustCompile(`for: \d+[mh]( #.*)?\n`).ReplaceAllString(spec, "for: 1s\n")
	return regexp.MustCompile(`> ((\d+ \* )+60|\d+ # table:.*)\n`).ReplaceAllString(spec, "> 1\n")
}

// removeFieldFromCRD removes a field from a CRD on the hub, as if the CRD came from an earlier
// version. The field is back at the end of the test.
func removeFieldFromCRD(t *testing.T) {
	t.Helper()
	const crd = "cinderbackupbackends.cinder.openstack.c5c3.io"
	kubectl := func(args ...string) { lab.Run(t, append([]string{"kubectl", harness.HubName, "--"}, args...)...) }
	kubectl("patch", "crd", crd, "--type=json", "-p", `[{"op":"remove","path":"/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/reason"}]`)
	t.Cleanup(func() {
		kubectl("apply", "--server-side", "--force-conflicts", "-f", lab.Root("config", "crd", "cinder.openstack.c5c3.io_cinderbackupbackends.yaml"))
	})
}

// rejectStatusOfBackups makes the hub reject every status update of a CinderBackupBackend.
func rejectStatusOfBackups(t *testing.T, existing *v1alpha1.CinderBackupBackend) {
	t.Helper()
	const name, message = "status.example.org", "no status is written"
	createTemporary(t, lab.Hub, &admissionv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionv1.MatchResources{
				ResourceRules: []admissionv1.NamedRuleWithOperations{{
					Operations: []admissionv1.OperationType{admissionv1.Update},
					APIGroups:  []string{v1alpha1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"cinderbackupbackends/status"}}},
			},
			Validations: []admissionv1.Validation{{Expression: "false", Message: message}},
		},
	})
	createTemporary(t, lab.Hub, &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny}},
	})
	harness.Eventually(t, time.Minute, "the hub enforces the policy", func(ctx context.Context) error {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"status":{"observedGeneration":99}}`))
		err := lab.Hub.Client.Status().Patch(ctx, existing.DeepCopy(), patch, client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), message) {
			return fmt.Errorf("the response of the hub is %w", err)
		}
		return nil
	})
}

// failPurge starts a purge of the database that exceeds its deadline.
func failPurge(t *testing.T, on *harness.Cluster, cinder *v1alpha1.Cinder) {
	t.Helper()
	const name = "purge-now"
	setJobEnd(t, on, cinder.Namespace, name, "--hold")
	lab.Run(t, "kubectl", on.Name, "--", "create", "job", name, "-n", cinder.Namespace, "--from=cronjob/cinder-db-purge")
	job := &batchv1.Job{Name: name, Namespace: cinder.Namespace}
	harness.Change(t, on, job, func(j *batchv1.Job) { j.Spec.ActiveDeadlineSeconds = new(int64(1)) })
	lab.WaitFor(t, harness.ReadyTimeout, cinder, harness.Want{
		Type: v1alpha1.ConditionDBPurgeReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDBPurgeJobFailed,
	})
}

// startStandby starts a replica that never becomes the leader, because the Lease has another
// holder. Its webhook certificate expires tomorrow.
func startStandby(t *testing.T) *harness.Operator {
	t.Helper()
	createTemporary(t, lab.Hub, &coordinationv1.Lease{
		Name: "cinder-operator.c5c3.io", Namespace: harness.SystemNamespace,
		Spec: coordinationv1.LeaseSpec{
			HolderIdentity: new("somebody"), LeaseDurationSeconds: new(int32(3600)), RenewTime: new(metav1.NowMicro()),
		},
	})
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(24 * time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	createTemporary(t, lab.Hub, &corev1.Secret{
		Name: harness.WebhookSecret, Namespace: harness.SystemNamespace,
		Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{
			corev1.TLSCertKey:       pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
			corev1.TLSPrivateKeyKey: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
		},
	})
	standby := lab.StartWithWebhooks(t, "--webhook-rotate-certificates=false", "--leader-elect", "--leader-election-namespace", harness.SystemNamespace)
	// The hub sends no requests to these webhooks, and they stop with the test.
	lab.Run(t, "webhook", harness.HubName, "--service", harness.SystemNamespace+"/"+harness.WebhookService, "--remove")
	return standby
}

// reconnectRepeatedly registers a cluster and switches several times between an invalid and a valid
// token.
func reconnectRepeatedly(t *testing.T, op *harness.Operator, prometheus *harness.Prometheus, name string) {
	t.Helper()
	registration := lab.Register(t, name, lab.Targets["edge-1"])
	good := registration.Data[v1alpha1.RegistrationKeyKubeconfig]
	bad := regexp.MustCompile(`(?m)token: \S+`).ReplaceAll(good, []byte("token: invalid"))
	if bytes.Equal(good, bad) {
		t.Fatal("the kubeconfig has no token")
	}
	waitUp := func(want float64) {
		t.Helper()
		harness.Eventually(t, time.Minute, fmt.Sprintf("the metric of cluster %s is %v", name, want), func(context.Context) error {
			if series := op.Scrape(t).Of("cinder_operator_target_cluster_up", "cluster", name); len(series) != 1 || series[0].Value != want {
				return fmt.Errorf("the series are %v", series)
			}
			return nil
		})
	}
	waitUp(1)
	for range 7 {
		for _, state := range []struct {
			kubeconfig []byte
			up         float64
		}{{bad, 0}, {good, 1}} {
			harness.Change(t, lab.Hub, registration, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyKubeconfig] = state.kubeconfig })
			waitUp(state.up)
		}
		// increase() does not count what happened before the first sample.
		harness.Eventually(t, time.Minute, "Prometheus has read the counter of reconnects", func(context.Context) error {
			query := fmt.Sprintf(`cinder_operator_target_cluster_reconnects_total{cluster=%q,reason="Unauthorized"}`, name)
			if len(prometheus.Ask(t, query)) == 0 {
				return fmt.Errorf("%s has no sample", query)
			}
			return nil
		})
	}
}
