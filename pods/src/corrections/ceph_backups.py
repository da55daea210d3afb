# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps each backup on Ceph equal to its source, and lets its owner delete it.

An incremental backup is a diff, which Ceph applies to the image of the parent backup, whatever that
image holds. After a failed or deleted backup, it holds more than the parent. So the backup becomes a
full one, unless the volume and the image both have the exact state of the parent.

The diff is read from an RBD snapshot. If that snapshot or one from which the volume was cloned is
removed meanwhile, Ceph reports no error, and returns other data.

Cinder stores all backups of a volume's snapshots under one name, so the second one fails. It also takes
that name for the image of any backup that has none. The deletion of a failed backup then destroys a good one.

Cinder looks for a part of each backup in the configured pool, although the backup names its own.
It can delete no backup in a full pool, and no failed one whose container is a pool without rights.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator
from contextvars import ContextVar
from types import SimpleNamespace
from typing import Any

from ._backups import make_full, running_backups
from ._ceph import (
    connect,
    delete_in_full_pools,
    open_image,
    repeat_while_busy,
    threaded,
)
from ._correction import BACKUP, Correction
from ._database import sql
from ._patch import Patch, Proceed, load, need, need_attribute, setting
from ._refusals import missing_guard, refusal
from ._states import LOG
from ._targets import label_of

# The backups that can have their data under the shared name.
OWNERS = """SELECT id FROM backups WHERE volume_id = :volume AND id <> :id AND deleted = 0
AND snapshot_id IS NOT NULL AND service_metadata IS NULL AND status IN ('available', 'restoring')"""
# A parent comes from the same project and the same target, so each pair of them has a chain of its own.
CHAINS = (
    "SELECT id, project_id, host FROM backups WHERE volume_id = :volume AND deleted = 0"
)

# This key in the metadata of an image has the ID of the last backup that has begun to write to it.
# An image without the key may have the damage of an earlier chain.
LAST_WRITER = "cinder-operator.last-backup"

# The backup that runs, the image of its volume, and the parent that this image had at the start.
CURRENT: ContextVar[Any] = ContextVar("current", default=None)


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
    with open_base(self, backup.container, name, read_only=False) as image:
        image.create_snap(self._get_new_snap_name(backup.id))


@contextlib.contextmanager
def open_base(
    driver: Any, pool: str | None, name: str, *, read_only: bool = True
) -> Iterator[Any]:
    with (
        connect(driver, pool) as client,
        open_image(driver, client, name, read_only=read_only) as image,
    ):
        yield image


def equals_parent(driver: Any, backup: Any, snapshot: str) -> bool:
    """Tell whether the image that would get the diff has the data of the parent, and nothing else."""
    name = driver._get_backup_base_name(backup.volume_id, backup=backup)
    changes: set[bool] = set()
    try:
        with open_base(driver, backup.container, name) as image:
            if dict(image.metadata_list()).get(LAST_WRITER) != backup.parent_id:
                return False
            # A service without this correction writes without changing the key.
            image.diff_iterate(
                0, image.size(), snapshot, lambda *_: changes.add(True), True, True
            )
    except driver.rbd.ImageNotFound:
        return False
    return not changes


def can_be_incremental(driver: Any, backup: Any, image: Any) -> bool:
    """Another backup can write to the base, or remove the parent's snapshot. So look for that one first."""
    # Only the backup of a volume on Ceph leaves an RBD snapshot, and a migration loses it.
    if not image or running_backups(backup.volume_id) != [backup.id]:
        return False
    snapshot = driver._get_backup_snap_name(image, None, backup.parent_id)
    return bool(snapshot) and equals_parent(driver, backup, snapshot)


def parent_of(driver: Any, image: Any) -> str | None:
    """Return the ID of the image from which a volume was cloned. Cinder flattens it before it removes that."""
    try:
        return str(image.parent_id()) if image else None
    except driver.rbd.ImageNotFound:
        return None


def full_if_needed(proceed: Proceed, self: Any, backup: Any, volume_file: Any) -> Any:
    image = threaded(volume_file.rbd_image) if self._file_is_rbd(volume_file) else None
    incremental = backup.parent_id and not backup.snapshot_id
    if incremental and not can_be_incremental(self, backup, image):
        make_full(self.context, backup)
    parent = parent_of(self, image)
    try:
        with setting(CURRENT, (backup, image, parent)):
            return proceed()
    except load("cinder.exception").BackupRBDOperationFailed:
        if parent_of(self, image) == parent:
            raise
    LOG.warning(
        "the backup %s begins again, because its volume was flattened", backup.id
    )
    return full_if_needed(proceed, self, backup, volume_file)


def _rbd_diff_transfer(
    proceed: Proceed, self: Any, *, dest_name: str, dest_pool: str, src_snap: str
) -> None:
    """A restore calls this method too."""
    if not (current := CURRENT.get()):
        proceed()
        return
    backup, source, parent = current
    with open_base(self, dest_pool, dest_name, read_only=False) as image:
        image.metadata_set(LAST_WRITER, backup.id)
    proceed()
    failed = load("cinder.exception").BackupRBDOperationFailed
    if not self._get_backup_snap_name(source, None, backup.id):
        # Cinder removes this snapshot now, and would report only that error.
        source.create_snap(src_snap)
        raise failed("the volume was deleted or replaced during the backup")
    if parent_of(self, source) != parent:
        raise failed("the volume was flattened during the backup")


def _remove_last_snapshots(proceed: Proceed, self: Any, source_rbd_image: Any) -> None:
    """A backup that begins after the check has no snapshot in the earlier list, and is a full one."""
    backup, image = CURRENT.get()[0], source_rbd_image
    try:
        snapshots = self.get_backup_snaps(image)
        if running_backups(backup.volume_id) != [backup.id]:
            return
        rows = sql(CHAINS, volume=backup.volume_id)
    except Exception:  # noqa: BLE001 - this backup is good, and the next one tries again
        LOG.exception("the volume %s keeps its old snapshots", backup.volume_id)
        return

    def chain(of: Any) -> tuple[str, str]:
        return of.project_id, label_of(of.host)

    foreign = {row.id for row in rows if chain(row) != chain(backup)}
    own = [snapshot for snapshot in snapshots if snapshot["backup_id"] not in foreign]
    listed = SimpleNamespace(list_snaps=lambda: own, remove_snap=image.remove_snap)
    proceed(source_rbd_image=listed)


def restore(proceed: Proceed, self: Any, backup: Any) -> None:
    """Each operation has a driver of its own."""
    self._ceph_backup_pool = backup.container or self._ceph_backup_pool
    proceed()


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
    if backup.snapshot_id or backup.parent_id:
        raise refusal(missing_guard(Patch("ceph-backups", BACKUP)))
    return proceed()


def apply(patch: Patch) -> None:
    driver = load("cinder.backup.drivers.ceph").CephBackupDriver
    need(driver, "_get_new_snap_name", "backup_id")
    need(driver, "_get_backup_base_name", "volume_id", "backup")
    need(driver, "_try_delete_base_image", "base_name")
    need(driver, "_file_is_rbd", "volume_file")
    need(driver, "_get_backup_snap_name", "rbd_image", "name", "backup_id")
    need(driver, "get_backup_snaps", "rbd_image")
    need_attribute(driver, "_ceph_backup_pool")
    patch.wrap(driver, _full_backup)
    patch.wrap(driver, full_if_needed, name="backup")
    patch.wrap(driver, note_failure, name="backup")
    patch.wrap(driver, _rbd_diff_transfer)
    patch.wrap(driver, restore)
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
