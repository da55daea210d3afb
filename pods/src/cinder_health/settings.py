# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The durations, the folders and the exit codes that all modules share."""

import os

# Seconds between two tests. All other durations follow from it.
INTERVAL = float(os.environ.get("CINDER_HEALTH_INTERVAL", "10"))
# Seconds that one test may take.
DEADLINE = float(os.environ.get("CINDER_HEALTH_DEADLINE", "25"))

SCRIPTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
HEALTH = os.path.join(SCRIPTS, "health")
# This folder outlives a container. The script probe finds it in the same way.
TMP = (
    os.environ["TMPDIR"] if os.access(os.environ.get("TMPDIR", ""), os.W_OK) else "/tmp"
)

# The results of a test, and the exit codes of the helper processes.
WORKS, FAILS, REFUSED, UNKNOWN = 0, 10, 11, 12
