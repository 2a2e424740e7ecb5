name: Tests

on:
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  make:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:trixie
      options: --init --shm-size=2g
    env:
      LANG: C.UTF-8
      # Building the image would need a privileged container.
      SKIP: test-image
    strategy:
      fail-fast: false
      matrix:
        # A pull request runs the first two tiers. The weekly run tests everything, and audits the packages.
        target: >-
          ${{ github.event_name == 'pull_request'
          && fromJSON('["test", "check", "ci-sqlite", "ci-postgresql", "ci-cluster", "test-package"]')
          || fromJSON('["test-all", "audit"]') }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: .ci/install-packages
      - run: make ${{ matrix.target }}
