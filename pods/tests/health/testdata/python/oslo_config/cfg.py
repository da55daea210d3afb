# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""As much of oslo.config as the health script uses."""


class ConfigOpts:
    control_exchange = "openstack"

    def __call__(self, arguments, project):
        self.arguments = arguments


CONF = ConfigOpts()
