name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  all:
    # A teacher's fork only publishes.
    if: github.event_name != 'push' || !github.event.repository.fork || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      CHROME: google-chrome # The runner's Chromium is a snapshot build.
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # Some checks build an earlier release.
      - run: rustup toolchain install 1.95 --profile default && rustup default 1.95
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cache/raftbank
      - run: cargo xtask test --all --yes
      - run: cargo xtask test --yes ${{ github.ref_type == 'tag' && '--release' || '--only semver' }}
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/xtask/dist
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: target/e2e
          if-no-files-found: ignore
