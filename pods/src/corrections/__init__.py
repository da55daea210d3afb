# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""The changes that the operator makes to Cinder's code. docs/reference/corrections.md lists them.

Each module without an underscore is one correction. Its docstring is the reason, and its CORRECTION
says where it runs. The module nfs_revert is the correction nfs-revert. A pod has only the modules
that it runs: api/v1alpha1/corrections.go has the list.

    _correction  what a correction declares
    _patch       checks the names and signatures of Cinder, and changes them
    _loader      applies the corrections when a service starts, and to each volume driver
    _states      writes their states to the log and to the database
    _memory      finds kills for lack of memory, which _states writes too
    _refusals    the operations that a guard can refuse
    _ceph        connections, images, and deletions in a full pool
    _flatten     keeps the data of open clones on Ceph when a snapshot is deleted
    _backups     the running backups of a volume; _restorable checks a backup before its restore
    _database    the context, the transactions and the time of Cinder's database
    _replicas    the heartbeats that decide which replica gets work
    _targets     which backup target has a backup, or gets a new one
    _lost_work   what a scheduler does for lost-requests, with _lost_quota
    _budget      makes requests wait for memory; _scratch does so for the space of images
    _request_queue  which requests of the API run, wait or are refused
    _request_body   reads the body of such a request
    _nfs_driver  the corrected NFS driver: each method with its steps, in their order
    _nfs         the files of an NFS volume, and their formats

No module imports Cinder at its top: it must load also in an image that lacks what it needs.
"""
