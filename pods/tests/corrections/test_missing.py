# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A driver works in an image that lacks what a guard needs, and refuses only what is at risk."""

import os
from unittest import mock

from cinder.volume.drivers import nfs

from corrections import _loader, _states
from tests.real_cinder import CONTEXT, DriverCase, change, fresh, new_driver


class Missing(DriverCase):
    def load_driver(self, correction, state, change_of_cinder):
        """Load a new class, while Cinder looks different."""
        with change_of_cinder:
            self.driver = new_driver(type("Vendor", (nfs.NfsDriver,), {}))
        self.assertEqual(_states.STATES[correction], state)

    def without(self, correction, method):
        with self.assertLogs("cinder.corrections", "ERROR") as log:
            renamed = mock.patch.object(nfs.NfsDriver, method, None)
            self.load_driver(correction, "missing", renamed)
        self.assertRegex("\n".join(log.output), f"{correction} is missing.*{method}")
        return lambda: self.refused(f"the correction {correction} does not fit")

    def test_nfs_format(self):
        refused = self.without("nfs-format", "_create_snapshot")
        plain, with_image = self.volume(), self.volume()
        self.store_image(with_image)
        self.snapshot(plain)
        with refused():
            self.snapshot(with_image)

    def test_nfs_qcow2(self):
        refused = self.without("nfs-qcow2", "_create_temp_cloned_volume")
        volume = self.volume()
        self.backup_source(volume)
        self.snapshot(volume)
        with refused():
            self.backup_source(volume)
        self.assertEqual(fresh(volume).status, "available")
        with refused():
            self.attach(change(volume, status="restoring-backup"))

    def test_nfs_copies(self):
        refused = self.without("nfs-copies", "_set_rw_permissions")
        volume = self.volume()
        self.clone(volume)
        with refused():
            self.clone(volume, size=2)

    def test_nfs_copies_compares_a_copy_with_its_own_snapshot(self):
        refused = self.without("nfs-copies", "_set_rw_permissions")
        volume = self.volume()
        small = self.snapshot(volume)
        large = self.snapshot(self.extend(volume, 2))
        self.expect(self.from_snapshot(large, size=2), 0)
        with refused():
            self.from_snapshot(small, size=2)

    def test_nfs_revert(self):
        refused = self.without("nfs-revert", "_do_create_snapshot")
        volume = self.volume()
        snapshot = self.snapshot(volume)
        with refused():
            self.driver.revert_to_snapshot(CONTEXT, fresh(volume), snapshot)

    def test_nfs_writes(self):
        refused = self.without("nfs-writes", "_rebase_img")
        snapshot = self.snapshot(self.volume())
        with refused():
            self.driver.delete_snapshot(snapshot)
        with refused():
            self.clone(self.volume())

    def test_nfs_migration(self):
        refused = self.without("nfs-migration", "update_migrated_volume")
        self.attach(self.volume(migration_status="target:elsewhere"))
        with refused():
            self.attach(self.volume(migration_status=f"target:{self.volume().id}"))

    def test_another_signature_counts_as_missing(self):
        changed = mock.patch.object(
            nfs.NfsDriver, "_revert_to_snapshot", lambda self, volume, snapshot: None
        )
        with self.assertLogs("cinder.corrections", "ERROR"):
            self.load_driver("nfs-revert", "missing", changed)

    def test_no_driver_starts_if_a_guard_cannot_refuse(self):
        for correction, methods in (
            ("nfs-revert", ["_revert_to_snapshot", "revert_to_snapshot"]),
            ("nfs-migration", ["update_migrated_volume", "initialize_connection"]),
        ):
            others = [name for name, _ in _loader.corrections() if name != correction]
            with (
                mock.patch.dict(_states.STATES),
                mock.patch.dict(os.environ, {_loader.DISABLED: ",".join(others)}),
                mock.patch.multiple(nfs.NfsDriver, **dict.fromkeys(methods)),
                self.assertLogs("cinder.corrections", "ERROR"),
                self.assertRaisesRegex(RuntimeError, f"{correction} can neither"),
            ):
                new_driver(type("Vendor", (nfs.NfsDriver,), {}))

    def test_a_disabled_guard_refuses_nothing(self):
        off = mock.patch.dict(os.environ, {_loader.DISABLED: "restore,nfs-qcow2"})
        with self.assertLogs("cinder.corrections", "WARNING"):
            self.load_driver("nfs-qcow2", "disabled", off)
        volume = self.volume()
        self.snapshot(volume)
        self.assertEqual(self.backup_source(volume), self.attach(volume)[1])
