# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Cleans up after a snapshot on NFS that fails, because Nova cannot be reached or the service is killed.

Cinder leaves the new overlay behind, and the temporary snapshot of a clone or a backup stays in
creating. The overlay is kept if a server may use it. Its snapshot then gets the status error.
The deletion of that snapshot merges or removes the overlay, and that of a volume removes all its files.
While such an overlay has the newest data, the volume refuses attachments and other operations.
"""

from __future__ import annotations

import contextlib
import glob
import os
from contextvars import ContextVar
from typing import Any

from . import _nfs as nfs
from ._correction import NFS, Correction
from ._patch import Patch, Proceed, load, need, setting
from ._refusals import Operation, Request, attached, refusal, refuse, volume_of
from ._states import LOG

# The temporary snapshot of the current clone, by its ID.
TEMPORARY: ContextVar[dict[str, Any] | None] = ContextVar("temporary", default=None)
# These operations read or change the active file.
ON_ACTIVE_FILE = (
    Operation.SNAPSHOT,
    Operation.REVERT,
    Operation.CLONE,
    Operation.EXTEND,
    Operation.UPLOAD,
    Operation.REIMAGE,
    Operation.BACKUP,
    Operation.RESTORE,
    Operation.MIGRATE,
)


def nova_took_no_request(error: Exception) -> bool:
    """After a timeout or a server's error, Nova may still give the overlay to the server."""
    keystone, nova = load("keystoneauth1.exceptions"), load("novaclient.exceptions")
    unreachable = ConnectionError, keystone.ConnectFailure, keystone.SSLError
    no_endpoint = keystone.DiscoveryFailure, keystone.CatalogException
    no_login = keystone.AuthPluginException, keystone.HTTPClientError
    refused = nova.BadRequest, nova.Unauthorized, nova.Forbidden, nova.NotFound
    return isinstance(error, (*unreachable, *no_endpoint, *no_login, *refused))


def is_open(driver: Any, overlay: str) -> bool:
    """QEMU locks a file that it uses, and qemu-img then fails."""
    try:
        driver._execute("qemu-img", "info", "-f", nfs.QCOW2, overlay)
    except load("oslo_concurrency.processutils").ProcessExecutionError:
        return True
    return False


def remove_unused_overlay(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    try:
        return proceed()
    except Exception as error:
        volume, overlay = snapshot.volume, self._get_new_snap_path(snapshot)
        unused = not attached(volume) or (
            nova_took_no_request(error) and not is_open(self, overlay)
        )
        if unused and snapshot.id not in nfs.read_info(self, volume):
            with contextlib.suppress(FileNotFoundError):
                os.remove(overlay)
        raise


def may_exist(path: str) -> bool:
    try:
        return nfs.exists(path)
    except OSError:
        return True


def note_temporary_snapshot(proceed: Proceed, self: Any) -> None:
    """Cinder reserves no quota for a temporary snapshot, so its deletion must not release any."""
    temporary = TEMPORARY.get()
    if temporary is not None:
        self.use_quota = False
    proceed()
    if temporary is not None:
        temporary[self.id] = self


def end_temporary_snapshot(proceed: Proceed, self: Any) -> Any:
    temporary: dict[str, Any] = {}
    try:
        with setting(TEMPORARY, temporary):
            return proceed()
    except Exception:
        for snapshot in (s for s in temporary.values() if not s.deleted):
            if may_exist(self._get_new_snap_path(snapshot)):
                snapshot.status = "error"
                snapshot.save()
            else:
                snapshot.destroy()
        raise


def is_written(overlay: str, volume: Any) -> bool:
    """An empty overlay has three clusters of 64 KiB, and 16 bytes for each GiB. A write adds two clusters."""
    return bool(os.path.getsize(overlay) > (256 << 10) + 16 * volume.size)


def has_newest_data(driver: Any, snapshot: Any, overlay: str) -> bool:
    """Tell whether a server may have switched to an overlay that NAME.info does not list."""
    volume = snapshot.volume
    active = nfs.active_path(driver, volume)
    # This comes first, because a missing overlay must raise FileNotFoundError.
    is_newer = os.path.getmtime(overlay) > os.path.getmtime(active)
    if attached(volume):
        # Nova sets this progress after the switch. An export may lack locks.
        used = may_have_writes(driver, snapshot, overlay) or snapshot.progress == "90%"
    else:
        used = is_newer and is_written(overlay, volume)
    if not used:
        return False
    backing = driver._qemu_img_info(overlay, volume.name).backing_file
    return bool(backing == os.path.basename(active))


def unmerged_writes(driver: Any, volume: Any) -> str | None:
    """Return why the active file must not be used, or None."""
    if not volume.provider_location or volume.status == "deleting":
        return None
    snapshots = load("cinder.objects").SnapshotList
    context = volume.obj_context.elevated()
    # A running snapshot has an unlisted overlay too, but only a server writes to that.
    running = ("creating",) if attached(volume) else ()
    for snapshot in snapshots.get_all_for_volume(context, volume.id):
        if snapshot.status in ("available", "backing-up", *running):
            continue
        overlay = driver._get_new_snap_path(snapshot)
        # Most failed snapshots have no overlay, and another request can remove one at any time.
        with contextlib.suppress(FileNotFoundError):
            unlisted = snapshot.id not in nfs.read_info(driver, volume)
            if unlisted and has_newest_data(driver, snapshot, overlay):
                return (
                    f"its newest data is in the failed snapshot {snapshot.id}; "
                    "delete that snapshot, which gives the data to the volume"
                )
    return None


def misses_writes(driver: Any, request: Request) -> str | None:
    return unmerged_writes(driver, request.volume)


def refuse_outdated_file(proceed: Proceed, self: Any, volume: Any) -> Any:
    if volume_of(volume) and (text := unmerged_writes(self, volume)):
        raise refusal(f"volume {volume.id} cannot be attached: {text}")
    return proceed()


def may_have_writes(driver: Any, snapshot: Any, overlay: str) -> bool:
    """The unlisted overlay of a complete snapshot has been merged by an interrupted deletion."""
    if attached(snapshot.volume) and is_open(driver, overlay):
        return True
    return snapshot.progress in ("0%", "90%") and is_written(overlay, snapshot.volume)


def handle_unlisted_overlay(proceed: Proceed, self: Any, snapshot: Any) -> Any:
    """Cinder skips an overlay that NAME.info does not list."""
    volume = volume_of(snapshot)
    if not volume or not volume.provider_location:
        return proceed()
    files, overlay = nfs.read_info(self, volume), self._get_new_snap_path(snapshot)
    if snapshot.id in files and (text := unmerged_writes(self, volume)):
        # A merge can remove the file below that overlay. With this error, the snapshot stays available.
        LOG.warning("volume %s keeps snapshot %s: %s", volume.id, snapshot.id, text)
        raise load("cinder.exception").SnapshotIsBusy(snapshot_name=snapshot.name)
    name = os.path.basename(overlay)
    unlisted = snapshot.id not in files and nfs.exists(overlay)
    if not unlisted or name in nfs.chain(self, volume):
        return proceed()
    if has_newest_data(self, snapshot, overlay):
        if attached(volume) and not is_open(self, overlay):
            raise refusal(f"a server may use {overlay}; detach the volume first")
        for attachment in volume.volume_attachment:
            info = attachment.connection_info or {}
            attachment.connection_info = info | {"name": name, "format": nfs.QCOW2}
            attachment.save()
        files |= {"active": name, snapshot.id: name}
        self._write_info_file(self.local_path(volume) + ".info", files)
    elif may_have_writes(self, snapshot, overlay):
        LOG.warning("%s stays, because it can have data of a server", overlay)
    else:
        self._delete(overlay)
    return proceed()


def remove_all_files(proceed: Proceed, self: Any, volume: Any) -> None:
    """Cinder removes only the active file and NAME.info."""
    proceed()
    if nfs.inherits(self, "delete_volume") and volume.provider_location:
        base = glob.escape(self.local_path(volume))
        for path in glob.glob(base) + glob.glob(base + ".*"):
            self._delete(path)


def apply(patch: Patch) -> None:
    need(patch.model, "_get_new_snap_path", "snapshot")
    need(patch.model, "_get_backing_chain_for_path", "volume", "path")
    need(patch.model, "_qemu_img_info", "path", "volume_name")
    need(patch.model, "_write_info_file", "info_path", "snap_info")
    need(patch.model, "_delete", "path")
    refuse(patch, misses_writes, *ON_ACTIVE_FILE)


CORRECTION = Correction(apply, driver=NFS)
