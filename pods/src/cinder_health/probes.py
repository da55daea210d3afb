# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Answers the script probe, through two named pipes.

A probe writes its process ID and its arguments as one line. It gets one line back, which is empty for a success. An HTTP
probe would need no process at all, but the kubelet does not report the text of its answer.

The container runtime needs about 50 ms of CPU to start a probe, and a check needs less than one. So
while all is well, one probe stays for many checks. It ends with the first check that fails.
"""

from __future__ import annotations

import contextlib
import math
import os
import select
import threading
import time
from collections.abc import Callable
from typing import NoReturn

from .settings import INTERVAL, TMP

# Seconds that a probe stays. Its timeoutSeconds must be longer.
STAY = 6 * INTERVAL
# Seconds that the kubelet may be late with the next probe.
LATE = 2

# Gets a Probe and its arguments. Returns why the probe fails, or None.
Check = Callable[..., "str | None"]


class Probe:
    """One run of the script, which waits for its answer."""

    def __init__(self, pid: str, questions: int, answers: int) -> None:
        # The children of a killed script keep its pipe open for a while.
        self._process = "/proc/" + pid
        self._end = select.poll()
        self._end.register(questions, select.POLLIN)
        # A pipe without a reader reports an error.
        self._end.register(answers, select.POLLERR)

    def pause(self, seconds: float) -> bool:
        """Sleep, and return False if the script has ended, or as soon as the next one asks."""
        return not self._end.poll(max(seconds, 0) * 1000) and os.path.exists(
            self._process
        )


class Series:
    """The probes of one name, which the kubelet runs one after the other."""

    def __init__(self, check: Check) -> None:
        self._check = check
        # When the last check began.
        self._checked = -math.inf
        # A probe that begins before this time is from a kubelet that has got a success.
        self._expected = -math.inf

    def answer(self, probe: Probe, period: float, arguments: list[str]) -> str:
        began = time.monotonic()
        # A kubelet that has just started may take the pod for unready, so its first probe must not stay.
        stays = period > 0 and began < self._expected

        def await_turn() -> bool:
            return probe.pause(self._checked + period - time.monotonic())

        # After a long probe, the kubelet starts the next at once. A short outage must not fail several.
        await_turn()
        problem = self._check_once(probe, arguments)
        while (
            stays
            and not problem
            and time.monotonic() + period < began + STAY
            and await_turn()
        ):
            problem = self._check_once(probe, arguments)
        self._expected = -math.inf
        if not problem and probe.pause(0):
            self._expected = max(began + period, time.monotonic()) + LATE
        return problem

    def _check_once(self, probe: Probe, arguments: list[str]) -> str:
        self._checked = time.monotonic()
        try:
            return self._check(probe, *arguments) or ""
        except Exception as error:  # noqa: BLE001 - the next probe must get an answer too
            # The text of the error may quote a credential.
            return f"the probe failed with {type(error).__name__}"


def reply(questions: int, path: str, series: Series, question: str) -> None:
    # If the script has ended, its pipe cannot be opened or written.
    with contextlib.suppress(OSError):
        answers = os.open(path, os.O_WRONLY | os.O_NONBLOCK)
        try:
            pid, period, *arguments = question.split()
            problem = series.answer(
                Probe(pid, questions, answers), float(period), arguments
            )
        except ValueError:
            problem = "usage: probe NAME PERIOD ARGUMENT..."
        try:
            os.write(
                answers,
                " ".join(problem.split()).encode(errors="replace")[:2000] + b"\n",
            )
        finally:
            os.close(answers)


def answer_until_removed(pipes: str, series: Series) -> None:
    """Return if somebody empties the folder, so that the caller makes new pipes."""
    questions, answers = pipes + ".question", pipes + ".answer"
    with (
        contextlib.suppress(OSError),
        open(pipes + ".pid", "w", encoding="ascii") as file,
    ):
        print(os.getpid(), file=file)
    for path in answers, questions:
        with contextlib.suppress(FileExistsError):
            os.mkfifo(path, 0o600)
    # With a writer of its own, the pipe stays open between two probes.
    with open(questions, "r+b", buffering=0) as pipe:
        while os.path.exists(questions) and os.path.exists(answers):
            if select.select([pipe], [], [], INTERVAL)[0]:
                for line in pipe.read(1 << 16).decode(errors="replace").splitlines():
                    reply(pipe.fileno(), answers, series, line)


def serve(name: str, check: Check) -> NoReturn:
    """Answer the probes of one name, one at a time."""
    series = Series(check)
    while True:
        try:
            answer_until_removed(os.path.join(TMP, "cinder-health-" + name), series)
        except OSError:
            # The folder may be full.
            time.sleep(INTERVAL / 10)


def start(name: str, check: Check) -> None:
    """Call serve in a thread that ends with the process."""
    threading.Thread(target=serve, args=(name, check), daemon=True).start()
