# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Alembic judges the revisions of the image. TestWayBack in test/e2e/real has a real database."""

from pathlib import Path

import cinder
import pymysql
import pytest
import sqlalchemy.exc
from alembic.script import ScriptDirectory

from reporter import schema
from reporter.report import ReadError

SCRIPTS = ScriptDirectory(str(Path(cinder.__file__).parent / "db/migrations"))
BOTH = ["alembic_version", "workers"]


@pytest.mark.parametrize(
    ("tables", "revision", "want"),
    [
        (BOTH, SCRIPTS.get_current_head(), "Current"),
        (BOTH, SCRIPTS.get_base(), "Older"),
        (BOTH, "ffffffffffff", "Newer"),
        (["workers"], None, "Older"),
        (["alembic_version"], SCRIPTS.get_current_head(), "Empty"),
        ([], None, "Empty"),
    ],
)
def test_the_state_follows_the_revision(tables, revision, want):
    def query(sql, _):
        return [[name] for name in (tables if sql == schema.TABLES else [revision])]

    assert schema.read(query) == want


def test_only_a_missing_database_is_empty():
    def failing(code):
        def query(*_):
            cause = pymysql.OperationalError(code, "text")
            raise ReadError("database", "") from sqlalchemy.exc.OperationalError(
                None, None, cause
            )

        return query

    assert schema.read(failing(1049)) == "Empty"
    with pytest.raises(ReadError):
        schema.read(failing(2003))
