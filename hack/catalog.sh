#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Makes the option catalog of one OpenStack release, api/catalog/data/RELEASE.json, from the files of an image that has its
# Cinder. It is run by hand when a release is taken on, never by 'make generate'. It needs root.
#
#   hack/catalog.sh 2025.1 "$(test/e2e/real/images.sh 2025.1)/root"
#
# The list is what oslo.config's own generator says, machine-readable, for the namespaces of Cinder's sample
# cinder.conf. Two things are added that it does not print: the names under which an option was known before (they are still read,
# and are deprecated for the new name), and the options that drivers register by themselves when they are loaded.
# catalog_secrets.py then adds the secret flag, the types, the defaults and the volume drivers.

set -euo pipefail

release=${1:?usage: catalog.sh RELEASE ROOT}
root=$(realpath "${2:?usage: catalog.sh RELEASE ROOT}")
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=api/catalog/data/${release}.json

# The tests share the image, so it is mounted read-only.
in_image() {
  unshare --mount --net sh -ec '
    mount --bind -o ro "$0" "$0"
    mount -t tmpfs tmpfs "$0/tmp"
    mount --bind /dev "$0/dev"
    exec chroot "$0" env TMPDIR=/tmp PYTHONDONTWRITEBYTECODE=1 PYTHONWARNINGS=ignore "$@"' "${root}" "$@"
}

options=$(in_image oslo-config-generator --format json --namespace={cinder,castellan.config,os_brick,osprofiler} \
  --namespace=keystonemiddleware.{audit,auth_token} --namespace=oslo.service.{periodic_task,service,sslutils,wsgi} \
  --namespace=oslo.{concurrency,config,db,log,messaging,middleware,policy,privsep,reports,versionedobjects})

# The generator misses what libraries register only while they run, such as the options of a login. They change rarely,
# so they come from an existing catalog.
late=$(python3 -c '
import json, sys
sections = json.load(sys.stdin)["sections"]
print(json.dumps({name: sections[name] for name in sys.argv[1:]}))' audit barbican barbican_service_user cache cinder_sys_admin \
  ext_oauth2_auth glance keystone_authtoken nova privsep_osbrick service_user <api/catalog/data/2026.1.json)

read -r -d '' convert <<'END' || true
import importlib, json, pkgutil, sys
from importlib.metadata import version

from oslo_config import cfg

release = sys.argv[1]
generated, late = json.load(sys.stdin)
importlib.import_module("cinder.objects").register_all()

sections = {}


def section_name(name):
    return name if name == "DEFAULT" else name.lower()


def add(section, name, deprecated=False, replacement=None):
    options = sections.setdefault(section_name(section), {})
    about = options.setdefault(name, {})
    if deprecated:
        about["deprecated"] = True
    if replacement:
        about["replacement"] = replacement


def old_names(section, name, opts):
    for old in opts:
        group, old_name = old.get("group") or section, old.get("name") or name
        if (section_name(group), old_name) != (section_name(section), name):
            add(group, old_name, True, "[%s] %s" % (section_name(section), name))


# Old names come first: where a name is both, what the option says of itself wins.
groups = generated["options"].items()
for section, group in groups:
    for opt in group["opts"]:
        old_names(section, opt["dest"], opt.get("deprecated_opts") or [])
for section, group in groups:
    for opt in group["opts"]:
        sections.setdefault(section_name(section), {}).pop(opt["dest"], None)
        add(section, opt["dest"], opt.get("deprecated_for_removal", False))

# Whatever a driver registers by itself goes into its backend's section, and into DEFAULT for the oldest of them.
backend = {opt["dest"] for opt in generated["options"]["backend_defaults"]["opts"]}
import cinder.volume.drivers as drivers

for module in pkgutil.walk_packages(drivers.__path__, "cinder.volume.drivers.", onerror=lambda _: None):
    try:
        loaded = importlib.import_module(module.name)
    except Exception as e:  # a vendor's library that is not installed
        print("not loaded: %s: %s" % (module.name, e), file=sys.stderr)
        continue
    for value in vars(loaded).values():
        if isinstance(value, list) and value and all(isinstance(o, cfg.Opt) for o in value):
            for opt in value:
                backend.add(opt.dest)
                for section in ("DEFAULT", "backend_defaults"):
                    if opt.dest not in sections[section]:
                        add(section, opt.dest, bool(opt.deprecated_for_removal))

# [backend] stands for the section of any backend in the sample.
sections.pop("backend", None)
for section, options in late.items():
    sections[section] = {**options, **sections.get(section, {})}

# One section a line, so that a difference between releases can be read.
print('{"release":%s,\n"cinder":%s,\n"sections":{' % (json.dumps(release), json.dumps(version("cinder"))))
names = sorted(sections, key=lambda n: (n != "DEFAULT", n))
print(",\n".join("%s:%s" % (json.dumps(n), json.dumps(sections[n], sort_keys=True, separators=(",", ":"))) for n in names))
print('},\n"backend_options":%s}' % json.dumps(sorted(backend), separators=(",", ":")))
END

# Nothing is replaced by half a catalog.
catalog=$(in_image python3 -c "${convert}" "${release}" <<<"[${options},${late}]" | in_image python3 -c "$(<hack/catalog_secrets.py)")
echo "${catalog}" >"${out}"
echo "${out}" >&2
echo "now run: go test ./api/catalog/" >&2
