# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Makes a volume type match its spec.

Cinder fixes the extra specs and the encryption of a type with its first volume. So a type is
private, and has no project, while they change.
"""

from __future__ import annotations

import contextlib
import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

import sqlalchemy
from cinder import objects
from reporter import type_digests

from . import Object, Refusal, identity, local_api
from .local_api import call

# For each field of Cinder's encryption, the field of the spec and its default.
ENCRYPTION = {
    "provider": ("provider", "luks"),
    "cipher": ("cipher", "aes-xts-plain64"),
    "key_size": ("keySize", 256),
    "control_location": ("controlLocation", "front-end"),
}


@dataclass(frozen=True)
class State:
    """All that the spec says about a type."""

    description: str
    extra_specs: Object
    encryption: Object
    # The limits and their consumer.
    qos: Object
    # None for a public type.
    projects: frozenset[str] | None


def apply(spec: Object) -> str:
    """Return the digest with which the operator detects drift."""
    wanted = state_of(spec)
    volume_type = VolumeType(spec["name"])
    volume_type.change_to(wanted)
    # The digest comes before the last check, so that it cannot include an edit of somebody else.
    digest = type_digests.read(query, [spec["name"]])[spec["name"]]
    if volume_type.read() != wanted:
        raise Refusal(
            "the type differs from its spec right after the change; "
            "look for another tool that manages it, and for keys that differ only in case"
        )
    return digest


def query(sql: str, parameters: Mapping[str, object], /) -> Sequence[Sequence[Any]]:
    with local_api.database().connect() as connection:
        return list(connection.execute(sqlalchemy.text(sql), parameters))


def state_of(spec: Object) -> State:
    encryption = {}
    if "encryption" in spec:
        encryption = {k: spec["encryption"].get(*v) for k, v in ENCRYPTION.items()}
    qos: Object = {}
    if "qos" in spec:
        consumer = spec["qos"].get("consumer", "front-end")
        qos = (spec["qos"]["limits"] or {}) | {"consumer": consumer}
    projects = None
    if "access" in spec:
        projects = frozenset(map(project_id, spec["access"].get("projects", [])))
    extra_specs = spec.get("extraSpecs", {})
    return State(spec.get("description", ""), extra_specs, encryption, qos, projects)


def project_id(project: dict[str, str]) -> str:
    if "id" in project:
        return project["id"]
    domain = project.get("domainName", "Default")
    return identity.service_user().project_id(project["name"], domain)


def fixed_differences(a: State, b: State) -> list[str]:
    """Name the differences that Cinder refuses for a type with volumes."""
    keys = {key for key, _ in a.extra_specs.items() ^ b.extra_specs.items()}
    return sorted(keys) + (["encryption"] if a.encryption != b.encryption else [])


def limits_of(qos: Object) -> Object:
    return dict(qos["specs"], consumer=qos["consumer"])


class VolumeType:
    """A type in Cinder. A missing one is created as a private type."""

    def __init__(self, name: str) -> None:
        types = call("GET", "/types?is_public=None")["volume_types"]
        found = next((t for t in types if t["name"] == name), None)
        if not found:
            body = {"name": name, "os-volume-type-access:is_public": False}
            found = call("POST", "/types", {"volume_type": body})["volume_type"]
        self._name = name
        self._id = found["id"]
        self._path = f"/types/{self._id}"

    def read(self) -> State:
        fields = self._fields()
        encryption = call("GET", self._path + "/encryption")
        qos = {}
        if qos_id := fields["qos_specs_id"]:
            qos = limits_of(call("GET", f"/qos-specs/{qos_id}")["qos_specs"])
        return State(
            description=fields["description"] or "",
            extra_specs=fields["extra_specs"],
            encryption={k: v for k, v in encryption.items() if k in ENCRYPTION},
            qos=qos,
            projects=None if fields["is_public"] else self._projects(),
        )

    def change_to(self, wanted: State) -> None:
        """Make the whole change, or leave the type as it is."""
        before = self.read()
        if before == wanted:
            return
        if (fixed := fixed_differences(before, wanted)) and self._has_volumes():
            raise Refusal(
                f"the type has volumes, so Cinder refuses to change {', '.join(fixed)}; "
                "take that back, or add a type with another name and retype the volumes"
            )
        try:
            self._write(wanted)
        except Refusal:
            # If this is refused too, the half-made type stays private.
            with contextlib.suppress(Refusal):
                self._write(before)
            raise

    def _write(self, wanted: State) -> None:
        now = self.read()
        if fixed_differences(now, wanted):
            self._set_projects(frozenset())
        if now.extra_specs != wanted.extra_specs:
            self._set_extra_specs(now.extra_specs, wanted.extra_specs)
        if now.encryption != wanted.encryption:
            self._set_encryption(now.encryption, wanted.encryption)
        if now.qos != wanted.qos:
            self._set_qos(now.qos, wanted.qos)
        if now.description != wanted.description:
            self._update(description=wanted.description)
        self._set_projects(wanted.projects)

    def _fields(self) -> Object:
        return dict(call("GET", self._path)["volume_type"])

    def _update(self, **fields: object) -> None:
        call("PUT", self._path, {"volume_type": fields})

    def _has_volumes(self) -> bool:
        filters = {"volume_type_id": self._id}
        admin = local_api.admin()
        return len(objects.VolumeList.get_all(admin, limit=1, filters=filters)) > 0

    def _projects(self) -> frozenset[str]:
        entries = call("GET", self._path + "/os-volume-type-access")
        return frozenset(entry["project_id"] for entry in entries["volume_type_access"])

    def _set_projects(self, wanted: frozenset[str] | None) -> None:
        public = wanted is None
        if self._fields()["is_public"] != public:
            self._update(is_public=public)
        if wanted is None:
            return
        for project in sorted(self._projects() ^ wanted):
            action = "addProjectAccess" if project in wanted else "removeProjectAccess"
            call("POST", self._path + "/action", {action: {"project": project}})

    def _set_extra_specs(self, now: Object, wanted: Object) -> None:
        path = self._path + "/extra_specs"
        for key in now.keys() - wanted.keys():
            # Without the suffix, Cinder takes the end of a key with a dot for a format.
            call("DELETE", f"{path}/{quote(key, safe='')}.json")
        call("POST", path, {"extra_specs": wanted})

    def _set_encryption(self, now: Object, wanted: Object) -> None:
        path = self._path + "/encryption"
        if not wanted:
            call("DELETE", path + "/provider")
        elif now:
            call("PUT", path + "/provider", {"encryption": wanted})
        else:
            call("POST", path, {"encryption": wanted})

    def _set_qos(self, now: Object, wanted: Object) -> None:
        """Edit the QoS spec only if no other type has it."""
        path = f"/qos-specs/{self._fields()['qos_specs_id']}"
        users = call("GET", path + "/associations")["qos_associations"] if now else []
        if wanted and len(users) == 1:
            call("PUT", path, {"qos_specs": wanted})
            call("PUT", path + "/delete_keys", {"keys": list(now.keys() - wanted)})
            return
        next_id = self._qos_with(wanted) if wanted else None
        if now:
            call("GET", f"{path}/disassociate?vol_type_id={self._id}")
        if next_id:
            call("GET", f"/qos-specs/{next_id}/associate?vol_type_id={self._id}")

    def _qos_with(self, limits: Object) -> str:
        """Return the ID of a QoS spec for this type. An earlier run may have created it."""
        prefix = self._name[:200] + "-"
        for qos in call("GET", "/qos-specs")["qos_specs"]:
            if qos["name"].startswith(prefix) and limits_of(qos) == limits:
                return str(qos["id"])
        body = limits | {"name": prefix + secrets.token_hex(4)}
        return str(call("POST", "/qos-specs", {"qos_specs": body})["qos_specs"]["id"])
