# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares attachments with their volumes, and with the servers of Nova."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator
from datetime import datetime, timedelta, timezone

from . import rows
from .findings import AuditError, Finding, Only, Outcome, wanted
from .nova import NoKeystone, Servers
from .rows import Attachment, Query, Volume

# Nova.volumes
AskNova = Callable[[Collection[str]], Servers]

# Nova reserves the volumes of a new server before it stores the server.
NEW_SERVER = timedelta(minutes=5)


def check(query: Query, ask_nova: AskNova, only: Only) -> Outcome:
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

    if not volumes:
        return outcome
    try:
        servers = ask_nova({a.server for a in of_servers if a.server})
    except AuditError as error:
        if of_servers or not isinstance(error, NoKeystone):
            why = f"their attachments were not compared with Nova: {error}"
            outcome.unchecked["Volume", why] = len(volumes)
        return outcome

    outcome.findings += unused(of_servers, servers)
    asked = {uuid: volume for uuid, volume in volumes.items() if wanted(only, uuid)}
    outcome.findings += forgotten(asked, by_volume, servers)
    in_use = {uuid for its_volumes in servers.values() for uuid in its_volumes or ()}
    for index, finding in enumerate(outcome.findings):
        if finding.detail == "no-attachment" and finding.id not in in_use:
            outcome.findings[index] = finding._replace(detail="no-server")
    return outcome


def unused(attachments: list[Attachment], servers: Servers) -> Iterator[Finding]:
    """Yield the attachments that Nova does not have."""
    for attachment in attachments:
        its_volumes = servers.get(attachment.server or "")
        if attachment.server not in servers:
            yield about(attachment, "")._replace(problem="UnknownServer")
        elif its_volumes is None or attachment.status != "attached":
            continue
        elif attachment.volume_id not in its_volumes:
            yield about(attachment, "detached")


def forgotten(
    volumes: dict[str, Volume], by_volume: dict[str, list[Attachment]], servers: Servers
) -> Iterator[Finding]:
    """Yield the attachments that only Nova has. Its other volumes may belong to another Cinder."""
    for server, its_volumes in servers.items():
        for uuid in its_volumes or ():
            known = any(a.server == server for a in by_volume.get(uuid, ()))
            if uuid in volumes and not known:
                version = hash(volumes[uuid])
                yield Finding(
                    "ForgottenServer", "Volume", uuid, server, version=version
                )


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
