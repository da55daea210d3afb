// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"reflect"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// mounted maps paths to the volumes mounted there.
func mounted(template corev1.PodTemplateSpec) map[string]corev1.Volume {
	volumes := map[string]corev1.Volume{}
	for _, volume := range template.Spec.Volumes {
		volumes[volume.Name] = volume
	}
	out := map[string]corev1.Volume{}
	for _, mount := range template.Spec.Containers[0].VolumeMounts {
		out[mount.MountPath] = volumes[mount.Name]
	}
	return out
}

func TestMounts_ExportsAreWhereCinderExpectsThem(t *testing.T) {
	c, f := nfs()
	const volumes = "/var/lib/cinder/mnt/6f3cb55ed3b423dbb7791aaf3783754f"
	backup, notes := workload.Backup(c, f, f.Backups[0])
	for name, template := range map[string]corev1.PodTemplateSpec{
		"volume service": workload.Volume(c, f, f.Backends[1]).Spec.Template, "backup service": backup.Spec.Template,
	} {
		csi := mounted(template)[volumes].CSI
		want := map[string]string{
			"server": "nfs-server.openstack.svc.cluster.local", "share": "/volumes", "mountOptions": "nfsvers=4.1,soft,timeo=30,retrans=2",
		}
		if csi == nil || csi.Driver != "nfs.csi.k8s.io" || !reflect.DeepEqual(csi.VolumeAttributes, want) {
			t.Errorf("the %s has %+v", name, csi)
		}
	}
	all := mounted(backup.Spec.Template)
	for _, path := range []string{
		"/var/lib/cinder/mnt/bb24eb5d4e77fcb2863c0417fa8358cc",
		"/var/lib/cinder/backup_mount/266724f97f37cb5273c6525010245e68",
	} {
		if all[path].CSI == nil {
			t.Errorf("the backup service does not mount %s", path)
		}
	}
	if len(notes) != 0 {
		t.Errorf("conflicts without a reason: %v", conflicts(notes))
	}
	if mounted(workload.Volume(c, f, f.Backends[0]).Spec.Template)[volumes].Name != "" {
		t.Error("a volume service mounts another's export")
	}
}

func TestMounts_SharedExportUsesOptionsOfTheFirstBackend(t *testing.T) {
	c, f := nfs()
	f.Backends = nil
	for _, b := range []struct{ name, options string }{{"c", "hard"}, {"a", "soft"}, {"b", "soft"}} {
		backend := rendertest.NFSBackend(b.name)
		backend.Spec.NFS.MountOptions = b.options
		f.Backends = append(f.Backends, rendertest.Backend(backend, "secret-"+b.name, ""))
	}
	// The backup target uses the same export and has its own mount.
	target := rendertest.NFSBackup("t")
	target.Spec.NFS.Path = "/volumes"
	f.Backups = rendertest.BackupTargets(target, "s-t", "")
	backup, notes := workload.Backup(c, f, f.Backups[0])
	all := mounted(backup.Spec.Template)
	const hash = "6f3cb55ed3b423dbb7791aaf3783754f"
	if csi := all["/var/lib/cinder/mnt/"+hash].CSI; csi == nil || csi.VolumeAttributes["mountOptions"] != "soft" {
		t.Errorf("the export is mounted as %+v", csi)
	}
	if csi := all["/var/lib/cinder/backup_mount/"+hash].CSI; csi == nil || csi.VolumeAttributes["mountOptions"] != "nfsvers=4.1,soft,timeo=30,retrans=2" {
		t.Errorf("the target is mounted as %+v", csi)
	}
	if got, want := conflicts(notes), []string{"nfs-server.openstack.svc.cluster.local:/volumes: a, not c"}; !reflect.DeepEqual(got, want) {
		t.Errorf("the conflicts are %q, want %q", got, want)
	}
}

func conflicts(list []workload.Conflict) (texts []string) {
	for _, c := range list {
		texts = append(texts, c.File+c.Export+": "+c.Kept.Name+", not "+c.Dropped.Name)
	}
	return texts
}

// cephItems lists "secret:key>path" of the volume at /etc/ceph, in order.
func cephItems(template corev1.PodTemplateSpec) []string {
	volume := mounted(template)["/etc/ceph"]
	if volume.Projected == nil {
		return nil
	}
	var items []string
	for _, source := range volume.Projected.Sources {
		for _, item := range source.Secret.Items {
			items = append(items, source.Secret.Name+":"+item.Key+">"+item.Path)
		}
	}
	return items
}

func TestMounts_ASecondKeyOfACephUserGetsAFolder(t *testing.T) {
	c, f := plain()
	same := rendertest.Backend(rendertest.RBDBackend("b-same"), "s-same", "key-1")
	other := rendertest.Backend(rendertest.RBDBackend("c-other"), "s-other", "key-2")
	first := rendertest.Backend(rendertest.RBDBackend("a-first"), "s-first", "key-1")
	site := rendertest.RBDBackend("d-apart")
	site.Spec.RBD.ClusterName = "site"
	apart := rendertest.Backend(site, "s-apart", "key-3")
	f.Backends = []render.Backend{apart, other, same, first}
	for i := range f.Backends {
		f.Backends[i].Names = v1alpha1.BackendNames{Host: "cinder", Section: f.Backends[i].Name}
	}

	f.Backups = rendertest.BackupTargets(rendertest.NFSBackup("t"), "s-t", "")
	backup, notes := workload.Backup(c, f, f.Backups[0])
	if got, want := cephItems(backup.Spec.Template), []string{
		"s-first:keyring>ceph.client.cinder.keyring", "s-other:keyring>backends/cinder@c-other/ceph.client.cinder.keyring",
		"s-apart:keyring>site.client.cinder.keyring",
	}; !reflect.DeepEqual(got, want) {
		t.Errorf("with an NFS target: %v, want %v", got, want)
	}
	const keyring = "/etc/ceph/ceph.client.cinder.keyring: "
	if got, want := conflicts(notes), []string{keyring + "a-first, not c-other"}; !reflect.DeepEqual(got, want) {
		t.Errorf("the conflicts are %q, want %q", got, want)
	}

	target := rendertest.RBDBackup("t")
	target.Spec.RBD.User = "cinder"
	f.Backups = rendertest.BackupTargets(target, "s-t", "key-2")
	backup, notes = workload.Backup(c, f, f.Backups[0])
	if got, want := cephItems(backup.Spec.Template), []string{
		"s-t:ceph.conf>ceph.conf", "s-t:keyring>ceph.client.cinder.keyring", "s-first:keyring>backends/cinder@a-first/ceph.client.cinder.keyring",
		"s-same:keyring>backends/cinder@b-same/ceph.client.cinder.keyring", "s-apart:keyring>site.client.cinder.keyring",
	}; !reflect.DeepEqual(got, want) {
		t.Errorf("with an RBD target: %v, want %v", got, want)
	}
	if got, want := conflicts(notes), []string{keyring + "t, not a-first", keyring + "t, not b-same"}; !reflect.DeepEqual(got, want) {
		t.Errorf("the conflicts are %q, want %q", got, want)
	}
}

// A user changes the Ceph user and its Secret at once, and the new Secret does not exist yet.
func TestKeptBackend_RendersTheSamePodAfterTheSpecChanged(t *testing.T) {
	c, f := plain()
	for _, b := range []*v1alpha1.CinderBackend{rendertest.RBDBackend("rbd-a"), rendertest.NFSBackend("nfs-a")} {
		before := rendertest.Backend(b, "s", "key")
		live := workload.Volume(c, f, before).Spec.Template
		data := map[string][]byte{}
		for _, file := range before.Pod.Files {
			data[file.Key] = []byte(file.Content)
		}
		if b.Spec.RBD != nil {
			b.Spec.RBD.User, b.Spec.RBD.ClusterName = "other", "site"
		} else {
			b.Spec.NFS.Path = "/other"
		}
		kept := workload.KeptBackend(rendertest.Backend(b, "s", ""), live, data)
		if got := workload.Volume(c, f, kept).Spec.Template; !reflect.DeepEqual(got, live) {
			t.Errorf("%s has the volumes %v, want %v", b.Name, got.Spec.Volumes, live.Spec.Volumes)
		}
		f.Backups, f.Backends = rendertest.BackupTargets(rendertest.NFSBackup("t"), "s-t", ""), []render.Backend{before}
		want, _ := workload.Backup(c, f, f.Backups[0])
		f.Backends = []render.Backend{kept}
		if got, _ := workload.Backup(c, f, f.Backups[0]); !reflect.DeepEqual(got, want) {
			t.Errorf("with %s the backup pod has the volumes %v, want %v", b.Name, got.Spec.Template.Spec.Volumes, want.Spec.Template.Spec.Volumes)
		}
	}
}

func TestMounts_RBDServiceHasOnlyItsOwnCephFiles(t *testing.T) {
	c, f := full()
	if got, want := cephItems(workload.Volume(c, f, f.Backends[0]).Spec.Template), []string{
		"cinder-backend-rbd-a-1:ceph.conf>ceph.conf", "cinder-backend-rbd-a-1:keyring>ceph.client.cinder.keyring",
	}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := cephItems(workload.Volume(c, f, f.Backends[1]).Spec.Template); got != nil {
		t.Errorf("an NFS volume service has %v", got)
	}
}

func TestTLSFilesAreMountedWhileTLSIsOn(t *testing.T) {
	c, f := full()
	template := workload.DBSync(c, f).Spec.Template
	tls := mounted(template)["/etc/cinder-db-tls"].Projected
	if tls == nil || len(tls.Sources) != 2 || tls.Sources[0].Secret.Items[0] != (corev1.KeyToPath{Key: "bundle.pem", Path: "ca.crt"}) {
		t.Errorf("the database's files are %+v", tls)
	}
	if ca := mounted(template)["/etc/rabbitmq-ca"].Secret; ca == nil || ca.SecretName != "bus-ca" ||
		ca.Items[0] != (corev1.KeyToPath{Key: "ca.crt", Path: "ca.crt"}) {
		t.Errorf("the broker's CA is %+v", ca)
	}
	c.Spec.Database.TLS.Mode, c.Spec.Messaging.TLS = "disabled", nil
	for path := range mounted(workload.DBSync(c, f).Spec.Template) {
		if path == "/etc/cinder-db-tls" || path == "/etc/rabbitmq-ca" {
			t.Errorf("%s is mounted without TLS", path)
		}
	}
}

func TestMounts_TheBackupServiceGetsTheCAAndTheRegionOfS3(t *testing.T) {
	c, f := nfs()
	f.Backups = rendertest.BackupTargets(rendertest.S3Backup("t"), "s-t", "key")
	backup, _ := workload.Backup(c, f, f.Backups[0])
	if files := workload.MountedFiles(backup.Spec.Template)["s-t"]; len(files) != 2 || files[1].Path != "/etc/cinder/backup-ca/ca.crt" {
		t.Errorf("the pod mounts %+v, want its configuration and the CA bundle", files)
	}
	if env := backup.Spec.Template.Spec.Containers[0].Env; !slices.Contains(env, corev1.EnvVar{Name: "AWS_DEFAULT_REGION", Value: "north"}) {
		t.Errorf("the region is not among the variables %v", env)
	}
}
