# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""What a correction declares."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from ._patch import Patch

API = "cinder-api"
SCHEDULER = "cinder-scheduler"
VOLUME = "cinder-volume"
BACKUP = "cinder-backup"

# The name of the class of Cinder's NFS driver.
NFS = "NfsDriver"


@dataclass(frozen=True)
class Correction:
    """One change to Cinder. It names services, a driver, or both."""

    # Makes the change. If it raises an error, the change is undone and the correction is missing.
    # For the NFS driver it only checks the image and adds refusals: _nfs_driver.py has the steps.
    apply: Callable[[Patch], None]
    # Only a guard has this. It runs if the guard is missing, and refuses what is then at risk.
    # If it raises an error too, the service does not start.
    refuse: Callable[[Patch], None] | None = None
    # The services that apply the correction at their start.
    services: tuple[str, ...] = ()
    # The name of a class of Cinder. Each volume driver that derives from it gets the correction.
    driver: str = ""
    # Another correction that this one needs. Its name must come earlier in the alphabet.
    # A guard can need only a guard.
    needs: str = ""
