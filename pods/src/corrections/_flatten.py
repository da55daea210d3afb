# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The part of ceph-clones that flattens images, so that they do not need their parents.

Before Cinder deletes a snapshot, it flattens the volumes that were made from it. Ceph does not tell that
to a client that has a clone of such a volume open. That client goes on reading the deleted snapshot, and
gets wrong data. So its clone is flattened too.
"""

from __future__ import annotations

import contextlib
from contextvars import ContextVar
from typing import Any

from ._ceph import TRY_IF_FULL, connect, open_image
from ._patch import Patch, Proceed, setting
from ._states import LOG

# What the current copy of a volume keeps open.
HELD: ContextVar[contextlib.ExitStack | None] = ContextVar("held", default=None)


def release_parent(
    driver: Any, client: Any, parent: str | None, snapshot: str | None
) -> None:
    """Remove the snapshot of a former clone. The parent gets the second name if it is deleted meanwhile."""
    for name in (parent, f"{parent}.deleted") if parent else ():
        try:
            driver._delete_clone_parent_refs(client, name, snapshot)
        except driver.rbd.Error as error:
            # Cinder or the deletion of another clone can have been quicker.
            LOG.info("the snapshot %s of %s is not removed: %s", snapshot, name, error)
        else:
            return


def detach(driver: Any, client: Any, name: str) -> None:
    """Flatten an image if its parent is in the same pool, and free what only this image has needed."""
    try:
        with open_image(driver, client, name) as image:
            pool = image.parent_info()[0]
            _, parent, snapshot = driver._get_clone_info(image, name)
    except driver.rbd.ImageNotFound:
        # The image is gone, or has no parent.
        return
    if pool == driver.configuration.rbd_pool:
        driver._flatten(pool, name)
        release_parent(driver, client, parent, snapshot)


def is_open(driver: Any, client: Any, name: str) -> bool:
    try:
        with open_image(driver, client, name) as image:
            return any(image.watchers_list())
    except driver.rbd.ImageNotFound:
        return False


def flatten_open_clones(driver: Any, pool: str, name: str) -> None:
    """Flatten each clone of an image that a client has open, and each such clone of a clone."""
    with connect(driver, pool) as client:
        try:
            with open_image(driver, client, name) as image:
                clones = list(image.list_descendants())
        except driver.rbd.ImageNotFound:
            return
        for clone in clones:
            if clone["pool"] == pool and is_open(driver, client, clone["image"]):
                detach(driver, client, clone["image"])


def _flatten(proceed: Proceed, self: Any, pool: str, volume_name: str) -> None:
    """After a kill, Cinder skips a flattened image. And a client can open a clone while this one is copied."""
    flatten_open_clones(self, pool, volume_name)
    # Ceph gives this error if another deletion has flattened the image meanwhile.
    with contextlib.suppress(self.rbd.InvalidArgument):
        proceed()
    flatten_open_clones(self, pool, volume_name)


def while_open(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
    """An upload and a migration open their image only for reads, and Ceph does not list such clients."""
    with contextlib.ExitStack() as held, setting(HELD, held):
        with setting(TRY_IF_FULL, True), contextlib.suppress(self.rbd.ImageNotFound):
            client = held.enter_context(connect(self))
            held.enter_context(open_image(self, client, volume.name, read_only=False))
        return proceed()


def delete_volume(proceed: Proceed, self: Any) -> Any:
    """A migration deletes its source after the copy, and Ceph removes no open image."""
    if held := HELD.get():
        held.close()
    return proceed()


def protect_open_clones(patch: Patch) -> None:
    patch.wrap(patch.driver, _flatten)
    patch.wrap(patch.driver, delete_volume)
    for name in "copy_volume_to_image", "migrate_volume":
        patch.wrap(patch.driver, while_open, like=patch.model, name=name)
