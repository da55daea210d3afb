# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes deletions on Ceph free their space, also with clones, in a full pool and after a kill.

A deleted source of clones gets the name volume-ID.deleted. Cinder removes the snapshot of a clone only if
it has to move the clone to the trash, and cannot do so while a clone is there. The source then keeps
its data for ever. A reimage gives the old image that name too, so the volume cannot be deleted later.
"""

from __future__ import annotations

import re
from typing import Any

from ._ceph import delete_in_full_pools, repeat_while_busy
from ._correction import Correction
from ._patch import Patch, Proceed, load, need
from ._states import LOG

# What follows the name of a deleted volume that clones still need.
DELETED = r"(\.[0-9a-f]+)?\.deleted"


def open_image(driver: Any, client: Any, name: str, *, read_only: bool = True) -> Any:
    return load("cinder.volume.drivers.rbd").RBDVolumeProxy(
        driver, name, read_only=read_only, client=client.cluster, ioctx=client.ioctx
    )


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


def _delete_volume(proceed: Proceed, self: Any, volume: Any, client: Any) -> None:
    parent = snapshot = spare_name = None
    try:
        with open_image(self, client, volume.name) as image:
            # A volume with clones of its own only gets another name, and still needs its parent.
            if self._find_clone_snap(image):
                spare_name = f"{volume.name}.{image.id()}.deleted"
            else:
                _, parent, snapshot = self._get_clone_info(image, volume.name)
    except self.rbd.ImageNotFound:
        template = load("oslo_config.cfg").CONF.volume_name_template
        source = volume.source_volid and template % volume.source_volid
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
        proceed()
    except self.rbd.ImageExists:
        if not spare_name:
            raise
        # The older image keeps its name, by which Cinder finds its parent. A reimaged one has no parent.
        self.RBDProxy().rename(client.ioctx, volume.name, spare_name)
    # The parent gets the second name if it is deleted meanwhile.
    for name in (parent, f"{parent}.deleted") if parent else ():
        try:
            self._delete_clone_parent_refs(client, name, snapshot)
        except self.rbd.Error as error:
            # Cinder or the deletion of another clone can have been quicker. The volume is gone anyway.
            LOG.info("the snapshot %s of %s is not removed: %s", snapshot, name, error)
        else:
            return


def free_if_unused(driver: Any, client: Any, name: str) -> None:
    """Move a deleted source to the trash if it has no clone, not even there, and no other snapshot."""
    with open_image(driver, client, name) as image:
        if list(image.list_children2()):
            return
        snapshots = [snapshot["name"] for snapshot in image.list_snaps()]
    if not all(snapshot.endswith(".clone_snap") for snapshot in snapshots):
        return
    with open_image(driver, client, name, read_only=False) as image:
        for snapshot in snapshots:
            if image.is_protected_snap(snapshot):
                image.unprotect_snap(snapshot)
            image.remove_snap(snapshot)
    delay = driver.configuration.deferred_deletion_delay
    driver.RBDProxy().trash_move(client.ioctx, name, delay)


def _trash_purge(proceed: Proceed, self: Any) -> None:
    """Each purge frees one generation of sources. An error would end Cinder's periodic task."""
    proceed()
    template = re.escape(load("oslo_config.cfg").CONF.volume_name_template)
    deleted = re.compile(template.replace("%s", "[0-9a-f-]{36}") + DELETED)
    try:
        with load("cinder.volume.drivers.rbd").RADOSClient(self) as client:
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
    patch.wrap(patch.driver, _delete_volume)
    patch.wrap(patch.driver, _trash_purge)
    deletions = "delete_volume", "delete_snapshot", "_trash_purge"
    delete_in_full_pools(patch, patch.driver, *deletions)


CORRECTION = Correction(apply, driver="RBDDriver")
