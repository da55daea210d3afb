#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""timed.py go test ARGUMENT...: runs the tests, and records the time of each one.

The output is that of go test. The times go to the folder TEST_TIMES, in one file for
each package of the suite TEST_SUITE. The Makefile sets both variables.

With CI=true, a run in which no test passes fails, and so does a skipped end-to-end
test, unless LEAVE_OUT names the suite.
"""

import json
import os
import subprocess
import sys
from collections import defaultdict
from pathlib import Path
from typing import Any

MODULE = "c5c3.io/cinder-operator/"
SUITE = os.environ.get("TEST_SUITE", "suite")
# go test prints these lines only with -v, which -json implies.
PROGRESS = ("=== RUN", "=== PAUSE", "=== CONT", "=== NAME", "PASS\n")


class Report:
    """Reads the events of go test -json."""

    def __init__(self, verbose: bool) -> None:
        self.verbose = verbose
        self.passed = 0
        self.left_out: list[str] = []
        self.parallel: set[tuple[str, str]] = set()
        # Both are by package and test. The package itself is the test "".
        self.output: dict[str, dict[str, list[str]]] = defaultdict(dict)
        self.seconds: dict[str, dict[str, float]] = defaultdict(dict)

    def add(self, event: dict[str, Any]) -> None:
        action, text = event["Action"], event.get("Output", "")
        package = event.get("Package", "").removeprefix(MODULE)
        test = event.get("Test", "")
        if action == "pause":
            self.parallel.add((package, test))
        elif action in ("pass", "fail", "skip"):
            if test:
                self.end_test(package, test, action, event.get("Elapsed", 0))
            else:
                self.end_package(package, action)
        elif self.verbose or action == "build-output":
            show([text])
        elif text and not text.startswith(PROGRESS):
            self.output[package].setdefault(test, []).append(text)

    def end_test(self, package: str, test: str, action: str, seconds: float) -> None:
        lines = self.output[package].pop(test, [])
        top = test.partition("/")[0]
        is_top = top == test
        # Go's figure for a test does not include its parallel subtests.
        if is_top or (package, test) in self.parallel:
            self.seconds[package][top] = self.seconds[package].get(top, 0) + seconds
        if action == "pass":
            self.passed += 1
        elif action == "fail":
            # Like go test, this ends with the indented messages of the test itself.
            show(sorted(lines, key=lambda line: line.startswith("    ")))
        elif is_top and package.startswith("test/e2e/"):
            self.left_out.append(test)
            show(lines)

    def end_package(self, package: str, action: str) -> None:
        unfinished = self.output.pop(package, {})
        own = unfinished.pop("", [])
        if action == "fail":
            # After a panic or a timeout, the running tests have no end.
            for lines in [*unfinished.values(), own]:
                show(lines)
        else:
            show(own[-1:])
        if times := self.seconds.pop(package, None):
            folder = Path(os.environ["TEST_TIMES"])
            folder.mkdir(parents=True, exist_ok=True)
            rows = [f"{s:7.1f} s  {SUITE}  {package}  {t}\n" for t, s in times.items()]
            (folder / f"{SUITE}.{package.replace('/', '.')}").write_text("".join(rows))


def show(lines: list[str]) -> None:
    print("".join(lines), end="", flush=True)


def main(command: list[str]) -> int:
    if seed := os.environ.get("CINDER_SEED"):
        show([f"CINDER_SEED={seed} repeats this run of {SUITE}\n"])
    verbose = any(flag.startswith(("-bench", "-list", "-fuzz")) for flag in command)
    report = Report(verbose or "-v" in command)
    command.insert(2, "-json")
    with subprocess.Popen(command, stdout=subprocess.PIPE) as go:
        for line in go.stdout or ():
            try:
                event = json.loads(line)
            except ValueError:
                show([line.decode(errors="replace")])
            else:
                report.add(event)
    if go.returncode != 0:
        return 1
    if report.left_out or not report.passed:
        left_out = Path(__file__).with_name("left-out.sh")
        return subprocess.call([left_out, "77", *report.left_out])
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
