# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells the watcher why the driver of a backend of type Driver does not start.

The correction driver-failure makes the service write the error into a file. `health run` reads the
file, and ends the service.
"""

from __future__ import annotations

import contextlib
import os
import re
import urllib.parse
from collections.abc import Iterator, Sequence

from .settings import TMP

# Only a backend of type Driver has this file beside its configuration.
PROBE = "probe.json"
# The variable with the directory of that file. Without it, the correction changes nothing.
VARIABLE = "CINDER_DRIVER_DIRECTORY"
FILE = os.path.join(TMP, "cinder-health-driver-failure")
# Shorter values would match parts of ordinary words.
SHORTEST = 4


def directory(arguments: Sequence[str]) -> str | None:
    """Return the directory among the arguments of a service that has the file PROBE."""
    return next((a for a in arguments if os.path.isfile(os.path.join(a, PROBE))), None)


def enable(path: str) -> None:
    """Make the next service note its failure. The file of the last container is still there."""
    os.environ[VARIABLE] = path
    with contextlib.suppress(OSError):
        os.remove(FILE)


def failure() -> str:
    """Return the noted failure, or an empty text."""
    try:
        with open(FILE, encoding="utf-8") as file:
            return file.read()
    except OSError:
        return ""


def secret_options() -> Iterator[tuple[str, str, str]]:
    """Yield section, name and value of each option from a Secret."""
    section = ""
    path = os.path.join(os.environ[VARIABLE], "secret.conf")
    with contextlib.suppress(FileNotFoundError), open(path, encoding="utf-8") as file:
        for line in file:
            name, is_option, value = line.rstrip("\n").partition(" = ")
            if not is_option:
                section = name.strip("[]")
                continue
            if value.startswith('"'):
                value = value[1:-1]
            yield section, name, value.replace("\\$", "$")


def without_secrets(text: str) -> str:
    """Hide the values from Secrets. The operator hides them too, but the pod's status is not its work."""
    values = set()
    for _, _, value in secret_options():
        values.add(value)
        # replication_device has entries such as san_password:value.
        values.update(re.findall(r"(?:pass|secret|token|key)\w*:\s*([^,]+)", value))
    forms = {
        form
        for value in values
        for form in (value, repr(value)[1:-1], urllib.parse.quote(value, safe=""))
    }
    for form in sorted(forms, key=len, reverse=True):
        if len(form) >= SHORTEST:
            text = text.replace(form, "***")
    return text


def note(reason: str) -> None:
    # The kubelet keeps only the last 2 KiB of the log.
    line = " ".join(without_secrets(reason).split())[:1000]
    with contextlib.suppress(OSError):
        with open(FILE + ".new", "w", encoding="utf-8", errors="replace") as file:
            file.write("storage driver: it did not start: " + line)
        os.replace(FILE + ".new", FILE)
