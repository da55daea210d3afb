# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Access to Cinder's database, for all releases."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timezone
from typing import Any

from ._patch import Patch, load


def admin(read_deleted: str = "no") -> Any:
    return load("cinder.context").get_admin_context(read_deleted)


def utc_now() -> datetime:
    """Return the time as the database stores it."""
    return datetime.now(timezone.utc).replace(tzinfo=None, microsecond=0)


def database() -> Any:
    """Return the module with Cinder's transactions, which has moved in 2026.2."""
    module = load("cinder.db.api")
    return load("cinder.db.sqlalchemy.api") if hasattr(module, "IMPL") else module


def wrap_database(patch: Patch, wrapper: Callable[..., Any]) -> None:
    """Cinder calls the function in the first module before 2026.2, and in the second one since then."""
    for module in load("cinder.db"), load("cinder.db.api"):
        if hasattr(module, wrapper.__name__):
            patch.wrap(module, wrapper)


def sql(statement: str, **parameters: object) -> Any:
    """Run a statement in a transaction of its own. Return its rows, or how many it has changed."""
    with database().main_context_manager.writer.using(admin()) as session:
        result = session.execute(load("sqlalchemy").text(statement), parameters)
        return result.all() if result.returns_rows else result.rowcount
