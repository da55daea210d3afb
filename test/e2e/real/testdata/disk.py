# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Plays a server that has a volume. It opens the disk as Cinder's connection says.

    disk.py FORMAT NAME EDIT...

It makes the edits, and prints the size and a hash of each block that is not empty. The edits are:

    write:OFFSET:LENGTH:HEX    writes these bytes, and zeros after them
    fill:OFFSET:LENGTH:SEED    writes random bytes
    discard:OFFSET:LENGTH:

FORMAT is rbd, or the format of a file on the pod's NFS export. Like a guest with fstrim, it discards
the zeros that it has read, so that the next read is short.
"""

import contextlib
import glob
import hashlib
import json
import os
import random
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
            # A LUKS header makes a disk end within a block.
            block = data[start : start + BLOCK].ljust(BLOCK, b"\0")
            if block != ZEROS[:BLOCK]:
                blocks[(chunk + start) // BLOCK] = hashlib.sha256(block).hexdigest()[:8]
    print(json.dumps({"size": size, "blocks": blocks}))


def use_image(name, edits):
    import rados
    import rbd

    pool, name = name.split("/")
    with (
        rados.Rados(conffile="") as ceph,
        rbd.Image(ceph.open_ioctx(pool), name) as image,
    ):
        for offset, length, data in edits:
            if data:
                image.write(data, offset)
            else:
                image.discard(offset, length)
        extents = []
        image.diff_iterate(0, image.size(), None, lambda *e: extents.append(e[:2]))
        describe(image.size(), extents, image.read, image.discard)


def use_file(file_format, name, edits):
    path = glob.glob("/var/lib/cinder/mnt/*/" + name)[0]
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        for offset, length, data in edits:
            os.pwrite(file.fileno(), data, 0)
            source = f"-s {file.name}" if data else "-z -u"
            write = f"write -q {source} {offset} {length}"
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


def parse(edit):
    verb, offset, length, value = edit.split(":")
    data = b""
    if verb == "write":
        data = bytes.fromhex(value).ljust(int(length), b"\0")
    elif verb == "fill":
        data = random.Random(value).randbytes(int(length))
    return int(offset), int(length), data


def main(disk_format, name, *edits):
    if disk_format == "rbd":
        use_image(name, map(parse, edits))
    else:
        use_file(disk_format, name, map(parse, edits))


main(*sys.argv[1:])
