# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""A client of the Keystone that Cinder's configuration names."""

from __future__ import annotations

import functools
from typing import Any

from keystoneauth1 import exceptions, loading, plugin
from keystoneauth1.identity import generic
from oslo_config import cfg

from . import Object, Refusal

SECTION = "keystone_authtoken"
USER_OPTIONS = ("username", "password", "user_domain_name")
PROJECT_OPTIONS = ("project_name", "project_domain_name")
TIMEOUT = 30


class LoginRefusal(Refusal):
    """Keystone has refused a login."""


@functools.cache
def configuration() -> Any:
    """Read Cinder's files again, because keystonemiddleware defines some of these options differently."""
    conf = cfg.ConfigOpts()
    loading.register_session_conf_options(conf, SECTION)
    for name in ("auth_url", "region_name", *USER_OPTIONS, *PROJECT_OPTIONS):
        conf.register_opt(cfg.StrOpt(name, secret=True), group=SECTION)
    conf(
        [],
        default_config_files=cfg.CONF.config_file,
        default_config_dirs=cfg.CONF.config_dir,
    )
    return conf


def settings() -> Any:
    """Return the options of the service user."""
    return configuration()[SECTION]


class Keystone:
    """One login. All requests go to auth_url, because this cluster may not reach the catalog's address."""

    def __init__(self, login: dict[str, str], if_refused: str) -> None:
        auth = generic.Password(auth_url=settings().auth_url, **login)
        self._session = loading.load_session_from_conf_options(
            configuration(), SECTION, auth=auth, timeout=TIMEOUT
        )
        try:
            self.access = auth.get_access(self._session)
        except exceptions.Unauthorized as error:
            # Only this text tells an expired password from a wrong one.
            answer = error.message.partition(" (HTTP")[0]
            raise LoginRefusal(f"{if_refused}. Keystone answers: {answer}") from error
        self._url = auth.get_endpoint(
            self._session, interface=plugin.AUTH_INTERFACE, version=(3, 0)
        )

    def call(self, method: str, path: str, **options: Any) -> Object:
        """Send one request, and return the body of the answer."""
        try:
            answer = self._session.request(
                path, method, endpoint_override=self._url, **options
            )
        except exceptions.Forbidden as error:
            raise Refusal(self._why_forbidden(method, path)) from error
        except exceptions.BadRequest as error:
            # The answer may quote a password.
            raise Refusal(
                f"Keystone finds {method} {path} invalid; its log says why"
            ) from error
        return dict(answer.json()) if answer.content else {}

    def _why_forbidden(self, method: str, path: str) -> str:
        refusal = (
            f"Keystone forbids {method} {path} for the user {self.access.username}"
        )
        if "admin" not in self.access.role_names:
            return f"{refusal}; give that user the role admin"
        if method != "GET" and path.startswith("/users"):
            return (
                f"{refusal}, who has the role admin, so the domain is probably read-only, as with LDAP; "
                "create the service user in that directory, or change spec.serviceUser.userDomainName"
            )
        return f"{refusal}, who has the role admin; check the policy of Keystone"

    def find(self, kind: str, **filters: str) -> list[Object]:
        return list(self.call("GET", f"/{kind}s", params=filters)[kind + "s"])

    def create(self, kind: str, **fields: object) -> Object:
        return dict(self.call("POST", f"/{kind}s", json={kind: fields})[kind])

    def update(self, kind: str, current: Object, **fields: object) -> None:
        """Write the fields, unless the object has them."""
        if current | fields != current:
            self.call("PATCH", f"/{kind}s/{current['id']}", json={kind: fields})

    def id_of(self, kind: str, name: str, **filters: str) -> str:
        """Return the ID of an object that must exist."""
        for found in self.find(kind, name=name, **filters):
            return str(found["id"])
        raise Refusal(f"Keystone has no {kind} {name}; create it, or correct the name")

    def project_id(self, name: str, domain: str) -> str:
        return self.id_of("project", name, domain_id=self.id_of("domain", domain))


def log_in(options: tuple[str, ...]) -> Keystone:
    """Log in as the service user, with these of its options."""
    return Keystone(
        {name: settings()[name] for name in options},
        "Keystone refuses the login of the service user; check spec.serviceUser, its password and its roles",
    )


@functools.cache
def _only_login() -> Keystone | Refusal:
    """Try once, because Keystone may lock the user after several failures."""
    if not settings().auth_url:
        return Refusal("projects have no names without Keystone; use their IDs")
    try:
        return log_in(USER_OPTIONS + PROJECT_OPTIONS)
    except LoginRefusal as refusal:
        return refusal


def service_user() -> Keystone:
    """Return the login of the service user in its project."""
    login = _only_login()
    if isinstance(login, Refusal):
        raise login
    return login
