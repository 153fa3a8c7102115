# New seeds and live clusters. A failure here is a finding, and blocks nothing.
name: Explore

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 && rustup default 1.100
      - uses: actions/setup-node@v7
        with:
          node-version-file: package.json
      - run: cargo xtask test --explore --yes

  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 && rustup default 1.100
      - run: cargo install --locked cargo-audit
      - run: cargo audit && cargo audit --file xtask/bindgen/Cargo.lock
