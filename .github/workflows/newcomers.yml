# The README's commands on machines without a cache, with git's defaults.
name: Newcomers

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    # A teacher's fork only publishes.
    if: github.event_name != 'push' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      CHROME: google-chrome # The runner's Chromium is a snapshot build.
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install stable && rustup default stable
      - run: cargo xtask test
      - run: cargo xtask build

  other-systems:
    if: github.event_name != 'push' || !github.event.repository.fork
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.95 && rustup default 1.95
      - run: cargo xtask test --only install
      - run: cargo test --workspace --tests
