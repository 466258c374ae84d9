# Publishes a release (docs/contributing/hacking.md#making-a-release). The logic is in bin/publish.
name: Release

on:
  push:
    tags: ['v*']

concurrency: release

permissions:
  contents: read

env:
  REGISTRY: ghcr.io
  REGISTRY_USER: ${{ github.actor }}

jobs:
  # Runs first, so that a wrong tag or a broken link stops the release before anything is pushed.
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    container: debian:12 # its MkDocs is the one that bin/check uses
    permissions:
      contents: read
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.base_url }}
      artifact: site-${{ github.run_attempt }}
    steps:
      - name: Install MkDocs
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends ca-certificates git \
            mkdocs mkdocs-material python3-cmarkgfm
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/configure-pages@v6
        id: pages
      - run: bin/publish site
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          name: site-${{ github.run_attempt }} # a second artifact of the same name would stop the deployment
          path: target/site

  # Each architecture has its own runner, because the packages contain the machine's Java runtime, and the image a
  # training run.
  build:
    needs: site
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - run: sudo .github/install-maven
      - run: bin/publish packages
        env:
          DEBEMAIL: ${{ vars.DEBEMAIL }}
      - run: bin/publish image
        env:
          REGISTRY_PASSWORD: ${{ github.token }}
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.architecture }}
          path: target/publish/packages-${{ matrix.architecture }}
          if-no-files-found: error
          overwrite: true # if the job is run again

  release:
    needs: [site, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          path: target/publish
      - run: bin/publish files
        env:
          SITE_URL: ${{ needs.site.outputs.url }}
      - run: bin/publish index && bin/publish chart
        env:
          REGISTRY_PASSWORD: ${{ github.token }}
      - run: bin/publish release
        env:
          GH_TOKEN: ${{ github.token }}

  deploy-site:
    needs: [site, release]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
        with:
          artifact_name: ${{ needs.site.outputs.artifact }}
