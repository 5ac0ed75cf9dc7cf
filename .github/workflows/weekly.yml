# After 60 days without activity in a public repository, GitHub disables every workflow that has a schedule, with all its
# other triggers. The schedule therefore has this file to itself, and a release's tag still starts the exhaustive tests.
name: Weekly tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  exhaustive:
    uses: ./.github/workflows/exhaustive.yml

  # The tests' random runs are fixed. This job tries others, and only reports how many have a wrong status.
  statuses:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Check the statuses with this week's seed
        run: |
          npm run -s statuses -- --runs 6 --seed "$(date +%G%V)" > statuses.txt || true
          cat statuses.txt
          grep 'runs fail' statuses.txt >> "$GITHUB_STEP_SUMMARY"
