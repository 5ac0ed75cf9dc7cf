# Runs every case of every test, of which the Tests workflow takes a sample. Each failure prints the command that
# reproduces it.
name: Exhaustive tests

on:
  push:
    tags: ["v*"]
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.stages }}
    # Not `ubuntu-latest`, because the names of the WebKit packages depend on the release.
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        # Between them, these jobs have every stage of tests/run.mjs.
        stages: [quick long, sweep starter, build package engines, e2e]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Install Chromium and WebKit
        if: contains(matrix.stages, 'engines') || contains(matrix.stages, 'e2e')
        run: |
          npx playwright install --with-deps --only-shell chromium
          sudo apt-get install -y --no-install-recommends webkit2gtk-driver libwebkit2gtk-4.1-0 xvfb
      - name: Install ffmpeg, eSpeak NG and Poppler
        if: contains(matrix.stages, 'long') || contains(matrix.stages, 'e2e')
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends ffmpeg espeak-ng poppler-utils
      - run: npm run test:exhaustive -- ${{ matrix.stages }}
        env:
          # The runner comes with Firefox.
          FAULTLINE_FIREFOX: firefox
