# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Ends the work that no service has any more, because its process or its message is gone.

Each process knows the messages that it has received and not finished. A scheduler asks for them, and
ends the rows in a passing state that none of them mentions (_lost_work.py). A message that arrives
after that is dropped, and so is one that a restored database does not know.
"""

from __future__ import annotations

import contextlib
import os
import re
import threading
from contextvars import ContextVar
from typing import Any

from . import _lost_quota
from ._correction import BACKUP, SCHEDULER, VOLUME, Correction
from ._database import admin, sql, utc_now
from ._patch import Patch, Proceed, extension, load, setting
from ._states import LOG

UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")

# For each unfinished message: the message, and the IDs of the rows that its handler has created.
UNFINISHED: dict[int, list[object]] = {}
CURRENT: ContextVar[list[object] | None] = ContextVar("current", default=None)

# For the first message of a step: its argument with the object, and the states in which it may begin.
BEGINS_IN = {
    "create_volume": ("volume", "Volume", ("creating", "downloading")),
    "create_snapshot": ("snapshot", "Snapshot", ("creating",)),
    "manage_existing_snapshot": ("snapshot", "Snapshot", ("creating",)),
    "restore_backup": ("volume_id", "Volume", ("creating", "restoring-backup")),
    "delete_backup": ("backup", "Backup", ("deleting",)),
}
# For a message that destroys data: its argument with the object, to which the API has given one of these states.
DESTROYS = {
    "delete_volume": ("volume", "Volume"),
    "delete_snapshot": ("snapshot", "Snapshot"),
    "delete_group": ("group", "Group"),
    "delete_group_snapshot": ("group_snapshot", "GroupSnapshot"),
    "reimage": ("volume", "Volume"),
    "revert_to_snapshot": ("volume", "Volume"),
}
REQUESTED = ("deleting", "unmanaging", "downloading", "reverting")
BACKUP_STEPS = ("create_backup", "get_backup_device", "continue_backup")

ATTEMPT = """REPLACE INTO driver_initiator_data (initiator, namespace, `key`, value, created_at, updated_at)
VALUES ('cinder-operator.results.attempts', 'volume', :id, :host, :now, :now)"""
# _lost_work.py reads these rows.
BEGIN_IMPORT = """REPLACE INTO driver_initiator_data (initiator, namespace, `key`, created_at, updated_at)
VALUES (:id, 'cinder-operator.imports', 'snapshots', :now, :now)"""
END_IMPORT = "DELETE FROM driver_initiator_data WHERE initiator = :id AND namespace = 'cinder-operator.imports'"


def _on_incoming(proceed: Proceed, self: Any, incoming: Any) -> None:
    """A message counts from its arrival, because it can wait long for a thread. The question does not."""
    UNFINISHED[id(incoming)] = [incoming[0].message]
    if incoming[0].message.get("method") == running_work.__name__:
        threading.Thread(target=self._process_incoming, args=(incoming,)).start()
    else:
        proceed()


def _process_incoming(proceed: Proceed, self: Any, incoming: Any) -> None:
    try:
        with setting(CURRENT, UNFINISHED[id(incoming)]):
            proceed()
    finally:
        UNFINISHED.pop(id(incoming), None)


def create(proceed: Proceed, self: Any) -> None:
    """No message names a temporary volume or snapshot while a driver makes it."""
    proceed()
    if work := CURRENT.get():
        work.append(self.id)


def running_work(self: Any, context: Any) -> dict[str, object]:
    """Answer a scheduler. This is a method of each manager."""
    text = repr(list(UNFINISHED.values())).lower()
    return {
        "host": self.host,
        "process": os.getpid(),
        "processes": getattr(load("oslo_config.cfg").CONF, "backup_workers", 1),
        "ids": sorted(set(UUID.findall(text))),
    }


def stored(kind: str, argument: Any) -> Any:
    """A message has an ID, or an object as its sender saw it."""
    if isinstance(argument, dict):
        argument = argument["versioned_object.data"]["id"]
    return getattr(load("cinder.objects"), kind).get_by_id(admin("yes"), argument)


def was_taken_back(sent: dict[str, Any], kind: str) -> bool:
    """Cinder deletes its own temporary copies in any state."""
    if sent.get("status") not in REQUESTED:
        return False
    row = stored(kind, sent["id"])
    # An attachment can change the status of a volume that waits for its image.
    changed = row.updated_at.strftime("%Y-%m-%dT%H:%M:%SZ") if row.updated_at else ""
    if sent["status"] == "downloading" and changed > (sent.get("updated_at") or ""):
        return False
    return bool(row.status != sent["status"])


def has_ended(method: str, args: dict[str, Any]) -> bool:
    if method in BACKUP_STEPS:
        # A backup that somebody has reset or deleted goes on, and then releases its source.
        backup = stored("Backup", args["backup"])
        return bool(backup.fail_reason or backup.status == "available")
    if method in BEGINS_IN:
        name, kind, states = BEGINS_IN[method]
        return stored(kind, args[name]).status not in states
    if method in DESTROYS:
        name, kind = DESTROYS[method]
        return was_taken_back(args[name]["versioned_object.data"], kind)
    return False


def note_failed_attempt(volume: dict[str, Any], host: str) -> None:
    """Cinder clears the host of such a volume. cinder_results needs it to name the backend."""
    # The log must get the error of the driver, also while the database is down.
    with contextlib.suppress(Exception):
        sql(ATTEMPT, id=volume["versioned_object.data"]["id"], host=host, now=utc_now())


def import_snapshot(proceed: Proceed, snapshot_id: str) -> Any:
    """Mark the import while it runs, because its row looks like that of a new snapshot."""
    sql(BEGIN_IMPORT, id=snapshot_id, now=utc_now())
    try:
        return proceed()
    finally:
        # The mark has no effect once the snapshot has left creating.
        with contextlib.suppress(Exception):
            sql(END_IMPORT, id=snapshot_id)


def _do_dispatch(
    proceed: Proceed, self: Any, endpoint: Any, method: str, ctxt: Any, args: Any
) -> Any:
    if has_ended(method, args):
        LOG.warning("dropping the message %s, because its work has ended", method)
        return None
    if method == "manage_existing_snapshot" and "@" in endpoint.host:
        return import_snapshot(proceed, args["snapshot"]["versioned_object.data"]["id"])
    try:
        return proceed()
    except Exception:
        if method == "create_volume" and "@" in endpoint.host:
            note_failed_attempt(args["volume"], endpoint.host)
        raise


def init_host_with_rpc(proceed: Proceed, self: Any) -> None:
    """The thread ends with the process."""
    proceed()
    threading.Thread(target=load("corrections._lost_work").watch, daemon=True).start()


def apply(patch: Patch) -> None:
    # If the scheduler cannot end any work, the other services must keep their own cleanup.
    _lost_quota.check_image()
    server = load("oslo_messaging.rpc.server").RPCServer
    patch.wrap(server, _on_incoming)
    patch.wrap(server, _process_incoming)
    patch.wrap(load("oslo_messaging.rpc.dispatcher").RPCDispatcher, _do_dispatch)
    manager = extension(patch.service.removeprefix("cinder-") + "_manager")
    patch.set(manager, running_work.__name__, running_work)
    if patch.service == VOLUME:
        patch.wrap(load("cinder.objects.volume").Volume, create)
        patch.wrap(load("cinder.objects.snapshot").Snapshot, create)
    elif patch.service == SCHEDULER:
        patch.wrap(manager, init_host_with_rpc)


CORRECTION = Correction(apply, services=(SCHEDULER, VOLUME, BACKUP))
