# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Plays a server that has a volume. It opens the disk as Cinder's connection says.

    disk.py FORMAT NAME             prints the size, and a hash of each block that is not empty
    disk.py FORMAT NAME BLOCK HEX   first writes a block that starts with these bytes

FORMAT is rbd, or the format of a file on the pod's NFS export. Like a guest with fstrim, it discards
the zeros that it has read, so that the next read is short.
"""

import contextlib
import glob
import hashlib
import json
import os
import subprocess
import sys
import tempfile

BLOCK, CHUNK = 64 << 10, 4 << 20
ZEROS = bytes(CHUNK)


def describe(size, extents, read, discard):
    chunks = {
        chunk
        for start, length in extents
        for chunk in range(start - start % CHUNK, start + length, CHUNK)
    }
    blocks = {}
    for chunk in chunks:
        data = read(chunk, min(CHUNK, size - chunk))
        if data == ZEROS:
            discard(chunk, CHUNK)
            continue
        for start in range(0, len(data), BLOCK):
            block = data[start : start + BLOCK]
            if block != ZEROS[:BLOCK]:
                blocks[(chunk + start) // BLOCK] = hashlib.sha256(block).hexdigest()[:8]
    print(json.dumps({"size": size, "blocks": blocks}))


def use_image(name, offset, data):
    import rados
    import rbd

    pool, name = name.split("/")
    with (
        rados.Rados(conffile="") as ceph,
        rbd.Image(ceph.open_ioctx(pool), name) as image,
    ):
        if data:
            image.write(data, offset)
        extents = []
        image.diff_iterate(0, image.size(), None, lambda *e: extents.append(e[:2]))
        describe(image.size(), extents, image.read, image.discard)


def use_file(file_format, name, offset, data):
    path = glob.glob("/var/lib/cinder/mnt/*/" + name)[0]
    with tempfile.NamedTemporaryFile() as file:
        if data:
            file.write(data)
            file.flush()
            write = f"write -q -s {file.name} {offset} {BLOCK}"
            subprocess.run(
                ["qemu-io", "-f", file_format, "-c", write, path], check=True
            )
        if file_format == "raw":
            subprocess.run(["fallocate", "--dig-holes", path], check=True)
        # The copy has holes where the disk has zeros.
        convert = ["qemu-img", "convert", "-f", file_format, path, file.name]
        subprocess.run(convert, check=True)
        size, copy = os.path.getsize(file.name), file.fileno()
        describe(
            size, data_of(copy), lambda at, n: os.pread(copy, n, at), lambda *_: None
        )


def data_of(file):
    end = 0
    # The search fails if only a hole follows.
    with contextlib.suppress(OSError):
        while True:
            start = os.lseek(file, end, os.SEEK_DATA)
            end = os.lseek(file, start, os.SEEK_HOLE)
            yield start, end - start


def main(disk_format, name, block="0", start=""):
    data = bytes.fromhex(start).ljust(BLOCK, b"\0") if start else None
    if disk_format == "rbd":
        use_image(name, int(block) * BLOCK, data)
    else:
        use_file(disk_format, name, int(block) * BLOCK, data)


main(*sys.argv[1:])
