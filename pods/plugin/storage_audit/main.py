# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Configuration and wiring."""

from __future__ import annotations

import json
import logging
import os
import socket
import sqlite3
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

import sqlalchemy
from oslo_config import cfg

from reporter.database import CONNECT_TIMEOUT, Database
from reporter.report import ReadError, describe

from . import attachments, backups, moves, quotas, rows, takeover, volumes
from .ceph import Pool
from .delivery import deliver
from .findings import (
    AuditError,
    DatabaseLost,
    Finding,
    Only,
    Outcome,
    UnknownDriver,
    confirm,
)
from .nfs import Export
from .nova import Nova
from .rows import Query

RBD = "cinder.volume.drivers.rbd.RBDDriver"
NFS = "cinder.volume.drivers.nfs.NfsDriver"
# The attempts for a statement, and the seconds between them.
ATTEMPTS, RETRY_AFTER = 3, 2
# The error of MySQL and MariaDB for a database that does not exist.
UNKNOWN_DATABASE = 1049
# The exit code for a move that must not go on.
REFUSED = 10
# The folders with the TLS files of the new database, and of the former one. render/paths.go has them too.
TLS_DIR, FORMER_TLS_DIR = "/etc/cinder-db-tls/", "/etc/cinder-former-db-tls/"


@dataclass(frozen=True)
class Request:
    # One of volumes, backups and database.
    part: str
    # The backend whose volumes are checked.
    backend: str
    # The names of all backends, by the host or the cluster of their services.
    backends: Mapping[str, str]
    message_file: str
    port: int
    token_sha256: str
    # No service of the Cinder runs.
    stopped: bool = False
    # The operator sets storage, database, both or takeover, and then gets only a verdict.
    moves: str = ""
    # The seconds between the heartbeats of the running services. The configuration is that of the next ones.
    report_interval: int = 0
    # The fields of the rows.Target whose backups are checked.
    target: Mapping[str, Any] = field(default_factory=dict)
    # Those of each target that has a service.
    targets: Sequence[Mapping[str, Any]] = ()


def option(conf: Any, name: str, group: str | None = None, default: str = "") -> str:
    conf.register_opt(cfg.StrOpt(name, default=default), group)
    return str((conf[group] if group else conf)[name])


def is_lost(url: str, error: ReadError) -> bool:
    """The services may still use a server that refuses this pod. Its greeting needs neither a password nor a CA."""
    cause = getattr(error.__cause__, "orig", None)
    if cause and cause.args[:1] == (UNKNOWN_DATABASE,):
        return True
    server = sqlalchemy.engine.make_url(url)
    address = server.host, server.port or 3306
    try:
        with socket.create_connection(address, CONNECT_TIMEOUT) as connection:
            return not connection.recv(1)
    except OSError:
        return True


def connect(conf: Any, former: bool = False) -> Query:
    """Each statement has a connection of its own, so none is open while the storage is read."""
    url = option(conf, "former_connection" if former else "connection", "database")
    database = Database(
        url.replace(TLS_DIR, FORMER_TLS_DIR) if former else url,
        option(conf, "connection_parameters", "database"),
    )

    def query(
        sql: str, parameters: Mapping[str, object], attempts: int = ATTEMPTS
    ) -> Sequence[Sequence[Any]]:
        try:
            return database.query(sql, parameters)
        except ReadError as error:
            if attempts == 1:
                kind = DatabaseLost if former and is_lost(url, error) else AuditError
                name = "former database" if former else "database"
                raise kind(f"cannot read the {name} ({error})") from error
        finally:
            database.close()
        time.sleep(RETRY_AFTER)
        return query(sql, parameters, attempts - 1)

    return query


def backend_of(conf: Any, request: Request) -> volumes.Backend:
    """Return the backend without its stores."""
    template = option(conf, "volume_name_template", default="volume-%s")
    return volumes.Backend(
        request.backend, request.backends, [], template, "%s", request.stopped
    )


def connect_backend(conf: Any, request: Request) -> volumes.Backend:
    own = partial(option, conf, group=option(conf, "enabled_backends"))
    backend, driver = backend_of(conf, request), own("volume_driver")
    if driver == RBD:
        cluster = own("rbd_cluster_name", default="ceph")
        name = own("rbd_pool", default="rbd")
        pool = Pool(own("rbd_ceph_conf"), own("rbd_user"), name, cluster)
        template = option(conf, "snapshot_name_template", default="snapshot-%s")
        return replace(backend, stores=[pool], snapshot_template=template)
    if driver == NFS:
        with open(own("nfs_shares_config"), encoding="utf-8") as file:
            shares = dict.fromkeys(file.read().split())
        exports = [Export(own("nfs_mount_point_base"), share) for share in shares]
        return replace(backend, stores=exports)
    raise UnknownDriver(driver)


def check_volumes(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    backend = connect_backend(conf, request)
    login = next((s.login for s in backend.stores if isinstance(s, Pool)), [])
    return summary(confirm(partial(volumes.check, query, backend)), login)


def compare_backups(
    conf: Any, query: Query, target: rows.Target, pool_name: str | None = None
) -> tuple[Outcome, list[str]]:
    """Return the outcome, and the login of a Ceph pool."""
    own = partial(option, conf)
    driver = own("backup_driver")
    if driver == backups.CEPH:
        name = pool_name or own("backup_ceph_pool")
        pool = Pool(own("backup_ceph_conf"), own("backup_ceph_user"), name)
        return confirm(partial(backups.check_ceph, query, pool, target)), pool.login
    if driver == backups.NFS:
        export = Export(own("backup_mount_point_base"), own("backup_share"))
        return confirm(partial(backups.check_nfs, query, export, target)), []
    raise UnknownDriver(driver)


def check_backups(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    return summary(*compare_backups(conf, query, rows.Target(**request.target)))


def check_takeover(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    if not moves.has_schema(query):
        return takeover.answer([takeover.Line("Empty", 0)])
    zone = option(conf, "storage_availability_zone", default="nova")
    if request.part == "database":
        return takeover.answer(takeover.of_cinder(query, request.backends, zone))
    section = option(conf, "enabled_backends")

    def own(name: str) -> str:
        return option(conf, name, section) or option(conf, name, "backend_defaults")

    on_ceph = own("volume_driver") == RBD
    settings = takeover.Settings(
        service=f"{own('backend_host')}@{section}",
        cluster=option(conf, "cluster"),
        backend_name=own("volume_backend_name"),
        zone=own("backend_availability_zone"),
        cinder_zone=zone,
        pool=option(conf, "rbd_pool", section, "rbd") if on_ceph else "",
        user=own("rbd_user"),
        secret_uuid=own("rbd_secret_uuid"),
    )
    storage = partial(connect_backend, conf, request)
    lines = takeover.of_backend(query, settings, backend_of(conf, request), storage)
    return takeover.answer(lines)


def check_move(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    if request.moves == "takeover":
        return check_takeover(conf, query, request)
    storage = partial(connect_backend, conf, request)
    if request.part == "database":
        interval = float(option(conf, "report_interval", default="10"))
        interval = max(interval, request.report_interval)
        verdict = moves.of_rows(query, connect(conf, former=True), interval)
    elif request.moves != "storage":
        verdict = moves.of_database(query, storage, request.moves == "both")
    elif request.part == "volumes":
        verdict = moves.of_volumes(query, backend_of(conf, request), storage)
    else:
        target = rows.Target(**request.target)
        verdict = moves.of_backups(
            query,
            target,
            option(conf, "backup_driver"),
            lambda pool: compare_backups(conf, query, target, pool)[0],
        )
    return {"refusal": verdict.message()} if any(verdict) else {}


def check_database(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    conf.register_opt(cfg.BoolOpt("no_snapshot_gb_quota", default=False))
    nova = Nova(conf)

    def check(only: Only) -> Outcome:
        outcome = attachments.check(query, nova.volumes, only)
        usages = quotas.check(query, not conf.no_snapshot_gb_quota)
        outcome.findings.extend(usages.findings)
        outcome.compared += usages.compared
        outcome.skipped += usages.skipped
        return outcome

    outcome = confirm(check)
    outcome.unchecked += without_service(query, request)
    if request.stopped:
        outcome.findings.extend(unfinished(query))
    return summary(outcome)


def unfinished(query: Query) -> Iterator[Finding]:
    """Return the snapshots and backups in the middle of work. The parts of the backends name the volumes."""
    return (
        Finding("Unfinished", kind, uuid, detail=status)
        for kind in ("Snapshot", "Backup")
        for uuid, status in rows.read(query, moves.KINDS[kind], "COALESCE(status, '')")
        if status != "available" and not status.startswith("error")
    )


def without_service(query: Query, request: Request) -> Counter[tuple[str, str]]:
    """Count the rows that no other part of the audit looks at."""
    counts = Counter(
        ("Volume", f"no backend serves their host {volume.host}")
        for volume in rows.volumes(query)
        if volume.settled and not volume.backend(request.backends)
    )
    targets = [rows.Target(**fields) for fields in request.targets]
    for backup in rows.backups(query):
        kept = backup.status not in moves.DISPENSABLE
        if not targets:
            counts["Backup", "the Cinder has no backup service"] += 1
        elif kept and not any(target.has(backup) for target in targets):
            counts["Backup", f"no backup target serves their host {backup.host}"] += 1
    return counts


def summary(outcome: Outcome, login: Sequence[str] = ()) -> dict[str, Any]:
    """Return what the plugin reads into its type report."""
    return {
        "findings": (finding.facts() for finding in outcome.findings),
        "compared": +outcome.compared,
        "skipped": +outcome.skipped,
        "unchecked": [
            {"kind": kind, "count": count, "reason": reason}
            for (kind, reason), count in sorted(outcome.unchecked.items())
        ],
        "elsewhere": {at: ids.distinct() for at, ids in outcome.elsewhere.items()},
        "expected": outcome.expected,
        "rbdLogin": login,
    }


PARTS = {"volumes": check_volumes, "backups": check_backups, "database": check_database}


def audit(arguments: list[str], request: Request) -> dict[str, Any]:
    conf = cfg.ConfigOpts()
    try:
        conf(arguments, project="cinder")
        check = check_move if request.moves else PARTS[request.part]
        return check(conf, connect(conf), request)
    except cfg.Error as error:
        # The text of the error may quote a line of secret.conf.
        return {"error": f"cannot read Cinder's configuration ({describe(error)})"}
    except AuditError as error:
        return {"error": str(error)}
    except sqlite3.OperationalError as error:
        return {"error": f"cannot use /tmp ({error}); check the free disk of the node"}


def answer_operator(result: dict[str, Any], request: Request) -> int:
    message = result.get("error") or result.get("refusal") or result.get("notes", "")
    print(message or "the new location has the data", flush=True)
    with open(request.message_file, "w", encoding="utf-8") as file:
        file.write(message)
    if "error" in result:
        return 1
    return REFUSED if "refusal" in result else 0


def main(arguments: list[str]) -> int:
    # Libraries may log URLs.
    logging.getLogger().addHandler(logging.NullHandler())
    request = Request(**json.loads(os.environ["AUDIT_REQUEST"]))
    result = audit(arguments, request)
    if request.moves:
        return answer_operator(result, request)
    deliver(result, request.message_file, request.port, request.token_sha256)
    return 0
