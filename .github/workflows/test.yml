name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

# A newer push to the same branch replaces a run.
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.tier }}
    # A teacher's fork only publishes.
    if: github.event_name != 'push' || !github.event.repository.fork || github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        include:
          - tier: all
            flags: --all
          # Without a tag, the checks of the archive and of updates are left out.
          - tier: release
            flags: ${{ github.ref_type == 'tag' && '--release' || '--only full-size --only windows --only macos' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      CHROME: google-chrome # The runner's Chromium is a snapshot build.
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # Some checks build an earlier release.
      - run: rustup toolchain install 1.100 --profile default && rustup default 1.100
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.tier }}
          cache-directories: ~/.cache/raftbank
          cache-on-failure: true
      - run: cargo xtask test --yes ${{ matrix.flags }}
      - if: matrix.tier == 'all'
        uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/xtask/dist
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ matrix.tier }}
          path: target/e2e
          if-no-files-found: ignore
