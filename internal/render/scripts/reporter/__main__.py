# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the state of a Cinder, and serves it to the hub."""
