# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Mocks stand for librbd and for the key manager. `make e2e-way-back` has real Ceph."""

from unittest import mock

from cinder.volume.drivers import rbd

from corrections import _patch, early_refusals, keep_data
from corrections._correction import API, VOLUME
from tests.faults import shows_fault
from tests.real_cinder import (
    CONF,
    CONTEXT,
    GIB,
    MIB,
    DriverCase,
    change,
    configuration,
    correct,
    fresh,
    row,
    volume_manager,
)


class KeepData(DriverCase):
    def ceph(self, length):
        proxy = self.enterContext(mock.patch.object(rbd, "RBDVolumeProxy"))
        proxy().__exit__.return_value = False
        self.image = proxy().__enter__()
        self.image.size.return_value = length
        options = configuration.Configuration(rbd.RBD_OPTS, config_group="ceph")
        return rbd.RBDDriver(
            configuration=options, rbd=mock.MagicMock(ImageNotFound=KeyError)
        )

    def api(self):
        api = _patch.load_class(CONF.volume_api_class)()
        api.key_manager, api.volume_rpcapi = mock.Mock(), mock.Mock()
        return api

    @shows_fault("keep-data", "to not have been called")
    def test_no_image_shrinks(self):
        correct(keep_data, VOLUME)
        driver = self.ceph(3 * GIB + 2 * MIB)
        driver.extend_volume(row(), 2)
        driver._resize(row(size=3))  # as after the import of an encrypted image
        self.image.resize.assert_not_called()
        driver.extend_volume(row(), 4)
        self.image.resize.assert_called_once_with(4 * GIB)

    def test_a_volume_that_is_longer_than_its_row_is_not_copied(self):
        correct(keep_data, VOLUME)
        manager, volume = volume_manager(), change(self.volume(size=3), size=1)
        for manager.driver in self.driver, self.ceph(3 * GIB):
            with self.refused("extend it to 3 GiB first"):
                manager._migrate_volume_generic(CONTEXT, volume, {}, None)
            for status in "backing-up", "restoring-backup":
                with self.refused("extend it to 3 GiB first"):
                    manager.initialize_connection(
                        CONTEXT, change(volume, status=status), {}
                    )

    def test_a_reimage_on_ceph_is_refused_with_a_snapshot(self):
        correct(keep_data, VOLUME)
        correct(early_refusals, API)
        volume, driver = row(previous_status="available"), self.ceph(GIB)
        self.image.list_snaps.return_value = [{"name": "volume-1.clone_snap"}]
        self.assertIsNone(
            early_refusals.why_refused(driver, CONTEXT, "reimage", volume.id)
        )
        self.image.list_snaps.return_value = [{"name": "snapshot-1"}]
        with self.refused("would lose its snapshots"):
            driver.copy_image_to_volume(CONTEXT, volume, None, "image")

        def call(context, _, **facts):
            return early_refusals.why_refused(driver, context, **facts)

        api = self.api()
        with mock.patch("cinder.rpc.get_client") as client:
            client().prepare().call = call
            with self.refused("would lose its snapshots"):
                api.reimage(CONTEXT, volume, "image")
        self.assertEqual(fresh(volume).status, "available")

    def test_a_reimage_on_ceph_makes_a_new_image(self):
        correct(keep_data, VOLUME)
        volume, driver = row(previous_status="available"), self.ceph(GIB)
        driver.delete_volume, driver._try_execute = mock.Mock(), mock.Mock()
        driver._setup_volume = mock.Mock()
        with mock.patch.object(rbd.image_utils, "fetch_to_raw"):
            driver.copy_image_to_volume(
                CONTEXT, volume, None, "image", disable_sparse=True
            )
        driver.delete_volume.assert_called_once()
        self.assertEqual(driver._try_execute.call_args.args[:2], ("rbd", "import"))

    def test_a_reimage_from_a_snapshot_needs_its_key_and_room(self):
        correct(keep_data, API)
        api = self.api()
        api.image_service = mock.Mock()
        api.image_service.show.return_value = {"id": "a", "status": "active", "size": 0}
        a, b, like_a = (f"00000000-0000-4000-8000-00000000000{n}" for n in (1, 2, 3))
        api.key_manager.get = lambda _, key: mock.Mock(get_encoded=lambda: key == b)

        def reimage(key, snapshot_key, gib=1):
            snapshot = mock.Mock(encryption_key_id=snapshot_key, volume_size=gib)
            api.reimage(CONTEXT, row(encryption_key_id=key), "a", False, snapshot)

        for keys in (a, None), (None, a), (a, b):
            with self.refused("another encryption"):
                reimage(*keys)
        with self.refused("is larger"):
            reimage(None, None, gib=2)
        api.volume_rpcapi.reimage.assert_not_called()
        reimage(a, like_a)
        reimage(None, None)
        self.assertEqual(api.volume_rpcapi.reimage.call_count, 2)

    def test_a_key_goes_with_its_last_row(self):
        """CinderWorkStuck.md resets and deletes the copy of an interrupted migration."""
        correct(keep_data, API)
        api, key = self.api(), "00000000-0000-4000-8000-000000000001"
        source = row(encryption_key_id=key, status="retyping")
        api.delete(CONTEXT, row(encryption_key_id=key, status="error", use_quota=False))
        api.key_manager.delete.assert_not_called()
        api.delete(CONTEXT, change(source, status="available"))
        api.key_manager.delete.assert_called_once_with(CONTEXT, key)

    def test_the_missing_guard_refuses(self):
        for service in API, VOLUME:
            keep_data.refuse_without(_patch.Patch("keep-data", service))
        with self.refused("keep-data does not fit"):
            self.ceph(GIB).extend_volume(row(), 2)
        with self.refused("keep-data does not fit"):
            self.api().delete(CONTEXT, row(encryption_key_id="key", use_quota=False))
