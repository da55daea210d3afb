# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# The operator for Tilt: a shell, and a binary that can be replaced while the container runs.
# 'hack/kind.sh tilt-image' builds it.
FROM busybox:1.37
COPY start restart /operator/
COPY cinder-operator /operator/new/cinder-operator
RUN chown -R 65532:65532 /operator
USER 65532:65532
ENTRYPOINT ["/operator/start"]
