#!/bin/sh
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=busybox
#
# The first process of a guest. It reads "ID FUNCTION ARGUMENT..." from the serial console, and answers
# with "ID EXIT-CODE OUTPUT". Positions and sizes are in blocks of 4 KiB.

/bin/busybox --install -s /bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sys /sys
insmod /virtio_blk.ko
stty -echo

# disk VOLUME prints the device of a volume. Its serial number is the start of the volume's ID.
# Another disk can be detached during the search.
disk() {
  grep -ls "${1:0:20}" /sys/block/vd*/serial | sed 's|/sys/block|/dev|; s|/serial||'
}

# size VOLUME
size() {
  bytes=$(blockdev --getsize64 "$(disk "$1")")
  echo $((bytes / 4096))
}

# fill VOLUME POSITION TEXT writes 256 KiB of random lines that start with TEXT, and prints their checksum.
fill() {
  data=$(mktemp)
  head -c 262144 /dev/urandom | base64 | sed "s/^/$3/" >"${data}"
  truncate -s 262144 "${data}"
  dd if="${data}" of="$(disk "$1")" bs=4096 seek="$2" conv=fsync,notrunc status=none
  md5sum <"${data}"
  rm "${data}"
}

# checksum VOLUME POSITION reads these 256 KiB from the storage.
checksum() {
  dd if="$(disk "$1")" bs=256k skip=$(($2 * 4096)) count=1 iflag=direct,skip_bytes status=none | md5sum
}

# write_on VOLUME writes to a volume and reads the data back, until an error or stop_writing.
write_on() {
  exec >"/tmp/$1.log" 2>&1
  rounds=0
  until [ -e "/tmp/$1.stop" ]; do
    position=$((32768 + rounds % 64 * 64))
    written=$(fill "$1" "${position}" "${rounds}")
    [ "$(checksum "$1" "${position}")" = "${written}" ]
    rounds=$((rounds + 1))
    sleep 3
  done
  echo "${rounds}" >"/tmp/$1.rounds"
}

start_writing() {
  write_on "$1" &
}

# stop_writing VOLUME prints the number of writes. It fails until the writer has ended without an error.
stop_writing() {
  touch "/tmp/$1.stop"
  cat "/tmp/$1.log" "/tmp/$1.rounds"
}

while read -r id command; do
  output=$(
    set -eo pipefail
    exec 2>&1
    ${command}
  )
  echo "${id} $? ${output//$'\n'/ }"
done
