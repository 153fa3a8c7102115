# Publishes the page and the manual. Set Settings > Pages > Source to "GitHub Actions" first.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:
  workflow_run:
    workflows: [Test]
    branches: [main]
    types: [completed]

permissions:
  contents: read

jobs:
  publish:
    # By hand, on a push to a fork, or after the tests of a push. A pull request's branch can be named main too.
    # A deployment is named after github.sha, the newest commit, so an older tested commit must not be published.
    if: >-
      github.event_name == 'workflow_dispatch' ||
      github.event.repository.fork && github.event_name == 'push' ||
      !github.event.repository.fork && github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push' &&
      github.event.workflow_run.head_sha == github.sha
    # On the job, so that a run that is skipped cannot replace one that waits.
    concurrency: pages
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      actions: read
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - run: rustup toolchain install 1.100 && rustup default 1.100
      # After Test, the site that it has tested is published. Otherwise one is built.
      - if: github.event_name == 'workflow_run'
        uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
          run-id: ${{ github.event.workflow_run.id }}
          github-token: ${{ github.token }}
      - run: cargo xtask build --site-url "$SITE_URL" ${{ github.event_name == 'workflow_run' && '--built' || '' }}
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
