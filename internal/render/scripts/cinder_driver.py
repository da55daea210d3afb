# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tells the script health why the driver of a backend of type Driver does not start.

Cinder only logs the error, and goes on without a driver. `install` runs in the service and
writes the error into a file. `health run` reads the file, and ends the service.
"""

from __future__ import annotations

import contextlib
import functools
import logging
import os
import re
import urllib.parse
from collections.abc import Callable, Iterator, Sequence
from types import ModuleType
from typing import Any

from cinder_heartbeat import TMP

# Only a backend of type Driver has this file beside its configuration.
PROBE = "probe.json"
# The variable with the directory of that file. Without it, `install` changes nothing.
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


def describe(error: BaseException) -> str:
    return f"{type(error).__name__}: {error}"


class LastError(logging.Handler):
    """Keeps the last error that a logger reports."""

    text = "the container's log says why"

    def emit(self, record: logging.LogRecord) -> None:
        error = record.exc_info[1] if record.exc_info else None
        self.text = describe(error) if error else record.getMessage()


def noting(method: Callable[..., object]) -> Callable[..., object]:
    """Return a method that notes its exception. Cinder would start it again without a pause."""

    @functools.wraps(method)
    def wrapper(*args: object, **kwargs: object) -> object:
        try:
            return method(*args, **kwargs)
        except Exception as error:
            note(describe(error))
            raise

    return wrapper


def mark_secrets(conf: Any) -> None:
    """Keep the options from Secrets out of the debug log. Not every driver marks its credentials."""
    for section, name, _ in secret_options():
        # Sections and options are unknown until a driver registers them, and the log has only known ones.
        # oslo.config raises an error of its own class for an unknown section.
        with contextlib.suppress(Exception):
            group = None if section == "DEFAULT" else section
            conf._get_opt_info(name, group)["opt"].secret = True


def install(module: ModuleType) -> None:
    """Wrap the start of cinder.volume.manager.VolumeManager."""
    if VARIABLE not in os.environ:
        return
    manager = module.VolumeManager
    construct, start = manager.__init__, manager.init_host

    def construct_and_mark(self: Any, *args: object, **kwargs: object) -> None:
        construct(self, *args, **kwargs)
        mark_secrets(module.CONF)

    def start_or_note(self: Any, *args: object, **kwargs: object) -> None:
        logger, last = logging.getLogger(module.__name__), LastError(logging.ERROR)
        logger.addHandler(last)
        try:
            start(self, *args, **kwargs)
        finally:
            logger.removeHandler(last)
        if not self.driver.initialized:
            note(last.text)

    manager.__init__ = noting(construct_and_mark)
    manager.init_host = noting(start_or_note)
    manager.init_host_with_rpc = noting(manager.init_host_with_rpc)
