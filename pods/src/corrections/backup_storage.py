# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps a backup service to the storage of its own target, and lets it use the key of each Ceph backend.

os-brick finds a key by the names of the cluster and of the user, which two Ceph clusters often share.
A target with a zone has the keys and exports of only some backends. Cinder would try the others, and
fail late and without a reason. It would also build an incremental backup on one in another target.
"""

from __future__ import annotations

import contextlib
import json
import os
from contextvars import ContextVar
from pathlib import Path
from typing import Any

from ._backups import make_full
from ._correction import BACKUP, VOLUME, Correction
from ._database import admin
from ._patch import Patch, Proceed, extension, load, setting
from ._refusals import Operation, Request, add_check, explain, refusal, volume_of
from ._replicas import first_replica
from ._targets import label_of

# A JSON list with the first host of each backend that this pod reaches. Without it, the pod reaches all.
BACKENDS = "CINDER_BACKUP_BACKENDS"
# It has a folder for each backend whose keyring cannot be at the usual path.
KEYRINGS = Path("/etc/ceph/backends")

ATTACHED: ContextVar[Any] = ContextVar("attached", default=None)


def volume_services() -> Any:
    return load("cinder.objects").ServiceList.get_all_by_topic(admin(), VOLUME)


def hosts_of(volume: Any) -> set[str]:
    """A volume from a former Cinder can name its backend only by the cluster."""
    hosts = {volume.host or ""}
    if cluster := (volume.cluster_name or "").partition("#")[0]:
        hosts.update(s.host for s in volume_services() if s.cluster_name == cluster)
    return set(map(first_replica, hosts))


def out_of_reach(manager: Any, request: Request) -> str | None:
    """A new volume has no backend yet, but the user may have named its zone."""
    volume = request.volume
    zone = getattr(volume, "availability_zone", None)
    if BACKENDS not in os.environ or not (volume.id or zone):
        return None
    reached, services = json.loads(os.environ[BACKENDS]), volume_services()
    if volume.id:
        hosts = hosts_of(volume)
    else:
        hosts = {s.host for s in services if s.availability_zone == zone}
    # Cinder itself reports an unknown zone.
    if not hosts or hosts.intersection(reached):
        return None
    zones = sorted({s.availability_zone for s in services if s.host in reached})
    advice = "name the zone of the volume, or none"
    if request.operation == Operation.RESTORE:
        advice = f"use a volume in the zone {' or '.join(zones) or manager.az}"
    return f"the backup target of the zone {manager.az} does not reach its storage; {advice}"


def _start_backup(
    proceed: Proceed, self: Any, context: Any, backup: Any, volume: Any
) -> None:
    """After an error here, Cinder releases the source, and shows the reason in the backup."""
    request = Request(Operation.BACKUP, volume)
    if why := out_of_reach(self, request):
        raise refusal(explain(request, why))
    if backup.parent_id:
        parent = load("cinder.objects").Backup.get_by_id(admin("yes"), backup.parent_id)
        if label_of(parent.host) != label_of(self.host):
            make_full(context, backup)
    proceed()


def _attach_device(proceed: Proceed, *, backup_device: Any) -> Any:
    with setting(ATTACHED, backup_device):
        return proceed()


def _check_or_get_keyring_contents(
    proceed: Proceed, keyring: str | None, cluster_name: str, user: str
) -> Any:
    """os-brick writes the result to a private file, which the commands of the Ceph backup driver read too.

    The debug log would show a key in the properties of the connection.
    """
    if keyring is None and KEYRINGS.is_dir() and (volume := volume_of(ATTACHED.get())):
        for host in sorted(hosts_of(volume)):
            path = KEYRINGS / host / f"{cluster_name}.client.{user}.keyring"
            with contextlib.suppress(FileNotFoundError):
                return path.read_text()
    return proceed()


def apply(patch: Patch) -> None:
    manager = extension("backup_manager")
    operations = Operation.BACKUP, Operation.RESTORE
    add_check(patch, manager, out_of_reach, *operations, first=True)
    patch.wrap(manager, _start_backup)
    patch.wrap(manager, _attach_device)
    connector = load("os_brick.initiator.connectors.rbd").RBDConnector
    patch.wrap(connector, _check_or_get_keyring_contents)


CORRECTION = Correction(apply, services=(BACKUP,))
