# Runs every case of every test, of which the Tests workflow takes a sample. Each failure prints the command that
# reproduces it. GitHub disables the schedule of a public repository after 60 days without activity.
name: Exhaustive tests

on:
  schedule:
    - cron: "17 3 * * 1"
  push:
    tags: ["v*"]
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
          node-version: lts/*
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

  # The tests' random runs are fixed. This job tries others, and only reports how many have a wrong status.
  statuses:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: lts/*
          cache: npm
      - run: npm ci
      - name: Check the statuses with this week's seed
        run: |
          npm run -s statuses -- --runs 6 --seed "$(date +%G%V)" > statuses.txt || true
          cat statuses.txt
          grep 'runs fail' statuses.txt >> "$GITHUB_STEP_SUMMARY"
