# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The options of a service, and which test its storage gets."""

from __future__ import annotations

import configparser
import glob
import hashlib
import json
import os
import shutil
import sys
from collections.abc import Callable, Sequence

from . import driver
from .settings import HEALTH, INTERVAL, SCRIPTS

# This service has no storage.
SCHEDULER = "cinder-scheduler"
# For each class of driver: the name of its test, and the options that are the arguments.
PROBES = os.path.join(SCRIPTS, "probes.json")


def plain(value: str) -> str:
    """Return what oslo.config makes of a value without variables."""
    if len(value) > 1 and value[0] == value[-1] and value[0] in "\"'":
        value = value[1:-1]
    return value.replace("\\$", "$").replace("$$", "$")


def mount_point(base: str, export: str) -> str:
    """Return Cinder's own name for the mount point of an export."""
    return os.path.join(
        base, hashlib.md5(export.encode(), usedforsecurity=False).hexdigest()
    )


class Service:
    """The command of a service, and its configuration."""

    def __init__(self, command: Sequence[str]) -> None:
        self.command = command
        self.binary = os.path.basename(command[0])
        self.arguments = command[1:]

    def helper(self, *arguments: str) -> list[str]:
        """Return the command of a helper process. The Python of the service has Cinder's libraries."""
        with open(shutil.which(self.command[0]) or self.command[0], "rb") as file:
            line = file.readline().decode("utf-8", "replace")
        words = line[2:].split() if line.startswith("#!") else []
        is_python = words and os.path.basename(words[0]).startswith("python")
        return [words[0] if is_python else sys.executable, HEALTH, *arguments]

    def section(self) -> configparser.SectionProxy:
        """Return the options of the service or of its backend. As in Cinder, the last value wins."""
        options = configparser.RawConfigParser(strict=False, allow_no_value=True)
        options.optionxform = str  # type: ignore[method-assign, assignment]
        words = iter(self.arguments)
        for word in words:
            name, _, value = word.partition("=")
            if name == "--config-file":
                options.read(value or next(words), encoding="utf-8")
            elif name == "--config-dir":
                files = glob.glob(os.path.join(value or next(words), "*.conf"))
                options.read(sorted(files), encoding="utf-8")
        if self.binary == "cinder-volume":
            return options[plain(options["DEFAULT"]["enabled_backends"])]
        return options["DEFAULT"]

    def host(self) -> str:
        """Return the host of the service. That of a volume service is HOST@BACKEND."""
        own = self.section()
        if self.binary == "cinder-volume":
            return plain(own["backend_host"]) + "@" + own.name
        return plain(own["host"])


class Storage:
    """What the configuration of a volume or backup service says about its storage."""

    # The storage in a message, and the name of a test of storage.py with its arguments.
    name: str
    test: list[str]
    # Seconds between two tests while the storage answers, and while a service may wait for it.
    pause, short_pause = INTERVAL, INTERVAL / 5

    def __init__(self, service: Service) -> None:
        own = service.section()
        self.host, self._arguments = service.host(), service.arguments
        self.name = "backend " + own.name
        # Only a backend of type Driver has it.
        self.directory = driver.directory(service.arguments)
        if self.directory:
            self.test = [
                "driver",
                os.path.join(self.directory, driver.PROBE),
                self.host,
            ]
            return
        option = (
            "backup_driver" if service.binary == "cinder-backup" else "volume_driver"
        )
        with open(PROBES, encoding="utf-8") as file:
            probe = json.load(file).get(plain(own[option]), {})
        use: dict[str, Callable[..., None]] = {
            "none": self._use_nothing,
            "export": self._use_export,
            "shares-file": self._use_shares,
            "ceph-pool": self._use_pool,
            "s3": lambda bucket: self._use_objects("s3", "S3 bucket " + bucket),
            "swift": lambda name: self._use_objects("swift", "Swift container " + name),
        }
        if probe.get("test") not in use:
            raise NotImplementedError(
                "no probe is known for the driver " + plain(own[option])
            )
        use[probe["test"]](*(plain(own[name]) for name in probe.get("options", [])))

    def _use_nothing(self) -> None:
        self.name, self.test = "the untested storage", ["nothing"]

    def _use_shares(self, path: str, base: str) -> None:
        with open(path, encoding="utf-8") as shares:
            exports = shares.read().split()
        if len(exports) > 1:
            self.test = ["exports", base, self.host, *exports]
        else:
            self._use_export(exports[0], base)

    def _use_export(self, export: str, base: str) -> None:
        self.name = "NFS export " + export
        self.test = ["folder", mount_point(base, export), self.host]

    def _use_pool(self, conf: str, user: str, pool: str) -> None:
        self.name, self.test = "Ceph pool " + pool, ["pool", conf, user, pool]

    def _use_objects(self, kind: str, name: str) -> None:
        self.name, self.test = name, ["objects", kind, *self._arguments]
        # This test logs in, and a provider may charge for each request.
        self.pause, self.short_pause = 6 * INTERVAL, INTERVAL
