# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Answers the script probe, through two named pipes.

A probe writes its arguments as one line. It gets one line back, which is empty for a success.
An HTTP probe would need no process at all, but the kubelet does not report the text of its answer.
"""

from __future__ import annotations

import contextlib
import os
import select
import threading
import time
from collections.abc import Callable
from typing import NoReturn

from .settings import INTERVAL, TMP

# Gets a Probe and its arguments. Returns why the probe fails, or None.
Answer = Callable[..., "str | None"]


class Probe:
    """One run of the script, which waits for its answer."""

    def __init__(self, pipe: int) -> None:
        self._end = select.poll()
        # A pipe without a reader reports an error.
        self._end.register(pipe, select.POLLERR)

    def pause(self, seconds: float) -> bool:
        """Sleep, and tell whether the script still waits. The kubelet ends it after a timeout."""
        return not self._end.poll(seconds * 1000)


def reply(path: str, answer: Answer, arguments: list[str]) -> None:
    pipe = os.open(path, os.O_WRONLY | os.O_NONBLOCK)
    try:
        try:
            problem = answer(Probe(pipe), *arguments) or ""
        except Exception as error:  # noqa: BLE001 - the next probe must get an answer too
            # The text of the error may quote a credential.
            problem = f"the probe failed with {type(error).__name__}"
        os.write(
            pipe, " ".join(problem.split()).encode(errors="replace")[:2000] + b"\n"
        )
    finally:
        os.close(pipe)


def answer_until_removed(pipes: str, answer: Answer) -> None:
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
                    # The script may have ended.
                    with contextlib.suppress(OSError):
                        reply(answers, answer, line.split())


def serve(name: str, answer: Answer) -> NoReturn:
    """Answer the probes of one name, one at a time."""
    while True:
        try:
            answer_until_removed(os.path.join(TMP, "cinder-health-" + name), answer)
        except OSError:
            time.sleep(INTERVAL / 10)


def start(name: str, answer: Answer) -> None:
    """Call serve in a thread that ends with the process."""
    threading.Thread(target=serve, args=(name, answer), daemon=True).start()
