# Attaches a program for each system to the release of a tag. All hold the one page that was tested.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  archive:
    needs: test
    strategy:
      matrix:
        include:
          - { system: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { system: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { system: macos-15, target: aarch64-apple-darwin }
          - { system: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 && rustup default 1.100
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - run: cargo xtask dist --tag "$GITHUB_REF_NAME" --page dist --target ${{ matrix.target }} --check
      - uses: actions/upload-artifact@v7
        with:
          name: raftbank-${{ matrix.target }}
          path: |
            target/dist/*.tar.gz*
            target/dist/*.zip*

  publish:
    needs: archive
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: raftbank-*
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" raftbank-* --verify-tag --notes "CHANGELOG.md lists the changes. The programs are not signed."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
