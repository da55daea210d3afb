# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Makes a backend of type Driver note why its driver does not start, and hides its secret options.

Cinder only logs the error, and goes on without a driver. Its debug log shows each option that the
driver has not marked as secret. cinder_health/driver.py has the file with the error, and its reader.
"""

from __future__ import annotations

import contextlib
import logging
import os
from collections.abc import Iterator
from typing import Any

from cinder_health import driver

from ._correction import VOLUME, Correction
from ._patch import Patch, Proceed, extension, load


def describe(error: BaseException) -> str:
    return f"{type(error).__name__}: {error}"


class LastError(logging.Handler):
    """Keeps the last error that a logger reports."""

    text = "the container's log says why"

    def emit(self, record: logging.LogRecord) -> None:
        error = record.exc_info[1] if record.exc_info else None
        self.text = describe(error) if error else record.getMessage()


@contextlib.contextmanager
def noting() -> Iterator[None]:
    """Note an exception. Cinder would start the service again without a pause."""
    try:
        yield
    except Exception as error:
        driver.note(describe(error))
        raise


def mark_secrets(conf: Any) -> None:
    for section, name, _ in driver.secret_options():
        # Sections and options are unknown until a driver registers them, and the log has only known ones.
        # oslo.config raises an error of its own class for an unknown section.
        with contextlib.suppress(Exception):
            group = None if section == "DEFAULT" else section
            conf._get_opt_info(name, group)["opt"].secret = True


def __init__(proceed: Proceed, self: Any) -> None:
    with noting():
        proceed()
    mark_secrets(load("oslo_config.cfg").CONF)


def init_host(proceed: Proceed, self: Any) -> None:
    logger, last = logging.getLogger("cinder.volume.manager"), LastError(logging.ERROR)
    logger.addHandler(last)
    try:
        with noting():
            proceed()
    finally:
        logger.removeHandler(last)
    if not self.driver.initialized:
        driver.note(last.text)


def init_host_with_rpc(proceed: Proceed, self: Any) -> None:
    with noting():
        proceed()


def apply(patch: Patch) -> None:
    if driver.VARIABLE in os.environ:
        manager = extension("volume_manager")
        for wrapper in __init__, init_host, init_host_with_rpc:
            patch.wrap(manager, wrapper)


CORRECTION = Correction(apply, services=(VOLUME,))
