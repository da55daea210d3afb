# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Gives each backup of a snapshot its own image on Ceph.

Cinder stores all such backups of a volume under one name, so the second one fails. It also takes that
name for the image of any backup that has none. The deletion of a failed backup then destroys a good one.

Cinder also fails an incremental backup if the volume lacks the RBD snapshot of the parent backup.
This correction makes a full backup instead.

Cinder removes old snapshots also while another backup reads them, which corrupts that backup.

Cinder can delete no backup in a full pool, and no failed one whose container is a pool without rights.
"""

from __future__ import annotations

import contextlib
import json
from contextvars import ContextVar
from types import SimpleNamespace
from typing import Any

from ._ceph import delete_in_full_pools, repeat_while_busy
from ._correction import BACKUP, Correction
from ._database import sql
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import missing_guard, refusal
from ._states import LOG

# The backups that can have their data under the shared name.
OWNERS = """SELECT id FROM backups WHERE volume_id = :volume AND id <> :id AND deleted = 0
AND snapshot_id IS NOT NULL AND service_metadata IS NULL AND status IN ('available', 'restoring')"""
# A detachment resets the status of a volume, so a second backup can begin during the first.
RUNNING = """SELECT id, snapshot_id FROM backups
WHERE volume_id = :volume AND deleted = 0 AND status = 'creating'"""

CURRENT_BACKUP: ContextVar[Any] = ContextVar("current_backup")


def _full_backup(proceed: Proceed, self: Any, backup: Any) -> None:
    if not backup.snapshot_id:
        proceed()
        return
    name = f"volume-{backup.volume_id}.backup.{backup.id}"
    backup.service_metadata = json.dumps({"base": name})
    backup.save()
    of_a_volume = backup.obj_clone()
    of_a_volume.snapshot_id = None
    proceed(backup=of_a_volume)
    # A restore tries the shared name first, also without this correction. That image lacks this snapshot.
    rados = load("cinder.volume.drivers.rbd").RADOSClient(self, backup.container)
    with rados as client, self.rbd.Image(client.ioctx, name) as image:
        image.create_snap(self._get_new_snap_name(backup.id))


def has_snapshot_of(driver: Any, volume_file: Any, backup_id: str) -> bool:
    """Only the backup of a volume on Ceph leaves an RBD snapshot, and a migration loses it."""
    if not driver._file_is_rbd(volume_file):
        return False
    return bool(driver._get_backup_snap_name(volume_file.rbd_image, None, backup_id))


def can_be_incremental(driver: Any, backup: Any, volume_file: Any) -> bool:
    """Another backup can remove the snapshot of the parent until it ends. So look for that one first."""
    running = sql(RUNNING, volume=backup.volume_id)
    if any(other.id != backup.id and not other.snapshot_id for other in running):
        return False
    return has_snapshot_of(driver, volume_file, backup.parent_id)


def full_if_needed(proceed: Proceed, self: Any, backup: Any, volume_file: Any) -> Any:
    incremental = backup.parent_id and not backup.snapshot_id
    if incremental and not can_be_incremental(self, backup, volume_file):
        backup.parent = backup.parent_id = None
        backup.save()
        fields = load("cinder.message.message_field")
        self.message_api.create(
            self.context,
            fields.Action.BACKUP_CREATE,
            resource_uuid=backup.volume_id,
            detail=fields.Detail.INCREMENTAL_BACKUP_FORCES_FULL_BACKUP,
            level="WARNING",
        )
    return proceed()


def _backup_rbd(proceed: Proceed, self: Any, backup: Any) -> Any:
    with setting(CURRENT_BACKUP, backup):
        return proceed()


def _remove_last_snapshots(proceed: Proceed, self: Any, source_rbd_image: Any) -> None:
    """A backup that begins after the check has no snapshot in the earlier list, and is a full one."""
    backup, image = CURRENT_BACKUP.get(), source_rbd_image
    try:
        snapshots = list(image.list_snaps())
        running = [other.id for other in sql(RUNNING, volume=backup.volume_id)]
    except Exception:  # noqa: BLE001 - this backup is good, and the next one tries again
        LOG.exception("the volume %s keeps its old snapshots", backup.volume_id)
        return
    if running == [backup.id]:
        listed = SimpleNamespace(
            list_snaps=lambda: snapshots, remove_snap=image.remove_snap
        )
        proceed(source_rbd_image=listed)


def _try_delete_base_image(proceed: Proceed, self: Any, backup: Any) -> None:
    """With a name, Cinder tries no other."""
    name = self._get_backup_base_name(backup.volume_id, backup=backup)
    owners = sql(OWNERS, volume=backup.volume_id, id=backup.id)
    if owners and name == self._get_backup_base_name(backup.volume_id):
        raise self.rbd.ImageNotFound(name)
    only = name if owners or backup.service_metadata else None
    repeat_while_busy(self, lambda: proceed(base_name=only))


def _delete_backup_snapshot(proceed: Proceed, self: Any) -> Any:
    """The pool lists this image. If nobody can open it, its removal has begun, and Cinder must repeat that."""
    try:
        return proceed()
    except self.rbd.ImageNotFound:
        snapshot, remaining = None, 0
        return snapshot, remaining


def note_failure(proceed: Proceed, self: Any, backup: Any) -> Any:
    """No field of Cinder proves that a backup has failed. A failed deletion also sets fail_reason."""
    try:
        return proceed()
    except Exception:
        if backup.container not in (None, "", self._ceph_backup_pool):
            name = self._get_backup_base_name(backup.volume_id, backup=backup)
            backup.service_metadata = json.dumps({"base": name, "failed": True})
            backup.save()
        raise


def delete_backup(proceed: Proceed, self: Any, backup: Any) -> None:
    """A user can name any pool. Cinder itself gives up only if that pool does not exist."""
    try:
        proceed()
    except (self.rbd.PermissionError, self.rados.PermissionError):
        if not json.loads(backup.service_metadata or "{}").get("failed"):
            raise
        text = "the failed backup %s is deleted without rights in the pool %s"
        LOG.warning(text, backup.id, backup.container)


def backup(proceed: Proceed, self: Any, backup: Any) -> Any:
    if backup.snapshot_id:
        raise refusal(missing_guard(Patch("ceph-backups", BACKUP)))
    return proceed()


def apply(patch: Patch) -> None:
    driver = load("cinder.backup.drivers.ceph").CephBackupDriver
    need(driver, "_get_new_snap_name", "backup_id")
    need(driver, "_get_backup_base_name", "volume_id", "backup")
    need(driver, "_try_delete_base_image", "base_name")
    need(driver, "_file_is_rbd", "volume_file")
    need(driver, "_get_backup_snap_name", "rbd_image", "name", "backup_id")
    patch.wrap(driver, _full_backup)
    patch.wrap(driver, full_if_needed, name="backup")
    patch.wrap(driver, note_failure, name="backup")
    patch.wrap(driver, _backup_rbd)
    patch.wrap(driver, _remove_last_snapshots)
    patch.wrap(driver, _try_delete_base_image)
    patch.wrap(driver, _delete_backup_snapshot)
    patch.wrap(driver, delete_backup)
    delete_in_full_pools(patch, driver, "delete_backup")
    # Only the next incremental backup reads a snapshot of the volume, and Cinder deletes none with its backup.
    load("oslo_config.cfg").CONF.set_default("backup_ceph_max_snapshots", 1)


def refuse_without(patch: Patch) -> None:
    # An image without the driver makes no backups on Ceph.
    with contextlib.suppress(ModuleNotFoundError):
        patch.wrap(load("cinder.backup.drivers.ceph").CephBackupDriver, backup)


CORRECTION = Correction(apply, refuse_without, services=(BACKUP,))
