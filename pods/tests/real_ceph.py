# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A real Ceph, with Cinder's drivers for volumes and backups. The first test that needs it starts it."""

import contextlib
import fcntl
import os
import subprocess
import time
import unittest
from pathlib import Path
from unittest import mock

import rados
import rbd
from cinder.backup.drivers import ceph
from cinder.volume.drivers import rbd as rbd_driver
from os_brick.initiator import linuxrbd

from corrections import _loader, ceph_backups, restore
from corrections._correction import BACKUP
from corrections._patch import Patch
from tests.pod_files import SRC
from tests.real_cinder import (
    CONF,
    CONTEXT,
    MIB,
    backup_row,
    change,
    configuration,
    fresh,
    row,
)

# The script run mounts the image with Ceph's servers here, and ends them with pytest.
SERVERS = Path("/srv")
SCRIPT = SRC.parents[1] / "hack/tilt/servers/ceph.sh"
KEY = "AQAAAAAAAAAAABAAAAECAwQFBgcICQoLDA0ODw=="
CEPH_CONF, LOG = Path("/tmp/ceph.conf"), Path("/tmp/ceph.log")


def start():
    with LOG.open("a") as log:
        fcntl.flock(log, fcntl.LOCK_EX)
        if not CEPH_CONF.exists():
            CEPH_CONF.write_text(f"[global]\nmon_host = 127.0.0.1\nkey = {KEY}\n")
            subprocess.Popen(
                ["chroot", SERVERS, "bash", "-c", SCRIPT.read_text()],
                env=os.environ | {"ADDRESS": "127.0.0.1", "CINDER_KEY": KEY},
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        fcntl.flock(log, fcntl.LOCK_UN)
    deadline = time.monotonic() + 300
    while not (SERVERS / "data/installed").exists():
        assert time.monotonic() < deadline, LOG.read_text()
        time.sleep(0.2)


class CephCase(unittest.TestCase):
    """Does what the volume manager and a server do with the driver for Ceph."""

    def setUp(self):
        start()
        self.cluster = self.enterContext(
            rados.Rados(rados_id="cinder", conffile=str(CEPH_CONF))
        )
        self.pool = self.enterContext(self.cluster.open_ioctx("volumes"))
        options = configuration.Configuration(rbd_driver.RBD_OPTS, config_group="ceph")
        self.configure(
            rbd_pool="volumes", rbd_user="cinder", rbd_ceph_conf=str(CEPH_CONF)
        )
        self.driver = rbd_driver.RBDDriver(configuration=options)
        self.driver.do_setup(CONTEXT)

    def configure(self, **options):
        for name, value in options.items():
            CONF.set_override(name, value, "ceph")

    def volume(self, **fields):
        volume = row(**fields)
        self.driver.create_volume(volume)
        return volume

    def clone(self, source):
        clone = row(source_volid=source.id)
        self.driver.create_cloned_volume(clone, source)
        return clone

    def copy_of_a_snapshot(self, source=None):
        """Return a snapshot and a volume from it. The source has changed since."""
        if not source:
            self.write(source := self.volume())
        snapshot = mock.Mock(id=row().id, volume_name=source.name, volume_size=1)
        snapshot.name = "snapshot"
        self.driver.create_snapshot(snapshot)
        self.write(source)
        copy = row(snapshot_id=snapshot.id)
        self.driver.create_volume_from_snapshot(copy, snapshot)
        return snapshot, copy

    def image(self, volume):
        return rbd.Image(self.pool, volume.name)

    def write(self, volume, at=0):
        """Write one random MiB. The place is in MiB too."""
        with self.image(volume) as image:
            image.write(os.urandom(MIB), at * MIB)

    def discard(self, volume, at):
        with self.image(volume) as image:
            image.discard(at * MIB, 4 * MIB)

    def data(self, volume):
        """Return a hash of each of the first 32 MiB."""
        with self.image(volume) as image:
            return [hash(image.read(at * MIB, MIB)) for at in range(32)]

    def snapshots(self, volume):
        with self.image(volume) as image:
            return [snapshot["name"] for snapshot in image.list_snaps()]

    @contextlib.contextmanager
    def attach(self, volume):
        """Open a volume as the backup service does."""
        client = linuxrbd.RBDClient("cinder", "volumes", conffile=str(CEPH_CONF))
        image = linuxrbd.RBDVolume(client, volume.name)
        facts = linuxrbd.RBDImageMetadata(image, "volumes", "cinder", str(CEPH_CONF))
        with linuxrbd.RBDVolumeIOWrapper(facts) as file:
            yield file


class CephBackupCase(CephCase):
    """Also does what the backup manager does with the driver for backups on Ceph."""

    def setUp(self):
        super().setUp()
        CONF.set_override("backup_driver", f"{ceph.__name__}.CephBackupDriver")
        CONF.set_override("backup_ceph_conf", str(CEPH_CONF))
        self.correct()

    def correct(self):
        self.patches = [Patch(name, BACKUP) for name in ("ceph-backups", "restore")]
        for module, patch in zip((ceph_backups, restore), self.patches):
            _loader.apply(module.CORRECTION, patch)

    @contextlib.contextmanager
    def without_corrections(self):
        for patch in reversed(self.patches):
            patch.undo()
        yield
        self.correct()

    def backups(self):
        return ceph.CephBackupDriver(CONTEXT)

    def back_up(self, volume, **fields):
        backup = fresh(backup_row(volume, service=CONF.backup_driver, **fields))
        updates = {"status": "error"}
        try:
            with self.attach(volume) as file:
                updates = self.backups().backup(backup, file) | {"status": "available"}
        finally:
            backup = change(backup, **updates)
        return backup

    def restore(self, backup):
        volume = self.volume(size=backup.size)
        with self.attach(volume) as file:
            self.backups().restore(backup, volume.id, file, True)
        return volume

    def during_the_transfer(self, step):
        """Run a step after the reader of a diff has opened its image, and written its first bytes."""

        def piped(_, export, apply):
            with subprocess.Popen(export, stdout=subprocess.PIPE) as reader:
                reader.stdout.peek()
                step()
                done = subprocess.run(apply, input=reader.stdout.read(), check=False)
            return reader.returncode or done.returncode, b""

        return mock.patch.object(ceph.CephBackupDriver, "_piped_execute", piped)
