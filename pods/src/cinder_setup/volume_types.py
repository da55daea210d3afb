# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Makes a volume type match its spec.

Cinder fixes the extra specs and the encryption of a type with its first volume. So a type is
private, and has no project, while they change.

Cinder accepts other changes that take something from the owners of volumes. This module refuses them.
It also never makes a private type public, and never removes an encryption: a spec can lack these keys
by mistake.
"""

from __future__ import annotations

import contextlib
import re
import secrets
from dataclasses import dataclass
from urllib.parse import quote

from cinder import exception, objects
from cinder.db import api as db

from reporter import type_digests

from . import Object, Refusal, identity, local_api, type_owners
from .local_api import call, query

# For each field of Cinder's encryption, the field of the spec and its default.
ENCRYPTION = {
    "provider": ("provider", "luks"),
    "cipher": ("cipher", "aes-xts-plain64"),
    "key_size": ("keySize", 256),
    "control_location": ("controlLocation", "front-end"),
}

# The description of a type that is private only because this module has not finished it. It is written
# and removed together with is_public, so the next run can tell such a type from one that must stay private.
UNFINISHED = "cinder-operator has not finished this type"

# The limits that Cinder computes or passes to libvirt. The webhook warns of the same mistakes.
QEMU_LIMIT = re.compile(
    r"size_iops_sec|(total|read|write)_(bytes|iops)_sec(_max|_per_gb|_per_gb_min)?"
)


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


def warning(spec: Object) -> str:
    """Name the owners that had no access before the last change either. They may be administrators."""
    if names := VolumeType(spec["name"]).locked_out():
        return (
            "projects use the type without access, so only administrators can snapshot, extend "
            f"or clone their volumes; add these IDs to access.projects: {names}"
        )
    return ""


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


def refuse_lost_protection(before: State, wanted: State) -> None:
    unfinished = before.description == UNFINISHED and not before.projects
    if wanted.projects is None and before.projects is not None and not unfinished:
        raise Refusal(
            "the type is private, and its entry would make it public; add access with "
            'its projects, or run "openstack volume type set --public" for it'
        )
    if before.encryption and not wanted.encryption:
        raise Refusal(
            "the type is encrypted, and its entry would remove that; add encryption, "
            'or run "openstack volume type unset --encryption-type" for it'
        )


def invalid_limits(qos: Object) -> list[str]:
    """Name the limits that Cinder stores without a check, and with which each attachment fails."""
    if qos.get("consumer") == "back-end":
        return []
    limits = {k: v.strip() for k, v in qos.items() if QEMU_LIMIT.fullmatch(k)}
    invalid = {k for k, v in limits.items() if not re.fullmatch(r"\+?[0-9]+", v)}
    # For libvirt, 0 is no limit.
    used = {
        k.removesuffix("_per_gb") for k in limits.keys() - invalid if int(limits[k])
    }
    totals = {k.removeprefix("total_") for k in used if k.startswith("total_")}
    parts = {side + rest for side in ("read_", "write_") for rest in totals}
    return sorted(invalid | (used & parts))


def limits_of(qos: Object) -> Object:
    return dict(qos["specs"], consumer=qos["consumer"])


def create(name: str) -> Object:
    """Create a private type. The database decides which names are equal."""
    equal = "SELECT name FROM volume_types WHERE name = :name AND deleted = 0"
    for (other,) in query(equal, {"name": name}):
        raise Refusal(
            f'the type "{other}" exists, and the database ignores letter case and accents; '
            "write exactly that name, or choose another one"
        )
    body = {
        "name": name,
        "description": UNFINISHED,
        "os-volume-type-access:is_public": False,
    }
    return dict(call("POST", "/types", {"volume_type": body})["volume_type"])


class VolumeType:
    """A type in Cinder. A missing one is created as a private type."""

    def __init__(self, name: str) -> None:
        types = call("GET", "/types?is_public=None")["volume_types"]
        found = next((t for t in types if t["name"] == name), None)
        if not found:
            found = create(name)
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
        self._refuse_losses(before, wanted)
        try:
            self._write(wanted)
            # A project may have created its first volume in the meantime.
            self._refuse_lost_access(before, wanted)
        except Refusal:
            # If this is refused too, the half-made type stays private.
            with contextlib.suppress(Refusal):
                self._write(before)
            raise

    def locked_out(self) -> str:
        """Describe the owners that have no access."""
        if self._fields()["is_public"]:
            return ""
        owners = type_owners.read(self._id)
        projects = type_owners.without_access(owners, self._projects())
        return type_owners.describe(owners, projects)

    def _refuse_losses(self, before: State, wanted: State) -> None:
        if (fixed := fixed_differences(before, wanted)) and self._has_volumes():
            raise Refusal(
                f"the type has volumes, so Cinder refuses to change {', '.join(fixed)}; "
                "take that back, or add a type with another name and retype the volumes"
            )
        if before.encryption not in ({}, wanted.encryption) and self._has_backups():
            raise Refusal(
                "the type has encrypted backups, and their restore needs its encryption; "
                "take that back and add a type with another name, or delete the backups first"
            )
        invalid = invalid_limits(wanted.qos) if before.qos != wanted.qos else []
        if invalid and self._has_volumes():
            raise Refusal(
                f"no server could attach the volumes of the type with {', '.join(invalid)}; "
                "write whole numbers, and no read_ or write_ limit beside its total_ limit"
            )
        self._refuse_lost_access(before, wanted)
        refuse_lost_protection(before, wanted)

    def _refuse_lost_access(self, before: State, wanted: State) -> None:
        if wanted.projects in (None, before.projects):
            return
        owners = type_owners.read(self._id)
        losers = type_owners.without_access(owners, wanted.projects)
        losers -= type_owners.without_access(owners, before.projects)
        if losers:
            raise Refusal(
                "projects that use the type would lose access, and could not snapshot, extend or "
                "clone their volumes; first move them to another type, or add these IDs to "
                f"access.projects: {type_owners.describe(owners, losers)}"
            )

    def _write(self, wanted: State) -> None:
        now = self.read()
        if fixed_differences(now, wanted):
            if now.projects is None:
                self._update(is_public=False, description=UNFINISHED)
            self._set_projects(frozenset())
        if now.extra_specs != wanted.extra_specs:
            self._set_extra_specs(now.extra_specs, wanted.extra_specs)
        if now.encryption != wanted.encryption:
            self._set_encryption(now.encryption, wanted.encryption)
        if now.qos != wanted.qos:
            self._set_qos(now.qos, wanted.qos)
        if wanted.projects is None:
            self._update(is_public=True, description=wanted.description)
        else:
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

    def _has_backups(self) -> bool:
        owners = type_owners.read(self._id)
        return any(type_owners.BACKUPS in kinds for kinds in owners.values())

    def _projects(self) -> frozenset[str]:
        entries = call("GET", self._path + "/os-volume-type-access")
        return frozenset(entry["project_id"] for entry in entries["volume_type_access"])

    def _set_projects(self, wanted: frozenset[str]) -> None:
        if self._fields()["is_public"]:
            # The API adds projects only to a private type, so their requests would fail meanwhile.
            for project in wanted:
                with contextlib.suppress(exception.VolumeTypeAccessExists):
                    db.volume_type_access_add(local_api.admin(), self._id, project)
            self._update(is_public=False)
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
