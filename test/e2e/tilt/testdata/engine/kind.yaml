# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# The clusters of engine.sh: they use only the images of images.sh.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
nodes:
- {role: control-plane, image: "registry.example.org/kind/node:1"}
# A cluster with one node needs only the file pods.conflist of the image.
networking: {disableDefaultCNI: true}
containerdConfigPatches:
- |
  [plugins."io.containerd.grpc.v1.cri"]
    sandbox_image = "registry.example.org/kind/system:1"
    restrict_oom_score_adj = true # root may lack the right to lower it
kubeadmConfigPatches:
- |
  kind: ClusterConfiguration
  imageRepository: registry.example.org/kind
  dns: {imageTag: "1"}
  # kubeadm chooses the flags of etcd by its tag.
  etcd: {local: {imageTag: 3.5.16}}
