// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func withAccess(name string, access v1alpha1.HostAccessSpec) render.Backend {
	b := rendertest.NFSBackend(name)
	b.Spec.Type, b.Spec.NFS, b.Spec.Driver = v1alpha1.CinderBackendTypeDriver, nil, &v1alpha1.DriverBackendSpec{Class: "vendor.Driver", HostAccess: &access}
	return rendertest.Backend(b, "secret-"+name, "")
}

func TestHostAccess_GoesOnlyToThePodsThatAskForIt(t *testing.T) {
	c, f := rendertest.Cinder(), rendertest.Facts()
	nfs := rendertest.Backend(rendertest.NFSBackend("nfs"), "secret-nfs", "")
	iscsi := withAccess("iscsi", v1alpha1.HostAccessSpec{Protocols: []v1alpha1.HostProtocol{v1alpha1.HostProtocolISCSI}, Backups: true})
	nvme := withAccess("nvme", v1alpha1.HostAccessSpec{
		Protocols: []v1alpha1.HostProtocol{v1alpha1.HostProtocolNVMeoF, v1alpha1.HostProtocolFibreChannel}, HostNetwork: true,
		HostPaths: []v1alpha1.HostPath{{Path: "/etc/vendor.conf", ReadOnly: true}, {Path: "/dev"}}, HostCommands: []v1alpha1.HostCommand{"vendorctl", "nvme"},
	})
	f.Backups = rendertest.BackupTargets(rendertest.NFSBackup("backups"), "secret-backups", "")
	f.Backends = []render.Backend{nfs, nvme}
	if d, _ := workload.Backup(c, f, f.Backups[0]); workload.HasHostAccess(d.Spec.Template) {
		t.Error("the backup service has host access, although no backend asks for backups")
	}
	nfs.Destinations = []render.Backend{iscsi}
	if workload.HasHostAccess(workload.Volume(c, f, nfs).Spec.Template) {
		t.Error("a destination gives its source host access")
	}

	f.Backends, nvme.Destinations = []render.Backend{iscsi, nvme}, []render.Backend{iscsi}
	backup, _ := workload.Backup(c, f, f.Backups[0])
	rendertest.Golden(t, "host-access-backup.yaml", rendertest.YAML(t, backup))
	rendertest.Golden(t, "host-access-volume.yaml", rendertest.YAML(t, workload.Volume(c, f, nvme)))
}
