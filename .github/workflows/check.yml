name: Check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    # bin/check-workflow runs these steps on your machine.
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
          rm -f /etc/apt/apt.conf.d/docker-clean # it would delete the downloads that are cached below
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq ca-certificates git maven procps zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests build the previous release from its commit
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      # bin/check fetches Node.js, Helm and actionlint from conda-forge. Debian 12's Node.js is too old.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          # In a container HOME is /github/home, but Maven takes its folder from /etc/passwd.
          path: |
            /root/.m2/repository
            /var/cache/apt/archives/*.deb
            ~/.npm
            ~/micromamba/pkgs
          key: downloads-${{ hashFiles('**/pom.xml', 'src/test/pages/package-lock.json', 'bin/lib/*.sh') }}
          restore-keys: downloads-
      - run: .github/install-maven
      - run: .ci/run
