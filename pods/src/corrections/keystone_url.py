# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Sends the API's requests to Keystone to auth_url, unless the user has set the option interface.

The catalog may name an address that this cluster cannot reach. keystonemiddleware has no option for this.
"""

from __future__ import annotations

from typing import Any

from ._correction import API, Correction
from ._patch import Patch, Proceed, load, need


def get_endpoint(
    proceed: Proceed, self: Any, session: Any, *, service_type: str | None
) -> Any:
    if service_type == "identity" and self.auth_url:
        conf = load("oslo_config.cfg").CONF
        location = conf.get_location("interface", "keystone_authtoken")
        if not location or not location.location.is_user_controlled:
            return proceed(interface=load("keystoneauth1.plugin").AUTH_INTERFACE)
    return proceed()


def apply(patch: Patch) -> None:
    plugin = load("keystoneauth1.identity.base").BaseIdentityPlugin
    need(plugin, "get_endpoint", "interface")
    patch.wrap(plugin, get_endpoint)


CORRECTION = Correction(apply, services=(API,))
