# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Answers the script probe, through two named pipes.

A probe writes its arguments as one line. It gets one line back, which is empty for a success. An HTTP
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

    def __init__(self, questions: int, answers: int) -> None:
        self._end = select.poll()
        self._end.register(questions, select.POLLIN)
        # A pipe without a reader reports an error.
        self._end.register(answers, select.POLLERR)

    def pause(self, seconds: float) -> bool:
        """Sleep, and return False as soon as the script has ended, or the next one asks."""
        return not self._end.poll(max(seconds, 0) * 1000)


class Series:
    """The probes of one name, which the kubelet runs one after the other."""

    def __init__(self, check: Check) -> None:
        self._check = check
        # When the last probe got its answer, and whether that was a success.
        self._answered, self._succeeded = -math.inf, False

    def answer(self, probe: Probe, period_seconds: str, *arguments: str) -> str:
        period = float(period_seconds)
        due = self._answered + period
        # A kubelet that has just started takes the pod for unready, so its first probe must not stay.
        stays = period > 0 and self._succeeded and time.monotonic() < due + LATE
        # After a long probe, the kubelet starts the next at once. A short outage must not fail several.
        probe.pause(due - time.monotonic())
        end = time.monotonic() + STAY
        problem = self._check_once(probe, arguments)
        while (
            stays
            and not problem
            and time.monotonic() + period < end
            and probe.pause(period)
        ):
            problem = self._check_once(probe, arguments)
        self._answered = time.monotonic() if probe.pause(0) else -math.inf
        self._succeeded = not problem
        return problem

    def _check_once(self, probe: Probe, arguments: tuple[str, ...]) -> str:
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
            problem = series.answer(Probe(questions, answers), *question.split())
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
                for line in pipe.read(1 << 16).decode().splitlines():
                    reply(pipe.fileno(), answers, series, line)


def serve(name: str, check: Check) -> NoReturn:
    """Answer the probes of one name, one at a time."""
    series = Series(check)
    while True:
        try:
            answer_until_removed(os.path.join(TMP, "cinder-health-" + name), series)
        except (OSError, TypeError, ValueError):
            # The folder is full, or a person has run the script with wrong arguments.
            time.sleep(INTERVAL / 10)


def start(name: str, check: Check) -> None:
    """Call serve in a thread that ends with the process."""
    threading.Thread(target=serve, args=(name, check), daemon=True).start()
