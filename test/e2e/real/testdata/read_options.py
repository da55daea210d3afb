# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
"""Reads the files of backends as JSON, and prints section, name and value of each option as Cinder sees it."""

import configparser
import importlib
import json
import pathlib
import sys
import tempfile


def main() -> None:
    load = importlib.import_module
    load("cinder.objects").register_all()
    conf = load("oslo_config.cfg").CONF
    backends: dict[str, dict[str, str]] = json.load(sys.stdin)
    folder = pathlib.Path(tempfile.mkdtemp())
    written = configparser.RawConfigParser(strict=False, default_section="none")
    for backend, files in backends.items():
        for name in sorted(files.keys() & {"backend.conf", "secret.conf"}):
            (folder / f"{backend}-{name}").write_text(files[name], encoding="utf-8")
            written.read_string(files[name])
    manager = load("cinder.volume.manager")
    conf.register_opts(
        load("cinder.zonemanager.fc_zone_manager").zone_manager_opts, "fc-zone-manager"
    )
    conf(["--config-dir", str(folder)], project="cinder", default_config_files=[])
    load(
        "cinder.zonemanager.drivers.brocade.brcd_fabric_opts"
    ).load_fabric_configurations(conf["fc-zone-manager"].fc_fabric_names.split(","))
    for backend in backends:
        # The manager does the same, but it needs a database.
        options = manager.config.Configuration(manager.volume_backend_opts, backend)
        manager.importutils.import_object(
            options.volume_driver, configuration=options, host="cinder@" + backend
        )
    for section in written.sections():
        group = conf if section == "DEFAULT" else conf[section]
        for name in written.options(section):
            # The command cinder-volume registers this option.
            if name != "backend_host":
                print(section, name, group[name])


main()
