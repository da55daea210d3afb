# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
from tests.real_cinder import pytest_runtest_setup  # noqa: F401 - a hook
