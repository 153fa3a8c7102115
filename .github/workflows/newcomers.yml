# The README's commands on machines without a cache, with git's defaults.
name: Newcomers

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A newer push to the same branch replaces a run.
concurrency:
  group: newcomers-${{ github.ref }}
  cancel-in-progress: true

jobs:
  readme:
    name: ${{ matrix.system }}
    # A teacher's fork only publishes.
    if: github.event_name != 'push' || !github.event.repository.fork
    strategy:
      fail-fast: false
      matrix:
        include:
          # This runner's Chromium is a snapshot build.
          - { system: ubuntu-24.04, rust: stable, chrome: google-chrome, cache: .cache }
          - { system: macos-15, rust: "1.100", cache: Library/Caches }
          - { system: windows-2025, rust: "1.100", cache: AppData/Local }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ matrix.rust }} && rustup default ${{ matrix.rust }}
      - run: cargo xtask test --yes
        env:
          CHROME: ${{ matrix.chrome }}
      - if: ${{ !cancelled() }}
        run: cargo xtask ${{ runner.os == 'Linux' && 'build' || 'test --only install' }}

      # The steps that need a browser run once more, with the real download of Chrome for Testing.
      - name: Hide the runner's browsers
        if: ${{ !cancelled() && runner.os != 'Windows' }}
        run: |
          type -ap chromium chromium-browser google-chrome google-chrome-stable chromedriver firefox | xargs sudo rm -f
          sudo rm -rf '/Applications/Google Chrome.app' /Applications/Firefox.app
      - name: Hide the runner's browsers
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        run: |
          Rename-Item "$env:ProgramFiles\Google\Chrome\Application\chrome.exe" hidden
          Rename-Item "$env:ProgramFiles\Mozilla Firefox\firefox.exe" hidden
          Rename-Item "$env:CHROMEWEBDRIVER\chromedriver.exe" hidden
      - if: ${{ !cancelled() }}
        run: cargo xtask test --yes --only mission --only browser
      - name: Check that Chrome was downloaded
        shell: bash
        run: ls ~/${{ matrix.cache }}/raftbank/tools/chrome

      - if: always()
        shell: bash
        run: df -h
