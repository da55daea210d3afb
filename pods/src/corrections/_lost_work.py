# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The part of lost-requests that a scheduler runs: it finds lost work, and ends or reports it.

Only an answer proves that a service lacks some work. A missing heartbeat or a silent service proves
nothing, so that work waits until the service is back or removed. Several schedulers can do this at once.
"""

from __future__ import annotations

import functools
import random
import time
from datetime import datetime, timedelta, timezone
from typing import Any, NamedTuple

from ._correction import BACKUP, SCHEDULER, VOLUME
from ._database import admin, sql, utc_now
from ._lost_quota import RESERVATIONS, forget_tests, recount
from ._patch import load
from ._replicas import first_replica, last_seen
from ._states import LOG
from ._targets import Targets, label_of, without_zone

# Work is lost if it is unchanged, and no service has it, in ROUNDS rounds that are INTERVAL seconds
# apart. That time is for the API, which nobody can ask, and for messages on their way.
ROUNDS, INTERVAL = 3, 30
# Seconds for an answer, and the number of questions to a queue that several processes read in turn.
TIMEOUT, QUESTIONS = 10, 12
# How late the heartbeat of a backup service outside the operator may be.
LATE = timedelta(hours=1)

# The final state of lost work. Any other work is only reported: it can have the only copy of some data.
RELEASED = "available or in-use"
FINAL = {
    ("volumes", "creating"): "error",
    ("volumes", "downloading"): "error",
    ("volumes", "deleting"): "error",
    ("volumes", "error_managing_deleting"): "error_managing",
    ("volumes", "restoring-backup"): "error_restoring",
    ("volumes", "backing-up"): RELEASED,
    ("volumes", "uploading"): RELEASED,
    ("snapshots", "creating"): "error",
    ("snapshots", "deleting"): "error",
    ("snapshots", "error_deleting"): "error",
    ("snapshots", "backing-up"): "available",
    ("backups", "creating"): "error",
    ("backups", "deleting"): "error",
    ("backups", "restoring"): "available",
}
REASON = "The request was lost, because a service or the message broker stopped."


class Row(NamedTuple):
    """An object in a passing state."""

    table: str
    id: str
    status: str
    changed: object
    # The host of the volume that the work needs, if any.
    host: str | None
    attached: bool
    # The group, or the snapshot of a group, whose operation includes the object.
    group: str | None
    # "temporary", "migration" or "".
    role: str


# No index has the status, so "deleted + 0" makes the server scan a table once. Nova copies an attached
# volume once it has the target. The target of a migration has no quota either, but the name of its source.
ROWS = """
SELECT 'volumes', v.id, v.status, COALESCE(v.updated_at, v.created_at), v.host, v.attach_status = 'attached', g.id,
  CASE WHEN v.migration_status IN ('starting', 'migrating', 'completing') OR v.migration_status LIKE 'target:%'
         THEN 'migration'
       WHEN v.use_quota = 0 AND v.display_name LIKE 'backup-vol-________-____-____-____-____________'
         THEN 'temporary' ELSE '' END
FROM volumes v LEFT JOIN `groups` g ON g.id = v.group_id AND g.status IN ('creating', 'updating', 'deleting')
WHERE v.deleted + 0 = 0
  AND (v.status IN ('creating', 'downloading', 'deleting', 'restoring-backup', 'backing-up', 'uploading',
                    'extending', 'retyping', 'reverting', 'managing', 'unmanaging', 'error_managing_deleting')
    OR v.migration_status IN ('starting', 'migrating', 'completing')
    OR v.status = 'error_deleting' AND v.use_quota = 0)
  AND v.id NOT IN (SELECT SUBSTR(migration_status, 8) FROM volumes
    WHERE deleted + 0 = 0 AND migration_status LIKE 'target:%' AND status IN ('reserved', 'attaching', 'in-use'))
UNION ALL
SELECT 'snapshots', s.id, s.status, COALESCE(s.updated_at, s.created_at), v.host, 0, g.id,
  CASE WHEN s.use_quota = 0 AND v.status <> 'error'
         AND (s.display_name LIKE 'backup-snap-%' OR s.display_name LIKE 'tmp-snap-%') THEN 'temporary' ELSE '' END
FROM snapshots s JOIN volumes v ON v.id = s.volume_id AND v.status <> 'deleting'
  LEFT JOIN group_snapshots g ON g.id = s.group_snapshot_id AND g.status IN ('creating', 'deleting')
WHERE s.deleted + 0 = 0 AND (s.status IN ('creating', 'deleting', 'backing-up', 'restoring', 'unmanaging')
  OR s.use_quota = 0 AND (s.status = 'error_deleting' OR s.status = 'available' AND s.display_name LIKE 'backup-snap-%'))
UNION ALL
SELECT 'backups', b.id, b.status, COALESCE(b.updated_at, b.created_at), v.host, 0, NULL, ''
FROM backups b LEFT JOIN volumes v ON v.id = b.volume_id AND b.status = 'creating'
WHERE b.deleted + 0 = 0 AND b.status IN ('creating', 'deleting', 'restoring')"""

BUSY_BACKUPS = """SELECT id, CASE WHEN status = 'creating' THEN COALESCE(snapshot_id, volume_id) END, host
FROM backups WHERE deleted + 0 = 0 AND status IN ('creating', 'deleting', 'restoring')"""

CHANGE = """UPDATE {} SET status = :new, updated_at = :now{}
WHERE id = :id AND status = :status AND COALESCE(updated_at, created_at) = :changed"""

# reporter/queries.py reads these rows.
REPORT = """REPLACE INTO driver_initiator_data (initiator, namespace, `key`, created_at, updated_at)
VALUES (:id, 'cinder-operator.lost-work', :table, :now, :now)"""
FORGET = "DELETE FROM driver_initiator_data WHERE namespace = 'cinder-operator.lost-work' AND updated_at < :old"
IMPORT = "SELECT 1 FROM driver_initiator_data WHERE initiator = :id AND namespace = 'cinder-operator.imports'"


def ask(binary: str, host: str | None) -> set[str] | None:
    """Return the IDs that a service works on, or None if that is unknown. Schedulers have no host.

    The question takes the queue of the requests, so the service has received all earlier ones.
    """
    topic, server = binary, host
    if host and binary == VOLUME:
        topic, server = f"{binary}.{host}", host.partition("@")[0]
    version = "2.0" if binary == BACKUP else "3.0"
    target = load("oslo_messaging").Target(topic=topic, server=server, version=version)
    client = load("cinder.rpc").get_client(target).prepare(timeout=TIMEOUT, retry=0)
    ids: set[str] = set()
    processes: set[int] = set()
    questions = 0
    while questions < QUESTIONS * max(1, len(processes)):
        questions += 1
        try:
            answer = client.call(admin(), "running_work")
        except Exception as error:  # noqa: BLE001 - the service may be down, or lack the method
            LOG.info("%s does not name its work: %s", topic, type(error).__name__)
            return None
        ids.update(answer["ids"])
        if answer["host"] == host:
            processes.add(answer["process"])
            if len(processes) >= answer["processes"]:
                return ids
    return None if host else ids


class Services:
    """The answers of the services in one round."""

    def __init__(self) -> None:
        self.rows = load("cinder.objects").ServiceList.get_all(admin())
        self.ask = functools.cache(ask)
        # The labels of the targets that can have a backup, or its source. Before the scheduler, any can.
        self.labels: dict[str, set[str]] = {}
        targets = Targets()
        for backup, source, host in sql(BUSY_BACKUPS):
            labels = {label_of(host)} if host else {"", *targets.services}
            for key in backup, source:
                self.labels.setdefault(key, set()).update(labels)

    def backups(self, row: Row) -> list[Any]:
        """Return the backup services, without those of a former Cinder that stopped long before the work."""
        own = load("oslo_config.cfg").CONF.host.removesuffix("-scheduler") + "-backup"
        changed = datetime.fromisoformat(str(row.changed)).replace(tzinfo=timezone.utc)
        return [
            service
            for service in self.rows
            if service.binary == BACKUP
            if without_zone(service.host) == own or last_seen(service) + LATE > changed
        ]

    def backup_hosts(self, row: Row) -> list[str]:
        """Return the backup services that could have the work."""
        of_a_backup = row.table == "backups" or row.status == "backing-up"
        if of_a_backup and (labels := self.labels.get(row.id)):
            return [s.host for s in self.backups(row) if label_of(s.host) in labels]
        theirs = row.status in ("backing-up", "restoring-backup")
        if theirs or row.table == "backups" or row.role == "temporary":
            return [service.host for service in self.backups(row)]
        if (row.table, row.status) != ("volumes", "creating") or not row.host:
            return []
        # A backup service may fill this volume, unless that service has been down since before the request.
        volume = load("cinder.objects").Volume.get_by_id(admin("yes"), row.id)
        down_time = timedelta(seconds=load("oslo_config.cfg").CONF.service_down_time)
        return [
            service.host
            for service in self.backups(row)
            if last_seen(service) + down_time > volume.created_at
        ]

    def lack(self, row: Row) -> bool:
        """Tell whether each service that could have the work has answered without it."""
        asked: list[tuple[str, str | None]] = [(SCHEDULER, None)]
        if row.host:
            replicas = [
                (VOLUME, service.host)
                for service in self.rows
                if service.binary == VOLUME
                and first_replica(service.host) == first_replica(row.host)
            ]
            if not replicas:
                return False
            asked += replicas
        asked += [(BACKUP, host) for host in self.backup_hosts(row)]
        answers = (self.ask(*service) for service in asked)
        return all(ids is not None and not ids & {row.id, row.group} for ids in answers)


def change(row: Row, new: str) -> bool:
    """Set a status, unless the row has changed. So only one scheduler acts on it."""
    failed = (row.table, new) == ("backups", "error")
    statement = CHANGE.format(row.table, ", fail_reason = :reason" if failed else "")
    changed = sql(statement, **row._asdict(), new=new, now=utc_now(), reason=REASON)
    if changed:
        LOG.warning("no service has %s, which was %s: %s", row.id, row.status, new)
    return bool(changed)


def deletion_was_sent(volume: Any) -> bool:
    """An administrator can set deleting by hand. Only the API notes a worker after that change."""
    workers = load("cinder.db.api").worker_get_all(
        admin(), resource_type="Volume", resource_id=volume.id, status="deleting"
    )
    since = volume.updated_at.replace(tzinfo=None) - timedelta(seconds=2)
    return any(worker.updated_at >= since for worker in workers)


def deletes_again(row: Row, backup_hosts: list[str]) -> bool:
    """Delete a temporary object, or repeat a deletion. Return False if the row is neither."""
    temporary = row.role == "temporary"
    if not temporary and row.status != "deleting":
        return False
    kind = getattr(load("cinder.objects"), row.table.removesuffix("s").title())
    subject = kind.get_by_id(admin(), row.id)
    volumes = load("cinder.volume.rpcapi").VolumeAPI()
    if row.table == "backups":
        # Only its owner can delete the key of an encrypted backup.
        wanted = bool(backup_hosts) and not subject.encryption_key_id
        send = load("cinder.backup.rpcapi").BackupAPI().delete_backup
    elif row.table == "volumes":
        wanted = not row.attached and (temporary or deletion_was_sent(subject))
        send = functools.partial(volumes.delete_volume, cascade=True)
    else:
        wanted = temporary
        send = volumes.delete_snapshot
    if wanted and change(row, "deleting"):
        subject.refresh()
        if row.table == "backups":
            subject.host = random.choice(backup_hosts)
        send(admin(), subject)
    return wanted


def is_import(row: Row) -> bool:
    """The driver may have taken over the original. In error, the owner could delete it."""
    creating = (row.table, row.status) == ("snapshots", "creating")
    return creating and bool(sql(IMPORT, id=row.id))


def end(row: Row, backup_hosts: list[str]) -> None:
    safe = row.role != "migration" and not row.group and not is_import(row)
    if safe and deletes_again(row, backup_hosts):
        return
    final = FINAL.get((row.table, row.status)) if safe else None
    if final == RELEASED:
        final = "in-use" if row.attached else "available"
    if not final:
        LOG.warning("no service has %s, which stays %s", row.id, row.status)
        sql(REPORT, id=row.id, table=row.table, now=utc_now())
    elif change(row, final):
        load("cinder.db.api").worker_destroy(admin(), resource_id=row.id)


def sweep(earlier: dict[Any, int]) -> dict[Any, int]:
    """Do one round. Get and return the number of rounds in which each row has looked lost."""
    forget_tests()
    rows = [Row(*values) for values in sql(ROWS)]
    reservations = [uuid for (uuid,) in sql(RESERVATIONS)]
    if not rows and not reservations:
        return {}
    # This fails while the database takes no writes. The API may then be in the middle of a request.
    sql(FORGET, old=utc_now() - timedelta(minutes=10))
    services = Services()
    lost = [row for row in rows if services.lack(row)]
    rounds = {key: earlier.get(key, 0) + 1 for key in [*lost, *reservations]}
    for row in lost:
        if rounds[row] >= ROUNDS:
            try:
                end(row, services.backup_hosts(row))
            except Exception:  # noqa: BLE001 - one row must not hold the others
                LOG.exception("cannot end the lost work on %s", row.id)
    recount({uuid for uuid in reservations if rounds[uuid] >= ROUNDS})
    return rounds


def watch() -> None:
    rounds: dict[Any, int] = {}
    while True:
        try:
            rounds = sweep(rounds)
        except Exception as error:  # noqa: BLE001 - the database may be down
            LOG.warning("cannot look for lost work: %s", type(error).__name__)
            rounds = {}
        time.sleep(INTERVAL)
