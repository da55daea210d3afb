# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Holds the next backup of a Ceph volume in its middle, until the input ends. It runs in the backup pod.

    hold.py IMAGE BYTES

It prints one line when it watches, and another one when it has stopped an rbd export-diff that has
written that many bytes of the image.
"""

import contextlib
import os
import select
import signal
import sys
from pathlib import Path

# Seconds. A step may wait for the end of the backup.
LONGEST_HOLD = 60


def input_ends(within):
    return bool(select.select([sys.stdin], [], [], within)[0])


def exporter(image, least):
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            words = (process / "cmdline").read_text().split("\0")
            if "export-diff" in words and any(f"/{image}@" in word for word in words):
                counters = (process / "io").read_text().split()
                if int(counters[counters.index("wchar:") + 1]) >= least:
                    return int(process.name)
    return None


def main(image, least):
    print("watching", flush=True)
    while not input_ends(within=0.2):
        if pid := exporter(image, int(least)):
            os.kill(pid, signal.SIGSTOP)
            print("held", flush=True)
            input_ends(within=LONGEST_HOLD)
            os.kill(pid, signal.SIGCONT)
            return


main(*sys.argv[1:])
