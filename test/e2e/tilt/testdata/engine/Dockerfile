# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Stand-ins for the images that a machine with a registry pulls. images.sh prepares the context.

FROM scratch AS coredns
COPY coredns /
ENTRYPOINT ["/coredns"]

# All programs of the control plane, and the container that keeps the network of each pod.
FROM debian:trixie AS system
RUN apt-get update && apt-get install --yes busybox-static etcd-server iptables && apt-get clean && rm -r /var/lib/apt/lists
COPY kube-apiserver kube-controller-manager kube-scheduler kube-proxy /usr/local/bin/
CMD ["sleep", "infinity"]

FROM scratch AS busybox
COPY --from=system /usr/bin/busybox /bin/
RUN ["/bin/busybox", "--install", "-s", "/bin"]

FROM debian:trixie AS golang
RUN apt-get update && apt-get install --yes git
COPY go /usr/local/go
COPY ca-certificates.crt /etc/ssl/certs/
ARG GOPROXY
ENV GOPROXY=${GOPROXY} PATH=/usr/local/go/bin:/usr/bin

FROM debian:trixie AS node
RUN apt-get update && \
    apt-get install --yes systemd containerd containernetworking-plugins conntrack iptables iproute2 jq procps && \
    apt-get clean && rm -r /var/lib/apt/lists
COPY crictl kubeadm kubectl kubelet /usr/bin/
COPY kind /
COPY images.tar node.sh node-image.sh /kind/
RUN /kind/node-image.sh install
ENV container=docker
STOPSIGNAL SIGRTMIN+3
ENTRYPOINT ["/kind/node-image.sh", "start"]
