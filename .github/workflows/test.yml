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
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # Two checks build the last release.
      - run: rustup toolchain install 1.95 --profile default && rustup default 1.95
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cache/raftbank
      - run: cargo xtask test --all --yes
      - run: cargo xtask semver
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
