# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Runs a Cinder service, and tells the kubelet whether it can work.

  health run COMMAND...  runs cinder-scheduler, cinder-volume or cinder-backup, and answers its probe
  health api             answers the probes of an API with Keystone
  health ready           says why a service on the message bus cannot work

    commands       the command line, also of the helper processes
    settings       the durations, the folders and the exit codes
    probes         the other end of the script probe
    supervisor     `health run`: the process of the service, its signals and its end
    readiness      why a service on the message bus cannot work
    heartbeat      the notes that a service makes of its heartbeats
    driver         the note why a backend of type Driver does not start
    watcher        the storage and the driver of a volume or backup service
    configuration  the options of a service, and which test its storage gets
    tester         the process that tests the storage again and again
    storage        the tests of NFS, Ceph and addresses; objects has those of S3 and Swift
    servers        the questions to the database and the broker
    api, keystone  the probes of the API, and its login

The processes that stay use only Python's own library, except for the tester. Everything that needs
another one, or that can hang, runs in a helper process. So a pod at rest starts no Python.

A service on the message bus has no liveness probe. The kubelet takes a slow probe for one that fails,
so a busy node would end a running backup.
"""
