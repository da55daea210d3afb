# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The operations that a guard can refuse.

A guard adds checks to a class. They run before the method that starts the operation, and also when
the API asks in advance (early_refusals.py). So one rule gives both answers.
"""

from __future__ import annotations

import contextlib
import enum
import functools
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from ._patch import Missing, Patch, load, need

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


@dataclass(frozen=True)
class Request:
    """An operation on a volume."""

    operation: Operation
    # For a copy, this is its source.
    volume: Any
    # The GiB of the copy, or of the backup to restore. 0 means unknown.
    size: int = 0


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
            return f"the {request.operation.value} of volume {request.volume.id} is refused: {text}"
    return None


def refusal(text: str) -> Exception:
    """Return the error for a reason. The API answers it with status 400."""
    error: Exception = load("cinder.exception").InvalidVolume(reason=text)
    return error


def enforce(owner: Any, request: Request | None) -> None:
    if request and (text := reason(owner, request)):
        raise refusal(text)


# The method of a driver that starts each operation, and the position of the argument that it works on.
ENTRIES = {
    Operation.SNAPSHOT: ("create_snapshot", 0),
    Operation.DELETE_SNAPSHOT: ("delete_snapshot", 0),
    Operation.REVERT: ("revert_to_snapshot", 1),
    Operation.CLONE: ("create_cloned_volume", 1),
    Operation.FROM_SNAPSHOT: ("create_volume_from_snapshot", 1),
    Operation.EXTEND: ("extend_volume", 0),
    Operation.UPLOAD: ("copy_volume_to_image", 1),
    Operation.REIMAGE: ("copy_image_to_volume", 1),
    Operation.BACKUP: ("get_backup_device", 1),
    Operation.RESTORE: ("initialize_connection", 0),
    Operation.MIGRATE: ("before_volume_copy", 1),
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


def request_for(operation: Operation, arguments: Sequence[Any]) -> Request | None:
    """Return the request for the arguments of a method in ENTRIES. Cinder passes them by position."""
    position = ENTRIES[operation][1]
    subject = arguments[position] if position < len(arguments) else None
    if operation == Operation.BACKUP and subject:
        volume = read_volume(arguments[0], subject.volume_id)
        return Request(
            Operation.FROM_SNAPSHOT if subject.snapshot_id else operation, volume
        )
    volume = volume_of(subject)
    if not volume:
        return None
    if operation in (Operation.CLONE, Operation.FROM_SNAPSHOT):
        return Request(operation, volume, arguments[0]["size"])
    if operation == Operation.RESTORE and volume.status not in OVERWRITING_STATES:
        return None
    return Request(operation, volume)


def add_check(
    patch: Patch, owner: Any, check: Check, *operations: Operation, first: bool = False
) -> None:
    """Add a check to a class, without running it anywhere."""
    checks = getattr(owner, "refusal_checks", ())
    new = (operations, check)
    patch.set(owner, "refusal_checks", (new, *checks) if first else (*checks, new))


def enforce_at_entry(patch: Patch, operation: Operation) -> None:
    """Make the driver run its checks before an operation."""
    name = ENTRIES[operation][0]
    original = need(patch.driver, name)

    @functools.wraps(original)
    def entry(self: Any, *args: Any, **kwargs: Any) -> Any:
        enforce(self, request_for(operation, args))
        return original(self, *args, **kwargs)

    patch.set(patch.driver, name, entry)


def refuse(patch: Patch, check: Check, *operations: Operation) -> None:
    """Make a driver refuse these operations whenever check gives a reason."""
    add_check(patch, patch.driver, check, *operations)
    for operation in operations:
        enforce_at_entry(patch, operation)


def missing_guard(patch: Patch) -> str:
    return (
        f"the correction {patch.name} does not fit this Cinder, so the data could be "
        "damaged; ask the administrator"
    )


def refuse_at_risk(
    patch: Patch, at_risk: Callable[[Any, Request], bool], *operations: Operation
) -> None:
    """Stand in for a missing guard. If a method of the driver is gone too, only the API refuses."""

    def check(driver: Any, request: Request) -> str | None:
        return missing_guard(patch) if at_risk(driver, request) else None

    add_check(patch, patch.driver, check, *operations)
    for operation in operations:
        with contextlib.suppress(Missing):
            enforce_at_entry(patch, operation)
