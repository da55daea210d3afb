// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package audit

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// sample returns a Cinder on a target with the backends nfs, ceph and array. The array gives the backup service
// host access.
func sample() *inspect.Subject {
	c, f := rendertest.Cinder(), rendertest.Facts()
	c.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "edge-1"}
	c.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: "fast disks", Backend: "ceph"}}
	c.Spec.Volume = &v1alpha1.VolumeSpec{ImageConversion: &v1alpha1.ImageConversionSpec{Size: resource.MustParse("1Gi")}}
	array, other := rendertest.NFSBackend("array"), rendertest.NFSBackend("other")
	array.Spec.Type, array.Spec.NFS = v1alpha1.CinderBackendTypeDriver, nil
	array.Spec.Driver = &v1alpha1.DriverBackendSpec{Class: "vendor.Driver", HostAccess: &v1alpha1.HostAccessSpec{Backups: true, HostNetwork: true}}
	other.Spec.NFS.Path = "/other"
	s := &inspect.Subject{
		Cinder: c, On: &cli.Cluster{Name: "edge-1"},
		Backends:       []v1alpha1.CinderBackend{*rendertest.NFSBackend("nfs"), *rendertest.RBDBackend("ceph"), *array},
		BackupBackends: []v1alpha1.CinderBackupBackend{*rendertest.NFSBackup("backups")},
	}
	for i := range s.Backends {
		b := rendertest.Backend(&s.Backends[i], "secret", "")
		b.Destinations = []render.Backend{rendertest.Backend(other, "other", "")}
		f.Backends, s.Deployments = append(f.Backends, b), append(s.Deployments, *workload.Volume(c, f, b))
	}
	f.Backups = rendertest.BackupTargets(&s.BackupBackends[0], "backups", "")
	backup, _ := workload.Backup(c, f, f.Backups[0])
	s.Deployments = append(s.Deployments, *backup, *workload.Scheduler(c, f))
	return s
}

func TestPlan_HasAPartForEachBackupTarget(t *testing.T) {
	const zone = "Zone B"
	s := sample()
	s.Cinder.Status.BackupServices = []v1alpha1.BackupServiceStatus{{Backend: "backups"}, {Backend: "b", AvailabilityZone: zone}}
	s.Deployments = append(s.Deployments, appsv1.Deployment{Name: render.BackupReplica(s.Cinder.Name, zone).Name()})
	for _, want := range [][]workload.AuditTarget{
		{{}, {Zone: zone, Label: render.ZoneLabel(zone)}},
		{{Zone: zone, Label: render.ZoneLabel(zone)}},
	} {
		parts, _ := plan(s)
		var got []workload.AuditTarget
		for _, p := range parts {
			if p.Part == workload.AuditBackups && p.service.Name == render.BackupReplica(s.Cinder.Name, p.Target.Zone).Name() {
				got = append(got, p.Target)
			}
		}
		if !slices.Equal(got, want) || !slices.Equal(parts[0].Targets, want) {
			t.Errorf("the parts have the targets %+v, and that of the database %+v, want %+v", got, parts[0].Targets, want)
		}
		s.Deployments = slices.DeleteFunc(s.Deployments, func(d appsv1.Deployment) bool { return d.Name == render.BackupName(s.Cinder.Name) })
	}
}

func TestPlan(t *testing.T) {
	const array = "backend array: the audit reads only the types RBD and NFS, and not Driver"
	for name, test := range map[string]struct {
		change    func(*inspect.Subject)
		parts     int
		unchecked []string
	}{
		"another driver": {func(*inspect.Subject) {}, 4, []string{array}},
		"backups on S3": {
			func(s *inspect.Subject) { s.BackupBackends[0] = *rendertest.S3Backup("s3") },
			3, []string{array, "backups: the audit reads only the types RBD and NFS, and not S3"},
		},
		"a backend without a service": {
			func(s *inspect.Subject) { s.Deployments = s.Deployments[1:] },
			3, []string{`backend nfs: there is no Deployment cinder-volume-nfs on target cluster "edge-1"`, array},
		},
		"an unreachable cluster": {func(s *inspect.Subject) { s.On, s.Unseen = nil, []string{"no answer"} }, 0, []string{"everything: no answer"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := sample()
			test.change(s)
			if parts, unchecked := plan(s); len(parts) != test.parts || !slices.Equal(unchecked, test.unchecked) {
				t.Errorf("got %d parts and %q", len(parts), unchecked)
			}
		})
	}
}

func TestNewPod_OnlyReadsItsOwnStorage(t *testing.T) {
	s := sample()
	parts, _ := plan(s)
	exports := map[string][]string{"backend nfs": {"/volumes"}, "backups": {"/backups"}}
	if !slices.ContainsFunc(s.Deployments, func(d appsv1.Deployment) bool { return d.Name == "cinder-backup" && d.Spec.Template.Spec.HostNetwork }) {
		t.Fatal("the backup service of the sample has no host access")
	}
	for _, p := range parts {
		t.Run(p.title, func(t *testing.T) {
			template, err := newPod(s.Cinder, p, "", resource.MustParse("256Mi"))
			if err != nil {
				t.Fatal(err)
			}
			pod, container := template.Spec, template.Spec.Containers[0]
			var shares []string
			for i, v := range pod.Volumes {
				if v.CSI != nil && *v.CSI.ReadOnly && container.VolumeMounts[i].ReadOnly {
					shares = append(shares, v.CSI.VolumeAttributes["share"])
				} else if v.CSI != nil || v.HostPath != nil || v.Ephemeral != nil || v.ConfigMap != nil && v.ConfigMap.Name == render.ScriptFilesName("cinder") {
					t.Errorf("the pod has the volume %s", v.Name)
				}
			}
			if !slices.Equal(shares, exports[p.title]) {
				t.Errorf("the pod mounts the exports %v", shares)
			}
			if pod.HostPID || pod.HostNetwork || container.SecurityContext.Privileged != nil || pod.Affinity.PodAntiAffinity != nil || template.Labels[render.LabelManagedBy] != "" {
				t.Errorf("the pod has kept too much of its service: %+v", template)
			}
			for _, argument := range container.Command {
				mounted := func(m corev1.VolumeMount) bool { return strings.HasPrefix(argument, m.MountPath) }
				if path.IsAbs(argument) && !slices.ContainsFunc(container.VolumeMounts, mounted) {
					t.Errorf("%s is not mounted", argument)
				}
			}
			if errs := apivalidation.ValidateAnnotations(template.Annotations, field.NewPath("annotations")); len(errs) > 0 {
				t.Error(errs)
			}
		})
	}
}

func TestNewPod_AsksNovaWithTheConfigurationOfTheAPI(t *testing.T) {
	s, f := sample(), rendertest.Facts()
	f.ConfigMapName, f.SecretConfigName = "config-with-a-new-user", "secret-with-a-new-user"
	f.ConfigKeys = []string{render.KeyCABundle, render.KeyCinderConf}
	s.Deployments = append(s.Deployments, *workload.API(s.Cinder, f))
	parts, _ := plan(s)
	database := parts[slices.IndexFunc(parts, func(p *part) bool { return p.Part == workload.AuditDatabase })]

	template, err := newPod(s.Cinder, database, "", resource.MustParse("256Mi"))
	if err != nil {
		t.Fatal(err)
	}
	if name, keys := workload.MountedConfig(*template); name != f.ConfigMapName || !slices.Equal(keys, f.ConfigKeys) {
		t.Errorf("the pod mounts the keys %q of the ConfigMap %q", keys, name)
	}
	if name := workload.MountedSecretConfig(*template); name != f.SecretConfigName {
		t.Errorf("the pod mounts the Secret %q", name)
	}
	// The Service of the API must not select the pod.
	if component := template.Labels[render.LabelComponent]; component != render.ComponentScheduler {
		t.Errorf("the pod has the component %q", component)
	}
}

// The program keeps its rows there, and its root file system is read-only.
func TestNewPod_HasATemporaryFolderOnDisk(t *testing.T) {
	s := sample()
	parts, _ := plan(s)
	for _, p := range parts {
		template, err := newPod(s.Cinder, p, "", resource.MustParse("256Mi"))
		if err != nil {
			t.Fatal(err)
		}
		onDisk := map[string]bool{}
		for _, v := range template.Spec.Volumes {
			onDisk[v.Name] = v.EmptyDir != nil && v.EmptyDir.Medium == corev1.StorageMediumDefault
		}
		isTemporary := func(m corev1.VolumeMount) bool { return m.MountPath == "/tmp" && !m.ReadOnly && onDisk[m.Name] }
		if !slices.ContainsFunc(template.Spec.Containers[0].VolumeMounts, isTemporary) {
			t.Errorf("%s: /tmp is no writable folder on disk", p.title)
		}
	}
}

func TestProgram_HasTheModulesOfTheReporterThatItImports(t *testing.T) {
	files, err := workload.AuditProgram()
	if err != nil || files["storage_audit/__main__.py"] == "" {
		t.Fatalf("the program has no start: %v", err)
	}
	imports := regexp.MustCompile(`(?m)^ *from (reporter\.?|\.)(\w*) import (.+)$`)
	for file, content := range files {
		for _, match := range imports.FindAllStringSubmatch(content, -1) {
			folder, modules := "reporter", []string{match[2]}
			if match[1] == "." {
				folder = path.Dir(file)
			}
			if match[2] == "" {
				modules = strings.Split(match[3], ", ")
			}
			for _, module := range modules {
				if files[folder+"/"+module+".py"] == "" {
					t.Errorf("%s imports %s/%s.py; add it to pods.Audit", file, folder, module)
				}
			}
		}
	}
}
