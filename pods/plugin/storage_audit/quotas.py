# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the usage of each quota with the rows that it counts, as `cinder-manage quota sync` does."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any

from .findings import Finding, Outcome
from .rows import Query

# Runs a statement for one page of projects, which replaces its {projects}.
Select = Callable[[str], Sequence[Sequence[Any]]]

PAGE = 200
PROJECTS = """SELECT DISTINCT project_id FROM quota_usages
WHERE deleted = 0 AND project_id > :after ORDER BY project_id LIMIT :page"""
# Each gives a project, a volume type, a number of rows, and their GiB.
COUNTS = {
    "volumes": """SELECT project_id, volume_type_id, COUNT(*), SUM(size) FROM volumes
        WHERE deleted = 0 AND use_quota = 1 AND project_id IN ({projects}) GROUP BY project_id, volume_type_id""",
    "snapshots": """SELECT s.project_id, v.volume_type_id, COUNT(*), SUM(s.volume_size)
        FROM snapshots s JOIN volumes v ON v.id = s.volume_id
        WHERE s.deleted = 0 AND s.use_quota = 1 AND s.project_id IN ({projects})
        GROUP BY s.project_id, v.volume_type_id""",
    "backups": """SELECT project_id, NULL, COUNT(*), SUM(size) FROM backups
        WHERE deleted = 0 AND project_id IN ({projects}) GROUP BY project_id""",
    "groups": """SELECT project_id, NULL, COUNT(*), 0 FROM `groups`
        WHERE deleted = 0 AND project_id IN ({projects}) GROUP BY project_id""",
}
TYPES = "SELECT id, name FROM volume_types WHERE deleted = 0"
# An open reservation belongs to a request whose row may or may not exist yet.
USAGES = """SELECT u.project_id, u.resource, u.in_use, u.reserved, u.updated_at, r.usage_id
FROM quota_usages u LEFT JOIN (SELECT DISTINCT usage_id FROM reservations WHERE deleted = 0) r
ON r.usage_id = u.id WHERE u.deleted = 0 AND u.project_id IN ({projects}) ORDER BY u.project_id, u.resource"""
# These operations hold no reservation. A volume that is imported has a row, but no quota yet. An attached
# volume that is retyped counts for its new type while Nova copies it.
UNSETTLED = """SELECT DISTINCT project_id FROM volumes WHERE deleted = 0 AND project_id IN ({projects})
AND (status IN ('managing', 'error_managing', 'error_managing_deleting')
  OR previous_status = 'in-use' AND migration_status IN ('migrating', 'completing'))"""
TYPED = ("volumes", "snapshots", "gigabytes")


def count(
    select: Select, types: dict[str, str], snapshot_gigabytes: bool
) -> Counter[tuple[str, str]]:
    """Return the real usage by project and resource."""
    sized = {"volumes": "gigabytes", "backups": "backup_gigabytes"}
    if snapshot_gigabytes:
        sized["snapshots"] = "gigabytes"
    real: Counter[tuple[str, str]] = Counter()
    for resource, sql in COUNTS.items():
        for project, type_id, number, gib in select(sql):
            for suffix in ("", "_" + types[type_id]) if type_id in types else ("",):
                real[project, resource + suffix] += number
                if resource in sized:
                    real[project, sized[resource] + suffix] += int(gib or 0)
    return real


def pages(query: Query) -> Iterator[Select]:
    def select(projects: dict[str, str], sql: str) -> Sequence[Sequence[Any]]:
        return query(
            sql.format(projects=", ".join(f":{p}" for p in projects)), projects
        )

    after = ""
    while page := query(PROJECTS, {"after": after, "page": PAGE}):
        yield partial(select, {f"p{i}": project for i, (project,) in enumerate(page)})
        after = page[-1][0]


def check(query: Query, snapshot_gigabytes: bool) -> Outcome:
    outcome = Outcome()
    for select in pages(query):
        compare(select, snapshot_gigabytes, outcome)
    return outcome


def compare(select: Select, snapshot_gigabytes: bool, outcome: Outcome) -> None:
    types = {uuid: name for uuid, name in select(TYPES)}
    resources = {f"{kind}_{name}" for kind in TYPED for name in types.values()}
    resources.update(TYPED, COUNTS, ["backup_gigabytes"])
    real = count(select, types, snapshot_gigabytes)
    unsettled = {project for (project,) in select(UNSETTLED)}
    usages = select(USAGES)
    # A deleted type leaves usages behind. They limit nothing, but the repair fails on them.
    stale = {project: name for project, name, *_ in usages if name not in resources}
    for project, resource, in_use, reserved, updated_at, busy in usages:
        if resource not in resources:
            continue
        if busy or project in unsettled:
            outcome.skipped["Quota"] += 1
            continue
        outcome.compared["Quota"] += 1
        wrong = Finding("WrongUsage", "Quota", project, resource, version=updated_at)
        wrong = wrong._replace(stale=stale.get(project, ""))
        if in_use != (expected := real[project, resource]):
            outcome.findings.append(wrong._replace(expected=expected, actual=in_use))
        elif reserved:
            outcome.findings.append(wrong._replace(detail="reserved", actual=reserved))
