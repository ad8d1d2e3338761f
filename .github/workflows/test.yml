name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      # The tests of queues and clusters are skipped without Redis and its client.
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends redis-server redis-tools
      - run: npm ci
      - run: npm test

  # The commands that a student needs, on the systems that students have.
  student:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npx lockstep test raft --part A
      - run: npx lockstep new raft
      - run: npx lockstep test raft --impl examples/submissions/raft/async-loops --part A --seeds 1
      - run: npx lockstep submit raft
      - run: npx lockstep view raft/A/initial-election --out page.html
