# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Creates and deletes a volume on each backend of a Cinder, through its API.

  check_volumes.py URL SECONDS RESULT_FILE HOST#NAME[,HOST#NAME...] OPTION...

NAME is the volume_backend_name of HOST. SECONDS limits each step.
The options name the configuration files of Cinder.

Only a volume type can choose a backend. So each volume gets a private type, and both
have one name that ends with a random number. The name also says when they expire.
Until then other runs leave them alone, because their own run may still use them.

CINDER_API_KEY gives access to an API without Keystone.
TEST_VOLUME_TYPES lists existing types to test instead of the backends.
TEST_API_CERTIFICATES has the certificates to trust, if the API serves HTTPS.
TEST_SERIES has six hex digits, which are the same for runs that never overlap.
Such a run first removes all objects of its series. Its names repeat, because Cinder
keeps two rows in quota_usages for each name of a type.
"""

# The script is an argument of the container. It must have no dollar sign, which
# Kubernetes would expand.
from __future__ import annotations

import hashlib
import http.client
import json
import os
import re
import secrets
import signal
import ssl
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

Object = dict[str, Any]

MARK = "cinder-operator-test"
NAME = re.compile(MARK + r"-(?P<expires>[0-9]{10})-(?P<series>[0-9a-f]{6})[0-9a-f]{6}")
DESCRIPTION = "Temporary. Created by kubectl cinder test."
# The times are in seconds. MARGIN allows for slow requests and for clocks that differ.
REQUEST_TIMEOUT, PAUSE, MARGIN = 30, 0.5, 300
# Kubernetes cuts a longer termination message.
MAX_RESULT = 4096
# Python 3.9 has no name for this flag of OpenSSL.
PARTIAL_CHAIN = getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", 0x80000)
# A volume leaves these states by itself, and cannot be deleted in them.
PASSING = ("deleting", "backing-up", "restoring-backup")
SERIES = os.environ.get("TEST_SERIES", "")


class Failure(Exception):
    """A step has failed. The text is for the user.

    status is that of an HTTP response. final means that another attempt cannot help.
    """

    def __init__(self, text: str, status: int = 0, final: bool = False) -> None:
        super().__init__(text)
        self.status = status
        # A refusal would come again, and Keystone may lock a user for it.
        self.final = final or 400 <= status < 500


@dataclass
class Login:
    """The user of the test."""

    user_id: str
    token: Callable[[], str]


def log_in(options: list[str]) -> Login:
    """Log in as the service user, or as a user of its own if there is no Keystone."""
    if "OS_KEYSTONE_AUTHTOKEN__PASSWORD" not in os.environ:
        return Login(MARK, lambda: f"{MARK}:{MARK}")

    from keystoneauth1 import exceptions, loading
    from oslo_config import cfg

    conf, section = cfg.ConfigOpts(), "keystone_authtoken"
    loading.register_auth_conf_options(conf, section)
    loading.register_session_conf_options(conf, section)
    conf(options, project="cinder")
    auth = loading.load_auth_from_conf_options(conf, section)
    session = loading.load_session_from_conf_options(
        conf, section, auth=auth, timeout=REQUEST_TIMEOUT
    )

    def token() -> str:
        try:
            return str(session.get_token())
        except exceptions.ClientException as error:
            raise Failure(
                "the service user cannot log in; check Keystone, spec.keystoneEndpoint, "
                f"spec.serviceUser and spec.caBundle. The error is: {error}",
                getattr(error, "http_status", 0),
            ) from error

    token()
    return Login(session.get_user_id(), token)


@dataclass
class API:
    """A client of the volume API."""

    url: str
    login: Login
    version: str

    def connect(self) -> http.client.HTTPConnection:
        url = urlsplit(self.url)
        if url.scheme == "http":
            return http.client.HTTPConnection(url.netloc, timeout=REQUEST_TIMEOUT)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(cadata=os.environ["TEST_API_CERTIFICATES"])
        # The Secret need not have an authority, and the certificate may have only the public name.
        context.verify_flags |= PARTIAL_CHAIN
        context.check_hostname = False
        return http.client.HTTPSConnection(
            url.netloc, timeout=REQUEST_TIMEOUT, context=context
        )

    def call(self, method: str, path: str, body: Object | None = None) -> Object:
        """Send one request, and return the body of the answer."""
        headers = {
            "X-Auth-Token": self.login.token(),
            "X-Cinder-API-Key": os.environ.get("CINDER_API_KEY", ""),
            "Content-Type": "application/json",
            "Accept": "application/json",
            "OpenStack-API-Version": "volume " + self.version,
        }
        connection = self.connect()
        try:
            payload = json.dumps(body) if body else None
            connection.request(method, "/v3" + path, payload, headers)
            response = connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as error:
            raise Failure(f"the API at {self.url} does not answer: {error}") from error
        finally:
            connection.close()
        if response.status < 300:
            return dict(json.loads(text or "{}"))
        try:
            # The only key of an error names its kind, such as badRequest.
            text = next(iter(json.loads(text).values()))["message"]
        except (ValueError, LookupError, TypeError, AttributeError, StopIteration):
            text = response.reason
        text = f"{method} {path} fails with status {response.status}: {text}"
        if response.status == http.client.FORBIDDEN:
            text = (
                "the service user lacks a permission; give it the role admin in its "
                f"project, and check spec.policyOverrides. {text}"
            )
        raise Failure(text, response.status)


def wait(seconds: float, ask: Callable[[], str | None]) -> None:
    """Call ask until it returns None. Otherwise it returns what is still missing."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            missing = ask()
        except Failure as failure:
            if failure.final:
                raise
            missing = str(failure)
        if missing is None:
            return
        if time.monotonic() >= deadline:
            raise Failure(f"after {seconds:g} s, {missing}")
        time.sleep(PAUSE)


def first_host(host: str) -> str:
    """Return the host of the first replica of a backend, without the pool."""
    return re.sub(r"_replica[2-9]@", "@", host.partition("#")[0])


class Test:
    """One run of the test."""

    api: API
    # The first version that can delete a volume in the state error_deleting.
    version = "3.23"
    # These two mark the objects of the test.
    names, description = NAME, DESCRIPTION

    def __init__(self, seconds: float, backend_names: dict[str, str]) -> None:
        self.seconds = seconds
        self.backend_names = backend_names
        self.stopped = False
        self.warning = ""
        self.services: dict[str, Object] = {}

    def connect(self, url: str, options: list[str]) -> None:
        """Wait for the API. A proxy or a NetworkPolicy may be slower than this pod."""

        def ask() -> None:
            self.api = API(url, log_in(options), self.version)
            answer = self.api.call("GET", "/os-services?binary=cinder-volume")
            # The last replica counts, which is the best one.
            services = sorted(
                answer["services"],
                key=lambda s: (s["state"] == "up", s["status"] == "enabled"),
            )
            self.services = {first_host(s["host"]): s for s in services}

        wait(min(self.seconds, 30), ask)

    def zone(self, host: str) -> str:
        """Return the availability zone of a backend that can take a volume."""
        service = self.services.get(host)
        if service is None:
            raise Failure(f"Cinder has no volume service {host}")
        if service["status"] != "enabled":
            reason = service.get("disabled_reason") or "no reason is given"
            raise Failure(f"the volume service {host} is disabled: {reason}")
        if service["state"] != "up":
            raise Failure(f"the volume service {host} is down")
        return str(service["zone"])

    def choose_name(self, host: str) -> str:
        """Return the name of a volume and its type. Those of a series never expire."""
        if SERIES:
            digest = hashlib.sha256(host.encode()).hexdigest()[:6]
            return f"{MARK}-9999999999-{SERIES}{digest}"
        expires = int(time.time() + 2 * self.seconds + MARGIN)
        return f"{MARK}-{expires}-{secrets.token_hex(6)}"

    def check(self, host: str, type_name: str) -> None:
        """Create a volume of a type, or else on a host, and delete it."""
        if self.stopped:
            raise Failure("the Job was stopped before this backend")
        zone = self.zone(host) if host else None
        name = self.choose_name(host)
        problems = []
        try:
            self.create(name, host, zone, type_name)
        except Failure as failure:
            problems.append(str(failure))
        # A request without an answer may have created its object, too.
        try:
            for volume_type in self.types():
                if volume_type["name"] == name:
                    self.remove(volume_type, self.seconds)
        except Failure as failure:
            problems.append(f"{failure}; a later run removes {name}")
        if problems:
            raise Failure("; ".join(problems))

    def create_type(self, name: str, host: str) -> str:
        """Create a private type for the backend of a host, and return its ID."""
        body = {
            "name": name,
            "description": self.description,
            "os-volume-type-access:is_public": False,
            "extra_specs": {"volume_backend_name": self.backend_names.get(host, name)},
        }
        answer = self.api.call("POST", "/types", {"volume_type": body})
        return str(answer["volume_type"]["id"])

    def request_volume(self, name: str, mark: str, **fields: Any) -> Object:
        """Ask for the smallest volume. mark is the name of its type."""
        body = {"name": name, "description": self.description, "size": 1}
        body |= fields | {"metadata": {MARK: mark}}
        return dict(self.api.call("POST", "/volumes", {"volume": body})["volume"])

    def create(self, name: str, host: str, zone: str | None, type_name: str) -> None:
        """Create a volume type and a volume, and wait until the volume is available.

        With type_name, the new type only tells a later run to remove the volume.
        """
        own = self.create_type(name, host)
        volume = self.request_volume(
            name,
            type_name or name,
            volume_type=type_name or own,
            availability_zone=zone,
        )

        def ask() -> str | None:
            volume.update(self.api.call("GET", f"/volumes/{volume['id']}")["volume"])
            if volume["status"] != "creating" or self.stopped:
                return None
            has_host = volume.get("os-vol-host-attr:host")
            service = "volume service" if has_host else "scheduler"
            return f"the volume is still being created; check the {service}"

        wait(self.seconds, ask)
        if volume["status"] == "creating":
            raise Failure("the Job was stopped while the volume was being created")
        if volume["status"] != "available":
            raise Failure(f"the volume is not created: {self.reason(volume)}")
        if type_name:
            return
        actual = first_host(volume.get("os-vol-host-attr:host") or host)
        if (
            actual != host
            and self.backend_names.get(actual) == self.backend_names[host]
        ):
            self.warning = (
                f"the scheduler has put the volume for {host} on {actual}: "
                "a volume type cannot choose between backends with the same volumeBackendName"
            )
        elif actual != host:
            raise Failure(
                f"the scheduler has put the volume on {actual}; "
                "add CapabilitiesFilter to scheduler_default_filters"
            )

    def reason(self, volume: Object) -> str:
        """Return what Cinder tells the user about a volume that has failed."""
        try:
            answer = self.api.call("GET", f"/messages?resource_uuid={volume['id']}")
        except Failure as failure:
            return f"its state is {volume['status']}, and {failure}"
        texts = dict.fromkeys(m["user_message"] for m in answer["messages"])
        return " ".join(texts) or (
            f"its state is {volume['status']}; "
            f"search the log of the volume service for {volume['id']}"
        )

    def types(self) -> list[Object]:
        """Return the volume types of all runs."""
        return [
            t
            for t in self.api.call("GET", "/types?is_public=false")["volume_types"]
            if self.names.fullmatch(t["name"])
            and t["description"] == self.description
            and not t["is_public"]
        ]

    def volumes(self, name: str) -> list[Object]:
        """Return the volumes that a run has created with its type, in this project."""
        return [
            v
            for v in self.api.call("GET", f"/volumes/detail?name={name}")["volumes"]
            if (v["name"], v["description"], v["user_id"], v["size"])
            == (name, self.description, self.api.login.user_id, 1)
            and v["volume_type"] == v.get("metadata", {}).get(MARK, name)
        ]

    def delete(self, path: str) -> None:
        """Delete an object. Another run may have been faster."""
        try:
            self.api.call("DELETE", path)
        except Failure as failure:
            if failure.status != http.client.NOT_FOUND:
                raise

    def remove(self, volume_type: Object, seconds: float) -> None:
        """Delete the volume of a run, and then its type. Cinder keeps a type that any volume has."""
        self.remove_volumes(volume_type["name"], seconds)
        self.delete(f"/types/{volume_type['id']}")

    def remove_volumes(self, name: str, seconds: float) -> None:
        """Even with force, Cinder keeps a volume that is attached or has a snapshot."""
        asked: set[str] = set()

        def ask() -> str | None:
            for volume in self.volumes(name):
                status, path = volume["status"], f"/volumes/{volume['id']}"
                if status == "error_deleting" and path in asked:
                    reason = self.reason(volume)
                    raise Failure(f"the volume is not deleted: {reason}", final=True)
                # A volume service that still creates the volume could leave its data.
                busy = status == "creating" and volume.get("os-vol-host-attr:host")
                if status not in PASSING and not busy:
                    force = "?force=true" if status == "error_deleting" else ""
                    self.delete(path + force)
                    asked.add(path)
                return f"volume {volume['id']} is not deleted, its state is {status}"
            return None

        wait(seconds, ask)

    def remove_leftovers(self, result: Object) -> None:
        """Remove what earlier runs have left. A failure is only a warning."""
        deadline = time.monotonic() + self.seconds
        try:
            types = self.types()
        except Failure as failure:
            result["warning"] = f"cannot look for objects of earlier runs: {failure}"
            return
        for volume_type in types:
            name = NAME.fullmatch(volume_type["name"])
            if not name:
                continue
            own = name["series"] == SERIES
            if not own and int(name["expires"]) > time.time():
                continue
            left = deadline - time.monotonic()
            if self.stopped or left <= 0:
                return
            try:
                # The volume of a pod that was just killed may not be available yet.
                self.remove(volume_type, round(left if own else min(left, 20), 1))
                result["removed"] = result.get("removed", 0) + 1
            except Failure as failure:
                result["warning"] = f"{name[0]} of an earlier run stays: {failure}"


def encode(result: Object) -> str:
    """Return the result as JSON, with texts that are short enough for MAX_RESULT."""
    for length in range(1000, 0, -10):
        for entry in [result, *result["backends"]]:
            for key in entry.keys() & {"error", "warning"}:
                if len(entry[key]) > length:
                    entry[key] = entry[key][:length] + "..."
        text = json.dumps(result, separators=(",", ":"))
        if len(text) <= MAX_RESULT:
            break
    return text


def main(url: str, seconds: str, result_file: str, hosts: str, *options: str) -> int:
    """Run the test, and write the result. Its backends have the order of the hosts."""
    names = dict(entry.partition("#")[::2] for entry in hosts.split(","))
    test = Test(float(seconds), names)
    # The grace period of the pod is the time to delete the current volume.
    signal.signal(signal.SIGTERM, lambda *_: setattr(test, "stopped", True))
    result: Object = {"backends": []}
    try:
        test.connect(url, list(options))
    except Failure as failure:
        result["error"] = str(failure)
    else:
        # Old volumes go first, because they count against the quota.
        test.remove_leftovers(result)
        subjects = json.loads(os.environ.get("TEST_VOLUME_TYPES", "[]")) or [
            {"host": entry.partition("#")[0], "name": ""} for entry in hosts.split(",")
        ]
        for subject in subjects:
            start = time.monotonic()
            try:
                test.check(subject["host"], subject["name"])
                result["backends"].append({"seconds": round(time.monotonic() - start)})
            except Failure as failure:
                result["backends"].append({"error": str(failure)})
    if test.warning:
        result.setdefault("warning", test.warning)
    print(json.dumps(result, indent=2))
    with open(result_file, "w", encoding="ascii") as file:
        file.write(encode(result))
    return int(any("error" in entry for entry in [result, *result["backends"]]))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
