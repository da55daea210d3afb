#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# guest-image.sh FILE: writes a bootable raw disk of 32 MiB, with Debian's kernel, busybox and guest.sh.

set -euo pipefail

cd "$(mktemp --directory)"
mkdir -p root/{bin,dev,proc,sys,tmp}
cp /usr/bin/busybox root/bin
ln -s busybox root/bin/sh
install /start/guest.sh root/init
xz --decompress --stdout /usr/lib/modules/*/kernel/drivers/block/virtio_blk.ko.xz >root/virtio_blk.ko
(cd root && find . | cpio --quiet --create --format newc) >initrd
cp /boot/vmlinuz-* kernel
echo 'DEFAULT kernel initrd=initrd console=ttyS0 quiet loglevel=1 mitigations=off cryptomgr.notests no_timer_check' >syslinux.cfg
mformat -C -i "$1" -t 64 -h 16 -s 64 -m 0xf8
mcopy -i "$1" kernel initrd syslinux.cfg ::
syslinux --install "$1"
