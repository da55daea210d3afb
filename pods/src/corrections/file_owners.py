# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Lets a backup or a migration open a file of another user, such as a hypervisor, through its group.

Cinder would change the owner first. Only root can do that, and many NFS servers refuse it too. A
file that the service cannot read still gets Cinder's change of the owner.
"""

from __future__ import annotations

import contextlib
import os
from typing import Any

from ._correction import BACKUP, VOLUME, Correction
from ._patch import Patch, Proceed, load


def temporary_chown(proceed: Proceed, path: str) -> Any:
    return contextlib.nullcontext() if os.access(path, os.R_OK) else proceed()


def apply(patch: Patch) -> None:
    patch.wrap(load("cinder.utils"), temporary_chown)


CORRECTION = Correction(apply, services=(VOLUME, BACKUP))
