# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Tests of the corrections against the real Cinder of an image. TestCorrections of test/e2e/real runs them."""
