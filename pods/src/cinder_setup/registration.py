# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Registers a Cinder in Keystone. It deletes nothing, and changes only what this Cinder has created.

Keystone stores unknown fields of users and endpoints. A field with the name item["mark"] says how
this Cinder is related to the object.
"""

from __future__ import annotations

import re
from pathlib import Path

from . import AdminRefusal, Object, Refusal, identity
from .identity import Keystone, LoginRefusal, settings

ADMIN_SECRET = Path("/etc/keystone-admin")
# For each option of the login, its key in the Secret and its default.
ADMIN_KEYS = {
    "username": ("username", ""),
    "password": ("password", ""),
    "project_name": ("projectName", "admin"),
    "user_domain_name": ("userDomainName", "Default"),
    "project_domain_name": ("projectDomainName", "Default"),
}
ROLES = ("service", "admin")
# The names of the services, by type. Nova's default catalog_info has volumev3.
SERVICES = {"block-storage": "cinder", "volumev3": "cinderv3"}
CREATED = "created by cinder-operator"
SHARED = "used by cinder-operator"


def apply(item: Object) -> str:
    # A Secret with an old password must not lock the administrator, so it is used only for a repair.
    problem = problem_of(item)
    if not any(ADMIN_SECRET.glob("[!.]*")):
        if problem:
            raise Refusal(
                f"{problem}; create Secret {item['secret']} with the login of an administrator"
            )
        return ""
    if not problem and not lacks_mark(own_user(), item["mark"]):
        return ""
    admin = log_in_as_admin(item["secret"])
    register_user(admin, item["mark"])
    if item["internalProject"]:
        ensure_project(admin, item["internalProject"])
    register_endpoints(admin, item)
    return ""


def log_in_as_admin(secret: str) -> Keystone:
    login = {}
    for option, (key, default) in ADMIN_KEYS.items():
        file = ADMIN_SECRET / key
        value = file.read_bytes().decode() if file.exists() else default
        login[option] = value if option == "password" else value.strip()
        if not login[option]:
            raise Refusal(f'Secret {secret} has no value under "{key}"; add it')
    # A login with a project fails in the same way for a wrong password and for a missing role.
    try:
        Keystone(
            {option: login[option] for option in identity.USER_OPTIONS},
            f"Keystone refuses the login in Secret {secret}; check its names, and that its "
            "password is right, has not expired, and has no line break at the end, "
            "and that the user is not locked",
        )
    except LoginRefusal as refusal:
        raise AdminRefusal(str(refusal)) from refusal
    return Keystone(
        login,
        f"the password in Secret {secret} is right, but its user has no role in the project "
        f"{login['project_name']}; give it the role admin there, or correct projectName",
    )


def ensure(admin: Keystone, kind: str, **fields: str) -> str:
    """Return the ID of an object. If another Cinder creates it first, this pod fails and the next one finds it."""
    found = admin.find(kind, **fields) or [admin.create(kind, **fields)]
    return str(found[0]["id"])


def ensure_project(admin: Keystone, name: str) -> str:
    domain = admin.id_of("domain", settings().project_domain_name)
    return ensure(admin, "project", name=name, domain_id=domain)


def register_user(admin: Keystone, mark: str) -> None:
    identifiers = {
        "name": settings().username,
        "domain_id": admin.id_of("domain", settings().user_domain_name),
    }
    if found := admin.find("user", **identifiers):
        user = found[0]
        keep_password_right(admin, user, mark)
    else:
        options = {
            # Otherwise one pod with a wrong password could lock the user for all pods.
            "ignore_lockout_failure_attempts": True,
            "ignore_change_password_upon_first_use": True,
            "ignore_password_expiry": True,
        }
        fields = {**identifiers, mark: CREATED, "password": settings().password}
        user = admin.create("user", options=options, **fields)
    project = ensure_project(admin, settings().project_name)
    path = f"/projects/{project}/users/{user['id']}/roles"
    granted = [role["name"] for role in admin.call("GET", path)["roles"]]
    for role in ROLES:
        if role not in granted:
            admin.call("PUT", f"{path}/{ensure(admin, 'role', name=role)}")


def keep_password_right(admin: Keystone, user: Object, mark: str) -> None:
    if not user.get("enabled", True):
        raise Refusal(
            f"the user {user['name']} is disabled in Keystone; "
            "enable it, or choose another spec.serviceUser.username"
        )
    try:
        identity.log_in(identity.USER_OPTIONS)
    except LoginRefusal as refusal:
        if user.get(mark) != CREATED or SHARED in user.values():
            raise Refusal(
                f"the user {user['name']} has another password in Keystone, and others may use it; "
                "write that password into the Secret of spec.serviceUser, or choose another username"
            ) from refusal
        admin.update("user", user, password=settings().password)
    if lacks_mark(user, mark):
        # From now on, the Cinder that has created the user leaves its password alone.
        admin.update("user", user, **{mark: SHARED})


def same_url(a: str, b: str) -> bool:
    """Cinder serves the same API with and without a project in the path."""
    project = re.compile(r"(?<=/v3)(/[^/]*)?/?$")
    return project.sub("", a) == project.sub("", b)


def register_endpoints(admin: Keystone, item: Object) -> None:
    region, urls, mark = item["region"], item["urls"], item["mark"]
    types = {s["id"]: s["type"] for s in admin.find("service") if s["type"] in SERVICES}
    endpoints = [
        e
        for e in admin.find("endpoint", region_id=region)
        if e["service_id"] in types and e["interface"] in urls
    ]
    own = [e for e in endpoints if mark in e]
    others = [e for e in endpoints if mark not in e and e["enabled"]]
    # With some endpoints here and some elsewhere, the clients of one region would use two Cinders.
    if foreign := [e for e in others if not same_url(e["url"], urls[e["interface"]])]:
        ids = [e["id"] for e in foreign]
        example = min(e["url"] for e in foreign)
        raise Refusal(
            f"region {region} has endpoints with another URL, such as {example}, "
            "which this Cinder has not created; "
            "correct spec.region or the URLs in spec.registration, or if their Cinder has stopped, "
            f"run: openstack endpoint delete {' '.join(sorted(ids))}"
        )
    for endpoint in own:
        url = urls[endpoint["interface"]]
        admin.update("endpoint", endpoint, url=url, enabled=True)
    if region not in [r["id"] for r in admin.find("region")]:
        admin.create("region", id=region)
    present = {(types[e["service_id"]], e["interface"]) for e in own + others}
    for service_type in SERVICES:
        service = ensure_service(admin, service_type)
        for interface, url in urls.items():
            if (service_type, interface) not in present:
                fields = {mark: CREATED, "interface": interface, "url": url}
                admin.create("endpoint", service_id=service, region_id=region, **fields)


def ensure_service(admin: Keystone, service_type: str) -> str:
    """Return the ID of the service that all regions share."""
    if not admin.find("service", type=service_type):
        new = admin.create("service", type=service_type, name=SERVICES[service_type])
        # Keystone allows several services of one type.
        if min(s["id"] for s in admin.find("service", type=service_type)) != new["id"]:
            admin.call("DELETE", f"/services/{new['id']}")
    ids = [s["id"] for s in admin.find("service", type=service_type) if s["enabled"]]
    if not ids:
        raise Refusal(f"the service {service_type} is disabled in Keystone; enable it")
    return str(min(ids))


def own_user() -> Object:
    keystone = identity.service_user()
    return dict(keystone.call("GET", f"/users/{keystone.access.user_id}")["user"])


def lacks_mark(user: Object, mark: str) -> bool:
    """Tell whether another Cinder has created the user, and does not know that this one shares it."""
    return mark not in user and CREATED in user.values()


def problem_of(item: Object) -> str | None:
    """Return what is missing, as the service user sees it."""
    try:
        keystone = identity.service_user()
        if item["internalProject"]:
            keystone.project_id(item["internalProject"], settings().project_domain_name)
    except Refusal as refusal:
        return str(refusal)
    access = keystone.access
    for role in ROLES:
        if role not in access.role_names:
            return f"the service user lacks the role {role}"
    for service_type in SERVICES:
        for interface, url in item["urls"].items():
            matches = {
                same_url(e["url"], url)
                for service in access.service_catalog.catalog
                if service["type"] == service_type
                for e in service["endpoints"]
                if (e["region_id"], e["interface"]) == (item["region"], interface)
            }
            if matches != {True}:
                return f"the {interface} endpoint of {service_type} is not {url}"
    return None
