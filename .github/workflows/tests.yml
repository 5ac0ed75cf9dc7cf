# Runs for each pull request and for each push to `main`. Publishing does not wait for it.
name: Tests

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.stages }} stages
    # Not `ubuntu-latest`, because the names of the WebKit packages depend on the release.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        stages: [quick, slow]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Install Chromium, WebKit, ffmpeg, eSpeak NG and Poppler
        if: matrix.stages == 'slow'
        run: |
          npx playwright install --with-deps --only-shell chromium
          sudo apt-get install -y --no-install-recommends webkit2gtk-driver libwebkit2gtk-4.1-0 xvfb ffmpeg espeak-ng poppler-utils
      # If Firefox or WebKit is missing or does not start, the run fails.
      - run: npm test -- ${{ matrix.stages }}
        env:
          # The runner comes with Firefox.
          FAULTLINE_FIREFOX: firefox

  actionlint:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: docker://rhysd/actionlint:1.7.12
