// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/test/lab/internal/kubeclient"
)

// nodeScript is a real node. Its comments describe it.
//
//go:embed node.sh
var nodeScript string

// storageNodeScript is the part of node.sh for a node with a kernel of its own.
//
//go:embed storage-node.sh
var storageNodeScript string

// RealNodes are nodes that run on this machine, each in namespaces of its own. They need root.
type RealNodes struct {
	Count int
	// First is the number of the first node. The addresses of a node follow from its number, which is unique in a lab.
	First int
	// Images are the folders of container images, as image.sh makes them. The nodes run in the files of the first one.
	Images []string
	// StorageNode is the folder of an image with User Mode Linux, or empty. The last node runs in it, with that kernel.
	StorageNode string
	// IPv6 gives the only node, its pods and the Services no other addresses. Only the API server stays on IPv4.
	IPv6 bool
}

// apiServerIP is the address of the cluster's API server. Every node and pod of the lab can reach it.
func (r RealNodes) apiServerIP() string { return fmt.Sprintf("198.18.0.%d", r.First) }

type realNode struct {
	name   string
	number int
}

func (r RealNodes) list() []realNode {
	nodes := make([]realNode, r.Count)
	for i := range nodes {
		number := r.First + i
		nodes[i] = realNode{name: fmt.Sprintf("node-%d", number), number: number}
	}
	return nodes
}

func (r RealNodes) users() []user {
	var users []user
	for _, n := range r.list() {
		users = append(users,
			user{file: n.name + "/kubelet", name: "system:node:" + n.name, groups: []string{"system:nodes"}},
			user{file: n.name + "/kube-proxy", name: "system:kube-proxy"})
	}
	return users
}

// holder is the process that keeps the address of the API server on this machine.
const holder = "address"

func (c *Cluster) holderEnv() []string {
	return []string{fmt.Sprintf("LINK=lab-api%d", c.opts.RealNodes.First), "MACHINE=" + c.opts.RealNodes.apiServerIP()}
}

func (c *Cluster) nodeEnv(n realNode) []string {
	nodes := c.opts.RealNodes
	images, kernel := nodes.Images, "shared"
	if nodes.StorageNode != "" && n.number == nodes.First+nodes.Count-1 {
		images, kernel = append([]string{nodes.StorageNode}, images...), "own"
	}
	return []string{
		"NAME=" + n.name,
		"KERNEL=" + kernel,
		fmt.Sprint("IPV6=", nodes.IPv6),
		fmt.Sprintf("LINK=lab-node%d", n.number),
		"MACHINE=" + c.opts.RealNodes.apiServerIP(),
		fmt.Sprintf("ADDRESS=198.18.0.%d", 100+n.number),
		fmt.Sprintf("PODS=198.18.%d.0/24", n.number),
		"IMAGES=" + strings.Join(images, " "),
		"ASSETS=" + c.opts.Binaries.Assets,
		"CONFIG=" + c.creds.path(n.name),
		"EXPORTS=" + c.opts.Dir.Exports(),
		// A kubelet deletes the logs of pods that it does not know, so each node has its own folder.
		"LOGS=" + filepath.Join(c.opts.Dir.Logs(), c.opts.Name, n.name),
	}
}

// runNodeScript runs a command of node.sh to its end.
func (c *Cluster) runNodeScript(ctx context.Context, command string, env []string) error {
	cmd := exec.CommandContext(ctx, "bash", c.file("node.sh"), command)
	cmd.Env = append(os.Environ(), env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("node.sh %s with %v: %w\n%s", command, env, err, out)
	}
	return nil
}

// startNodeProcess runs one command of node.sh to its end, and then starts another one as a process, unless that runs
// already.
func (c *Cluster) startNodeProcess(ctx context.Context, name, prepare, run string, env []string) error {
	if p := c.process(name); p != nil && p.Running() {
		return nil
	}
	if err := c.runNodeScript(ctx, prepare, env); err != nil {
		return err
	}
	started, err := c.startProgram(name, "bash", []string{c.file("node.sh"), run}, env...)
	if err != nil {
		return err
	}
	c.setProcess(name, started)
	return nil
}

// startRealNodes starts the nodes. It runs before the API server, because it creates the address of the API server.
func (c *Cluster) startRealNodes(ctx context.Context) error {
	if c.opts.RealNodes.Count == 0 {
		return nil
	}
	if err := os.MkdirAll(c.opts.Dir.Exports(), 0o755); err != nil {
		return fmt.Errorf("create the folder of the NFS exports: %w", err)
	}
	if err := c.startNodeProcess(ctx, holder, "address", "hold", c.holderEnv()); err != nil {
		return err
	}
	for _, n := range c.opts.RealNodes.list() {
		if err := c.startNodeProcess(ctx, n.name, "connect", "run", c.nodeEnv(n)); err != nil {
			return err
		}
	}
	return nil
}

// awaitRealNodes waits until the nodes are ready, and creates the CSIDriver object of the stand-in for csi-driver-nfs.
func (c *Cluster) awaitRealNodes(ctx context.Context) error {
	for _, n := range c.opts.RealNodes.list() {
		if err := c.awaitNode(ctx, n.name, n.name); err != nil {
			return err
		}
	}
	client, err := kubeclient.Typed(c.opts.Dir.Kubeconfig(c.opts.Name))
	if err != nil {
		return err
	}
	driver := &storagev1.CSIDriver{
		Name: "nfs.csi.k8s.io",
		Spec: storagev1.CSIDriverSpec{
			AttachRequired: new(false), FSGroupPolicy: new(storagev1.FileFSGroupPolicy),
			VolumeLifecycleModes: []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecyclePersistent, storagev1.VolumeLifecycleEphemeral},
		},
	}
	if _, err := client.StorageV1().CSIDrivers().Create(ctx, driver, metav1.CreateOptions{}); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create CSIDriver %s: %w", driver.Name, err)
	}
	return nil
}

// stopRealNodes ends the nodes with everything on them.
func (c *Cluster) stopRealNodes(ctx context.Context) error {
	var errs []error
	for _, n := range c.opts.RealNodes.list() {
		errs = append(errs, c.stop(ctx, n.name), c.runNodeScript(ctx, "clean", c.nodeEnv(n)))
	}
	if c.opts.RealNodes.Count > 0 {
		errs = append(errs, c.stop(ctx, holder), c.runNodeScript(ctx, "disconnect", c.holderEnv()))
	}
	return errors.Join(errs...)
}
