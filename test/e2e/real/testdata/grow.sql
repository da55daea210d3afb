-- SPDX-FileCopyrightText: The cinder-operator Authors
-- SPDX-License-Identifier: Apache-2.0
--
-- Gives the backend of one volume the rows of a large region, on MariaDB. First run:
--
--   USE cinder; SET @volumes = 5000, @model = 'ID of a volume';
--
-- The database then has that many attached boot volumes in 200 projects, and as many that were deleted within
-- a year. Every second one has a snapshot. A later run with a larger number adds the difference.
--
-- These volumes and snapshots have the name "grown", an ID that begins with 9404e000-, the size 0 and no data.
-- Their attachments name a host and no server, because Nova would not know the server.

SET @now = UTC_TIMESTAMP(), @had = (SELECT COUNT(*) FROM volumes WHERE id LIKE '9404e000-%' AND deleted = 0);
CREATE TEMPORARY TABLE model AS SELECT v.*, t.name AS type_name
  FROM volumes v JOIN volume_types t ON t.id = v.volume_type_id WHERE v.id = BINARY @model;

-- The order of the IDs is unrelated to the age, as in a real region. The key makes the inserts follow that order.
CREATE TEMPORARY TABLE added (PRIMARY KEY (id)) AS
  SELECT n, deleted, MD5(n % 200) AS project_id, (n + (n - 1) DIV 200) % 2 = 0 AS has_snapshot,
    CONCAT(head, '8', tail) AS id, CONCAT(head, '9', tail) AS snapshot_id, CONCAT(head, 'a', tail) AS other_id,
    moment - INTERVAL 1 DAY AS created_at, moment AS updated_at, IF(deleted, moment, NULL) AS deleted_at
  FROM (
    SELECT n.seq AS n, d.seq AS deleted, @now - INTERVAL (n.seq * 324839 % 525600) MINUTE AS moment,
      CONCAT('9404e000-', LEFT(MD5(2 * n.seq + d.seq), 4), '-4000-') AS head,
      CONCAT('00', d.seq, '-', LPAD(n.seq, 12, '0')) AS tail
    FROM seq_1_to_1000000 n, seq_0_to_1 d WHERE n.seq > @had AND n.seq <= @volumes) numbers;

INSERT INTO volumes (id, created_at, scheduled_at, launched_at, updated_at, deleted_at, deleted, user_id, project_id,
    host, cluster_name, service_uuid, availability_zone, volume_type_id, provider_location, shared_targets,
    status, attach_status, display_name, size, bootable, multiattach, use_quota)
  SELECT a.id, a.created_at, a.created_at, a.created_at, a.updated_at, a.deleted_at, a.deleted, user_id, a.project_id,
    host, cluster_name, service_uuid, availability_zone, volume_type_id, provider_location, shared_targets,
    IF(a.deleted, 'deleted', 'in-use'), IF(a.deleted, 'detached', 'attached'), 'grown', 0, 1, 0, 1
  FROM added a, model;

INSERT INTO volume_attachment (id, created_at, attach_time, detach_time, deleted_at, deleted, volume_id,
    attach_status, attached_host, mountpoint, attach_mode, connection_info, connector)
  SELECT other_id, created_at, created_at, deleted_at, deleted_at, deleted, id,
    IF(deleted, 'detached', 'attached'), 'compute-1', '/dev/vda', 'rw',
    JSON_OBJECT('driver_volume_type', 'rbd', 'name', CONCAT('volumes/volume-', id), 'volume_id', id),
    JSON_OBJECT('host', 'compute-1')
  FROM added;

INSERT INTO volume_admin_metadata (created_at, deleted_at, deleted, volume_id, `key`, value)
  SELECT created_at, deleted_at, deleted, id, 'readonly', 'False' FROM added;
INSERT INTO volume_metadata (created_at, deleted_at, deleted, volume_id, `key`, value)
  SELECT created_at, deleted_at, deleted, id, CONCAT('key-', seq), id FROM added, seq_1_to_2;
INSERT INTO volume_glance_metadata (created_at, deleted_at, deleted, volume_id, `key`, value)
  SELECT created_at, deleted_at, deleted, id, CONCAT('key-', seq), id FROM added, seq_1_to_8;

INSERT INTO snapshots (id, created_at, updated_at, deleted_at, deleted, volume_id, user_id, project_id, volume_type_id,
    status, progress, display_name, volume_size, use_quota)
  SELECT a.snapshot_id, a.created_at, a.updated_at, a.deleted_at, a.deleted, a.id, user_id, a.project_id, volume_type_id,
    IF(a.deleted, 'deleted', 'available'), '100%', 'grown', 0, 1
  FROM added a, model WHERE has_snapshot;
INSERT INTO volume_glance_metadata (created_at, deleted_at, deleted, snapshot_id, `key`, value)
  SELECT created_at, deleted_at, deleted, snapshot_id, CONCAT('key-', seq), id FROM added, seq_1_to_8 WHERE has_snapshot;

INSERT INTO quota_usages (created_at, updated_at, deleted, project_id, resource, in_use, reserved, race_preventer)
  SELECT @now, @now, 0, counts.project_id,
    CONCAT(ELT(kind.seq, 'volumes', 'snapshots', 'gigabytes'), IF(typed.seq, CONCAT('_', type_name), '')),
    ELT(kind.seq, volumes, snapshots, 0), 0, 1
  FROM (SELECT project_id, COUNT(*) AS volumes, SUM(has_snapshot) AS snapshots
      FROM added WHERE deleted = 0 GROUP BY project_id) counts, seq_1_to_3 kind, seq_0_to_1 typed, model
  ON DUPLICATE KEY UPDATE in_use = in_use + VALUES(in_use);

-- Cinder marks a reservation as deleted when it commits it.
INSERT INTO reservations (created_at, deleted_at, expire, deleted, uuid, usage_id, project_id, resource, delta)
  SELECT a.updated_at, a.updated_at, a.updated_at + INTERVAL 1 DAY, 1, UUID(), u.id, u.project_id, resource,
    -(resource LIKE 'volumes%')
  FROM added a STRAIGHT_JOIN quota_usages u ON u.project_id = CONVERT(a.project_id USING ascii)
  WHERE a.deleted = 1 AND resource NOT LIKE 'snapshots%';

INSERT INTO messages (id, created_at, expires_at, deleted, project_id, resource_uuid, request_id,
    resource_type, message_level, event_id, action_id, detail_id)
  SELECT other_id, created_at - INTERVAL 30 DAY, created_at, 0, project_id, id, CONCAT('req-', id),
    'VOLUME', 'ERROR', 'VOLUME_VOLUME_001_003', '001', '003'
  FROM added WHERE deleted = 1 AND n % 10 = 0;

DROP TEMPORARY TABLE model, added;
