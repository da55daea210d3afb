# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Compares the schema of the database with that of the image. check_schema.py runs this module too."""

from __future__ import annotations

import functools
import importlib.util
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, Literal

State = Literal["Current", "Empty", "Older", "Newer"]

# The error of MySQL and MariaDB for a database that does not exist.
NO_DATABASE = 1049
# A dump restores the table workers last, so a restore that has not ended lacks it.
TABLES = """
SELECT table_name FROM information_schema.tables
WHERE table_schema = DATABASE() AND table_name IN ('alembic_version', 'workers')"""
ASSIGNMENT = re.compile(r"^(revision|down_revision)\b.*?=(.*)$", re.MULTILINE)
QUOTED = re.compile(r"""['"](\w+)['"]""")


@functools.cache
def revisions() -> tuple[set[str], set[str]]:
    """Return the last revision of the image, and the earlier ones. Importing Cinder needs too much memory."""
    cinder: Any = importlib.util.find_spec("cinder")
    found: dict[str, set[str]] = {"revision": set(), "down_revision": set()}
    for path in Path(cinder.origin).parent.glob("db/migrations/versions/*.py"):
        for name, value in ASSIGNMENT.findall(path.read_text(encoding="utf-8")):
            found[name].update(QUOTED.findall(value))
    return found["revision"] - found["down_revision"], found["down_revision"]


def read(
    query: Callable[[str, Mapping[str, object]], Sequence[Sequence[Any]]],
) -> State:
    """Return the state of the schema. A revision that the image does not know is a newer one."""
    try:
        tables = {name for [name] in query(TABLES, {})}
    except Exception as error:
        # The reporter wraps the error of SQLAlchemy, which wraps that of the driver.
        causes = (getattr(e, "orig", e) for e in (error, error.__cause__) if e)
        if any(cause.args[:1] == (NO_DATABASE,) for cause in causes):
            return "Empty"
        raise
    if "workers" not in tables:
        return "Empty"
    if "alembic_version" not in tables:
        return "Older"
    stored = {name for [name] in query("SELECT version_num FROM alembic_version", {})}
    last, earlier = revisions()
    # An image without the source of its migrations can only tell an empty database.
    if stored == last or not last:
        return "Current"
    return "Older" if stored <= earlier | last else "Newer"
