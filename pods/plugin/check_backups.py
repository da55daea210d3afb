# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Backs up a volume with known bytes to one backup target, restores it, and compares the bytes.

  check_backups.py OPTION...

The options name the configuration files of Cinder. The variable TEST_REQUEST has a Request in JSON,
and check_volumes.py explains the variables for the API.

The type, the volumes and the backups all have one name, which is the same in each run for a target.
The type is created first and deleted last. So the next run finds all that a killed one has left.
"""

from __future__ import annotations

import base64
import json
import os
import re
import signal
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from http import HTTPStatus

from check_volumes import MARK, Failure, Object, Test, first_host, wait
from volume_data import SIZE, Content, open_volume

# The Job does not repeat a pod with this exit code. A later success must not hide a failed restore.
FINAL = 10
# The times are in seconds. A target that is always busy gets the test after POLITENESS.
POLITENESS, USERS_PAUSE = 3600, 10
# The time for the objects of a target that no longer exists.
FORMER_SECONDS = 30
# The time for the backups of a stopped pod. The rest of its grace period is for the volumes.
STOP_SECONDS = 45


@dataclass
class Request:
    """The task of one run."""

    url: str
    result_file: str
    # The name of the objects, and those of the tests of the other targets.
    name: str
    other_names: list[str]
    # The host of the backup service, its zone if it has one, and the zones of the other targets.
    host: str
    zone: str
    other_zones: list[str]
    # The zone to name in a backup, if the zone of the volume would lead to another target.
    backup_zone: str
    # Each has name, host and volume_backend_name. It has a store, if this pod can open its volumes.
    # The test asks for the first one, but the scheduler may choose any.
    backends: list[Object]
    # The limit of a step, and the time in which a step may take longer behind the work of users.
    seconds: float
    patience: float


def name_template(options: list[str]) -> str:
    from oslo_config import cfg

    conf = cfg.ConfigOpts()
    conf.register_opt(cfg.StrOpt("volume_name_template", default="volume-%s"))
    conf(options, project="cinder")
    return str(conf.volume_name_template)


class BackupTest(Test):
    """One run of the test."""

    # The first version that shows the user of a backup.
    version = "3.56"
    names = re.compile(MARK + "-backup-.+")
    description = "Temporary. Created by the backup test of cinder-operator."

    def __init__(self, request: Request, template: str) -> None:
        names = {b["host"]: b["volume_backend_name"] for b in request.backends}
        super().__init__(request.seconds, names)
        self.request, self.template = request, template
        self.began = time.monotonic()
        self.result: Object = {}

    def run(self) -> None:
        self.clean_up()
        self.remove_former()
        try:
            self.back_up_and_restore()
        except Exception as error:  # noqa: BLE001 - no error may leave objects behind
            unexpected = Failure(f"the test has failed: {error!r}", final=True)
            failure = error if isinstance(error, Failure) else unexpected
            try:
                self.clean_up()
            except Failure as second:
                raise Failure(f"{failure}; {second}", final=failure.final) from second
            raise failure from None
        self.clean_up()

    def back_up_and_restore(self) -> None:
        name, host = self.request.name, self.request.backends[0]["host"]
        self.wait_for_users()
        place = {
            "availability_zone": self.zone(host),
            "volume_type": self.create_type(name, host),
        }
        source = self.new_volume("the volume is not created", **place)
        actual = first_host(source["os-vol-host-attr:host"])
        self.result["backend"] = self.backend(source).get("name", actual)
        store, content = self.backend(source).get("store"), Content()
        if store:
            with open_volume(store, self.template % source["id"], False) as volume:
                # With another size, the file is no raw image.
                if volume.size() == SIZE:
                    content.write_first(volume)
        self.back_up(source, incremental=False)
        if store and content.pieces:
            with open_volume(store, self.template % source["id"], False) as volume:
                content.write_changes(volume)
        backup = self.back_up(source, incremental=True)
        self.result["incremental"] = backup["is_incremental"]
        # The restore must not need the source or its snapshots. This also halves the quota.
        self.remove_volumes(name, self.seconds)
        self.wait_for_users()
        failed = f"the backup {backup['id']} is not restored"
        restored = self.new_volume(failed, backup_id=backup["id"], **place)
        if content.pieces and (store := self.backend(restored).get("store")):
            with open_volume(store, self.template % restored["id"], True) as volume:
                if difference := content.difference(volume):
                    text = f"Cinder has restored the backup {backup['id']}, but the volume {difference}"
                    raise Failure(text, final=True)
            self.result["compared"] = True

    def backend(self, volume: Object) -> Object:
        host = first_host(volume["os-vol-host-attr:host"])
        return next((b for b in self.request.backends if b["host"] == host), {})

    def new_volume(self, failed: str, **fields: str) -> Object:
        request = self.request_volume(self.request.name, self.request.name, **fields)
        volume = self.wait_for("volume", request["id"], "creating", "restoring-backup")
        if volume["status"] != "available":
            reason = self.reason(volume)
            if "backup_id" in fields:
                reason += " (see the log of the backup service too)"
            raise Failure(f"{failed}: {reason}", final=True)
        return volume

    def back_up(self, volume: Object, incremental: bool) -> Object:
        self.wait_for_users()
        body = {
            "volume_id": volume["id"],
            "name": self.request.name,
            "description": self.description,
            "incremental": incremental,
        }
        if self.request.backup_zone:
            body["availability_zone"] = self.request.backup_zone
        request = self.api.call("POST", "/backups", {"backup": body})["backup"]
        backup = self.wait_for("backup", request["id"], "creating")
        if backup["status"] != "available":
            kind = "incremental" if incremental else "full"
            reason = backup["fail_reason"] or f"its state is {backup['status']}"
            raise Failure(f"the {kind} backup has failed: {reason}", final=True)
        self.wait_for("volume", volume["id"], "backing-up")
        # Only the exported record says which service has a backup.
        answer = self.api.call("GET", f"/backups/{backup['id']}/export_record")
        record = json.loads(base64.b64decode(answer["backup-record"]["backup_url"]))
        if re.sub("_replica[2-9]$", "", record["host"]) != self.request.host:
            text = f"the backup has gone to the service {record['host']} instead of {self.request.host}"
            raise Failure(text, final=True)
        return backup

    def wait_for(self, kind: str, object_id: str, *passing: str) -> Object:
        """Return an object when it has left the passing states."""
        found: Object = {}

        def ask() -> str | None:
            found.update(self.api.call("GET", f"/{kind}s/{object_id}")[kind])
            if self.stopped or found["status"] not in passing:
                return None
            return f"the {kind} {object_id} is still in the state {found['status']}"

        self.wait_patiently(ask)
        self.check_stop()
        return found

    def wait_patiently(self, ask: Callable[[], str | None]) -> None:
        """The backup service can queue a step behind those of users. Only a time without them counts."""
        queued, next_look = False, 0.0

        def ask_and_look() -> str | None:
            nonlocal queued, next_look
            missing = ask()
            if missing and not queued and self.age() >= next_look:
                queued, next_look = self.users_work(), self.age() + USERS_PAUSE
            return missing

        while True:
            queued = False
            try:
                wait(self.seconds, ask_and_look)
                return
            except Failure as failure:
                if failure.final or not queued:
                    raise Failure(str(failure), final=True) from failure
                if self.age() >= self.request.patience:
                    text = f"{failure}, behind the backups or restores of users"
                    raise Failure(text, final=True) from failure

    def age(self) -> float:
        return time.monotonic() - self.began

    def check_stop(self) -> None:
        if self.stopped:
            raise Failure("the pod of the test was stopped")

    def users_work(self) -> bool:
        """Report whether the target may work for a user. A new backup can lack its zone."""
        for status in "creating", "restoring":
            path = f"/backups/detail?all_tenants=1&status={status}&limit=100"
            for backup in self.api.call("GET", path)["backups"]:
                zone = backup["availability_zone"] or self.request.zone
                here = self.request.zone in ("", zone)
                elsewhere = zone in self.request.other_zones
                if here and not elsewhere and not self.is_own(backup):
                    return True
        return False

    def wait_for_users(self) -> None:
        """This also outlasts a restart of the API."""

        def ask() -> None:
            while not self.stopped and self.age() < POLITENESS and self.users_work():
                time.sleep(USERS_PAUSE)

        wait(POLITENESS, ask)
        self.check_stop()

    def is_own(self, backup: Object) -> bool:
        """A policy can hide the user."""
        user = self.api.login.user_id
        marks = backup["description"], backup.get("user_id", user), backup["size"]
        return marks == (self.description, user, 1)

    def remove_backups(self, name: str, seconds: float) -> None:
        """Delete the backups of a run in this project, the incremental one first."""
        asked: set[str] = set()
        stopped_at = None

        def ask() -> str | None:
            nonlocal stopped_at
            listed = self.api.call("GET", f"/backups/detail?name={name}")["backups"]
            backups = [b for b in listed if b["name"] == name and self.is_own(b)]
            if not backups:
                return None
            backup = min(backups, key=lambda b: bool(b["has_dependent_backups"]))
            status, path = backup["status"], f"/backups/{backup['id']}"
            if status.startswith("error") and path in asked:
                text = f"backup {backup['id']} is not deleted: {backup['fail_reason']}"
                raise Failure(text, final=True)
            if status == "error_deleting":
                reset = {"os-reset_status": {"status": "error"}}
                self.api.call("POST", path + "/action", reset)
            elif status not in ("creating", "restoring", "deleting"):
                self.delete_backup(path, former=name != self.request.name)
                asked.add(path)
            text = f"backup {backup['id']} is not deleted, its state is {status}"
            if self.stopped:
                stopped_at = stopped_at or self.age()
                if self.age() >= stopped_at + STOP_SECONDS:
                    raise Failure(text, final=True)
            return text

        wait(seconds, ask)

    def delete_backup(self, path: str, former: bool) -> None:
        """Only force removes a backup whose target is gone."""
        try:
            self.delete(path)
        except Failure as failure:
            if not former or failure.status != HTTPStatus.BAD_REQUEST:
                raise
            self.api.call("POST", path + "/action", {"os-force_delete": {}})

    def remove(self, volume_type: Object, seconds: float) -> None:
        """A backup that stays keeps the type, by which the next run finds it, but no volume."""
        try:
            self.remove_backups(volume_type["name"], seconds)
        finally:
            self.remove_volumes(volume_type["name"], seconds)
        self.delete(f"/types/{volume_type['id']}")

    def clean_up(self) -> None:
        """While old objects stay, the test makes no new ones."""
        name = self.request.name
        try:
            for volume_type in self.types():
                if volume_type["name"] == name:
                    self.remove(volume_type, self.seconds)
        except Failure as failure:
            text = f"{failure}; each test fails until the objects named {name} can be deleted"
            raise Failure(text, final=failure.final) from failure

    def remove_former(self) -> None:
        """Remove what the test of a deleted target has left. A failure is only a warning."""
        for volume_type in self.types():
            name = volume_type["name"]
            if name != self.request.name and name not in self.request.other_names:
                try:
                    self.remove(volume_type, FORMER_SECONDS)
                except Failure as failure:
                    text = f"{name} of a former backup target stays: {failure}"
                    self.result["warning"] = text

    def write_result(self) -> None:
        """Kubernetes cuts a termination message at 4096 bytes."""
        for key in self.result.keys() & {"error", "warning"}:
            text = self.result[key].encode("ascii", "replace").decode()
            self.result[key] = " ".join(text.split())[:900]
        with open(self.request.result_file, "w", encoding="ascii") as file:
            json.dump(self.result, file)


def main(*options: str) -> int:
    request = Request(**json.loads(os.environ["TEST_REQUEST"]))
    test = BackupTest(request, name_template(list(options)))
    # The grace period of the pod is the time to delete its objects.
    signal.signal(signal.SIGTERM, lambda *_: setattr(test, "stopped", True))
    code = 0
    try:
        test.connect(request.url, list(options))
        test.run()
    except Failure as failure:
        test.result["error"] = str(failure)
        code = FINAL if failure.final else 1
    print(json.dumps(test.result, indent=2))
    test.write_result()
    return code


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
