# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""A container without a kubelet. Its service, database and broker are the mocks in testdata.

`make test-real` and `make e2e-outages` have the real ones.
"""

import contextlib
import hashlib
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from tests.pod_files import PATIENCE, SRC, until, write

MOCKS = Path(__file__).parent / "testdata"
EXPORT = "nfs.example.org:/volumes"
HOSTS = {
    "cinder-scheduler": "cinder-scheduler",
    "cinder-volume": "cinder@nfs-a",
    "cinder-backup": "cinder-backup",
}
PROBES = {
    "NfsDriver": {
        "test": "shares-file",
        "options": ["nfs_shares_config", "nfs_mount_point_base"],
    },
    "NFSBackupDriver": {
        "test": "export",
        "options": ["backup_share", "backup_mount_point_base"],
    },
    "S3BackupDriver": {"test": "s3", "options": ["backup_s3_store_bucket"]},
    "SwiftBackupDriver": {"test": "swift", "options": ["backup_swift_container"]},
    "Untested": {"test": "none"},
    "Newer": {"test": "new"},
}


class Server:
    """Accepts connections and keeps them open."""

    def __init__(self):
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port, self.connections = self.listener.getsockname()[1], []
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                self.connections.append(self.listener.accept()[0])

    def close(self):
        self.listener.shutdown(socket.SHUT_RDWR)
        for connection in self.listener, *self.connections:
            connection.close()


class Pod:
    def __init__(self, folder, binary):
        self.folder, self.tmp, self.scripts = folder, folder / "tmp", folder / "scripts"
        self.broker, self.database = Server(), Server()
        self.export = folder / "mnt" / hashlib.md5(EXPORT.encode()).hexdigest()
        # The storage test writes this file.
        self.test_file = self.export / f".health-{HOSTS[binary]}"
        self.process = None
        shutil.copytree(SRC, self.scripts)
        self.tmp.mkdir()
        self.write("scripts/probes.json", json.dumps(PROBES))
        self.write("etc/shares", EXPORT + "\n")
        self.write(
            "etc/cinder.conf",
            f"[DEFAULT]\nhost = {binary}\nenabled_backends = nfs-a\nbackup_driver = NFSBackupDriver\n"
            f"backup_share = {EXPORT}\nbackup_mount_point_base = {folder}/mnt\n"
            "[nfs-a]\nbackend_host = cinder\nvolume_driver = NfsDriver\n"
            f"nfs_shares_config = {folder}/etc/shares\nnfs_mount_point_base = {folder}/mnt\n",
        )
        self.command = [folder / "bin" / binary, "--config-dir", folder / "etc"]
        self.play((MOCKS / "bin" / binary).read_text().partition("\n")[2])
        self.env = {
            "PATH": os.environ["PATH"],
            "TMPDIR": self.tmp,
            "PYTHONPATH": f"{self.scripts}:{MOCKS}/python",
            "PYTHONDONTWRITEBYTECODE": "1",
            "CINDER_HEALTH_INTERVAL": "0.25",
            "CINDER_HEALTH_PATIENCE": "2",
            "CINDER_HEALTH_CGROUPS": folder / "cgroup",
            "CINDER_AMQP_PORT": str(self.broker.port),
            "OS_DATABASE__CONNECTION": f"mysql+pymysql://cinder:s%40cret@127.0.0.1:{self.database.port}{self.tmp}/database",
            "PLAYED_HOST": HOSTS[binary],
        }

    def write(self, path, text):
        write(self.folder / path, text)

    def play(self, program, interpreter=sys.executable):
        """Replace the service."""
        write(self.command[0], f"#!{interpreter}\n{program}")

    def mount(self):
        self.export.mkdir(parents=True)

    def fault(self, name):
        """Cause a fault of a mock. The removal of the folder repairs it."""
        (self.tmp / name).mkdir()
        return self.tmp / name

    def start(self, *arguments, **env):
        """Run health as the script start does."""
        self.env |= env
        # Without these two capabilities, file permissions also apply to root.
        as_user = ["setpriv", "--bounding-set", "-dac_override,-dac_read_search"] * (
            os.getuid() == 0
        )
        with open(self.folder / "log", "wb") as log:
            self.process = subprocess.Popen(
                [
                    *as_user,
                    sys.executable,
                    self.scripts / "health",
                    *(arguments or ["run", *self.command]),
                ],
                env=self.env,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        return self

    def start_probe(self, *arguments):
        """With a period of 0, a probe answers after one check."""
        command = [self.scripts / "probe", *map(str, arguments or ["ready", 0, 1, 0])]
        return subprocess.Popen(
            command,
            env=self.env,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )

    def probe(self, *arguments):
        """Return the message of a probe, which is empty for a success."""
        probe = self.start_probe(*arguments)
        message = probe.communicate(timeout=PATIENCE)[1].strip()
        assert probe.returncode == bool(message)
        return message

    def says(self, text, *arguments):
        until(
            lambda: text in self.probe(*arguments),
            lambda: f"{self.probe(*arguments)!r} lacks {text!r}",
        )

    def becomes_ready(self, *arguments):
        until(lambda: not self.probe(*arguments), lambda: self.probe(*arguments))

    def log(self):
        return (self.folder / "log").read_text()

    def logs(self, text):
        until(lambda: text in self.log(), lambda: f"the log lacks {text!r}")

    def ends(self, last_line=""):
        """Return the exit code. The operator quotes the last line of the log."""
        code = self.process.wait(PATIENCE)
        assert last_line in self.log().strip().rpartition("\n")[2]
        return code

    def keeps_running(self, seconds=3):
        with pytest.raises(subprocess.TimeoutExpired):
            self.process.wait(seconds)

    def testers(self):
        """Return the IDs of the processes that test the storage."""
        found = []
        for path in Path("/proc").glob("[0-9]*/cmdline"):
            with contextlib.suppress(OSError):
                if f"{self.scripts}/health\0test-storage" in path.read_text():
                    found.append(int(path.parent.name))
        return found


@pytest.fixture
def binary():
    return "cinder-volume"


@pytest.fixture
def pod(tmp_path, binary):
    made = Pod(tmp_path, binary)
    yield made
    if made.process:
        # When a container ends, all of its processes end.
        with contextlib.suppress(ProcessLookupError):
            os.killpg(made.process.pid, signal.SIGKILL)
        print("the log of the container:", made.log(), sep="\n")
