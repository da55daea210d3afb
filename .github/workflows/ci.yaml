# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Runs the suites of hack/levels.ini side by side, and publishes a release for a tag. CONTRIBUTING.md names the variables and the secret for that.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  schedule:
  - cron: "17 1 * * 6"

permissions:
  contents: read

jobs:
  select:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      anywhere: ${{ steps.suites.outputs.anywhere }}
      debian: ${{ steps.suites.outputs.debian }}
    steps:
    - uses: actions/checkout@v7
      with: {fetch-depth: 0, persist-credentials: false}
    - id: suites
      shell: bash
      env:
        BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
      run: |
        if [[ ${GITHUB_EVENT_NAME} == schedule ]]; then
          level=(schedule)
        elif git cat-file -e "${BASE}^{commit}"; then
          level=(change "${BASE}")
        else
          level=(labs) # a tag and a first push have no base
        fi
        suites=$(hack/levels.py list gate && hack/levels.py list "${level[@]}")
        # The job pods stands for test-pods.
        jq -nr --arg all "${suites}" --arg debian "$(hack/levels.py list debian)" '
          ($all / "\n" - ["test-pods"]) as $all | ($all - $debian / "\n") as $anywhere |
          "anywhere=\($anywhere)", "debian=\($all - $anywhere)"' >>"${GITHUB_OUTPUT}"

  test:
    needs: select
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.select.outputs.anywhere) }}
    steps:
    - &history
      uses: actions/checkout@v7
      with:
        # The tests build earlier releases from the history.
        fetch-depth: 0
        persist-credentials: false
    - &go
      uses: actions/setup-go@v7
      with: {go-version: "1.27", check-latest: true, cache: false}
    - uses: actions/setup-node@v7
      with: {node-version: "26", package-manager-cache: false}
    - &micromamba
      uses: mamba-org/setup-micromamba@v3
    - name: Make room for the builds
      run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
    - name: Reuse the modules, the compiled packages and the tools of an earlier run
      uses: actions/cache@v6
      with:
        path: |
          ~/go/pkg/mod
          ~/.cache/go-build
          ~/.cache/cinder-operator
        key: ${{ matrix.suite == 'verify' && 'verify' || 'test' }}-${{ hashFiles('**/go.sum', 'hack/conda-tool.sh') }}
        restore-keys: ${{ matrix.suite == 'verify' && 'verify' || 'test' }}-
    - name: Allow user namespaces, for the test of the image
      run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - &suite
      run: make "${TARGET}" slowest
      env:
        TARGET: ${{ matrix.suite }}

  real:
    needs: select
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The nodes make overlay mounts in /tmp, so it must not be an overlay itself.
    container: {image: "debian:trixie", options: --privileged --init --volume /tmp}
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.select.outputs.debian) }}
    steps:
    - run: |
        apt-get update
        apt-get install --yes --no-install-recommends ca-certificates curl debian-archive-keyring git gpg iproute2 make openssl perl procps python3
        git config --system --add safe.directory "${GITHUB_WORKSPACE}"
    - *history
    - *go
    - *suite

  pods:
    # The Python and shell code, against the Cinder of each release.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container: {image: "debian:trixie", options: --privileged}
    strategy:
      fail-fast: false
      matrix: {release: ["2025.1", "2026.1", "2026.2"]}
    steps:
    - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates debian-archive-keyring gpg iproute2 perl
    - uses: actions/checkout@v7
      with: {persist-credentials: false}
    - run: pods/tests/run "${RELEASE}"
      env:
        RELEASE: ${{ matrix.release }}

  publish:
    if: github.ref_type == 'tag'
    needs: [test, real, pods]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    env:
      VERSION: ${{ github.ref_name }}
      REGISTRY: ${{ vars.REGISTRY }}
      URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
    steps:
    - name: Check the settings
      run: ': "${REGISTRY:?set this variable of the repository, for example to registry.example.org/c5c3}"'
    - uses: actions/checkout@v7
      with: {persist-credentials: false}
    - *go
    - *micromamba
    - run: make release
    - name: Push the image and the charts
      env:
        USERNAME: ${{ vars.REGISTRY_USERNAME }}
        PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      run: |
        docker login "${REGISTRY%%/*}" --username "${USERNAME}" --password-stdin <<<"${PASSWORD}"
        hack/push-release.sh "${VERSION}" "${REGISTRY}"
    - name: Publish the files
      env:
        GH_TOKEN: ${{ github.token }}
        PRERELEASE: ${{ contains(github.ref_name, '-') }}
      run: |
        gh release create "${VERSION}" "_output/release/${VERSION}"/* --verify-tag --prerelease="${PRERELEASE}" \
          --notes "Before you update, read the [changelog](${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}/blob/${VERSION}/CHANGELOG.md)."
