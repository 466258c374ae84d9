name: Check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # bin/check --all runs as root, and installs the servers and the browser that it needs from Debian.
      image: debian:12
      # The fault tests create network namespaces and mount small disks, and the nodes that they kill must be reaped.
      options: --privileged --init
      env:
        LANG: C.UTF-8
    steps:
      # Without git, the checkout would be an archive without history.
      - name: Install git and Maven
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq ca-certificates git maven procps
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests build the newest release from its commit
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - run: .ci/run
