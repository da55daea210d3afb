# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

"""These tests need an image of Cinder. TestCorrections in test/e2e/real runs them."""
