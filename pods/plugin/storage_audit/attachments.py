# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares attachments with their volumes, and with the servers of Nova."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from datetime import datetime, timedelta, timezone

from . import rows
from .findings import AuditError, Finding, Only, Outcome, wanted
from .rows import Attachment, Query, Volume

# Returns those of the servers that do not exist, or raises AuditError.
UnknownServers = Callable[[Collection[str]], set[str]]

# Nova reserves the volumes of a new server before it stores the server.
NEW_SERVER = timedelta(minutes=5)


def check(query: Query, unknown_servers: UnknownServers, only: Only) -> Outcome:
    outcome = Outcome()
    volumes = {volume.id: volume for volume in rows.volumes(query)}
    by_volume: dict[str, list[Attachment]] = defaultdict(list)
    for attachment in rows.attachments(query):
        if wanted(only, attachment.volume_id):
            by_volume[attachment.volume_id].append(attachment)

    for volume in volumes.values():
        if volume.settled and wanted(only, volume.id):
            outcome.findings += contradictions(volume, by_volume.get(volume.id, []))
    of_servers = []
    for volume_id, attachments in by_volume.items():
        if volume_id not in volumes:
            outcome.findings += (about(a, "no-volume") for a in attachments)
        elif not volumes[volume_id].settled:
            outcome.skipped["Attachment"] += len(attachments)
            continue
        else:
            of_servers += [a for a in attachments if a.server and not is_new(a)]
        outcome.compared["Attachment"] += len(attachments)

    if of_servers:
        try:
            unknown = unknown_servers({a.server for a in of_servers if a.server})
        except AuditError as error:
            outcome.unchecked["Server", str(error)] = len(of_servers)
        else:
            outcome.findings += (
                about(a, "")._replace(problem="UnknownServer")
                for a in of_servers
                if a.server in unknown
            )
    return outcome


def is_new(attachment: Attachment) -> bool:
    if attachment.status != "reserved" or not attachment.created_at:
        return False
    created = datetime.fromisoformat(str(attachment.created_at))
    age = datetime.now(timezone.utc) - created.replace(tzinfo=timezone.utc)
    return age < NEW_SERVER


def about(attachment: Attachment, detail: str) -> Finding:
    return Finding(
        "Contradiction",
        "Attachment",
        attachment.id,
        attachment.server or "",
        volume=attachment.volume_id,
        detail=detail,
        version=hash(attachment),
    )


def contradictions(volume: Volume, attachments: list[Attachment]) -> Iterator[Finding]:
    """Cinder ignores failed attachments when it sets the status of a volume."""
    working = [a for a in attachments if not (a.status or "").startswith("error")]
    attached = [a for a in working if a.status == "attached"]
    if volume.status == "available" and working:
        detail = "attached" if attached else "reserved"
        yield from (about(a, detail) for a in attached or working)
        return
    detail = ""
    says_attached = volume.status == "in-use" or (
        volume.status == "available" and volume.attach_status == "attached"
    )
    if says_attached and not working:
        detail = "no-attachment"
    # During a live migration, one server has two attachments.
    elif not volume.multiattach and len({a.server for a in attached if a.server}) > 1:
        detail = "several-servers"
    if detail:
        version = hash((volume, *attachments))
        yield Finding(
            "Contradiction", "Volume", volume.id, detail=detail, version=version
        )
