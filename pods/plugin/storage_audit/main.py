# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Configuration, wiring and the delivery of the result."""

from __future__ import annotations

import asyncio
import json
import logging
import os
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from oslo_config import cfg

from reporter import server
from reporter.database import Database
from reporter.report import ReadError, describe, encode

from . import attachments, backups, quotas, rows, volumes
from .ceph import Pool
from .findings import AuditError, Outcome, confirm
from .nfs import Export
from .nova import Nova
from .rows import Query

RBD = "cinder.volume.drivers.rbd.RBDDriver"
NFS = "cinder.volume.drivers.nfs.NfsDriver"
# The containers of a pod share 12 KiB for their termination messages.
MAX_MESSAGE = 2048
# Seconds for the plugin to read a longer result.
DOWNLOAD = 120
# The attempts for a statement, and the seconds between them.
ATTEMPTS, RETRY_AFTER = 3, 2


@dataclass(frozen=True)
class Request:
    # One of volumes, backups and database.
    part: str
    # The backend whose volumes are checked.
    backend: str
    # The names of all backends, by the host or the cluster of their services.
    backends: Mapping[str, str]
    has_backup_service: bool
    message_file: str
    port: int
    token_sha256: str


def option(conf: Any, name: str, group: str | None = None, default: str = "") -> str:
    conf.register_opt(cfg.StrOpt(name, default=default), group)
    return str((conf[group] if group else conf)[name])


def connect(conf: Any) -> Query:
    """Each statement has a connection of its own, so none is open while the storage is read."""
    database = Database(
        option(conf, "connection", "database"),
        option(conf, "connection_parameters", "database"),
    )

    def query(
        sql: str, parameters: Mapping[str, object], attempts: int = ATTEMPTS
    ) -> Sequence[Sequence[Any]]:
        try:
            return database.query(sql, parameters)
        except ReadError as error:
            if attempts == 1:
                raise AuditError(f"cannot read the database ({error})") from error
        finally:
            database.close()
        time.sleep(RETRY_AFTER)
        return query(sql, parameters, attempts - 1)

    return query


def check_volumes(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    own = partial(option, conf, group=option(conf, "enabled_backends"))
    backend = partial(
        volumes.Backend,
        request.backend,
        request.backends,
        volume_template=option(conf, "volume_name_template", default="volume-%s"),
    )
    driver, login = own("volume_driver"), []
    if driver == RBD:
        cluster = own("rbd_cluster_name", default="ceph")
        pool = Pool(own("rbd_ceph_conf"), own("rbd_user"), own("rbd_pool"), cluster)
        template = option(conf, "snapshot_name_template", default="snapshot-%s")
        subject, login = backend([pool], snapshot_template=template), pool.login
    elif driver == NFS:
        with open(own("nfs_shares_config"), encoding="utf-8") as file:
            shares = dict.fromkeys(file.read().split())
        exports = [Export(own("nfs_mount_point_base"), share) for share in shares]
        subject = backend(exports, snapshot_template="%s")
    else:
        raise AuditError(f"the audit does not know the driver {driver}")
    return summary(confirm(partial(volumes.check, query, subject)), login)


def check_backups(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    own = partial(option, conf)
    driver = own("backup_driver")
    if driver == backups.CEPH:
        pool = Pool(
            own("backup_ceph_conf"), own("backup_ceph_user"), own("backup_ceph_pool")
        )
        return summary(confirm(partial(backups.check_ceph, query, pool)), pool.login)
    if driver == backups.NFS:
        export = Export(own("backup_mount_point_base"), own("backup_share"))
        return summary(confirm(partial(backups.check_nfs, query, export)))
    raise AuditError(f"the audit does not know the driver {driver}")


def check_database(conf: Any, query: Query, request: Request) -> dict[str, Any]:
    conf.register_opt(cfg.BoolOpt("no_snapshot_gb_quota", default=False))
    nova = Nova(conf)

    def check(only: frozenset[str] | None) -> Outcome:
        outcome = attachments.check(query, nova.unknown, only)
        usages = quotas.check(query, not conf.no_snapshot_gb_quota)
        outcome.findings += usages.findings
        outcome.compared += usages.compared
        outcome.skipped += usages.skipped
        return outcome

    outcome = confirm(check)
    outcome.unchecked += without_service(query, request)
    return summary(outcome)


def without_service(query: Query, request: Request) -> Counter[tuple[str, str]]:
    """Count the rows that no other part of the audit looks at."""
    counts = Counter(
        ("Volume", f"no backend serves their host {volume.host}")
        for volume in rows.volumes(query)
        if volume.settled and not volume.backend(request.backends)
    )
    if not request.has_backup_service:
        [[number]] = query("SELECT COUNT(*) FROM backups WHERE deleted = 0", {})
        counts["Backup", "the Cinder has no backup service"] = number
    return counts


def summary(outcome: Outcome, login: Sequence[str] = ()) -> dict[str, Any]:
    """Return what the plugin reads into its type report."""
    return {
        "findings": [finding.facts() for finding in outcome.findings],
        "compared": +outcome.compared,
        "skipped": +outcome.skipped,
        "unchecked": [
            {"kind": kind, "count": count, "reason": reason}
            for (kind, reason), count in sorted(outcome.unchecked.items())
        ],
        "elsewhere": outcome.elsewhere,
        "rbdLogin": login,
    }


PARTS = {"volumes": check_volumes, "backups": check_backups, "database": check_database}


def audit(arguments: list[str], request: Request) -> dict[str, Any]:
    conf = cfg.ConfigOpts()
    try:
        conf(arguments, project="cinder")
        return PARTS[request.part](conf, connect(conf), request)
    except cfg.Error as error:
        # The text of the error may quote a line of secret.conf.
        return {"error": f"cannot read Cinder's configuration ({describe(error)})"}
    except AuditError as error:
        return {"error": str(error)}


def main(arguments: list[str]) -> None:
    """Write a short result as the termination message. Serve a long one until the Job is deleted."""
    # Libraries may log URLs.
    logging.getLogger().addHandler(logging.NullHandler())
    request = Request(**json.loads(os.environ["AUDIT_REQUEST"]))
    result = encode(audit(arguments, request))
    if len(result) <= MAX_MESSAGE:
        with open(request.message_file, "wb") as file:
            file.write(result)
        return
    # The open port makes the pod ready, which tells the plugin to ask.
    listener = server.listen(request.port)
    http = server.Server(lambda: result, request.token_sha256, DOWNLOAD)
    asyncio.run(http.serve(listener))
