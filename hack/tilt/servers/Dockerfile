# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The programs of servers.yaml. 'hack/kind.sh build' builds it.
FROM debian:forky
RUN apt-get update && \
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      mariadb-server rabbitmq-server memcached ceph-mon ceph-mgr ceph-osd && \
    apt-get clean && \
    rm -rf /var/lib/apt/lists/*
COPY ceph.sh start.sh /servers/
ENTRYPOINT ["/servers/start.sh"]
