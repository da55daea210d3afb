# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import hashlib
import json
import os
import socket
import threading
import urllib.request
import uuid

import pytest

from storage_audit import findings, main, nfs
from tests.audit.support import BACKENDS, query
from tests.pod_files import until
from tests.real_cinder import GIB, SHARE, backup_row, row


class Pod:
    """The files of the pod of an NFS backend, with a template of its own."""

    def __init__(self, folder):
        self.folder, self.export = folder, nfs.Export(str(folder), SHARE)
        os.mkdir(self.export.folder)
        (folder / "shares").write_text(SHARE + "\n")
        (folder / "cinder.conf").write_text(
            f"[DEFAULT]\nenabled_backends = NFS_1\nvolume_name_template = disk.%s.img\n"
            f"backup_driver = vendor.Driver\n[NFS_1]\nvolume_driver = {main.NFS}\n"
            f"nfs_shares_config = {folder}/shares\nnfs_mount_point_base = {folder}\n"
        )

    def add(self, volume_id):
        with open(self.export.path(f"disk.{volume_id}.img"), "w") as file:
            file.truncate(GIB)

    def run(self, part, port=0):
        request = {
            "part": part,
            "backend": "a",
            "backends": BACKENDS,
            "has_backup_service": False,
            "message_file": str(self.folder / "message"),
            "port": port,
            "token_sha256": hashlib.sha256(b"token").hexdigest(),
        }
        os.environ["AUDIT_REQUEST"] = json.dumps(request)
        main.main(["--config-file", str(self.folder / "cinder.conf")])
        return json.loads((self.folder / "message").read_text())


@pytest.fixture
def pod(tmp_path):
    findings.PAUSE = main.RETRY_AFTER = 0
    return Pod(tmp_path)


@pytest.fixture
def database():
    main.connect = lambda _: query


def test_a_short_result_is_the_termination_message(pod, database):
    pod.add(row(provider_location=SHARE).id)
    gone = row(provider_location=SHARE).id
    result = pod.run("volumes")
    assert result["compared"] == {"Volume": 2}
    assert result["findings"] == [
        {
            "problem": "Missing",
            "kind": "Volume",
            "id": gone,
            "name": f"disk.{gone}.img",
            "location": "NFS export " + SHARE,
        }
    ]


def test_a_long_result_is_served(pod, database):
    for _ in range(100):
        pod.add(uuid.uuid4())
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = free.getsockname()
    threading.Thread(target=pod.run, args=("volumes", address[1]), daemon=True).start()

    def is_ready():
        with socket.socket() as probe:
            return probe.connect_ex(address) == 0

    until(is_ready)
    url = f"http://127.0.0.1:{address[1]}/report"
    request = urllib.request.Request(url, headers={"X-Report-Token": "token"})
    with urllib.request.urlopen(request) as answer:
        assert len(json.load(answer)["findings"]) == 100


def test_rows_without_a_service_are_unchecked(pod, database):
    backup_row(row(host="former@nfs#pool"))
    result = pod.run("database")
    assert result["compared"] == {}
    assert [(u["count"], u["reason"]) for u in result["unchecked"]] == [
        (1, "the Cinder has no backup service"),
        (1, "no backend serves their host former@nfs#pool"),
    ]


def test_another_driver_is_unchecked(pod, database):
    assert "vendor.Driver" in pod.run("backups")["error"]


def test_the_error_of_the_database_has_no_password(pod):
    url = f"mysql+pymysql://cinder:hidden@localhost/c?unix_socket={pod.folder}/none"
    os.environ["OS_DATABASE__CONNECTION"] = url
    assert pod.run("volumes") == {
        "error": "cannot read the database (OperationalError 2003)"
    }
