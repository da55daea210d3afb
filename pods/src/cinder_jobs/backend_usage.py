#!/usr/bin/env python3
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Count what Cinder still has on the hosts of one volume backend.

    backend_usage.py HOST --config-file FILE...

The volume service of HOST is disabled first, so that the scheduler places
nothing new there; what it serves already goes on working. The termination
message of the container is then one of

    volumes=2 snapshots=1
    volumes=0 snapshots=0 migrations=1
    error: why nothing could be counted

Exit codes: 0 when nothing is left, 10 when something is, 1 when the count failed.
"""

import os
import sys
from datetime import datetime, timedelta, timezone
from urllib.parse import unquote

MESSAGE_FILE = os.environ.get('TERMINATION_LOG', '/dev/termination-log')
# Kubernetes keeps 4096 bytes.
MESSAGE_LIMIT = 1000
SOMETHING_LEFT = 10
# An older migration counts as stuck. It must not hold every detach for ever.
LONGEST_MIGRATION = timedelta(days=1)


def report(message):
    print(message, flush=True)
    try:
        with open(MESSAGE_FILE, 'w', encoding='utf-8') as out:
            out.write(message[:MESSAGE_LIMIT])
    except OSError as error:
        print('write %s: %s' % (MESSAGE_FILE, error), file=sys.stderr)


def describe(error):
    """Say in one line what failed, without any part of the database's URL."""
    text = str(error)
    for noise in ('[SQL:', '(Background on this error'):
        text = text.partition(noise)[0]
    url = os.environ.get('OS_DATABASE__CONNECTION', '')
    userinfo = url.partition('://')[2].rpartition('@')[0]
    password = userinfo.partition(':')[2]
    for secret in (url, userinfo, password, unquote(password)):
        if secret:
            text = text.replace(secret, '***')
    return 'error: %s: %s' % (type(error).__name__, ' '.join(text.split()))


def replica_hosts(host):
    """Return the hosts of all possible replicas. A volume has the host of the replica that created it."""
    return [host] + [host.replace('@', '_replica%d@' % number, 1) for number in range(2, 6)]


def disable(context, objects, exception, host):
    try:
        service = objects.Service.get_by_args(context, host, 'cinder-volume')
    except exception.ServiceNotFound:
        # It never started, or was removed: nothing is scheduled to it.
        return
    if not service.disabled:
        service.disabled = True
        # By this reason the script health knows whom to enable again.
        service.disabled_reason = 'the backend is being detached'
        service.save()
    # For a service in a cluster, the scheduler looks only at the cluster.
    if service.cluster_name and not service.cluster.disabled:
        # A filter for "disabled" would also read the cluster's column.
        members = objects.ServiceList.get_all(context, {'cluster_name': service.cluster_name, 'is_up': True})
        if all(member.disabled or member.host in replica_hosts(host) for member in members):
            service.cluster.disabled, service.cluster.disabled_reason = True, 'the backend is being detached'
            service.cluster.save()


def count_migrations(context, objects):
    """Count the running migrations whose destination is unknown.

    A copy through the host has a row on its destination. A migration by the
    driver, such as one within a Ceph cluster, has none before its end.
    """
    since = datetime.now(timezone.utc) - LONGEST_MIGRATION
    running = objects.VolumeList.get_all(context, filters={'migration_status': ['starting', 'migrating']})
    return sum(
        1 for volume in running
        if volume.updated_at and volume.updated_at > since
        and not objects.VolumeList.get_all(context, filters={'migration_status': 'target:' + volume.id}))


def count(host, arguments):
    from oslo_config import cfg

    from cinder.common import config  # noqa: F401  registers the options
    from cinder import context
    from cinder import exception
    from cinder import objects
    from cinder.db import api as db

    objects.register_all()
    cfg.CONF(arguments, project='cinder')
    admin = context.get_admin_context()
    disable(admin, objects, exception, host)
    # Migrations come first: one that ends in between is then counted as a volume.
    migrations = count_migrations(admin, objects)
    # The first host comes last, because the volumes of a removed replica move there.
    hosts = replica_hosts(host)[::-1]
    return (sum(db.volume_data_get_for_host(admin, each, count_only=True) for each in hosts),
            sum(db.calculate_resource_count(admin, 'snapshot', {'host': each}) for each in hosts), migrations)


def main():
    if len(sys.argv) < 2 or sys.argv[1].startswith('-'):
        sys.exit('usage: backend_usage.py HOST --config-file FILE...')
    try:
        volumes, snapshots, migrations = count(sys.argv[1], sys.argv[2:])
    except (Exception, SystemExit) as error:
        report(describe(error))
        sys.exit(1)
    report('volumes=%d snapshots=%d' % (volumes, snapshots) + (' migrations=%d' % migrations if migrations else ''))
    sys.exit(SOMETHING_LEFT if volumes or snapshots or migrations else 0)


if __name__ == '__main__':
    main()
