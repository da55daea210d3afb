# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Removes the snapshot that a clone on Ceph was made from, when the clone is deleted.

Cinder does so only if it has to move the clone to the trash. Otherwise the snapshot stays, and the
deleted source keeps its data for ever under the name volume-ID.deleted.
"""

from __future__ import annotations

import contextlib
from typing import Any

from ._correction import Correction
from ._patch import Patch, Proceed, load, need
from ._states import LOG


def _delete_volume(proceed: Proceed, self: Any, volume: Any, client: Any) -> None:
    parent = snapshot = None
    open_image = load("cinder.volume.drivers.rbd").RBDVolumeProxy
    connection = {"client": client.cluster, "ioctx": client.ioctx}
    with (
        contextlib.suppress(self.rbd.ImageNotFound),
        open_image(self, volume.name, read_only=True, **connection) as image,
    ):
        # A volume with clones of its own only gets another name, and still needs its parent.
        if not self._find_clone_snap(image):
            _, parent, snapshot = self._get_clone_info(image, volume.name)
    proceed()
    # The parent gets the second name if it is deleted meanwhile.
    for name in (parent, f"{parent}.deleted") if parent else ():
        try:
            self._delete_clone_parent_refs(client, name, snapshot)
        except self.rbd.Error as error:
            # Cinder or the deletion of another clone can have been quicker. The volume is gone anyway.
            LOG.info("the snapshot %s of %s is not removed: %s", snapshot, name, error)
        else:
            return


def apply(patch: Patch) -> None:
    need(patch.driver, "_find_clone_snap", "rbd_image")
    need(patch.driver, "_get_clone_info", "volume", "volume_name")
    need(patch.driver, "_delete_clone_parent_refs", "parent_name", "parent_snap")
    patch.wrap(patch.driver, _delete_volume)


CORRECTION = Correction(apply, driver="RBDDriver")
