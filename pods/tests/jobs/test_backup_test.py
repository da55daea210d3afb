# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The test of a backup target, with real files and a mock of the API. TestRestoreProof has a real Cinder."""

import base64
import itertools
import json
import os
import signal
from urllib.parse import parse_qsl, urlsplit

import pytest

import check_backups
import check_volumes
import volume_data
from check_volumes import MARK, Failure

NAME = MARK + "-backup-nfs"
DESCRIPTION = check_backups.BackupTest.description
WRITTEN = [*volume_data.FIRST, *volume_data.CHANGED, volume_data.ZEROED]


class Killed(BaseException):
    pass


class MockCinder:
    """Each new object is in a passing state for the next request. A backup has the places that the test writes."""

    def __init__(self, folder):
        self.folder, self.ids = folder, itertools.count()
        self.all = {"types": {}, "volumes": {}, "backups": {}}
        self.requests, self.later, self.data = [], [], {}
        self.backup_host, self.volume_size = "cinder-backup", volume_data.SIZE
        # after runs when a request has taken effect. restored chooses the data of a restore.
        self.after = lambda method, path: None
        self.restored = lambda chain: chain[-1]

    def add(self, kind, **fields):
        own = {"id": f"id{next(self.ids)}", "user_id": MARK, "size": 1}
        self.all[kind][own["id"]] = item = own | {"status": "available"} | fields
        return item

    def add_backup(self, **fields):
        own = {"name": "", "description": "", "availability_zone": None}
        more = {"fail_reason": None, "has_dependent_backups": False}
        return self.add("backups", **own | more | fields)

    def passes(self, item, state):
        item["status"] = state
        self.later.append(lambda: item.update(status="available"))

    def call(self, method, path, body=None):
        self.requests.append((method, path))
        later, self.later = self.later, []
        try:
            answer = json.loads(json.dumps(self.answer(method, urlsplit(path), body)))
        finally:
            for step in later:
                step()
        self.after(method, path)
        return answer

    def answer(self, method, url, body):
        kind, _, rest = url.path[1:].partition("/")
        if kind == "os-services":
            row = {"host": "cinder@nfs", "zone": "a", "status": "enabled"}
            return {"services": [row | {"state": "up"}]}
        if kind == "messages":
            return {"messages": []}
        if rest.endswith("/action"):
            item = self.all[kind][rest.partition("/")[0]]
            item.update(body.get("os-reset_status") or {"has_target": True})
            return self.delete(kind, item) if "os-force_delete" in body else {}
        if method == "POST":
            [(key, fields)] = body.items()
            return {key: getattr(self, "new_" + key)(fields)}
        if method == "DELETE":
            return self.delete(kind, self.all[kind][rest])
        if rest.endswith("export_record"):
            record = base64.b64encode(json.dumps({"host": self.backup_host}).encode())
            return {"backup-record": {"backup_url": record.decode()}}
        if rest in self.all[kind]:
            return {kind[:-1]: self.all[kind][rest]}
        status = dict(parse_qsl(url.query)).get("status")
        items = [i for i in self.all[kind].values() if status in (None, i["status"])]
        return {"volume_types" if kind == "types" else kind: items}

    def delete(self, kind, item):
        used = any(
            v["volume_type"] == item["name"] for v in self.all["volumes"].values()
        )
        busy = item["status"] not in ("available", "error")
        needed = item.get("has_dependent_backups") or not item.get("has_target", True)
        if busy or needed or (kind == "types" and used):
            raise Failure("in use", 400)
        if item.get("sticks"):
            item.update(status="error", fail_reason="no rights")
            return {}
        del self.all[kind][item["id"]]
        if parent := self.all[kind].get(item.get("parent")):
            parent["has_dependent_backups"] = False
        return {}

    def new_volume_type(self, fields):
        return self.add("types", is_public=False, **fields)

    def new_volume(self, fields):
        name = self.all["types"][fields["volume_type"]]["name"]
        own = {"volume_type": name, "os-vol-host-attr:host": "cinder@nfs#pool"}
        volume = self.add("volumes", **fields | own)
        self.passes(volume, "creating")
        with open(self.folder / f"disk-{volume['id']}", "wb") as file:
            file.truncate(self.volume_size)
            if "backup_id" in fields:
                backup = self.all["backups"][fields["backup_id"]]
                chain = [self.data[backup["parent"]], self.data[backup["id"]]]
                for offset, data in self.restored(chain):
                    os.pwrite(file.fileno(), data, offset)
        return volume

    def new_backup(self, fields):
        mine = [b for b in self.all["backups"].values() if b["name"] == NAME]
        with open(self.folder / f"disk-{fields['volume_id']}", "rb") as file:
            data = [(at, os.pread(file.fileno(), size, at)) for at, size in WRITTEN]
        backup = self.add_backup(is_incremental=fields["incremental"], **fields)
        self.data[backup["id"]] = data
        if fields["incremental"]:
            backup["parent"], mine[-1]["has_dependent_backups"] = mine[-1]["id"], True
        self.passes(backup, "creating")
        self.passes(self.all["volumes"][fields["volume_id"]], "backing-up")
        return backup

    def left(self):
        return [item for items in self.all.values() for item in items.values()]

    def run(self, **changes):
        """Return the exit code and the result."""
        backend = {"name": "nfs", "host": "cinder@nfs", "volume_backend_name": "nfs"}
        store = {"folders": [str(self.folder / "other"), str(self.folder)]}
        request = {
            "url": "",
            "result_file": str(self.folder / "result"),
            "name": NAME,
            "other_names": [],
            "host": "cinder-backup",
            "zone": "",
            "other_zones": [],
            "backup_zone": "",
            "backends": [backend | {"store": store}],
            "seconds": 20,
            "patience": 20,
        }
        os.environ["TEST_REQUEST"] = json.dumps(request | changes)
        conf = self.folder / "cinder.conf"
        conf.write_text("[DEFAULT]\nvolume_name_template = disk-%s\n")
        code = check_backups.main("--config-file", str(conf))
        return code, json.loads((self.folder / "result").read_text())


@pytest.fixture
def cinder(tmp_path):
    mock = MockCinder(tmp_path)
    check_volumes.API.call = lambda _, *request: mock.call(*request)
    check_volumes.PAUSE = check_backups.USERS_PAUSE = 0
    return mock


PASSED = 0, {"backend": "nfs", "incremental": True, "compared": True}


def test_a_right_restore_passes_and_leaves_nothing(cinder):
    assert cinder.run() == PASSED
    assert not cinder.left()


@pytest.mark.parametrize(
    ("restored", "byte"),
    [
        pytest.param(lambda chain: chain[0], "409", id="the full backup alone"),
        pytest.param(
            lambda chain: [*chain[1], chain[0][1]],
            "5368709",
            id="no zeros over old data",
        ),
        pytest.param(lambda c: [*c[1], (900 << 20, b"x")], str(900 << 20), id="a hole"),
    ],
)
def test_wrong_bytes_fail_without_another_attempt(cinder, restored, byte):
    cinder.restored = restored
    code, result = cinder.run()
    assert code == check_backups.FINAL
    assert "compared" not in result
    assert f"has wrong data from byte {byte}" in result["error"]
    assert not cinder.left()


def test_nothing_is_compared_on_an_array_or_in_a_qcow2_file(cinder):
    array = {"name": "nfs", "host": "cinder@nfs", "volume_backend_name": "nfs"}
    want = 0, {"backend": "nfs", "incremental": True}
    assert cinder.run(backends=[array]) == want
    cinder.volume_size = 196624
    assert cinder.run() == want


def test_a_backup_on_another_target_proves_nothing(cinder):
    cinder.backup_host = "cinder-backup_zone_b"
    assert "cinder-backup_zone_b instead of" in cinder.run()[1]["error"]
    cinder.backup_host = "cinder-backup_replica2"
    assert cinder.run() == PASSED


def test_the_next_run_cleans_up_after_a_kill_at_any_request(cinder):
    volume_data.Content.difference = lambda *_: ""  # it reads a GiB
    cinder.run()
    for last in range(1, len(cinder.requests) + 1):

        def kill(*_, last=last):
            if len(cinder.requests) == last:
                raise Killed

        cinder.requests, cinder.after = [], kill
        with pytest.raises(Killed):
            cinder.run()
        assert cinder.run() == PASSED, cinder.requests[last - 1]
        assert not cinder.left(), cinder.requests[last - 1]


def test_a_stopped_pod_cleans_up_and_may_be_repeated(cinder):
    def stop(*request):
        if request == ("POST", "/backups"):
            signal.raise_signal(signal.SIGTERM)

    cinder.after = stop
    assert cinder.run() == (
        1,
        {"backend": "nfs", "error": "the pod of the test was stopped"},
    )
    assert not cinder.left()


def test_a_stopped_pod_deletes_its_volume_although_its_backup_hangs(cinder):
    def stop(*request):
        if request == ("POST", "/backups"):
            del cinder.later[0]
            signal.raise_signal(signal.SIGTERM)

    cinder.after, check_backups.STOP_SECONDS = stop, 0
    assert "its state is creating" in cinder.run(seconds=3600)[1]["error"]
    assert not cinder.all["volumes"]


def test_an_unexpected_error_leaves_nothing(cinder):
    check_backups.open_volume = lambda *_: __import__("a_missing_library")
    assert "a_missing_library" in cinder.run()[1]["error"]
    assert not cinder.left()


def test_it_deletes_only_its_own_and_those_of_a_former_target(cinder):
    marks = {"description": DESCRIPTION, "is_public": False}
    cinder.add("types", name=NAME + "-former", **marks)
    cinder.add_backup(name=NAME + "-former", has_target=False, **marks)
    cinder.add("types", name=NAME, **marks)
    cinder.add_backup(name=NAME, status="error_deleting", **marks)
    kept = [
        cinder.add("types", name=NAME + "-other", **marks),
        cinder.add_backup(name=NAME + "-other", **marks),
        cinder.add_backup(name=NAME, description="mine"),
        cinder.add_backup(name=NAME, user_id="another", **marks),
    ]
    assert cinder.run(other_names=[NAME + "-other"]) == PASSED
    assert cinder.left() == kept


def test_a_backup_that_stays_prevents_new_ones(cinder):
    cinder.add("types", name=NAME, description=DESCRIPTION, is_public=False)
    cinder.add_backup(name=NAME, description=DESCRIPTION, sticks=True)
    assert "is not deleted: no rights; each test fails" in cinder.run()[1]["error"]
    assert all(method != "POST" for method, _ in cinder.requests)


@pytest.mark.parametrize("status", ["creating", "restoring"])
def test_it_waits_for_the_users_of_its_own_target(cinder, status):
    cinder.add_backup(status=status, availability_zone="b")
    mine = cinder.add_backup(status=status, availability_zone="a")

    def finish(method, _):
        assert method == "GET" or mine["status"] == "available"
        if len(cinder.requests) == 50:
            mine["status"] = "available"

    cinder.after = finish
    assert cinder.run(other_zones=["b"]) == PASSED


@pytest.mark.parametrize("users", [True, False])
def test_a_step_may_take_longer_only_behind_users(cinder, users):
    def queue(*request):
        if request == ("POST", "/backups") and len(cinder.all["backups"]) == 1:
            held.extend(cinder.later)
            held.append(lambda: other.update(status="available"))
            cinder.later = []
            other["status"] = "creating" if users else "available"
            cinder.all["backups"][other["id"]] = other
            cinder.requests = []
        if held and len(cinder.requests) == 30:
            cinder.later += held

    held, other = [], cinder.add_backup()
    cinder.all["backups"].clear()
    cinder.after = queue
    # The limit of the held step ends at once.
    wait = check_backups.wait
    check_backups.wait = lambda seconds, ask: wait(
        0 if held and len(cinder.requests) < 10 else seconds, ask
    )
    result = cinder.run()
    assert result == PASSED if users else "is still in the state" in result[1]["error"]
