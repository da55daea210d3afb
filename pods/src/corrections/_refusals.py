# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The operations that a guard can refuse.

A guard adds checks to a class. They run before the method that starts the operation, and also when
the API asks in advance (early_refusals.py). So one rule gives both answers.
"""

from __future__ import annotations

import enum
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from ._patch import Patch, Proceed, load, need

GIB = 1 << 30
LUKS_MAGIC = b"LUKS\xba\xbe"


class Operation(enum.Enum):
    """The value is sent over the message bus, and names the operation in a message."""

    SNAPSHOT = "snapshot"
    DELETE_SNAPSHOT = "deletion of a snapshot"
    REVERT = "revert"
    CLONE = "clone"
    FROM_SNAPSHOT = "copy of a snapshot"
    EXTEND = "extension"
    UPLOAD = "upload"
    REIMAGE = "reimage"
    BACKUP = "backup"
    RESTORE = "restore"
    MIGRATE = "migration"
    RETYPE = "retype"
    DELETE = "deletion"


COPIES = (Operation.CLONE, Operation.FROM_SNAPSHOT)
ON_SNAPSHOTS = (
    Operation.SNAPSHOT,
    Operation.DELETE_SNAPSHOT,
    Operation.REVERT,
    Operation.FROM_SNAPSHOT,
)


@dataclass(frozen=True)
class Request:
    """An operation on a volume."""

    operation: Operation
    # For a copy, this is its source. The new volume of a restore has no ID yet.
    volume: Any
    # The GiB of the copy, or of the backup to restore. 0 means unknown.
    size: int = 0
    # The GiB of the snapshot to copy. Its volume may have grown since.
    snapshot_size: int = 0
    # The backup to restore. Only the backup service gets it.
    backup_id: str = ""


# Gets the driver and a request. Returns why the request is refused, or None.
Check = Callable[[Any, Request], "str | None"]


def on_nfs(volume: Any) -> bool:
    """Tell from the database whether a volume is a file on an export."""
    return ":/" in (volume.provider_location or "")


def attached(volume: Any) -> bool:
    return bool(volume.attach_status == "attached")


def read_volume(context: Any, volume_id: str) -> Any:
    """Read a volume with the metadata that only an administrator sees."""
    return load("cinder.objects").Volume.get_by_id(context.elevated(), volume_id)


def reason(owner: Any, request: Request) -> str | None:
    """Return why a driver or the backup manager refuses a request, or None."""
    for operations, check in getattr(owner, "refusal_checks", ()):
        if request.operation in operations and (text := check(owner, request)):
            return explain(request, text)
    return None


def explain(request: Request, why: str) -> str:
    volume = f"volume {request.volume.id}" if request.volume.id else "a new volume"
    return f"the {request.operation.value} of {volume} is refused: {why}"


def refusal(text: str) -> Exception:
    """Return the error for a reason. The API answers it with status 400."""
    error: Exception = load("cinder.exception").InvalidVolume(reason=text)
    return error


# The method of Cinder's driver that starts each operation, and the parameter that it works on.
ENTRIES = {
    Operation.SNAPSHOT: ("create_snapshot", "snapshot"),
    Operation.DELETE_SNAPSHOT: ("delete_snapshot", "snapshot"),
    Operation.REVERT: ("revert_to_snapshot", "volume"),
    Operation.CLONE: ("create_cloned_volume", "src_vref"),
    Operation.FROM_SNAPSHOT: ("create_volume_from_snapshot", "snapshot"),
    Operation.EXTEND: ("extend_volume", "volume"),
    Operation.UPLOAD: ("copy_volume_to_image", "volume"),
    Operation.REIMAGE: ("copy_image_to_volume", "volume"),
    Operation.BACKUP: ("get_backup_device", "backup"),
    Operation.RESTORE: ("initialize_connection", "volume"),
    Operation.MIGRATE: ("before_volume_copy", "src_vol"),
}
# In these states, Cinder connects to write raw data, whether or not a server has the volume.
OVERWRITING_STATES = ("restoring-backup", "reverting", "downloading")


def volume_of(subject: Any) -> Any:
    """Return a volume, or the volume of a snapshot.

    Within an operation, some drivers call themselves with a dictionary. That gives None.
    """
    if not hasattr(subject, "obj_name"):
        return None
    return subject.volume if subject.obj_name() == "Snapshot" else subject


def request_for(operation: Operation, arguments: dict[str, Any]) -> Request | None:
    """Return the request for the arguments of a method in ENTRIES."""
    subject = arguments.get(ENTRIES[operation][1])
    if operation == Operation.BACKUP and subject:
        volume = read_volume(subject.obj_context, subject.volume_id)
        return Request(
            Operation.FROM_SNAPSHOT if subject.snapshot_id else operation, volume
        )
    volume = volume_of(subject)
    if not volume:
        return None
    if operation in COPIES:
        snapshot_size = getattr(subject, "volume_size", 0)
        return Request(operation, volume, arguments["volume"]["size"], snapshot_size)
    return Request(operation, volume)


def with_request(
    step: Callable[[Proceed, Any, Request], Any], model: Any, method: str
) -> Callable[..., Any]:
    """Return a wrapper for a method in ENTRIES, which calls step with the driver and the request."""
    operation = next(key for key, entry in ENTRIES.items() if entry[0] == method)
    need(model, *ENTRIES[operation])

    def entry(proceed: Proceed, self: Any, **arguments: Any) -> Any:
        request = request_for(operation, arguments)
        return step(proceed, self, request) if request else proceed()

    return entry


def enforce(proceed: Proceed, driver: Any, request: Request) -> Any:
    """Run the checks before an operation. Most connections are not for a restore."""
    overwrites = request.volume.status in OVERWRITING_STATES
    checked = overwrites or request.operation != Operation.RESTORE
    if checked and (text := reason(driver, request)):
        raise refusal(text)
    return proceed()


def add_check(
    patch: Patch, owner: Any, check: Check, *operations: Operation, first: bool = False
) -> None:
    """Add a check to a class, without running it anywhere."""
    checks = getattr(owner, "refusal_checks", ())
    new = (operations, check)
    patch.set(owner, "refusal_checks", (new, *checks) if first else (*checks, new))


def refuse(patch: Patch, check: Check, *operations: Operation) -> None:
    """Make an NFS driver refuse these operations whenever check gives a reason."""
    add_check(patch, patch.driver, check, *operations)
    for operation in operations:
        need(patch.model, *ENTRIES[operation])
    methods = {ENTRIES[operation][0] for operation in operations}
    patch.set(
        patch.driver, "enforced", methods.union(getattr(patch.driver, "enforced", ()))
    )


def is_enforced(driver: Any, method: str) -> bool:
    """Tell whether a correction has asked for the step enforce around a method."""
    return method in getattr(driver, "enforced", ())


def missing_guard(patch: Patch) -> str:
    return (
        f"the correction {patch.name} does not fit this Cinder, so the data could be "
        "damaged; ask the administrator"
    )


def refusing(
    at_risk: Callable[[Any, Request], bool], *operations: Operation
) -> Callable[[Patch], None]:
    """Return the stand-in for a missing guard of a driver."""

    def stand_in(patch: Patch) -> None:
        def check(driver: Any, request: Request) -> str | None:
            return missing_guard(patch) if at_risk(driver, request) else None

        refuse(patch, check, *operations)

    return stand_in
