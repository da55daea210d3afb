# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The files of a pod, in a temporary folder."""

import os
import shutil
import subprocess
import time
from pathlib import Path

SRC = Path(__file__).parent.parent / "src"
# Seconds that a test waits on a busy machine.
PATIENCE = 60


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    path.chmod(0o755)


def until(check, describe=lambda: "it does not happen"):
    """Wait for something that causes no event, such as the answer of a probe."""
    end = time.monotonic() + PATIENCE
    while not check():
        assert time.monotonic() < end, describe()
        time.sleep(0.05)


class Image:
    """A folder with the files of an image, and with the mounted scripts."""

    def __init__(self, root):
        self.root, self.scripts = root, root / "etc/cinder/scripts"
        shutil.copytree(SRC, self.scripts, ignore=shutil.ignore_patterns("__pycache__"))
        data = root / "var/lib/openstack/etc/cinder"
        self.write(
            "etc/cinder/cinder.conf.d/cinder.conf",
            f"[DEFAULT]\napi_paste_config = {data}/api-paste.ini\n"
            f"resource_query_filters_file = {data}/resource_filters.json\n",
        )

    def write(self, path, text=""):
        write(self.root / path, text)

    def environment(self, folder="usr/bin", **more):
        return {"PATH": f"{self.root / folder}:{os.environ['PATH']}"} | more

    def command(self, *arguments):
        """Return the command line of start. An API gets the files of one without Keystone."""
        if arguments[0] == "uwsgi":
            (self.scripts / "health").unlink(missing_ok=True)
        return [self.scripts / "start", *arguments]

    def start(self, *arguments, folder="usr/bin", **env):
        """Run the script start, and return its exit code and its output."""
        done = subprocess.run(
            self.command(*arguments),
            env=self.environment(folder, **env),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=PATIENCE,
            check=False,
        )
        return done.returncode, done.stdout.replace(str(self.root), "")
