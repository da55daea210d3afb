// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

const nfsDriver = "nfs.csi.k8s.io"

// nfsStandIn takes the place of csi-driver-nfs on a real node. Like that driver, it leaves the fsGroup of a pod to the
// kubelet. --exports is for a kernel without NFS: the export SERVER:/SHARE is then the folder SERVER/SHARE there.
type nfsStandIn struct {
	csi.UnimplementedIdentityServer
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer

	exports, node, kubelet string
}

func runNFSStandIn() int {
	d := &nfsStandIn{}
	flags := flag.NewFlagSet(os.Args[0], flag.ExitOnError)
	flags.StringVar(&d.exports, "exports", "", "folder with an export in SERVER/SHARE; without it, the driver mounts NFS")
	flags.StringVar(&d.node, "node", "", "name of the node")
	flags.StringVar(&d.kubelet, "kubelet", "/var/lib/kubelet", "folder of the kubelet")
	_ = flags.Parse(os.Args[1:]) // ExitOnError
	log.Print(d.serve())
	return 1
}

func (d *nfsStandIn) socket() string {
	return filepath.Join(d.kubelet, "plugins", nfsDriver, "csi.sock")
}

// serve serves the driver, and a second socket by which the kubelet finds it.
func (d *nfsStandIn) serve() error {
	driver, registrar := grpc.NewServer(), grpc.NewServer()
	csi.RegisterIdentityServer(driver, d)
	csi.RegisterNodeServer(driver, d)
	registration.RegisterRegistrationServer(registrar, d)
	ended := make(chan error, 2)
	for _, s := range []struct {
		socket string
		server *grpc.Server
	}{
		{d.socket(), driver},
		{filepath.Join(d.kubelet, "plugins_registry", nfsDriver+".sock"), registrar},
	} {
		if err := os.MkdirAll(filepath.Dir(s.socket), 0o700); err != nil {
			return err
		}
		listener, err := net.Listen("unix", s.socket)
		if err != nil {
			return err
		}
		go func() { ended <- s.server.Serve(listener) }()
	}
	return <-ended
}

// GetInfo tells the kubelet where the driver serves.
func (d *nfsStandIn) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: nfsDriver, Endpoint: d.socket(), SupportedVersions: []string{"1.0.0"}}, nil
}

// NotifyRegistrationStatus receives the answer of the kubelet.
func (d *nfsStandIn) NotifyRegistrationStatus(_ context.Context, s *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	if !s.PluginRegistered {
		log.Printf("the kubelet refuses the driver: %s", s.Error)
	}
	return &registration.RegistrationStatusResponse{}, nil
}

// GetPluginInfo returns the name of the driver.
func (d *nfsStandIn) GetPluginInfo(context.Context, *csi.GetPluginInfoRequest) (*csi.GetPluginInfoResponse, error) {
	return &csi.GetPluginInfoResponse{Name: nfsDriver, VendorVersion: "stand-in"}, nil
}

// NodeGetInfo returns the name of the node.
func (d *nfsStandIn) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: d.node}, nil
}

// NodeGetCapabilities returns no capability, so the kubelet calls only NodePublishVolume and NodeUnpublishVolume.
func (d *nfsStandIn) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	return &csi.NodeGetCapabilitiesResponse{}, nil
}

// NodePublishVolume mounts an export into a pod.
func (d *nfsStandIn) NodePublishVolume(ctx context.Context, r *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	mounted, err := isMountPoint(r.TargetPath)
	if err != nil || mounted {
		return &csi.NodePublishVolumeResponse{}, err
	}
	if err := os.MkdirAll(r.TargetPath, 0o750); err != nil {
		return nil, fmt.Errorf("create the mount point: %w", err)
	}
	if d.exports == "" {
		err = mountNFS(ctx, r)
	} else {
		err = d.bindFolder(r)
	}
	if err != nil {
		return nil, err
	}
	if r.Readonly {
		if err := unix.Mount("", r.TargetPath, "", unix.MS_BIND|unix.MS_REMOUNT|unix.MS_RDONLY, ""); err != nil {
			return nil, fmt.Errorf("make %s read-only: %w", r.TargetPath, err)
		}
	}
	return &csi.NodePublishVolumeResponse{}, nil
}

func mountNFS(ctx context.Context, r *csi.NodePublishVolumeRequest) error {
	export := r.VolumeContext["server"] + ":" + r.VolumeContext["share"]
	out, err := exec.CommandContext(ctx, "mount.nfs", export, r.TargetPath, "-o", r.VolumeContext["mountOptions"]).CombinedOutput()
	if err != nil {
		return status.Errorf(codes.Internal, "mount %s: %v: %s", export, err, out)
	}
	return nil
}

func (d *nfsStandIn) bindFolder(r *csi.NodePublishVolumeRequest) error {
	server, share := r.VolumeContext["server"], r.VolumeContext["share"]
	export := filepath.Join(d.exports, filepath.Join("/", server), filepath.Join("/", share))
	if info, err := os.Stat(export); err != nil || !info.IsDir() || server == "" {
		return status.Errorf(codes.NotFound, "mount.nfs: mounting %s:%s failed, reason given by server: No such file or directory", server, share)
	}
	if err := unix.Mount(export, r.TargetPath, "", unix.MS_BIND, ""); err != nil {
		return fmt.Errorf("bind %s: %w", export, err)
	}
	return nil
}

// NodeUnpublishVolume removes an export from a pod.
func (d *nfsStandIn) NodeUnpublishVolume(_ context.Context, r *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	mounted, err := isMountPoint(r.TargetPath)
	if err != nil {
		return nil, err
	}
	if mounted {
		if err := unix.Unmount(r.TargetPath, 0); err != nil {
			return nil, fmt.Errorf("unmount %s: %w", r.TargetPath, err)
		}
	}
	if err := os.Remove(r.TargetPath); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}
	return &csi.NodeUnpublishVolumeResponse{}, nil
}

// isMountPoint compares the mount ID of a path with that of its parent folder. Their devices can be the same, because
// a bound folder may come from the same file system.
func isMountPoint(path string) (bool, error) {
	id := func(path string) (uint64, error) {
		var s unix.Statx_t
		err := unix.Statx(unix.AT_FDCWD, path, unix.AT_STATX_DONT_SYNC, unix.STATX_MNT_ID, &s)
		return s.Mnt_id, err
	}
	here, err := id(path)
	if errors.Is(err, unix.ENOENT) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read %s: %w", path, err)
	}
	above, err := id(filepath.Dir(path))
	if err != nil {
		return false, fmt.Errorf("read %s: %w", filepath.Dir(path), err)
	}
	return here != above, nil
}
