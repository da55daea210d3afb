# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The program of `kubectl cinder audit`, and of the operator's data check. It only reads.

One process checks one part of a Cinder: a volume backend, a backup target, or the database alone.
It reports facts. The plugin words them, and adds the commands.

    main         configuration and wiring
    delivery     brings the result to the plugin
    table        a collection on disk
    findings     the result, and the second comparison that confirms it
    rows         the rows of the database
    storage      what Ceph and NFS have in common
    ceph, nfs    read images and files
    volumes      compares volumes and snapshots with their data
    backups      compares backups with their data
    quotas       compares the usage of quotas with the rows that they count
    attachments  compares attachments with their volumes and servers
    nova         asks for servers
    moves        tells the operator whether a new storage or database has the data
    takeover     tells the operator which names do not fit the database of another Cinder

It does not import Cinder, which would take seconds and most of the memory. Rows, names and findings
are in a Table or pass through an iterator. A list holds one page, or what belongs to one volume.
"""
