# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
import json
import os
import sqlite3
import subprocess
import uuid

import pytest
import sqlalchemy
from cinder.db import migration

from reporter import schema
from storage_audit import ceph, findings, main, nfs, takeover
from tests import real_ceph
from tests.audit.support import MockPool

OLD = "rbd:volumes@Ceph_SSD"
FITTING = {
    "DEFAULT": {"enabled_backends": "Ceph_SSD", "volume_name_template": "%s"},
    "own": {
        "volume_driver": main.RBD,
        "backend_host": "rbd:volumes",
        "volume_backend_name": "SSD",
        "rbd_pool": "volumes",
        "rbd_user": "cinder",
    },
}


class Site:
    """An old Cinder with the oldest schema that the image knows, in which use_quota can be NULL."""

    def __init__(self, folder):
        self.folder, self.pool = folder, MockPool()
        self.pool.fsid = lambda: "fsid"
        engine = sqlalchemy.create_engine(f"sqlite:///{folder}/old")
        migration.db_sync("921e1a36b076", engine)
        self.database = sqlite3.connect(folder / "old")
        self.stamp(*schema.revisions()[0])
        main.Pool, main.connect = lambda *_: self.pool, lambda _: self.query

    def stamp(self, revision):
        self.database.execute("UPDATE alembic_version SET version_num = ?", [revision])

    def service(self, name, at="2026-05-01 12:00:00", **row):
        row |= {"binary": "cinder-" + name, "updated_at": at}
        self.insert("services", id=None, report_count=1, **row)

    def query(self, sql, parameters):
        if sql == schema.TABLES:
            return [["workers"], ["alembic_version"]]
        if sql.startswith("SHOW"):
            return [["workers"]]
        assert sql.startswith("SELECT")
        return self.database.execute(sql, parameters).fetchall()

    def insert(self, table, **row):
        row = {"id": str(uuid.uuid4()), "deleted": 0} | row
        marks = ",".join("?" * len(row))
        sql = f"INSERT INTO {table} ({','.join(row)}) VALUES ({marks})"
        self.database.execute(sql, list(row.values()))
        return row["id"]

    def volume(self, host=OLD, stored=True, **more):
        row = {"status": "in-use", "size": 1, "availability_zone": "nova"} | more
        volume = self.insert("volumes", host=host + "#SSD", volume_type_id="t", **row)
        if stored:
            self.pool.add(volume)
        return volume

    def attach(self, volume, at="2026", **info):
        info |= {"driver_volume_type": "rbd", "name": "volumes/" + volume}
        row = {"volume_id": volume, "connection_info": json.dumps(info)}
        self.insert("volume_attachment", created_at=at, **row)

    def check(self, part="volumes", default=(), others=(), **options):
        """Return the exit code and the lines."""
        shared, own = FITTING["DEFAULT"] | dict(default), FITTING["own"] | options
        section, conf = shared["enabled_backends"], self.folder / "cinder.conf"
        with open(conf, "w") as file:
            for name, values in ("DEFAULT", shared), (section, own):
                file.write(f"[{name}]\n")
                file.writelines(f"{k} = {v}\n" for k, v in values.items())
        backends = {f"{own['backend_host']}@{section}": "a"} | dict(others)
        message = self.folder / "message"
        request = main.Request(part, "a", backends, str(message), 0, "")
        os.environ["AUDIT_REQUEST"] = json.dumps(vars(request) | {"moves": "takeover"})
        code = main.main(["--config-file", str(conf)])
        return code, *map(str.strip, message.read_text().splitlines())


@pytest.fixture
def site(tmp_path):
    findings.PAUSE = 0
    return Site(tmp_path)


def test_one_run_has_the_value_for_each_wrong_name(site):
    volume = site.volume(cluster_name="ceph@Ceph_SSD#SSD", availability_zone="az 1")
    snapshot = site.insert(
        "snapshots", volume_id=volume, status="available", volume_type_id="t"
    )
    site.pool.add(volume, 1, "snap." + snapshot)
    site.attach(volume, "2025", secret_uuid="former")
    site.attach(volume, secret_uuid="abc", auth_username="nova")
    site.insert("volume_attachment", volume_id=volume, connection_info="{cut")
    wrong = {"enabled_backends": "a", "volume_name_template": "volume-%s"}
    assert site.check(default=wrong, backend_host="new", volume_backend_name="ssd") == (
        10,
        "Host 1 rbd:volumes",
        "Section 1 Ceph_SSD",
        "Cluster 1 ceph",
        "BackendName 1 SSD",
        "Zone 1 az 1",
        "User 1 nova",
        "SecretUUID 1 abc",
        "VolumeTemplate 1 %s",
        "SnapshotTemplate 1 snap.%s",
        f"OwnHost 1 {OLD}",
    )
    assert site.check(
        default={"cluster": "ceph", "snapshot_name_template": "snap.%s"},
        backend_availability_zone="az 1",
        rbd_user="nova",
        rbd_secret_uuid="ABC",
    ) == (0, "Found 1")


def test_defaults_and_replicas_fit(site):
    assert site.check() == (0, "Found 0")
    site.attach(site.volume(), secret_uuid="fsid")
    site.volume("rbd:volumes_replica2@Ceph_SSD", cluster_name=OLD)
    assert site.check() == (0, "Found 2")
    assert site.check(default={"cluster": "rbd:volumes"}) == (0, "Found 2")
    assert site.check(default={"cluster": "other"}) == (10, "Cluster 1")


def test_an_empty_database_is_named(site):
    site.query = lambda *_: []
    assert site.check() == site.check("database") == (0, "Empty 0")


def test_a_wrong_pool(site):
    def refuse(*_):
        raise findings.AuditError("no access")

    volume = site.volume(stored=False)
    assert site.check(rbd_pool="other") == (10, f"Missing 1 {volume}")
    site.attach(volume)
    assert site.check(rbd_pool="other") == (10, "Pool 1 volumes")
    main.Pool = refuse
    assert site.check(rbd_pool="other") == (10, "Pool 1 volumes")
    assert site.check() == (1, "no access")


def test_new_data_goes_to_the_data_pool_of_the_newest_volumes(site):
    """The data pools are replicated, because erasure coding needs more than one OSD."""

    def run(command):
        subprocess.run(["chroot", real_ceph.SERVERS, *command.split()], check=True)

    def add(year, options=""):
        volume = site.volume(stored=False, created_at=year)
        run(f"rbd create --size 1G takeover/{volume} {options}")

    def check(options=""):
        conf = site.folder / "ceph.conf"
        conf.write_text(real_ceph.CEPH_CONF.read_text() + options)
        return site.check(rbd_pool="takeover", rbd_ceph_conf=conf)

    real_ceph.start()
    main.Pool = ceph.Pool
    run("ceph osd pool create takeover 1")
    add("2021")
    assert check() == (0, "Found 1")
    add("2022", "--data-pool volumes")
    add("2023", "--data-pool archive")
    add("2024")
    for wrong in "", "rbd default data pool = volumes\n":
        assert check(wrong) == (10, "DataPool 1 archive")
    assert check("rbd default data pool = archive\n") == (0, "Found 4")
    run("rbd config pool set takeover rbd_default_data_pool archive")
    assert check() == (0, "Found 4")


def test_an_export_with_another_spelling(site):
    os.mkdir(nfs.Export(str(site.folder), "filer:/v/").folder)
    (site.folder / "shares").write_text("filer:/v/")
    site.volume(provider_location="filer:/v")
    assert site.check(
        volume_driver=main.NFS,
        nfs_shares_config=site.folder / "shares",
        nfs_mount_point_base=site.folder,
    ) == (10, "Export 1 filer:/v")


def test_other_hosts_on_the_same_storage(site):
    for host in OLD, "member@Ceph_SSD":
        site.volume(host, cluster_name="ceph@Ceph_SSD")
    for host in "node@Ceph_SSD", "served@Ceph_SSD", "node@HDD":
        site.volume(host)
    assert site.check(default={"cluster": "ceph"}, others={"served@Ceph_SSD": "b"}) == (
        0,
        "Found 3",
        "OwnHost 1 member@Ceph_SSD",
        "SharedHost 1 node@Ceph_SSD",
    )


def test_the_volumes_of_a_shared_host_are_compared_too(site):
    node = {"host": "node@Ceph_SSD", "cluster_name": "ceph@Ceph_SSD"}
    for _ in range(3):
        site.volume()
    site.volume(**node)
    lost = site.volume(stored=False, **node)
    site.volume("foreign@Ceph_SSD", cluster_name="other@Ceph_SSD")
    assert site.check() == (
        10,
        "Cluster 2 ceph",
        f"Missing 1 {lost}",
        "OwnHost 2 node@Ceph_SSD",
    )


def test_a_cluster_from_the_extra_configuration_is_searched(site):
    site.volume(cluster_name="ceph@Ceph_SSD")
    lost = site.volume("member@Ceph_SSD", stored=False, cluster_name="ceph@Ceph_SSD")
    assert site.check(default={"cluster": "ceph"})[:2] == (10, f"Missing 1 {lost}")


def test_another_release(site):
    new = takeover.rpc_version("volume")
    site.service("volume", rpc_current_version=new)
    site.service("volume", "2020-01-01 00:00:00", rpc_current_version="3.16")
    assert site.check("database") == (0,)
    site.service("volume", rpc_current_version="3.19")
    site.stamp("921e1a36b076")
    rpc = f"RPC 1 cinder-volume 3.19, not {new}"
    assert site.check("database") == (10, "Schema 1 Older", rpc)


def test_another_driver_is_compared_with_the_rows_alone(site):
    site.volume()
    vendor = {"volume_driver": "vendor.Driver", "volume_backend_name": "array"}
    assert site.check(**vendor) == (0, "Unsearched 1")
    spec = {"key": "volume_backend_name", "value": "Array"}
    site.insert("volume_type_extra_specs", id=1, volume_type_id="t", **spec)
    wrong = site.check(backend_host="new", **vendor)
    assert wrong[:3] == (10, "Host 1 rbd:volumes", "BackendName 1 Array")


def test_the_zone_of_the_cinder_is_that_of_its_live_schedulers(site):
    site.volume(availability_zone="az1")
    site.service("scheduler", availability_zone="az1")
    site.service("scheduler", "2024-01-01 00:00:00", availability_zone="nova")
    assert site.check() == site.check("database") == (10, "CinderZone 1 az1")
    assert site.check("database", {"storage_availability_zone": "az1"}) == (0,)


def test_hosts_without_a_backend_fit_into_the_message(site):
    site.volume("failed@lvm", status="error")
    assert site.check("database") == (0,)
    for number in 7, *range(300):
        site.volume(f"node\n{number}@lvm")
    assert site.check("database")[:2] == (10, "Unserved 2 node?7@lvm")
    assert (site.folder / "message").stat().st_size <= takeover.MAX_MESSAGE


def test_a_large_region(site):
    for _ in range(50_000):
        site.attach(site.volume(use_quota=1), secret_uuid="fsid")
    assert site.check() == (0, "Found 50000")
