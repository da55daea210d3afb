# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The programs of the Jobs, except for those of cinder_setup. Each file runs by itself.

backend_usage     counts the volumes of a backend that is being detached
check_heartbeats  runs the first migration only if no other Cinder uses the database
server_limits     reports how many connections the database allows
purge             removes old deleted rows in batches
remove_replicas   removes former replicas from Cinder's registry
usage_audit       sends the usage of the last period
"""
