# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Cleans up after a snapshot on NFS that fails, for example because Nova cannot be reached.

Cinder leaves the new overlay behind, and the temporary snapshot of a clone or a backup stays in
creating. The overlay is kept if a server may use it. Its snapshot then gets the status error.
"""

from __future__ import annotations

import contextlib
import os
from typing import Any

from . import _nfs as nfs
from ._correction import Correction
from ._patch import Patch, Proceed, load, need
from ._refusals import attached


def nova_took_no_request(error: Exception) -> bool:
    """After a timeout or a server's error, Nova may still give the overlay to the server."""
    keystone, nova = load("keystoneauth1.exceptions"), load("novaclient.exceptions")
    return isinstance(
        error,
        (
            ConnectionError,
            keystone.ConnectFailure,
            keystone.SSLError,
            keystone.DiscoveryFailure,
            keystone.CatalogException,
            keystone.AuthPluginException,
            keystone.HTTPClientError,
            nova.BadRequest,
            nova.Unauthorized,
            nova.Forbidden,
            nova.NotFound,
        ),
    )


def is_open(driver: Any, overlay: str) -> bool:
    """QEMU locks a file that it uses, and qemu-img then fails."""
    try:
        driver._execute("qemu-img", "info", "-f", nfs.QCOW2, overlay)
    except load("oslo_concurrency.processutils").ProcessExecutionError:
        return True
    return False


def _create_snapshot(proceed: Proceed, self: Any, snapshot: Any) -> Any:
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


def _create_cloned_volume(
    proceed: Proceed, self: Any, volume: Any, src_vref: Any
) -> Any:
    try:
        return proceed()
    except Exception:
        snapshots = load("cinder.objects").SnapshotList.get_all_for_volume(
            src_vref.obj_context.elevated(), src_vref.id
        )
        for snapshot in snapshots:
            if snapshot.display_name != f"tmp-snap-{volume.id}":
                continue
            if may_exist(self._get_new_snap_path(snapshot)):
                snapshot.status = "error"
                snapshot.save()
            else:
                snapshot.destroy()
        raise


def apply(patch: Patch) -> None:
    need(patch.model, "_get_new_snap_path", "snapshot")
    patch.wrap_driver(_create_snapshot, _create_cloned_volume)


CORRECTION = Correction(apply, driver=nfs.NFS)
