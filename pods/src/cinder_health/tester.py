# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Keeps one process that tests the storage.

The process stays while its tests succeed, because the start of Python and of a library costs far more
than a test. There is never a second one, so a mount that hangs holds one process and no more.
"""

from __future__ import annotations

import contextlib
import json
import select
import subprocess
import time
from collections.abc import Sequence

from .settings import DEADLINE, UNKNOWN, WORKS

# The process is replaced after this many tests, in case a library leaks memory.
LIFE = 360


class NoAnswer(Exception):
    """A test has reached its deadline. The text names the part of the storage, if it has several."""


class Tester:
    """Starts the process, and asks it for a test."""

    def __init__(self, command: Sequence[str]) -> None:
        self._command = command
        self._process: subprocess.Popen[bytes] | None = None
        self._tests_left = 0

    def test(self) -> tuple[int, str]:
        """Return the result of a test of storage.py. This waits until an earlier test has ended."""
        if (
            not self._process
            or self._process.poll() is not None
            or self._tests_left == 0
        ):
            self._process = self._replace()
            self._tests_left = LIFE
        tests_left, self._tests_left = self._tests_left, 0
        try:
            result, text = ask(self._process)
        except NoAnswer:
            self._process.kill()
            raise
        if result == WORKS:
            self._tests_left = tests_left - 1
        return result, text

    def _replace(self) -> subprocess.Popen[bytes]:
        if self._process:
            # A process that waits for a dead server may not even end when it is killed.
            with contextlib.suppress(BrokenPipeError), self._process:
                self._process.kill()
        pipe = subprocess.PIPE
        return subprocess.Popen(
            self._command, bufsize=0, stdin=pipe, stdout=pipe, stderr=subprocess.DEVNULL
        )


def ask(process: subprocess.Popen[bytes]) -> tuple[int, str]:
    assert process.stdin and process.stdout
    end, part = time.monotonic() + DEADLINE, ""
    with contextlib.suppress(BrokenPipeError):
        process.stdin.write(b"\n")
    while select.select([process.stdout], [], [], max(end - time.monotonic(), 0))[0]:
        if not (line := process.stdout.readline()):
            return UNKNOWN, ""
        said = json.loads(line)
        if "result" in said:
            return said["result"], said["text"]
        part = said["testing"]
    raise NoAnswer(part)
