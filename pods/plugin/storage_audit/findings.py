# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The result of a check, and the second comparison that confirms it.

Nobody can read the database and the storage at the same moment, so work in progress can look like a
fault. A finding counts only if a later comparison has it too, with unchanged rows.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from .table import Table

# Seconds between the two comparisons. Cinder's timestamps have no fractions.
PAUSE = 5
# A failed read must be confirmed too. It then becomes a line of Outcome.unchecked.
UNREADABLE = "Unreadable"


class AuditError(Exception):
    """A check cannot go on. The text is for the user, and has no credential."""


class DatabaseLost(AuditError):
    """The former database of a move is gone, so no service writes there."""


class UnknownDriver(AuditError):
    def __init__(self, driver: str) -> None:
        super().__init__(f"the audit does not know the driver {driver}")


class Finding(NamedTuple):
    """The type fact of the plugin explains the fields."""

    problem: str
    kind: str
    id: str
    name: str = ""
    location: str = ""
    paths: tuple[str, ...] = ()
    volume: str = ""
    detail: str = ""
    expected: int = 0
    actual: int = 0
    stale: str = ""
    attached: bool = False
    encrypted: bool = False
    # The state of the rows that the finding rests on. It stays in this process.
    version: object = None

    def facts(self) -> dict[str, Any]:
        return {k: v for k, v in self._asdict().items() if v and k != "version"}


def table_of(findings: Iterable[Finding] = ()) -> Table[Finding]:
    return Table(lambda f: (f.id, f.name), findings)


@dataclass
class Outcome:
    findings: Table[Finding] = field(default_factory=table_of)
    # The numbers of rows by kind. A skipped row is changing, or has failed.
    compared: Counter[str] = field(default_factory=Counter)
    skipped: Counter[str] = field(default_factory=Counter)
    # The numbers of rows by kind and reason.
    unchecked: Counter[tuple[str, str]] = field(default_factory=Counter)
    # By location, the volumes whose data is there although their rows name another one.
    elsewhere: dict[str, Table[str]] = field(default_factory=dict)
    # By location, the number of volumes or backups that should be there.
    expected: Counter[str] = field(default_factory=Counter)


# A check gets None, or the suspects of the first comparison. It may leave out everything else.
Only = Optional[Table[str]]
Check = Callable[[Only], Outcome]


def wanted(only: Only, key: str) -> bool:
    """The key of a finding is its volume, or else its ID."""
    return only is None or only.has(key)


def confirm(check: Check) -> Outcome:
    """Run a check, and again if it has findings."""
    outcome = check(None)
    suspects, outcome.findings = outcome.findings, table_of()
    if not suspects:
        return outcome
    time.sleep(PAUSE)
    again = check(Table(str, (f.volume or f.id for f in suspects)))
    outcome.unchecked |= again.unchecked
    failures = (f for f in again.findings if f.problem == UNREADABLE)
    unread = Table(lambda f: (f.kind, f.id), failures)
    for finding in suspects:
        failed = unread.get((finding.kind, finding.id))
        if failed and failed.version == finding.version:
            outcome.unchecked[failed.kind, failed.detail] += 1
        elif finding in again.findings.all((finding.id, finding.name)):
            outcome.findings.append(finding)
        else:
            outcome.skipped[finding.kind] += 1
    return outcome
