# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# Runs the tiers of .ci/run side by side, and publishes a release for a tag. CONTRIBUTING.md names the variables and the secret for that.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    # The tests with a real Cinder need root on Debian. Here they say that they are left out.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix: {tier: [test, verify, test-e2e]}
    steps:
    - uses: actions/checkout@v5
      with:
        # The tests build earlier releases from the history.
        fetch-depth: 0
        persist-credentials: false
    - &go
      uses: actions/setup-go@v6
      with: {go-version: "1.26", check-latest: true, cache: false}
    - &micromamba
      uses: mamba-org/setup-micromamba@v2
    - name: Make room for the builds
      run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
    - name: Reuse the modules, the compiled packages and the tools of an earlier run
      uses: actions/cache@v4
      with:
        path: |
          ~/go/pkg/mod
          ~/.cache/go-build
          ~/.cache/cinder-operator
        key: ${{ matrix.tier }}-${{ hashFiles('**/go.sum', 'hack/conda-tool.sh') }}
        restore-keys: ${{ matrix.tier }}-
    - name: Allow user namespaces, for the test of the image
      run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make "${TIER}" RACE=1
      env:
        TIER: ${{ matrix.tier }}
        # setup-go forbids other toolchains, and one tool needs a newer Go.
        GOTOOLCHAIN: auto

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
    - uses: actions/checkout@v5
      with: {persist-credentials: false}
    - run: pods/tests/run "${RELEASE}"
      env:
        RELEASE: ${{ matrix.release }}

  publish:
    if: github.ref_type == 'tag'
    needs: [test, pods]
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
    - uses: actions/checkout@v5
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
