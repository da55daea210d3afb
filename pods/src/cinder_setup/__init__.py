# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""The setup Jobs. controllers/cinder/internal/setup starts them, and reads their results.

    registration     the service user and the endpoints in Keystone
    volume_types     the volume types
    internal_tenant  the IDs and the quota of the internal tenant
    type_owners      the projects that depend on a volume type
    identity         a client of Keystone
    local_api        Cinder's API within this process

Each of the first three is a task. Its function apply gets one item, and returns a value for the
operator or raises Refusal. Any other error fails the pod, and the Job tries again. A task may
also have a function warning, which says what is wrong with an applied item.
"""

from typing import Any

Object = dict[str, Any]


class Refusal(Exception):
    """An item cannot be applied until somebody acts. The text says why, and what to do."""


class AdminRefusal(Refusal):
    """Keystone has refused the password of the administrator. Another attempt could lock that user."""
