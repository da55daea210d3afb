# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Cinder from Debian's packages. build.sh sets the arguments for a release.
ARG DEBIAN_IMAGE=debian
ARG SUITE=stable

FROM ${DEBIAN_IMAGE}:${SUITE}
ARG CINDER_VERSION
COPY packages.txt /usr/local/share/cinder-packages.txt
# Debian's testing and unstable suites move on to newer releases, so apt must refuse another version.
RUN apt-get update && \
    grep -v '^#' /usr/local/share/cinder-packages.txt | \
    DEBIAN_FRONTEND=noninteractive xargs apt-get install --yes --no-install-recommends "cinder-common=2:${CINDER_VERSION:?}.*" && \
    apt-get clean && \
    rm -rf /var/lib/apt/lists/*
