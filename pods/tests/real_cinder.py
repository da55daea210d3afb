# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The Cinder of an image, with SQLite. Its NFS driver works on a local folder, with the real qemu-img."""

import atexit
import importlib
import importlib.util
import os
import shutil
import subprocess
import tempfile
import unittest
from unittest import mock

from tests.pod_files import SRC

# This is what the script start and Python do in a pod.
os.environ["PATH"] = f"{SRC}:{os.environ['PATH']}"
hook = importlib.util.spec_from_file_location("hook", SRC / "sitecustomize.py")
hook.loader.exec_module(importlib.util.module_from_spec(hook))

from cinder import objects

objects.register_all()

from cinder import context, coordination, exception, privsep, rpc
from cinder.common import config
from cinder.db import migration
from cinder.image import image_utils
from cinder.objects.base import OBJ_VERSIONS
from cinder.volume import configuration, volume_types
from cinder.volume.drivers import nfs
from sqlalchemy import event
from sqlalchemy.engine import Engine

from corrections import _database, _loader, _patch

GIB, MIB = 1 << 30, 1 << 20
SHARE = "nfs.example.org:/volumes"
CONF = config.CONF
TOP = tempfile.mkdtemp()
atexit.register(shutil.rmtree, TOP)

BACKEND = f"""
nas_secure_file_operations = false
nas_secure_file_permissions = true
nfs_snapshot_support = true
nfs_mount_point_base = {TOP}/mnt
nfs_shares_config = {TOP}/cinder.conf"""
with open(f"{TOP}/cinder.conf", "w") as file:
    file.write(f"""[DEFAULT]
state_path = {TOP}
image_conversion_dir = {TOP}
transport_url = fake:/
backup_driver = cinder.backup.drivers.posix.PosixBackupDriver
backup_posix_path = {TOP}/backups
backup_file_size = {4 * MIB}
[database]
connection = sqlite:///{TOP}/database
sqlite_synchronous = false
[oslo_concurrency]
lock_path = {TOP}
[coordination]
backend_url = file://{TOP}
[raw]{BACKEND}
[qcow2]{BACKEND}
nfs_qcow2_volumes = true
""")
CONF(["--config-file", f"{TOP}/cinder.conf"], project="cinder")
migration.db_sync()
rpc.init(CONF)
coordination.COORDINATOR.start()
# The same functions run in this process, which saves the start of a helper and of prlimit.
privsep.sys_admin_pctxt.set_client_mode(False)
image_utils.QEMU_IMG_LIMITS = None

CONTEXT = context.RequestContext("user", "project", is_admin=True)
OWNER = {"user_id": "user", "project_id": "project"}
TYPE = volume_types.get_default_volume_type()["id"]

# Each test is a fork of this process, and would import these modules again.
for name in (
    "backup.manager",
    "scheduler.manager",
    "service",
    "volume.api",
    "volume.manager",
):
    importlib.import_module("cinder." + name)
_database.database().get_engine().dispose()
shutil.copy(f"{TOP}/database", f"{TOP}/empty-database")


@event.listens_for(Engine, "before_cursor_execute", retval=True)
def run_one_transaction_at_a_time(_connection, _cursor, statement, parameters, *_):
    """Otherwise SQLite answers "database is locked" when two threads read and then write, even different rows.

    MariaDB runs such transactions side by side. Only the tests with a real Cinder can show a race between them.
    """
    if statement == "BEGIN":
        statement = "BEGIN IMMEDIATE"
    return statement, parameters


def pytest_runtest_setup(item):
    """Give the test an empty database, and disable the correction whose fault it shows."""
    shutil.copy(f"{TOP}/empty-database", f"{TOP}/database")
    os.environ[_loader.DISABLED] = getattr(item.obj, "disabled", "")


def correct(module, service=""):
    """Apply a correction as a service does, unless it is disabled."""
    name = module.__name__.rpartition(".")[2].replace("_", "-")
    active = _loader.apply(module.CORRECTION, _patch.Patch(name, service))
    assert active or name == os.environ[_loader.DISABLED], name


def new_driver(cls=nfs.NfsDriver, backend="raw"):
    """Return a driver whose export is a local folder, as if it were mounted."""
    driver = cls(
        configuration=configuration.Configuration(nfs.nfs_opts, config_group=backend)
    )
    driver._ensure_shares_mounted = lambda: None
    driver._is_share_eligible = lambda *_: True
    driver._find_share = lambda _: SHARE
    driver._mounted_shares = [SHARE]
    os.makedirs(driver._get_mount_point_for_share(SHARE), exist_ok=True)
    with mock.patch.object(driver, "_execute"):
        nfs.NfsDriver.do_setup(driver, CONTEXT)
    return driver


def volume_manager(driver=nfs.NfsDriver):
    """Return the manager of the volumes of row, with the corrections that were applied."""
    with mock.patch("cinder.volume.manager.importutils") as imports:
        imports.import_object.return_value = new_driver(driver)
        return _patch.load_class(CONF.volume_manager)(host="host@nfs")


def fresh(stored):
    return type(stored).get_by_id(CONTEXT, stored.id)


def change(stored, **fields):
    stored = fresh(stored)
    stored.update(fields)
    stored.save()
    return fresh(stored)


def row(**fields):
    """Return a volume that exists only in the database."""
    usual = {"size": 1, "status": "available", "attach_status": "detached"}
    usual |= {"host": "host@nfs#pool", "availability_zone": "nova"}
    usual |= OWNER | {"volume_type_id": TYPE}
    volume = objects.Volume(CONTEXT, **(usual | fields))
    volume.create()
    return fresh(volume)


def service_row(host, binary, **fields):
    """Return a service that is up. Cinder refuses to talk to one without versions."""
    versions = {
        "rpc_current_version": "3.20" if binary == "cinder-volume" else "2.4",
        "object_current_version": OBJ_VERSIONS.get_current(),
    }
    service = objects.Service(
        CONTEXT, host=host, binary=binary, topic=binary, **versions, **fields
    )
    service.create()
    return change(service, report_count=1)


def backup_row(volume, **fields):
    usual = {"volume_id": volume.id, "status": "creating", "size": volume.size}
    backup = objects.Backup(CONTEXT, **(OWNER | usual | fields))
    backup.create()
    return backup


def run(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def read(path, offset, count=4):
    with open(path, "rb") as file:
        file.seek(offset)
        return file.read(count)


class DriverCase(unittest.TestCase):
    """Does what the volume manager and a server do with a driver."""

    def setUp(self):
        self.driver = new_driver()

    def volume(self, **fields):
        volume = row(**fields)
        return change(volume, **self.driver.create_volume(volume))

    def snapshot(self, volume):
        volume = fresh(volume)
        snapshot = objects.Snapshot(
            CONTEXT,
            volume_id=volume.id,
            status="available",
            volume_size=volume.size,
            volume_type_id=TYPE,
            **OWNER,
        )
        snapshot.create()
        self.driver.create_snapshot(fresh(snapshot))
        return fresh(snapshot)

    def clone(self, source, size=1):
        copy = row(size=size)
        return change(copy, **self.driver.create_cloned_volume(copy, fresh(source)))

    def from_snapshot(self, snapshot, size=1):
        copy = row(size=size)
        update = self.driver.create_volume_from_snapshot(copy, fresh(snapshot))
        return change(copy, **update)

    def extend(self, volume, size):
        self.driver.extend_volume(fresh(volume), size)
        return change(volume, size=size)

    def backup_source(self, volume, was="available"):
        """Return the file that the backup service would read."""
        volume = change(volume, status="backing-up", previous_status=was)
        self.backup = backup_row(volume)
        device, _ = self.driver.get_backup_device(CONTEXT, self.backup)
        path = self.attach(device)[1]
        change(volume, status=was)
        return path

    def attach(self, volume):
        data = self.driver.initialize_connection(fresh(volume), {})["data"]
        folder = os.path.dirname(self.driver.local_path(volume))
        return data["format"], os.path.join(folder, data["name"])

    def io(self, volume, command):
        file_format, path = self.attach(volume)
        return run("qemu-io", "-f", file_format, "-c", command, path)

    def write(self, volume, byte, offset=512 * MIB):
        self.io(volume, f"write -P {byte} {offset} 64k")

    def expect(self, volume, byte, offset=512 * MIB):
        """Check the data, and that the last sector is where the size says."""
        self.io(volume, f"read -P {byte} {offset} 64k")
        self.io(volume, f"read {fresh(volume).size * GIB - 512} 512")

    def store_image(self, volume, *options):
        """Write a qcow2 image to the start of a raw volume, as a guest does that keeps images."""
        image = f"{TOP}/image"
        run("qemu-img", "create", "-f", "qcow2", *options, image, "1G")
        with open(self.driver.local_path(volume), "r+b") as file:
            file.write(read(image, 0, MIB))

    def set_records(self, volume, **records):
        fresh(volume).admin_metadata_update(records, True)

    def files(self, volume):
        folder = os.path.dirname(self.driver.local_path(volume))
        return sorted(n for n in os.listdir(folder) if n.startswith(volume.name))

    def refused(self, reason):
        return self.assertRaisesRegex(exception.InvalidVolume, reason)
