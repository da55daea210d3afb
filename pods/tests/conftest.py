# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Without Cinder, only the tests that need none run."""

import importlib.util

HAS_CINDER = importlib.util.find_spec("cinder") is not None
collect_ignore = [] if HAS_CINDER else ["audit", "corrections", "jobs"]


def pytest_report_header():
    return (
        None
        if HAS_CINDER
        else "Cinder is not installed: audit, corrections and jobs are left out"
    )
