# Checks the claims in many random runs, split across machines. Each failure prints the command that reproduces it.
name: Sweep

on:
  workflow_dispatch:
    inputs:
      patterns:
        description: Pattern ids, separated by spaces. Leave empty for all.
        default: ""
      runs:
        description: Runs per claim and variant, over all shards
        default: "1000"
      seed:
        description: Seed
        default: "1"

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Check shard ${{ matrix.shard }}
        env:
          PATTERNS: ${{ inputs.patterns }}
          RUNS: ${{ inputs.runs }}
          SEED: ${{ inputs.seed }}
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
        run: |
          read -ra patterns <<< "$PATTERNS"
          node lib/faultline.js check "${patterns[@]}" --runs "$RUNS" --seed "$SEED" --shard "$SHARD"
