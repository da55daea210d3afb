# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Slows down the backup of a volume on Ceph, as if the volume were large, or cuts it off.

readers.py limit IMAGE RATE      a new reader of the image or of a new clone gets RATE bytes in a second
readers.py spare-others IMAGE    ends the limit of the image; export-diff and the clones keep theirs
readers.py release IMAGE         ends the limit of the clones too
readers.py drop-reader IMAGE     blocklists the clients of the image and its clones, and prints them
readers.py drop-writer IMAGE     does the same for the images of its backups
"""

import contextlib
import json
import sys

import rados
import rbd

# A clone gets the metadata of its parent, and so both keys.
LIMIT, SOURCE = "conf_rbd_qos_read_bps_limit", "slow"


def images(pool, names, read_only):
    for name in names:
        # Other tests delete their images meanwhile.
        with (
            contextlib.suppress(rbd.ImageNotFound),
            rbd.Image(pool, name, read_only=read_only) as image,
        ):
            yield image


def with_clones(pool, name):
    return [
        image.get_name()
        for image in images(pool, rbd.RBD().list(pool), read_only=True)
        if dict(image.metadata_list()).get(SOURCE) == name
    ]


def end_limit(pool, names):
    for image in images(pool, names, read_only=False):
        with contextlib.suppress(KeyError, rbd.ImageNotFound):
            image.metadata_remove(LIMIT)


def drop_clients(ceph, pool, names):
    for image in images(pool, names, read_only=True):
        for watcher in image.watchers_list():
            command = {
                "prefix": "osd blocklist",
                "blocklistop": "add",
                "addr": watcher["addr"],
            }
            code, _, text = ceph.mon_command(json.dumps(command), b"")
            if code:
                sys.exit(text)
            print(watcher["addr"])


def main(verb, name, rate=None):
    with rados.Rados(conffile="") as ceph:
        pool = ceph.open_ioctx("backups" if verb == "drop-writer" else "volumes")
        if verb == "limit":
            with rbd.Image(pool, name) as image:
                image.metadata_set(SOURCE, name)
                image.metadata_set(LIMIT, rate)
        elif verb == "spare-others":
            end_limit(pool, [name])
        elif verb == "release":
            end_limit(pool, with_clones(pool, name))
        elif verb == "drop-reader":
            drop_clients(ceph, pool, with_clones(pool, name))
        else:
            drop_clients(ceph, pool, [n for n in rbd.RBD().list(pool) if name in n])


main(*sys.argv[1:])
