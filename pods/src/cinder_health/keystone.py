# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Logs in to Keystone as the API does. This is a helper process of api.py."""

from __future__ import annotations

from .settings import FAILS, REFUSED, WORKS

SECTION = "keystone_authtoken"
# Seconds that Keystone gets for an answer.
KEYSTONE_TIMEOUT = 10


class LoginError(Exception):
    """The service user cannot log in. The text stays the same while the cause does."""


class RefusedError(LoginError):
    """Keystone has refused the login, and counts it against the user."""


def log_in(options: list[str]) -> None:
    """Log in with the settings of the API's token validation."""
    from keystoneauth1 import exceptions, loading
    from oslo_config import cfg

    conf = cfg.ConfigOpts()
    loading.register_auth_conf_options(conf, SECTION)
    loading.register_session_conf_options(conf, SECTION)
    conf(options, project="cinder")
    try:
        auth = loading.load_auth_from_conf_options(conf, SECTION)
        session = loading.load_session_from_conf_options(
            conf, SECTION, auth=auth, timeout=KEYSTONE_TIMEOUT
        )
    except (cfg.NoSuchOptError, cfg.NoSuchGroupError):
        # A value refers to another option of Cinder, which only the API can resolve.
        return
    url = getattr(auth, "auth_url", None)
    if not url:
        return
    try:
        # A login hides the cause of a failed connection, so connect without one first.
        session.get(url, authenticated=False, raise_exc=False)
        session.get_token()
    except exceptions.SSLError as error:
        raise LoginError(
            f"cannot verify the certificate of Keystone at {url} ({root_cause(error)}); "
            "put its certificate authority into spec.caBundle, and check spec.keystoneEndpoint"
        ) from error
    except exceptions.ConnectionError as error:
        raise LoginError(
            f"Keystone at {url} does not answer ({root_cause(error)}); "
            "check Keystone and spec.keystoneEndpoint"
        ) from error
    except exceptions.Unauthorized as error:
        raise RefusedError(
            f"Keystone at {url} refuses the login of the service user; check the names "
            "in spec.serviceUser, the password in its Secret, and the roles of the user"
        ) from error
    except exceptions.ClientException as error:
        status = getattr(error, "http_status", None)
        cause = f"HTTP status {status}" if status else type(error).__name__
        raise LoginError(
            f"the login at Keystone {url} fails ({cause}); "
            "check Keystone and spec.keystoneEndpoint"
        ) from error


def root_cause(error: BaseException) -> str:
    """Return the text of the first error in a chain, such as that of the socket."""
    while earlier := error.__cause__ or error.__context__:
        error = earlier
    for name in "verify_message", "strerror":
        if text := getattr(error, name, None):
            return str(text)
    return str(error)


def main(*options: str) -> int:
    try:
        log_in(list(options))
    except LoginError as error:
        print(error)
        return REFUSED if isinstance(error, RefusedError) else FAILS
    return WORKS
