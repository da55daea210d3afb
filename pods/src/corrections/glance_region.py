# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""Chooses the Glance of Cinder's own region. Before 2026.1, Cinder takes the first one of the catalog."""

from __future__ import annotations

import copy
from typing import Any

from ._correction import API, VOLUME, Correction
from ._patch import Patch, Proceed, load


def get_api_servers(proceed: Proceed, context: Any) -> Any:
    region = load("oslo_config.cfg").CONF.glance.region_name
    local = copy.copy(context)
    local.service_catalog = copy.deepcopy(context.service_catalog)
    for service in local.service_catalog:
        service.get("endpoints", []).sort(key=lambda e: e.get("region") != region)
    return proceed(context=local)


def apply(patch: Patch) -> None:
    glance = load("cinder.image.glance")
    cfg = load("oslo_config.cfg")
    if "region_name" not in getattr(cfg.CONF, "glance", ()):
        cfg.CONF.register_opt(cfg.StrOpt("region_name"), group="glance")
    patch.wrap(glance, get_api_servers)


CORRECTION = Correction(apply, services=(API, VOLUME))
