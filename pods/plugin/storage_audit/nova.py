# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Asks Nova for servers, with the login that Cinder has for it."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from oslo_config import cfg

from .findings import AuditError
from .storage import read_all

SECTION = "nova"
# Seconds that Keystone and Nova get for an answer.
TIMEOUT = 30


class Nova:
    def __init__(self, conf: Any) -> None:
        self._conf = conf
        self._client: Any = None
        self._listed: set[str] | None = None
        self._failure: AuditError | None = None

    def unknown(self, servers: Collection[str]) -> set[str]:
        """Return the servers that do not exist, or raise AuditError."""
        # Keystone counts each refused login against the user.
        if self._failure:
            raise self._failure
        try:
            if self._listed is None:
                self._client = self._connect()
                self._listed = self._list()
            # The list lacks new servers, and those of a cell that is down.
            others = sorted(set(servers) - self._listed)
            answers = read_all(self._is_unknown, others)
            return {server for server, gone in zip(others, answers) if gone is True}
        except AuditError as error:
            self._failure = error
            raise

    def _connect(self) -> Any:
        from keystoneauth1 import adapter, loading

        conf = self._conf
        loading.register_auth_conf_options(conf, SECTION)
        loading.register_session_conf_options(conf, SECTION)
        conf.register_opt(cfg.StrOpt("region_name"), SECTION)
        conf.register_opt(cfg.StrOpt("interface", default="public"), SECTION)
        try:
            auth = loading.load_auth_from_conf_options(conf, SECTION)
            session = loading.load_session_from_conf_options(
                conf, SECTION, auth=auth, timeout=TIMEOUT
            )
        except Exception as error:
            cause = type(error).__name__
            raise AuditError(f"the login for Nova is invalid ({cause})") from error
        if auth is None:
            raise AuditError("the Cinder has no Keystone, and so no Nova")
        return adapter.Adapter(
            session,
            service_type="compute",
            interface=conf[SECTION].interface,
            region_name=conf[SECTION].region_name,
        )

    def _list(self) -> set[str]:
        """This proves that the user sees all projects. Other users get 404 for a foreign server."""
        listed: set[str] = set()
        page = {"all_tenants": "1"}
        while True:
            servers = self._get("/servers", page).get("servers")
            if servers is None:
                raise AuditError("the endpoint of Nova has no list of servers")
            ids = [server["id"] for server in servers]
            if listed.issuperset(ids):
                return listed
            listed.update(ids)
            page["marker"] = ids[-1]

    def _is_unknown(self, server: str) -> bool:
        return not self._get("/servers/" + server, {})

    def _get(self, path: str, parameters: dict[str, str]) -> dict[str, Any]:
        """Return nothing for an object that does not exist."""
        try:
            answer = self._client.get(path, params=parameters, raise_exc=False)
            status = answer.status_code
            if status == 200:
                return dict(answer.json())
            # A proxy can answer 404 too.
            if status == 404 and "itemNotFound" in answer.json():
                return {}
        except Exception as error:
            cause = type(error).__name__
            raise AuditError(f"cannot ask Nova ({cause})") from error
        if status == 403:
            raise AuditError("the user for Nova needs the role admin to list servers")
        raise AuditError(f"Nova answers with status {status}")
