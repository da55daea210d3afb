# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The storage of a volume or backup service, and the start of its driver."""

import json
import os
import signal
import sqlite3

import pytest

from tests.health.conftest import EXPORT, Server
from tests.pod_files import until

with_storage = pytest.mark.parametrize("binary", ["cinder-volume", "cinder-backup"])
DETACHED = "the backend is being detached"


def hang(path):
    """A process that opens a pipe without a reader hangs, as on a dead server."""
    os.mkfifo(path)
    path.chmod(0o666)


@with_storage
def test_the_probe_names_what_keeps_a_service_from_working(pod):
    pod.start().says("No such file or directory")
    assert "started" not in pod.log()
    pod.mount()
    pod.becomes_ready()
    pod.export.chmod(0o555)
    pod.says(f"storage: NFS export {EXPORT}: Permission denied")
    pod.export.chmod(0o755)
    pod.becomes_ready()
    # A service also closes its connections when the database is read-only.
    pod.database.close()
    pod.says("on 127.0.0.1; check whether it is unreachable, read-only")
    pod.broker.close()
    pod.says(f"message broker: the service has no connection to port {pod.broker.port}")
    assert pod.process.poll() is None


def test_one_process_runs_all_tests_and_is_replaced_if_it_dies(pod):
    pod.mount()
    pod.start().becomes_ready()
    [tester] = pod.testers()
    for _ in range(3):
        before = pod.export.stat().st_mtime_ns
        until(lambda before=before: pod.export.stat().st_mtime_ns != before)
    assert pod.testers() == [tester]
    os.kill(tester, signal.SIGKILL)
    pod.export.chmod(0o555)
    pod.says("Permission denied")


def test_a_file_that_an_earlier_user_has_left_is_replaced(pod):
    pod.mount()
    pod.test_file.touch(0o444)
    pod.start().becomes_ready()


def test_a_hung_mount_holds_one_process(pod):
    pod.mount()
    hang(pod.test_file)
    pod.start(CINDER_HEALTH_DEADLINE="3").says(
        f"storage: NFS export {EXPORT} does not answer"
    )
    seen = set()

    def has_tested_again():
        testers = pod.testers()
        assert len(testers) <= 1
        seen.update(testers)
        return len(seen) > 1

    until(has_tested_again)
    pod.test_file.unlink()
    pod.becomes_ready()


def test_a_full_export_is_named_and_the_service_starts(pod):
    pod.mount()
    pod.test_file.symlink_to("/dev/full")
    pod.start().says(":/volumes: No space left on device")
    pod.logs("started")
    pod.test_file.unlink()
    pod.becomes_ready()


def test_a_container_that_waits_for_its_storage_stops_at_once(pod):
    pod.start().says("No such file or directory")
    pod.process.terminate()
    assert pod.ends() == 0


def test_a_driver_that_gave_up_restarts_the_container(pod):
    pod.mount()
    pod.start(BROKEN_DRIVER="1").says("storage driver: it has not started yet")
    assert pod.ends("the driver did not start, and NFS export") != 0


def test_a_service_that_loses_its_storage_before_its_driver_starts_waits_anew(pod):
    pod.mount()
    pod.start(BROKEN_DRIVER="1", CINDER_HEALTH_INTERVAL="2").says(
        "storage driver: it has not started yet"
    )
    # The folder may contain the file of a running test, so it cannot be removed.
    pod.export.rename(pod.folder / "lost")
    assert pod.ends("No such file or directory") != 0


def test_a_wait_for_the_storage_restarts_nothing(pod):
    pod.mount()
    pod.export.chmod(0o555)
    pod.start(BROKEN_DRIVER="1").says("Permission denied")
    pod.keeps_running(5)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (
            "[nfs-a]\nvolume_driver = vendor.Driver",
            "no probe is known for the driver vendor.Driver",
        ),
        ("[nfs-a]\nvolume_driver = Newer", "no probe is known"),
        ("[DEFAULT]\nenabled_backends = other", "its configuration cannot be read"),
    ],
)
def test_a_service_whose_storage_cannot_be_tested_runs_but_is_not_ready(
    pod, options, message
):
    pod.write("etc/z.conf", options)
    pod.start()
    until(lambda: pod.broker.connections and pod.database.connections)
    pod.says(message)


def test_without_a_test_of_the_storage_the_driver_decides(pod):
    pod.write("etc/z.conf", "[nfs-a]\nvolume_driver = Untested")
    pod.start().becomes_ready()


@pytest.mark.parametrize("binary", ["cinder-backup"])
@pytest.mark.parametrize(
    ("options", "name", "module"),
    [
        (
            "backup_driver = S3BackupDriver\nbackup_s3_store_bucket = b",
            "S3 bucket b",
            "boto3",
        ),
        (
            "backup_driver = SwiftBackupDriver\nbackup_swift_container = c",
            "Swift container c",
            "keystoneclient",
        ),
    ],
)
def test_a_missing_library_for_object_storage_is_named(pod, options, name, module):
    """TestObjectStorage in test/e2e/real has all other cases."""
    pod.write("etc/z.conf", "[DEFAULT]\n" + options)
    pod.write(f"scripts/{module}.py", "raise ModuleNotFoundError(name=__name__)")
    pod.start().says(f"storage: {name}: the image lacks the Python module {module}")
    assert "started" not in pod.log()


@pytest.mark.parametrize(
    ("reason", "detaching", "disabled"),
    [
        (DETACHED, "", False),
        (DETACHED, "cinder@nfs-b\n", False),
        (DETACHED, "cinder@nfs-a\ncinder@nfs-b\n", True),
        ("disk replacement", "", True),
        ("", "", True),
    ],
)
def test_a_service_is_enabled_only_if_its_backend_is_attached_again(
    pod, reason, detaching, disabled
):
    pod.mount()
    pod.write("scripts/detaching", detaching)
    pod.start(DISABLED_REASON=reason).becomes_ready()
    stored = sqlite3.connect(pod.tmp / "database").execute(
        "SELECT disabled, disabled_reason FROM services"
    )
    assert stored.fetchone() == ((1, reason) if disabled else (0, None))


@pytest.fixture
def array(pod):
    """Make the backend one of type Driver, with an export and the port of an array."""
    server = Server()
    wanted = {
        "address": {"host": "127.0.0.1", "port": server.port},
        "folders": {EXPORT: str(pod.export)},
    }
    pod.write("etc/probe.json", json.dumps(wanted))
    pod.write("etc/secret.conf", '[nfs-a]\npin = ""pa\\$\\$ word"\n')
    return server


def test_the_address_and_the_exports_of_a_driver_are_tested(pod, array):
    pod.start().says(f"storage: backend nfs-a: NFS export {EXPORT}: No such file")
    pod.mount()
    pod.becomes_ready()
    array.close()
    pod.says(f"address 127.0.0.1:{array.port}: Connection refused")


@pytest.mark.usefixtures("array")
def test_the_export_of_a_driver_that_hangs_is_named(pod):
    pod.mount()
    hang(pod.test_file)
    pod.start(CINDER_HEALTH_DEADLINE="3").says(
        f"backend nfs-a: NFS export {EXPORT} does not answer"
    )


MANAGER = """import logging, os, time, types
from oslo_config import cfg
class Conf(dict):
    set_override = dict.__setitem__
cfg.CONF = Conf(volume_manager="cinder.volume.manager.VolumeManager")
def fail(at):
    if os.environ["FAILS"] == at:
        raise PermissionError('the array refuses "pa$$ word')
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
"""
SERVICE = """from cinder.volume import manager
from corrections import _patch, driver_failure
driver_failure.apply(_patch.Patch("driver-failure", ""))
m = _patch.load_class(manager.cfg.CONF["volume_manager"])()
m.init_host()
m.init_host_with_rpc()
"""


@pytest.mark.usefixtures("array")
@pytest.mark.parametrize("step", ["constructor", "setup"])
def test_the_container_ends_with_the_error_of_a_driver(pod, step):
    pod.mount()
    pod.write("scripts/cinder/__init__.py", "")
    pod.write("scripts/cinder/volume/manager.py", MANAGER)
    pod.play(SERVICE)
    assert pod.start(FAILS=step, CINDER_HEALTH_PATIENCE="1000").ends() != 0
    assert pod.log().endswith(
        "\nstorage driver: it did not start: PermissionError: the array refuses ***\n"
    )
