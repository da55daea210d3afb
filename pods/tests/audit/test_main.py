# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import hashlib
import itertools
import json
import os
import socket
import threading
import urllib.error
import urllib.request
import uuid
from functools import partial

import pytest
from cinder import objects

from storage_audit import backups, findings, main, moves, nfs, rows, table, volumes
from storage_audit.moves import of_backups
from tests.audit.support import BACKENDS, MockPool, query
from tests.pod_files import until
from tests.real_cinder import CONTEXT, GIB, SHARE, backup_row, change, row


class Pod:
    """The files of the pod of an NFS backend, with a template of its own."""

    def __init__(self, folder):
        self.folder, self.export = folder, nfs.Export(str(folder), SHARE)
        os.mkdir(self.export.folder)
        (folder / "shares").write_text(SHARE + "\n")
        (folder / "cinder.conf").write_text(
            f"[DEFAULT]\nreport_interval = 0\nenabled_backends = NFS_1\nvolume_name_template = disk.%s.img\n"
            f"backup_driver = vendor.Driver\n[NFS_1]\nvolume_driver = {main.NFS}\n"
            f"nfs_shares_config = {folder}/shares\nnfs_mount_point_base = {folder}\n"
        )

    def add(self, volume_id):
        with open(self.export.path(f"disk.{volume_id}.img"), "w") as file:
            file.truncate(GIB)

    def run(self, part, port=0, **more):
        return json.loads(self.start(part, port, **more)[1])

    def start(self, part, port=0, **more):
        request = {
            "part": part,
            "backend": "a",
            "backends": BACKENDS,
            "message_file": str(self.folder / "message"),
            "port": port,
            "token_sha256": hashlib.sha256(b"token").hexdigest(),
        }
        os.environ["AUDIT_REQUEST"] = json.dumps(request | more)
        code = main.main(["--config-file", str(self.folder / "cinder.conf")])
        return code, (self.folder / "message").read_text()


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


def test_a_stopped_cinder_has_findings_for_unfinished_work(pod, database):
    with_data = row(status="error"), row(status="creating", host=None)
    for volume in with_data:
        pod.add(volume.id)
    backup = backup_row(row(status="error"))
    for part, want in ("volumes", with_data), ("database", [backup]):
        assert not pod.run(part)["findings"]
        got = {(f["problem"], f["id"]) for f in pod.run(part, stopped=True)["findings"]}
        assert got == {("Unfinished", stored.id) for stored in want}


GOES_ON, CANNOT_CHECK = (0, ""), (10, "missing=0 unchecked=1 example=none writers=0")


def lacks(stored):
    return 10, f"missing=1 unchecked=0 example={stored.id} writers=0"


def test_a_new_storage_needs_all_volumes(pod, database):
    check = partial(pod.start, "volumes", moves="storage")
    row(status="error")
    assert check() == GOES_ON
    busy = row(status="backing-up", provider_location=SHARE)
    assert check() == lacks(busy)
    pod.add(busy.id)
    assert check() == GOES_ON
    assert lacks(change(busy, status="available", size=2)) == check()
    assert lacks(change(busy, size=1, provider_location="former:/export")) == check()


@pytest.mark.parametrize(("attached_in", "writers"), [("pool", 0), ("former", 1)])
def test_a_server_must_not_write_to_the_former_pool(pod, attached_in, writers):
    pool, volume = MockPool(), row()
    pool.add(volume.name)
    info = {"driver_volume_type": "rbd", "name": f"{attached_in}/{volume.name}"}
    attachment = objects.VolumeAttachment(CONTEXT, volume_id=volume.id)
    attachment.create()
    change(attachment, connection_info=info)
    backend = volumes.Backend("a", BACKENDS, [pool], "volume-%s", "snapshot-%s", False)
    got = moves.of_volumes(query, backend, lambda: backend)
    assert got == moves.Verdict(writers=writers)


def test_a_new_backup_target_needs_all_backups(pod, database):
    check = partial(pod.start, "backups", moves="storage")
    assert check() == GOES_ON
    backup = backup_row(row(), status="available", service="vendor.Driver")
    assert check() == CANNOT_CHECK
    assert lacks(change(backup, service=backups.NFS)) == check()
    os.environ["OS_DEFAULT__BACKUP_DRIVER"] = backups.NFS
    os.environ["OS_DEFAULT__BACKUP_SHARE"] = SHARE
    os.environ["OS_DEFAULT__BACKUP_MOUNT_POINT_BASE"] = str(pod.folder)
    assert lacks(change(backup, service_metadata="first")) == check()
    open(pod.export.path("first_metadata"), "w").close()
    assert check() == GOES_ON


def test_each_backup_target_is_compared_with_its_own_backups(pod, database):
    os.environ["OS_DEFAULT__BACKUP_DRIVER"] = backups.NFS
    os.environ["OS_DEFAULT__BACKUP_SHARE"] = SHARE
    os.environ["OS_DEFAULT__BACKUP_MOUNT_POINT_BASE"] = str(pod.folder)
    usual = {"status": "available", "service": backups.NFS, "availability_zone": "A"}
    own, old, other = (
        backup_row(row(), host=host, **usual)
        for host in ("c-backup_zone_a_replica2", "controller", "c-backup_zone_b")
    )
    # Two targets can share an export.
    name = f"volume_{other.volume_id}_1_backup_{other.id}_metadata"
    open(pod.export.path(name), "w").close()

    def findings_of(**target):
        return {f["id"] for f in pod.run("backups", target=target)["findings"]}

    a = {"zone": "A", "label": "a"}
    assert findings_of() == {old.id}
    assert findings_of(**a) == {own.id}
    why = "no backup target serves their host c-backup_zone_b"
    unchecked = pod.run("database", targets=[{}, a])["unchecked"]
    assert unchecked == [{"kind": "Backup", "count": 1, "reason": why}]
    check = partial(pod.start, "backups", moves="storage")
    assert check(target=a) == lacks(own)
    # A removed target needs no storage.
    del os.environ["OS_DEFAULT__BACKUP_DRIVER"]
    assert check(target=a | {"removed": True}) == lacks(own)
    change(own, status="creating")
    assert check(target=a | {"removed": True}) == lacks(own)
    change(own, status="error")
    assert check(target=a | {"removed": True}) == GOES_ON


def test_a_new_backup_pool_is_read_although_the_backups_stay(database):
    backup_row(row(), status="available", service=backups.CEPH, container="former")
    read = set()

    def check(pool):
        read.add(pool)
        return findings.Outcome()

    assert not any(of_backups(query, rows.Target(), backups.CEPH, check))
    assert read == {"former", None}


def test_a_new_database_needs_the_rows_or_else_fits_the_storage(pod):
    def filled(sql, parameters):
        return [["workers"]] if sql.startswith("SHOW") else query(sql, parameters)

    def empty(*_):
        return []

    def dead(*_):
        raise findings.DatabaseLost("no answer")

    def check(former, new, part="database", moves="database"):
        main.connect = lambda _, **kind: former if kind else new
        return pod.start(part, moves=moves)

    assert check(filled, empty) == check(dead, empty, "volumes") == GOES_ON
    assert check(dead, empty, "volumes", "both") == CANNOT_CHECK
    volume = row(provider_location=SHARE)
    pod.add(volume.id)
    assert check(filled, empty) == check(dead, empty, "volumes") == lacks(volume)
    assert check(filled, filled) == check(dead, filled, "volumes") == GOES_ON
    assert check(dead, filled) == check(empty, filled) == CANNOT_CHECK
    assert check(filled, dead) == (1, "no answer")


# The first packet of a server that refuses the client, with the number of its error.
DENIED, DROPPED = (
    b"\x0b\0\0\0\xff" + n.to_bytes(2, "little") + b"#42000no" for n in (1045, 1049)
)


@pytest.mark.parametrize(
    ("answer", "parameters", "lost"),
    [
        (DENIED, "", False),
        (DENIED, "?ssl_ca=deleted.crt", False),
        (DROPPED, "", True),
        (b"", "?ssl_ca=deleted.crt", True),  # a proxy without a server
        (None, "", True),
    ],
)
def test_a_former_database_is_not_lost_while_its_server_answers(
    pod, answer, parameters, lost
):
    def serve():
        while True:
            with server.accept()[0] as connection:
                connection.sendall(answer)

    server = socket.socket()
    server.bind(("127.0.0.1", 0))
    if answer is not None:
        server.listen()
        threading.Thread(target=serve, daemon=True).start()
    url = f"mysql+pymysql://cinder:old@127.0.0.1:{server.getsockname()[1]}/cinder"
    os.environ["OS_DATABASE__FORMER_CONNECTION"] = url + parameters
    connect = main.connect
    main.connect = lambda conf, **kind: connect(conf, **kind) if kind else lambda *_: []
    code, message = pod.start("database", moves="database")
    if lost:
        assert (code, message) == CANNOT_CHECK
    else:
        assert code == 1 and message.startswith("cannot read the former database")


def test_a_new_database_must_get_the_writes_of_the_former_one():
    def database(count):
        """A mock of a server with one service, whose heartbeat has this count."""

        def answer(sql, _):
            if "FROM services" in sql:
                return [(1, count(), None)]
            return [["workers"]] if sql.startswith("SHOW") else []

        return answer

    moves.LOOK_EVERY = 0
    copy, live = database(lambda: 0), database(itertools.count().__next__)
    assert moves.of_rows(copy, copy, 0.1) == moves.Verdict()
    assert moves.of_rows(copy, live, 0.1) == moves.Verdict(writers=1)

    # The replica is three heartbeats behind. Its answer ends the wait.
    live, replica = (database(itertools.count(n).__next__) for n in (3, 0))
    assert moves.of_rows(replica, live, 3600) == moves.Verdict()


def test_the_watch_for_writes_has_the_interval_of_the_running_services(pod):
    """The next configuration has the interval 0, and the heartbeat comes at the third look."""
    counts = itertools.chain([0, 0], itertools.repeat(1))

    def former(sql, _):
        if "FROM services" in sql:
            return [(1, next(counts), None)]
        return [["workers"]] if sql.startswith("SHOW") else []

    main.connect = lambda _, **kind: former if kind else lambda *_: []
    _, message = pod.start("database", moves="database", report_interval=1)
    assert message.endswith("writers=1")


def test_a_long_result_is_served(pod, database):
    for _ in range(500):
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
        assert len(json.load(answer)["findings"]) == 500
    with pytest.raises(urllib.error.HTTPError, match="403") as refusal:
        urllib.request.urlopen(url)
    assert not refusal.value.read()


def test_a_full_disk_is_an_error(pod, database):
    table.SCHEMA += "; PRAGMA max_page_count = 3"
    for _ in range(100):
        pod.add(uuid.uuid4())
    assert "disk is full); check the free disk" in pod.run("volumes")["error"]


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
