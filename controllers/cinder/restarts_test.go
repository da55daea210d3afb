// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// restart is a row of the table of restarts: a change and the processes that it restarts.
type restart struct {
	// field is the changed field, or the Secret.
	field string
	// restarts has one letter per process: a for the API, s for the scheduler, v for the volume
	// services (only that of the backend, if a backend changes), b for the backup service.
	restarts string
	// note explains the row in the docs.
	note string
	// cinder changes the Cinder; change modifies any other object.
	cinder func(*v1alpha1.Cinder)
	change func(*storage)
}

// storage has the objects that the rows about backends and Secrets change.
type storage struct {
	*fixture
	nfs, rbd, array *v1alpha1.CinderBackend
	target          *v1alpha1.CinderBackupBackend
	// ended has the Jobs that endJobs has ended in this row.
	ended []batchv1.Job
}

// cinderRestarts has the rows for the spec of a Cinder. Each row starts from the result of the
// previous one.
var cinderRestarts = []restart{
	{"spec.supplementalGroups", "asvb", "", func(c *v1alpha1.Cinder) { c.Spec.SupplementalGroups = []int32{165} }, nil},
	{"spec.image", "asvb", "", func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = "2026.1-p1" }, nil},
	{"spec.imagePullSecrets, .serviceAccountName, .userAndGroupIDs", "asvb", "", func(c *v1alpha1.Cinder) {
		c.Spec.ImagePullSecrets = []v1alpha1.SecretNameRefSpec{{Name: "registry"}}
		c.Spec.ServiceAccountName, c.Spec.UserAndGroupIDs = "storage", v1alpha1.IDsFromCluster
	}, nil},
	{"spec.podLabels, .podAnnotations", "asvb", "", func(c *v1alpha1.Cinder) { c.Spec.PodLabels = map[string]string{"team": "storage"} }, nil},
	{"spec.database.host", "asvb", "and all other settings of the connection", func(c *v1alpha1.Cinder) { c.Spec.Database.Host = "other.openstack.svc" }, nil},
	{"spec.database.replicas, .burstConnections, .deletionPolicy, spec.deletionProtection", "", "", func(c *v1alpha1.Cinder) {
		c.Spec.Database.Replicas, c.Spec.Database.BurstConnections = new(int32(3)), new(int32(0))
		c.Spec.Database.DeletionPolicy, c.Spec.DeletionProtection = v1alpha1.DatabaseDeletionPolicyRetain, new(false)
	}, nil},
	{"spec.messaging.tls", "asvb", "", func(c *v1alpha1.Cinder) {
		c.Spec.Messaging.TLS = &v1alpha1.MessagingTLSSpec{CABundleSecretRef: v1alpha1.SecretRefSpec{Name: "ca"}}
	}, nil},
	{"spec.cache", "a", "the API keeps checked tokens there", func(c *v1alpha1.Cinder) { c.Spec.Cache.Servers = []string{"other:11211"} }, nil},
	{"spec.api.deployment.replicas", "", "pods come or go", func(c *v1alpha1.Cinder) {
		c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}}
	}, nil},
	{"spec.api.deployment", "a", "except for replicas", func(c *v1alpha1.Cinder) { c.Spec.API.Deployment.PreStopSleepSeconds = new(int64(7)) }, nil},
	{"spec.api.uwsgi", "a", "", func(c *v1alpha1.Cinder) { c.Spec.API.UWSGI = &v1alpha1.UWSGISpec{Threads: new(int32(4))} }, nil},
	{"spec.scheduler.deployment", "s", "except for replicas", func(c *v1alpha1.Cinder) { c.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: selected()} }, nil},
	{"spec.volume.deployment", "v", "", func(c *v1alpha1.Cinder) { c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: selected()} }, nil},
	{"spec.volume.imageConversion", "v", "", func(c *v1alpha1.Cinder) {
		c.Spec.Volume.ImageConversion = &v1alpha1.ImageConversionSpec{Size: resource.MustParse("1Gi")}
	}, nil},
	{"spec.backup.deployment", "b", "", func(c *v1alpha1.Cinder) { c.Spec.Backup = &v1alpha1.BackupSpec{Deployment: selected()} }, nil},
	{"spec.jobs", "", "", func(c *v1alpha1.Cinder) {
		c.Spec.Jobs = &v1alpha1.JobSpec{NodeSelector: map[string]string{"disk": "fast"}}
	}, nil},
	{"spec.reporter", "", "only the reporter restarts", func(c *v1alpha1.Cinder) {
		c.Spec.Reporter = &v1alpha1.ReporterSpec{Resources: &corev1.ResourceRequirements{Limits: corev1.ResourceList{"memory": resource.MustParse("200Mi")}}}
	}, nil},
	{"spec.keystoneEndpoint", "av", "if you set or remove it, all services restart", func(c *v1alpha1.Cinder) { c.Spec.KeystoneEndpoint = "https://other.example.org/v3" }, nil},
	{"spec.api.serviceTokenRolesRequired, .allowUnauthenticated", "a", "", func(c *v1alpha1.Cinder) { c.Spec.API.ServiceTokenRolesRequired = new(false) }, nil},
	{"spec.keystonePublicEndpoint", "a", "", func(c *v1alpha1.Cinder) { c.Spec.KeystonePublicEndpoint = "https://public.example.org/v3" }, nil},
	{"spec.serviceUser", "av", "", func(c *v1alpha1.Cinder) { c.Spec.ServiceUser.Username = "other" }, nil},
	{"spec.caBundle", "av", "", func(c *v1alpha1.Cinder) { c.Spec.CABundle.SecretRef.Key = "other.crt" }, nil},
	{"spec.region", "av", "", func(c *v1alpha1.Cinder) { c.Spec.Region = "north" }, nil},
	{"spec.glanceEndpoint", "av", "", func(c *v1alpha1.Cinder) { c.Spec.GlanceEndpoint = "https://glance.example.org" }, nil},
	{"spec.internalTenant", "v", "", func(c *v1alpha1.Cinder) {
		c.Spec.InternalTenant = &v1alpha1.InternalTenantSpec{ProjectID: "p", UserID: "u"}
	}, nil},
	{"spec.registration, .volumeTypes", "", "volume types still wait for a window or wave", func(c *v1alpha1.Cinder) {
		c.Spec.Registration = &v1alpha1.RegistrationSpec{AdminSecretRef: v1alpha1.SecretNameRefSpec{Name: "admin"}}
		c.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: "standard"}}
	}, nil},
	{"spec.notifications", "asvb", "and the URL in its Secret; usageAudit restarts nothing", func(c *v1alpha1.Cinder) {
		c.Spec.Notifications = &v1alpha1.NotificationsSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "bus"}}
	}, nil},
	{"spec.api.auditLog", "a", "also spec.api.tls, its certificate, and spec.defaultVolumeType", func(c *v1alpha1.Cinder) {
		c.Spec.API.AuditLog = v1alpha1.AuditToLog
	}, nil},
	{"spec.dbPurge", "", "", func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(int32(90))} }, nil},
	{"spec.volumeTest", "", "", func(c *v1alpha1.Cinder) { c.Spec.VolumeTest = &v1alpha1.VolumeTestSpec{} }, nil},
	{"spec.dbBackup, spec.stopped, spec.suspend", "", "a stop ends all services", func(c *v1alpha1.Cinder) {
		c.Spec.DBBackup, c.Spec.Stopped, c.Spec.Suspend = &v1alpha1.DBBackupSpec{CronJobName: "dump"}, new(false), new(false)
	}, nil},
	{"spec.maintenance", "", "", openWindow, nil},
	{"spec.gateway", "", "", func(c *v1alpha1.Cinder) {
		c.Spec.Gateway = &v1alpha1.GatewaySpec{ParentRef: v1alpha1.GatewayParentRefSpec{Name: "public"}, Hostname: "cinder.example.org"}
	}, nil},
	{"spec.gateway.path", "a", "", func(c *v1alpha1.Cinder) { c.Spec.Gateway.Path = "/volume" }, nil},
	{"spec.networkPolicy", "", "", func(c *v1alpha1.Cinder) {
		c.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
	}, nil},
	{"spec.podDisruptionBudget", "", "", func(c *v1alpha1.Cinder) {
		c.Spec.PodDisruptionBudget = &v1alpha1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(1))}
	}, nil},
	{"spec.autoscaling", "", "pods come or go", func(c *v1alpha1.Cinder) {
		c.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 5, TargetCPUUtilization: new(int32(80))}
	}, nil},
	{"spec.logging", "asvb", "", func(c *v1alpha1.Cinder) { c.Spec.Logging = &v1alpha1.LoggingSpec{Debug: new(true)} }, nil},
	{"spec.corrections.disabled", "asvb", "only the services that run the changed [correction](corrections.md)", func(c *v1alpha1.Cinder) {
		c.Spec.Corrections = &v1alpha1.CorrectionsSpec{}
		for _, correction := range v1alpha1.Corrections() {
			c.Spec.Corrections.Disabled = append(c.Spec.Corrections.Disabled, correction.Name)
		}
	}, nil},
	{"spec.policyOverrides", "a", "", func(c *v1alpha1.Cinder) {
		c.Spec.PolicyOverrides = &v1alpha1.PolicySpec{Rules: map[string]v1alpha1.PolicyRule{"volume:create": "role:member"}}
	}, nil},
	{"spec.extraConfig", "asvb", "an option that several processes read", func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"rpc_response_timeout": "90"}}
	}, nil},
	{"spec.extraConfig: osapi_*, [cors], [oslo_middleware], [oslo_policy]", "a", "", func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig["DEFAULT"]["osapi_max_limit"] = "500"
		c.Spec.ExtraConfig["cors"] = map[string]string{"allowed_origin": "https://horizon.example.org"}
	}, nil},
	{"spec.extraConfig: scheduler_*", "s", "", func(c *v1alpha1.Cinder) { c.Spec.ExtraConfig["DEFAULT"]["scheduler_max_attempts"] = "5" }, nil},
	{"spec.secretConfig", "asvb", "by the same rules as spec.extraConfig", func(c *v1alpha1.Cinder) {
		c.Spec.SecretConfig["profiler"] = v1alpha1.SecretOptions{"hmac_keys": {Name: "options", Key: "key"}}
	}, nil},
	{"spec.keyManager", "avb", "the backup service copies the keys of encrypted volumes; it then logs in to Keystone as well", func(c *v1alpha1.Cinder) {
		c.Spec.KeyManager = &v1alpha1.KeyManagerSpec{Type: "Barbican", Barbican: &v1alpha1.BarbicanSpec{Endpoint: "https://barbican.example.org"}}
	}, nil},
}

// otherRestarts has the rows for backends, backup targets and Secrets.
var otherRestarts = []restart{
	{"CinderBackend spec.nfs.mountOptions", "vb", "the backup service mounts the export as well", nil, func(s *storage) {
		s.edit(s.nfs, func() { s.nfs.Spec.NFS.MountOptions = "vers=4.2" })
	}},
	{"CinderBackend spec.rbd.pool, .monitors, .secretUUID, .clientOptions", "v", "", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.RBD.Pool = "other" })
	}},
	{"CinderBackend spec.rbd.user, .clusterName", "vb", "they name the keyring", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.RBD.User = "other" })
	}},
	{"CinderBackend spec.rbd.networks", "", "", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.RBD.Networks = []v1alpha1.CIDR{"10.1.0.0/16"} })
	}},
	{"CinderBackend spec.imageVolumeCache", "v", "", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.ImageVolumeCache = &v1alpha1.ImageVolumeCacheSpec{Enabled: true} })
	}},
	{"CinderBackend spec.extraOptions", "v", "", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.ExtraOptions = map[string]string{"rbd_max_clone_depth": "3"} })
	}},
	{"CinderBackend, attached or detached", "b", "the backup service mounts its export or its keyring", nil, func(s *storage) { s.backend("nfs-new") }},
	{"CinderBackend spec.nfs.additionalExports", "vb", "", nil, func(s *storage) {
		s.edit(s.nfs, func() {
			s.nfs.Spec.NFS.AdditionalExports = []v1alpha1.DriverExport{{Server: s.nfsServer(), Path: "/more"}}
		})
	}},
	{"CinderBackend spec.nfs.snapshots", "v", "", nil, func(s *storage) { s.edit(s.nfs, func() { s.nfs.Spec.NFS.Snapshots = true }) }},
	{"CinderBackend spec.availabilityZone, .names.cluster", "v", "when you add them", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.AvailabilityZone = "nova" })
	}},
	{"spec.coordination", "asvb", "and the URL in its Secret", nil, func(s *storage) {
		s.secret("locks", map[string]string{"backend_url": "redis://valkey"})
		s.update(withLockServer)
	}},
	{"CinderBackend spec.migrateTo", "v", "only the source", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.MigrateTo = []string{"nfs-a"} })
	}},
	{"CinderBackend spec.image", "v", "once the Cinder runs the release of the image", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.Image = vendorImage("2026.1") })
	}},
	{"CinderBackend spec.deployment", "v", "", nil, func(s *storage) {
		s.edit(s.rbd, func() { s.rbd.Spec.Deployment = &v1alpha1.BackendDeploymentSpec{NodeSelector: selected().NodeSelector} })
	}},
	{"CinderBackupBackend spec.nfs, .fileSize, .compression", "b", "", nil, func(s *storage) {
		s.edit(s.target, func() { s.target.Spec.NFS.MountOptions = "vers=4.2" })
	}},
	{"CinderBackupBackend spec.extraOptions", "b", "", nil, func(s *storage) {
		s.edit(s.target, func() { s.target.Spec.ExtraOptions = map[string]string{"backup_timer_interval": "60"} })
	}},
	{"CinderBackupBackend spec.deployment", "b", "", nil, func(s *storage) {
		s.edit(s.target, func() {
			s.target.Spec.Deployment = &v1alpha1.BackendDeploymentSpec{NodeSelector: selected().NodeSelector}
		})
	}},
	{"Secret of spec.database.secretRef", "asvb", "", nil, func(s *storage) { s.setKey("db", "password", "another") }},
	{"Secret of spec.messaging.secretRef", "asvb", "", nil, func(s *storage) {
		s.setKey("bus", "transport_url", "rabbit://cinder:another@rabbit.openstack.svc:5671/"+s.ns)
	}},
	{"Secret of spec.serviceUser.secretRef", "av", "with spec.keyManager the backup service as well", nil, func(s *storage) { s.setKey("keystone", "password", "another") }},
	{"Secret or ConfigMap of spec.caBundle", "av", "with spec.keyManager the backup service as well", nil, func(s *storage) {
		s.setKey("options", "ca.crt", certificate("MAMCAQM="))
	}},
	{"Secret of spec.secretConfig, for [keystone_authtoken]", "av", "the processes that read the option", nil, func(s *storage) { s.setKey("options", "key", "another") }},
	{"Secrets of spec.database.tls and spec.messaging.tls", "", "each new connection reads them", nil, func(s *storage) { s.setKey("ca", "ca.crt", "another") }},
	{"Secret of spec.rbd.keySecretRef, of a CinderBackend", "vb", "", nil, func(s *storage) { s.setKey("ceph", "userKey", cephKey("another")) }},
}

// driverRestarts has the rows for a backend of type Driver.
var driverRestarts = []restart{
	{"CinderBackend spec.driver.class, .secretOptions, .files, .extraSections, .probe", "v", "", nil, func(s *storage) {
		s.edit(s.array, func() { s.array.Spec.Driver.SecretOptions[0].SecretRef.Key = "next" })
	}},
	{"CinderBackend spec.driver.egress", "", "", nil, func(s *storage) {
		s.edit(s.array, func() { s.array.Spec.Driver.Egress[0].CIDR = "192.0.2.11/32" })
	}},
	{"CinderBackend spec.driver.exports, shared .files", "vb", "the backup service has them as well", nil, func(s *storage) {
		s.edit(s.array, func() {
			s.array.Spec.Driver.Files = append(s.array.Spec.Driver.Files, v1alpha1.DriverFile{Name: "keyring", SecretRef: v1alpha1.KeyRefSpec{Name: "array"}, Shared: true})
		})
	}},
	{"Secret of spec.driver", "v", "only this backend", nil, func(s *storage) { s.setKey("array", "next", "a third password") }},
	{"Secret of a shared file of spec.driver", "vb", "", nil, func(s *storage) { s.setKey("array", "keyring", "another") }},
}

func selected() *v1alpha1.DeploymentSpec {
	return &v1alpha1.DeploymentSpec{NodeSelector: map[string]string{"disk": "fast"}}
}

func TestRestarts(t *testing.T) {
	t.Parallel()
	t.Run("a Cinder", func(t *testing.T) {
		t.Parallel()
		s := withStorage(t)
		for _, line := range cinderRestarts {
			before, specs := s.templates(), s.specs()
			s.ended = nil
			s.changeAndWait(line.cinder)
			s.wantPrediction(line, specs, "volume-nfs-a", "volume-rbd-a")
			s.wantRestarts(line, before, "volume-nfs-a", "volume-rbd-a")
		}
	})
	t.Run("backends and Secrets", func(t *testing.T) {
		t.Parallel()
		withStorage(t).check(otherRestarts, func(line restart) []string {
			own := []string{"volume-rbd-a"}
			switch {
			case strings.HasPrefix(line.field, "CinderBackend spec.nfs"):
				own = []string{"volume-nfs-a"}
			case line.field == "spec.coordination", strings.HasPrefix(line.field, "Secret") && !strings.Contains(line.field, "rbd"):
				own = []string{"volume-nfs-a", "volume-nfs-new", "volume-rbd-a"}
			}
			return own
		})
	})
	t.Run("type Driver", func(t *testing.T) {
		t.Parallel()
		s := withStorage(t)
		s.array = s.driverBackend("array")
		s.awaitChild(&appsv1.Deployment{}, "cinder-volume-array")
		s.check(driverRestarts, func(restart) []string { return []string{"volume-array"} })
	})
}

// check makes the changes of the rows. volumes returns the volume services for which the letter v stands.
func (s *storage) check(rows []restart, volumes func(restart) []string) {
	s.Helper()
	for i, line := range rows {
		before, specs := s.templates(), s.specs()
		s.ended = nil
		line.change(s)
		if line.restarts == "" {
			s.passes()
		} else {
			testenv.Eventually(s, "a restart for "+line.field, func(context.Context) error {
				if s.endJobs(); reflect.DeepEqual(before, s.templates()) {
					return fmt.Errorf("nothing is restarted")
				}
				return nil
			})
		}
		// After one more complete pass all restarts are visible.
		s.changeAndWait(func(c *v1alpha1.Cinder) {
			c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(int32(100 + i))}
		})
		own := volumes(line)
		s.wantRestarts(line, before, own...)
		if !strings.HasPrefix(line.field, "Secret") {
			s.wantPrediction(line, specs, own...)
		}
	}
}

// withStorage installs a Cinder with a backend of each type and a backup target.
func withStorage(t *testing.T) *storage {
	t.Helper()
	s := &storage{fixture: onHub(t)}
	// Some rows give the pods an fsGroup.
	if err := suite.hub.Create(t.Context(), nfsDriver(storagev1.NoneFSGroupPolicy)); client.IgnoreAlreadyExists(err) != nil {
		t.Fatal(err)
	}
	// endJobs must see the checks.
	withData.Store(s.ns, true)
	withImages.Store(s.ns, true)
	s.secrets()
	s.secret("keystone", map[string]string{"password": "of the service user"})
	s.secret("ca", map[string]string{"ca.crt": "a certificate"})
	s.secret("options", map[string]string{"ca.crt": certificate("MAMCAQE="), "other.crt": certificate("MAMCAQI="), "key": "of the cache"})
	s.keySecret("ceph")
	s.cinder(func(c *v1alpha1.Cinder) {
		c.Spec.CABundle = &v1alpha1.CABundleSpec{SecretRef: &v1alpha1.KeyRefSpec{Name: "options"}}
		c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"keystone_authtoken": {"memcache_secret_key": {Name: "options", Key: "key"}}}
		c.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
		c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "keystone", Key: "password"}}
		c.Spec.Database.TLS = &v1alpha1.DatabaseTLSSpec{Mode: "verify-ca", CABundleSecretRef: &v1alpha1.SecretRefSpec{Name: "ca"}}
	})
	s.nfs, s.rbd, s.target = s.backend("nfs-a"), s.rbdBackend("rbd-a", "cinder", "ceph"), s.backupBackend("nfs-b")
	testenv.Eventually(s, "the backup service mounts what the backends need", func(context.Context) error {
		s.endJobs()
		files, err := s.cephFiles("cinder-backup")
		if err == nil && len(files) != 1 {
			err = fmt.Errorf("it has %d keyrings", len(files))
		}
		return err
	})
	s.changeAndWait(func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(int32(99))} })
	return s
}

// changeAndWait changes the Cinder and waits until a complete pass has handled the change.
func (s *storage) changeAndWait(change func(*v1alpha1.Cinder)) {
	s.Helper()
	cr := s.get()
	s.edit(cr, func() { change(cr) })
	testenv.Eventually(s, "a whole pass", func(context.Context) error {
		s.endJobs()
		now := s.get()
		c := meta.FindStatusCondition(now.Status.Conditions, v1alpha1.ConditionDeploymentReady)
		if c == nil || c.ObservedGeneration != now.Generation || now.Status.ObservedGeneration != now.Generation {
			return fmt.Errorf("generation %d is not observed: %s", now.Generation, conditionsText(now.Status.Conditions))
		}
		// This Cinder has never been Ready, so a change begins before its checks end. The new configuration follows later.
		checking := slices.ContainsFunc(now.Status.Conditions, func(c metav1.Condition) bool {
			return c.Reason == v1alpha1.ReasonImageCheckInProgress || c.Reason == v1alpha1.ReasonDataCheckInProgress
		})
		if checking || now.Status.Change.Waits() || now.Status.FormerDigest != "" {
			return fmt.Errorf("a check or a migration runs: %s", conditionsText(now.Status.Conditions))
		}
		return nil
	})
}

// endJobs plays the Job controller: every Job succeeds.
func (s *storage) endJobs() {
	s.Helper()
	var list batchv1.JobList
	if err := s.children.List(s.Context(), &list, client.InNamespace(s.ns)); err != nil {
		s.Fatal(err)
	}
	for _, job := range list.Items {
		// The suite ends the check of a release, and a second end would be invalid.
		checksRelease := workload.IsReleaseFeature(job.Annotations[render.AnnotationRerunKey])
		if checksRelease || len(job.Status.Conditions) > 0 || job.DeletionTimestamp != nil {
			continue
		}
		s.ended = append(s.ended, job)
		// The operator may delete or replace the Job meanwhile. The next call ends the new one.
		err := s.writeJobEnd(&job, true, metav1.Now())
		if client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
			s.Fatalf("end Job %s: %v", job.Name, err)
		}
	}
}

func (s *storage) setKey(secret, key, value string) {
	s.Helper()
	obj := &corev1.Secret{Namespace: s.ns, Name: secret}
	s.edit(obj, func() { obj.Data[key] = []byte(value) })
}

// templates returns the pod templates of the Deployments, by name.
func (s *storage) templates() map[string]string {
	s.Helper()
	var list appsv1.DeploymentList
	if err := s.children.List(s.Context(), &list, client.InNamespace(s.ns)); err != nil {
		s.Fatal(err)
	}
	out := map[string]string{}
	for _, d := range list.Items {
		if d.Name == "cinder-reporter" {
			continue // its restart interrupts nothing
		}
		text, err := json.MarshalIndent(d.Spec.Template, "", " ")
		if err != nil {
			s.Fatal(err)
		}
		out[d.Name] = string(text)
	}
	return out
}

func (s *storage) specs() admission.Specs {
	s.Helper()
	var backends v1alpha1.CinderBackendList
	var targets v1alpha1.CinderBackupBackendList
	for _, list := range []client.ObjectList{&backends, &targets} {
		if err := s.hub.List(s.Context(), list, client.InNamespace(s.ns)); err != nil {
			s.Fatal(err)
		}
	}
	return admission.Specs{Cinder: s.get(), Backends: backends.Items, BackupBackends: targets.Items}
}

// wantPrediction checks what a dry run of the change would have said.
func (s *storage) wantPrediction(line restart, before admission.Specs, volumes ...string) {
	s.Helper()
	var want []string
	for _, letter := range line.restarts {
		want = append(want, map[rune][]string{'a': {"api"}, 's': {"scheduler"}, 'v': volumes, 'b': {"backup"}}[letter]...)
	}
	if got, err := change.Between(before, s.specs()); err != nil || !slices.Equal(got, want) {
		s.Errorf("a dry run of %s warns of %q (%v), want %q", line.field, got, err, want)
	}
	s.wantPlan(line, before, want)
}

func (s *storage) wantRestarts(line restart, before map[string]string, volumes ...string) {
	s.Helper()
	var want, got []string
	for letter, names := range map[string][]string{"a": {"cinder"}, "s": {"cinder-scheduler"}, "b": {"cinder-backup"}, "v": volumes} {
		for _, name := range names {
			if strings.Contains(line.restarts, letter) {
				want = append(want, "cinder-"+strings.TrimPrefix(strings.TrimPrefix(name, "cinder"), "-"))
			}
		}
	}
	diff := ""
	// A pass goes on after an error of one service, such as a conflict. The next pass restarts that service.
	testenv.Eventually(s, "the restarts for "+line.field, func(context.Context) error {
		got, diff = nil, ""
		after := s.templates()
		for name, template := range before {
			if after[name] != template {
				got = append(got, "cinder-"+strings.TrimPrefix(strings.TrimPrefix(name, "cinder"), "-"))
				diff += name + ":\n" + cmp.Diff(strings.Split(template, "\n"), strings.Split(after[name], "\n"))
			}
		}
		if slices.ContainsFunc(want, func(name string) bool { return !slices.Contains(got, name) }) {
			return fmt.Errorf("only %q of %q have restarted", got, want)
		}
		return nil
	})
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(want, got) {
		s.Errorf("%s restarts %q, want %q\n%s", line.field, got, want, diff)
	}
}

// noLine lists the fields that are not in the table, with the reason.
var noLine = map[string]string{
	"Cinder.defaultVolumeType":               "it needs the result of a Job; see setup_test.go",
	"Cinder.availabilityZone":                "keeps the value in effect",
	"Cinder.nameTemplates":                   "keeps the values in effect",
	"Cinder.openStackRelease":                "an upgrade, of which the page says more",
	"Cinder.secretStoreRef":                  "a gate in front of the credentials, which no pod knows of",
	"Cinder.targetClusterRef":                "immutable",
	"Cinder.successor":                       "restarts nothing, and needs a target cluster; see succession_test.go",
	"Cinder.targetNamespace":                 "immutable",
	"CinderBackend.cinderRef":                "immutable",
	"CinderBackend.type":                     "immutable",
	"CinderBackupBackend.cinderRef":          "immutable",
	"CinderBackupBackend.availabilityZone":   "immutable",
	"CinderBackupBackend.additionalBackends": "needs a zone; see backup_zones_test.go",
	"CinderBackupBackend.type":               "immutable",
	"CinderBackupBackend.rbd":                "a line names it",
}

// restartLists returns the rows as Markdown, with one list for each set of restarted services.
func restartLists(rows []restart) string {
	lists := map[string]string{}
	for _, row := range rows {
		item := "- " + row.field
		if row.note != "" {
			item += " (" + row.note + ")"
		}
		lists[restartHeading(row.restarts)] += item + "\n"
	}
	var b strings.Builder
	for _, heading := range slices.Sorted(maps.Keys(lists)) {
		fmt.Fprintf(&b, "## Restarts %s\n\n%s\n", heading, lists[heading])
	}
	return b.String()
}

func restartHeading(letters string) string {
	services := map[rune]string{'a': "the API", 's': "the scheduler", 'v': "the volume services", 'b': "the backup service"}
	switch len(letters) {
	case 0:
		return "no service"
	case len(services):
		return "all services"
	}
	names := make([]string, 0, len(letters))
	for _, letter := range letters {
		names = append(names, services[letter])
	}
	last := len(names) - 1
	if last == 0 {
		return names[0]
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// The lists in the docs are generated from the rows of this test.
func TestRestarts_AreDocumented(t *testing.T) {
	t.Parallel()
	rows := slices.Concat(cinderRestarts, otherRestarts, driverRestarts, s3Restarts, swiftRestarts)
	lists := restartLists(rows)
	fields := ""
	for _, line := range rows {
		fields += line.field + " "
	}
	page := filepath.Join("..", "..", "docs", "reference", "restarts.md")
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	const begin, end = "<!-- table: begin -->\n", "<!-- table: end -->\n"
	head, rest, _ := strings.Cut(string(text), begin)
	table, tail, ok := strings.Cut(rest, end)
	if !ok {
		t.Fatalf("%s has no table between %q and %q", page, begin, end)
	}
	if os.Getenv("UPDATE_GOLDEN") != "" {
		if err := os.WriteFile(page, []byte(head+begin+lists+end+tail), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(lists, table); diff != "" {
		t.Errorf("%s (-tested +documented), UPDATE_GOLDEN=1 writes it anew:\n%s", page, diff)
	}

	for kind, spec := range map[string]any{"Cinder": v1alpha1.CinderSpec{}, "CinderBackend": v1alpha1.CinderBackendSpec{}, "CinderBackupBackend": v1alpha1.CinderBackupBackendSpec{}} {
		for _, f := range reflect.VisibleFields(reflect.TypeOf(spec)) {
			name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			if _, ok := noLine[kind+"."+name]; !ok && !f.Anonymous && !strings.Contains(fields, "."+name) {
				t.Errorf("no line says what a change of %s spec.%s restarts", kind, name)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(noLine)) {
		if noLine[name] == "" {
			t.Errorf("%s has no reason", name)
		}
	}
}
