# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The operator's image, for those who have a container engine. `make image`
# makes one with the same files without it.
ARG GO_IMAGE=golang:1.27

FROM ${GO_IMAGE} AS build
WORKDIR /src
COPY . .
ARG VERSION=devel
RUN VERSION=${VERSION} hack/image.sh root /files

FROM scratch
COPY --from=build /files/ /
ARG VERSION=devel
ARG REVISION=
LABEL org.opencontainers.image.title="cinder-operator" \
      org.opencontainers.image.description="Runs OpenStack Cinder for a fleet of Kubernetes clusters" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
USER 65532:65532
ENTRYPOINT ["/cinder-operator"]
