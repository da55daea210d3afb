# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets the API answer with status 400 and the reason if a guard would refuse a request.

The API asks the service over the message bus before it changes anything. Without an answer the
request goes on: the guard then refuses it in the service, and the object gets a status of error.
"""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

from ._correction import API, BACKUP, VOLUME, Correction
from ._patch import Patch, Proceed, extension, load, need
from ._refusals import (
    Operation,
    Request,
    attached,
    on_nfs,
    read_volume,
    reason,
    refusal,
)
from ._states import LOG
from ._targets import Targets, label_of

# Seconds. A service that restarts must not hold the workers of the API for long.
TIMEOUT = 10


def why_refused(
    self: Any, context: Any, operation: str, volume_id: str | None, **facts: Any
) -> str | None:
    """Answer the API. This is a method of the volume manager and of the backup manager."""
    if volume_id:
        volume = read_volume(context, volume_id)
    else:
        volume = SimpleNamespace(id=None, provider_location=None, **facts.pop("new"))
    request = Request(Operation(operation), volume, **facts)
    return reason(getattr(self, "driver", self), request)


def ask(
    topic: str,
    version: str,
    context: Any,
    operation: Operation,
    server: str | None = None,
    **facts: Any,
) -> None:
    """Raise the refusal of a service. The facts are the arguments of why_refused."""
    target = load("oslo_messaging").Target(topic=topic, server=server, version=version)
    try:
        client = load("cinder.rpc").get_client(target).prepare(timeout=TIMEOUT, retry=0)
        text = client.call(context, "why_refused", operation=operation.value, **facts)
    except Exception as error:  # noqa: BLE001 - the service may be down, or lack the method
        LOG.warning("%s does not say what it refuses: %s", topic, type(error).__name__)
        return
    if text:
        raise refusal(text)


def ask_driver(context: Any, operation: Operation, volume: Any, **sizes: Any) -> None:
    """Other storage than NFS is asked only before its data is overwritten."""
    overwrites = operation in (Operation.REIMAGE, Operation.RESTORE)
    if volume.host and (on_nfs(volume) or overwrites):
        topic = "cinder-volume." + volume.service_topic_queue.partition("#")[0]
        ask(topic, "3.0", context, operation, volume_id=volume.id, **sizes)


def ask_backup_service(context: Any, backup: Any, **target: Any) -> None:
    facts = {"backup_id": backup.id, "size": backup.size or 0} | target
    targets = Targets()
    label = label_of(backup.host)
    if not targets.matter_for(label):
        ask(BACKUP, "2.0", context, Operation.RESTORE, **facts)
    elif host := targets.host(label):
        ask(BACKUP, "2.0", context, Operation.RESTORE, host, **facts)


def ask_for_new_volume(
    context: Any, backup: Any, volume_type: Any, gib: int, zone: str | None = None
) -> None:
    types = load("cinder.volume.volume_types")
    type_id = (volume_type or types.get_default_volume_type(context))["id"]
    new = {
        "size": gib,
        "availability_zone": zone,
        "volume_type_id": type_id,
        "encryption_key_id": types.is_encrypted(context, type_id),
    }
    ask_backup_service(context, backup, volume_id=None, new=new)


def before(patch: Patch, api: Any, method: str, operation: Operation) -> None:
    """Ask before a method whose first arguments are the context and the volume."""

    def wrapper(proceed: Proceed, self: Any, context: Any, volume: Any) -> Any:
        # Nova moves an attached volume, and QEMU knows its format.
        if not (operation == Operation.MIGRATE and attached(volume)):
            ask_driver(context, operation, volume)
        return proceed()

    patch.wrap(api, wrapper, name=method)


def delete_snapshot(proceed: Proceed, self: Any, context: Any, snapshot: Any) -> Any:
    if snapshot.status == "available":
        ask_driver(context, Operation.DELETE_SNAPSHOT, snapshot.volume)
    return proceed()


def reimage(proceed: Proceed, self: Any, context: Any, volume: Any, **more: Any) -> Any:
    """An image that stands for a snapshot is copied into the volume, which is safe on Ceph."""
    if on_nfs(volume) or not more.get("image_snap"):
        ask_driver(context, Operation.REIMAGE, volume)
    return proceed()


def retype(
    proceed: Proceed, *, context: Any, volume: Any, new_type: Any, migration_policy: Any
) -> Any:
    """Cinder's NFS driver can change a type only by a migration, unless the types are equal."""
    if migration_policy == "on-demand" and on_nfs(volume) and not attached(volume):
        types = load("cinder.volume.volume_types")
        new_id = types.get_by_name_or_id(context.elevated(), new_type)["id"]
        _, equal = types.volume_types_diff(
            context.elevated(), volume.volume_type_id, new_id
        )
        if not equal:
            ask_driver(context, Operation.MIGRATE, volume)
    return proceed()


def create_volume(
    proceed: Proceed,
    *,
    context: Any,
    size: Any,
    snapshot: Any,
    source_volume: Any,
    backup: Any,
    volume_type: Any,
    availability_zone: Any,
) -> Any:
    # Cinder reports an invalid size itself.
    gib = int(size) if str(size).isdecimal() else 0
    if snapshot:
        sizes = {"size": gib, "snapshot_size": snapshot.volume_size}
        ask_driver(context, Operation.FROM_SNAPSHOT, snapshot.volume, **sizes)
    elif source_volume:
        ask_driver(context, Operation.CLONE, source_volume, size=gib)
    elif backup:
        ask_for_new_volume(context, backup, volume_type, gib, availability_zone)
    return proceed()


def correct_volume_api(patch: Patch) -> None:
    api = extension("volume_api_class")
    for method, operation in (
        ("create_snapshot", Operation.SNAPSHOT),
        ("create_snapshot_force", Operation.SNAPSHOT),
        ("revert_to_snapshot", Operation.REVERT),
        ("extend", Operation.EXTEND),
        ("extend_attached_volume", Operation.EXTEND),
        ("copy_volume_to_image", Operation.UPLOAD),
        ("migrate_volume", Operation.MIGRATE),
    ):
        before(patch, api, method, operation)
    types = load("cinder.volume.volume_types")
    need(types, "get_by_name_or_id")
    need(types, "volume_types_diff")
    need(types, "get_default_volume_type")
    need(types, "is_encrypted")
    patch.wrap(api, delete_snapshot)
    patch.wrap(api, reimage)
    patch.wrap(api, retype)
    patch.wrap(api, create_volume, name="create")


def create_backup(
    proceed: Proceed,
    self: Any,
    *,
    context: Any,
    volume_id: str,
    snapshot_id: Any,
    availability_zone: Any,
) -> Any:
    operation = Operation.FROM_SNAPSHOT if snapshot_id else Operation.BACKUP
    volume = self.volume_api.get(context, volume_id)
    ask_driver(context, operation, volume)
    # A target reaches the storage of its own zone.
    if availability_zone and availability_zone != volume.availability_zone:
        targets = Targets()
        label = targets.for_zone(availability_zone)
        if label and (host := targets.host(label)):
            ask(BACKUP, "2.0", context, Operation.BACKUP, host, volume_id=volume.id)
    return proceed()


def restore(
    proceed: Proceed, self: Any, *, context: Any, backup_id: str, volume_id: Any
) -> Any:
    backup = self.get(context, backup_id)
    if volume_id:
        volume = self.volume_api.get(context, volume_id)
        ask_driver(context, Operation.RESTORE, volume, size=backup.size or 0)
        ask_backup_service(context, backup, volume_id=volume.id)
    else:
        ask_for_new_volume(context, backup, None, 0)
    return proceed()


def apply(patch: Patch) -> None:
    if patch.service == API:
        need(load("cinder.rpc"), "get_client", "target")
        correct_volume_api(patch)
        backups = extension("backup_api_class")
        need(backups, "get", "backup_id")
        patch.wrap(backups, create_backup, name="create")
        patch.wrap(backups, restore)
    else:
        option = "volume_manager" if patch.service == VOLUME else "backup_manager"
        patch.set(extension(option), "why_refused", why_refused)


CORRECTION = Correction(apply, services=(API, VOLUME, BACKUP))
