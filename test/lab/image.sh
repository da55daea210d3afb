#!/usr/bin/env bash
# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0
#
# Makes a container image without a container engine, and prints its folder:
#
#   image.sh NAME PACKAGE...                          from Debian packages
#   image.sh NAME --go MODULE@VERSION PATH [COMMAND]  from the Go program at PATH in a module;
#                                                     COMMAND changes its source first
#
# The folder is in the user's cache folder. It contains:
#
#   root       the files of the image
#   name       its name
#   image.tar  its configuration in the format of `docker save`. The layer has only a
#              marker. A node mounts root in its place, because unpacking takes minutes
#
# Debian packages need root on Debian. They come from the mirror that apt uses, of
# the release SUITE.

set -euo pipefail

readonly name=${1:?usage: image.sh NAME PACKAGE... | image.sh NAME --go MODULE@VERSION PATH}
shift
readonly suite=${SUITE:-forky} content=$*

cache="${XDG_CACHE_HOME:-${HOME}/.cache}/cinder-operator/images"
digest=$({
  echo "${name} ${suite} ${content}"
  grep -v '^ *#' "${BASH_SOURCE[0]}"
} | sha256sum | cut -c1-12)
image="${cache}/$(basename "${name/:/-}")-${digest}"

mkdir -p "${cache}"
exec 9>"${image}.lock"
flock 9
if [[ -d "${image}" ]]; then
  echo "${image}"
  exit
fi
echo "making the image ${name} (minutes)" >&2
new="${image}.new"
files="${new}/image/root"
rm -rf --one-file-system "${new}"
mkdir -p "${new}/image"
cd "${new}"

if [[ $1 == --go ]]; then
  export GOFLAGS= GOWORK=off CGO_ENABLED=0 GOGC=400
  go mod download "$2"
  cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' "$2")" source
  (cd source && bash -c "${4-}")
  # The go.mod of the module and COMMAND pin the dependencies. Without optimisation, the build is much faster.
  go build -C source -buildvcs=false -trimpath \
    -gcflags 'all=-N -l -dwarf=false' -ldflags '-s -w' -o "${files}/program" "$3"
  command='"Entrypoint": ["/program"], "User": "65532"'
else
  # mmdebstrap is unpacked here, so that it is not installed on the machine.
  apt-get -qq -o APT::Sandbox::User=root download mmdebstrap
  dpkg-deb -x mmdebstrap_*.deb mmdebstrap
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sed -n 1p)
  # A mirror may serve an older state of the release, which is past its date.
  PATH="${new}/mmdebstrap/usr/bin:${PATH}" mmdebstrap --quiet --mode=root --variant=minbase --include="${content// /,}" \
    --aptopt='Acquire::Check-Valid-Until "false"' --aptopt='APT::Sandbox::User "root"' --aptopt='APT::Install-Recommends "false"' \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt=force-unsafe-io --skip=output/dev "${suite}" "${files}" "deb ${mirror} ${suite} main" >&2
  # These files describe the machine that made the image.
  truncate --size 0 "${files}"/etc/{apt/sources.list,hostname,resolv.conf}
  command='"Cmd": ["sleep", "infinity"]'
fi

cd image
touch "${image##*/}"
tar --create --file layer.tar --remove-files "${image##*/}"
cat >config.json <<END
{
  "architecture": "$(dpkg --print-architecture)", "os": "linux",
  "config": {"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"], ${command}},
  "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d' ' -f1)"]}
}
END
echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"${name}\"], \"Layers\": [\"layer.tar\"]}]" >manifest.json
tar --create --file image.tar --remove-files manifest.json config.json layer.tar
echo "${name}" >name
mv "${new}/image" "${image}"
rm -rf --one-file-system "${new}"
echo "${image}"
