// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

const arrayPassword = `"pa$$ word`

// newDriverPod is newPod for a backend of type Driver, with an export and the port of an array.
func newDriverPod(t *testing.T, port int) *pod {
	t.Helper()
	p, b := newPod(t, "cinder-volume"), rendertest.NFSBackend("nfs-a")
	b.Spec.Driver = &v1alpha1.DriverBackendSpec{
		Class: "vendor.Driver", Exports: []v1alpha1.DriverExport{v1alpha1.DriverExport(b.Spec.NFS.NFSExportSpec)},
		SecretOptions: []v1alpha1.DriverSecretOption{{Name: "pin", SecretRef: v1alpha1.KeyRefSpec{Name: "array"}}},
		Probe:         &v1alpha1.DriverProbe{Host: "127.0.0.1", Port: int32(port)},
	}
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackendTypeDriver, nil
	files, err := conf.Backend(rendertest.Cinder(), b, rendertest.Values(storage.ForBackend(b), arrayPassword))
	if err != nil {
		t.Fatal(err)
	}
	files["probe.json"] = strings.ReplaceAll(files["probe.json"], storage.StateDir, p.dir)
	p.write("etc", files)
	return p
}

func TestHealth_TestsTheAddressAndTheExportsOfADriver(t *testing.T) {
	t.Parallel()
	array := listen(t)
	p := newDriverPod(t, array.port)
	p.start()
	p.eventually("storage: backend nfs-a: NFS export nfs-server.openstack.svc.cluster.local:/volumes: No such file")
	p.mkdir(p.export)
	p.eventually("")
	array.close()
	p.eventually(fmt.Sprintf("address 127.0.0.1:%d: Connection refused", array.port))
}

// The manager here only imitates that of Cinder. TestDrivers of test/e2e/real has the real one.
func TestHealth_EndsWithTheErrorOfADriver(t *testing.T) {
	t.Parallel()
	const manager = `import logging, os, time, types
from oslo_config import cfg
class Conf(dict):
    set_override = dict.__setitem__
cfg.CONF = Conf(volume_manager="cinder.volume.manager.VolumeManager")
def fail(at):
    if os.environ["FAILS"] == at:
        raise PermissionError("the array refuses " + os.environ["PIN"])
class VolumeManager:
    def __init__(self):
        fail("constructor")
        self.driver = types.SimpleNamespace(initialized=False)
    def init_host(self):
        try:
            fail("setup")
        except Exception:
            logging.getLogger(__name__).exception("Failed to initialize driver.")
    def init_host_with_rpc(self):
        time.sleep(600)
os.write(2, b"a line without an end")
`
	for _, at := range []string{"constructor", "setup"} {
		p := newDriverPod(t, listen(t).port)
		for _, folder := range []string{p.export, "bin", "scripts/cinder", "scripts/cinder/volume"} {
			p.mkdir(folder)
		}
		p.write("scripts/cinder", map[string]string{"__init__.py": ""})
		p.write("scripts/cinder/volume", map[string]string{"manager.py": manager})
		p.command[0] = filepath.Join(p.dir, "bin", "cinder-volume")
		service := "#!" + python() + `
from cinder.volume import manager
from corrections import _patch, driver_failure
driver_failure.apply(_patch.Patch("driver-failure", ""))
m = _patch.load_class(manager.cfg.CONF["volume_manager"])()
m.init_host()
m.init_host_with_rpc()
`
		if err := os.WriteFile(p.command[0], []byte(service), 0o755); err != nil {
			t.Fatal(err)
		}
		p.start("FAILS="+at, "PIN="+arrayPassword, "CINDER_HEALTH_PATIENCE=1000")
		p.ends()
		const want = "\nstorage driver: it did not start: PermissionError: the array refuses ***\n"
		if log := p.log(); !strings.HasSuffix(log, want) || p.service.ProcessState.Success() {
			t.Errorf("%s: the container ends with %s, and its log is:\n%s", at, p.service.ProcessState, log)
		}
	}
}
