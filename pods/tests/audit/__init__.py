# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The program of `kubectl cinder audit`, with Cinder's own schema and drivers."""
