# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes deletions on Ceph free their space, also in a full pool and after a kill, and keep all other data.

A deleted source of clones gets the name volume-ID.deleted. Cinder removes the snapshot of a clone only if
it has to move the clone to the trash, and cannot do so while a clone is there. The source then keeps
its data for ever. A reimage gives the old image that name too, so the volume cannot be deleted later.

With deferred deletion, Cinder moves an image to the trash only if it cannot remove it at once.
"""

from __future__ import annotations

import functools
import re
from typing import Any

from ._ceph import connect, delete_in_full_pools, open_image, repeat_while_busy
from ._correction import Correction
from ._database import sql
from ._flatten import detach, protect_open_clones, release_parent
from ._patch import Patch, Proceed, load, need
from ._refusals import missing_guard, refusal
from ._states import LOG

# What follows the name of a deleted volume that clones still need.
DELETED = r"(\.[0-9a-f]+)?\.deleted"
# The temporary clone for a backup has the ID of its source only in its name.
TEMPORARY = "backup-vol-"
NAME_ID = "SELECT _name_id FROM volumes WHERE id = :id AND _name_id IS NOT NULL"
# A deleted volume can still have clones.
COPIES = "SELECT id FROM volumes WHERE snapshot_id = :id LIMIT 1"


def can_open(driver: Any, client: Any, name: str) -> bool:
    try:
        with open_image(driver, client, name):
            return True
    except driver.rbd.ImageNotFound:
        return False


def finish_removal(driver: Any, client: Any, name: str) -> bool:
    """Remove the rest of an image that cannot be opened. Return whether there was a rest, and it is gone."""
    images = driver.RBDProxy()
    try:
        repeat_while_busy(driver, lambda: images.remove(client.ioctx, name))
    except driver.rbd.ImageNotFound:
        return False
    except (driver.rbd.PermissionError, driver.rbd.ImageHasSnapshots) as error:
        # The user may only read in the pool, or the image has lost its parent. A later try would fail too.
        LOG.warning("the image %s cannot be opened or removed: %s", name, error)
        return False
    LOG.warning("the interrupted removal of %s is finished", name)
    return True


def source_of(volume: Any) -> str | None:
    """Return the image from which a volume was cloned, as far as the database tells."""
    source, name = volume.source_volid, volume.display_name or ""
    if not volume.use_quota and name.startswith(TEMPORARY):
        source = name.removeprefix(TEMPORARY)
    if not source:
        return None
    # A migrated volume has the image of another ID.
    name_ids = [name_id for (name_id,) in sql(NAME_ID, id=source)]
    template: str = load("oslo_config.cfg").CONF.volume_name_template
    return template % str(next(iter(name_ids), source))


def remove_unused_clone_snapshots(image: Any) -> None:
    """A kill can leave the snapshot of a clone that is gone. Its source would then stay for ever."""
    for name in [snapshot["name"] for snapshot in image.list_snaps()]:
        if not name.endswith(".clone_snap"):
            continue
        image.set_snap(name)
        has_clones = any(image.list_children2())
        image.set_snap(None)
        if not has_clones:
            if image.is_protected_snap(name):
                image.unprotect_snap(name)
            image.remove_snap(name)


def stays_in_trash(driver: Any, volume: Any) -> bool:
    """A temporary volume is only a copy."""
    options = driver.configuration
    deferred = options.enable_deferred_deletion and options.deferred_deletion_delay > 0
    return bool(deferred and volume.use_quota)


def move_to_trash(driver: Any, client: Any, name: str) -> None:
    """With the clone format 2, a deleted snapshot can still have clones."""
    with open_image(driver, client, name, read_only=False) as image:
        driver._delete_backup_snaps(image)
    driver._flatten_children(client.ioctx, name)
    delay = driver.configuration.deferred_deletion_delay
    driver._move_volume_to_trash(client.ioctx, name, delay)


def _delete_volume(proceed: Proceed, self: Any, volume: Any, client: Any) -> None:
    parent = snapshot = spare_name = None
    remove = proceed
    if stays_in_trash(self, volume):
        # As a clone, the image would block the deletion of its source's snapshot for the whole delay.
        detach(self, client, volume.name)
    try:
        with open_image(self, client, volume.name, read_only=False) as image:
            try:
                remove_unused_clone_snapshots(image)
            except self.rbd.Error as error:
                # The deletion of a clone can have been quicker.
                LOG.info("%s keeps a snapshot: %s", volume.name, error)
            # A volume with clones of its own only gets another name, and still needs its parent.
            if self._find_clone_snap(image):
                spare_name = f"{volume.name}.{image.id()}.deleted"
            else:
                _, parent, snapshot = self._get_clone_info(image, volume.name)
                if stays_in_trash(self, volume):
                    remove = functools.partial(move_to_trash, self, client, volume.name)
    except self.rbd.ImageNotFound:
        source = source_of(volume)
        if finish_removal(self, client, volume.name):
            parent, snapshot = source, f"{volume.name}.clone_snap"
        elif source and not can_open(self, client, f"{source}.deleted"):
            # A deleted source is removed after its last clone, so the kill can have hit that removal.
            try:
                finish_removal(self, client, f"{source}.deleted")
            except self.rbd.ImageBusy:
                # Another replica can be removing a large source. The volume is gone anyway.
                LOG.warning("the half-deleted image %s.deleted is still in use", source)
    try:
        remove()
    except self.rbd.ImageExists:
        if not spare_name:
            raise
        # The older image keeps its name, by which Cinder finds its parent. A reimaged one has no parent.
        self.RBDProxy().rename(client.ioctx, volume.name, spare_name)
    release_parent(self, client, parent, snapshot)


def free_if_unused(driver: Any, client: Any, name: str) -> None:
    """Move a deleted source to the trash if it has no clone, not even there, and no other snapshot."""
    with open_image(driver, client, name) as image:
        if any(image.list_children2()):
            return
    with open_image(driver, client, name, read_only=False) as image:
        remove_unused_clone_snapshots(image)
        if any(image.list_snaps()):
            return
    delay = driver.configuration.deferred_deletion_delay
    driver.RBDProxy().trash_move(client.ioctx, name, delay)


def _trash_purge(proceed: Proceed, self: Any) -> None:
    """Each purge frees one generation of sources. An error would end Cinder's periodic task."""
    proceed()
    template = re.escape(load("oslo_config.cfg").CONF.volume_name_template)
    deleted = re.compile(template.replace("%s", "[0-9a-f-]{36}") + DELETED)
    try:
        with connect(self) as client:
            for name in filter(deleted.fullmatch, self.RBDProxy().list(client.ioctx)):
                try:
                    free_if_unused(self, client, name)
                except self.rbd.Error as error:
                    # Another replica can have been quicker.
                    LOG.info("the image %s is not moved to the trash: %s", name, error)
    except Exception:  # noqa: BLE001 - the next purge tries again
        LOG.exception("cannot look for deleted sources of clones")


def apply(patch: Patch) -> None:
    need(patch.driver, "_find_clone_snap", "rbd_image")
    need(patch.driver, "_get_clone_info", "volume", "volume_name")
    need(patch.driver, "_delete_clone_parent_refs", "parent_name", "parent_snap")
    need(patch.driver, "_delete_backup_snaps", "rbd_image")
    need(patch.driver, "_move_volume_to_trash", "client_ioctx", "volume_name", "delay")
    need(patch.driver, "_flatten_children", "client_ioctx", "volume_name")
    patch.wrap(patch.driver, _delete_volume)
    protect_open_clones(patch)
    patch.wrap(patch.driver, _trash_purge)
    deletions = "delete_volume", "delete_snapshot", "_trash_purge"
    delete_in_full_pools(patch, patch.driver, *deletions)


def refuse_without(patch: Patch) -> None:
    def delete_snapshot(proceed: Proceed, self: Any, snapshot: Any) -> Any:
        if sql(COPIES, id=snapshot.id):
            raise refusal(missing_guard(patch))
        return proceed()

    def delete_volume(proceed: Proceed, self: Any, volume: Any) -> Any:
        if volume.status == "deleting" and stays_in_trash(self, volume):
            raise refusal(missing_guard(patch))
        return proceed()

    patch.wrap(patch.driver, delete_snapshot, like=patch.model)
    patch.wrap(patch.driver, delete_volume, like=patch.model)


CORRECTION = Correction(apply, refuse_without, driver="RBDDriver")
