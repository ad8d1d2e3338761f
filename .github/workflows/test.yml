name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - id: go
        run: echo "version=$(cat .ci/go-version)" >> "$GITHUB_OUTPUT"
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ steps.go.outputs.version }}
          cache: false
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends redis-server redis-tools
      - run: bash .ci/run

  # The README's two commands, without the programs that `.ci/run` adds.
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm start
      - run: npm cit

  # The release gate in parts, and both kinds of search.
  full:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        script: ['test:full']
        part: [consensus, labs, handouts, go, site, processes, rest, searches]
        include:
          - { script: search, part: --minutes 60 }
          - { script: search, part: --rotation }
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - id: go
        run: echo "version=$(cat .ci/go-version)" >> "$GITHUB_OUTPUT"
      - uses: actions/setup-go@v7
        with:
          go-version: ${{ steps.go.outputs.version }}
          cache: false
      # The runner's image has Chrome and Firefox. From Ubuntu 26.04, webkit2gtk-driver is named webkitgtk-webdriver.
      - run: >-
          sudo apt-get update && sudo apt-get install --yes --no-install-recommends
          redis-server redis-tools webkit2gtk-driver xvfb qemu-user
      - run: npm ci
      - run: npm run ${{ matrix.script }} -- ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: records-${{ strategy.job-index }}
          path: |
            dist/full-run
            dist/different-traces
            tools/checks/test/failed-seeds.tsv

  # The grader opens students' archives, so a known hole in a dependency matters.
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm audit --package-lock-only --audit-level=moderate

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
          node-version: 26
          cache: npm
      - run: npm start
      - run: npx lockstep new raft
      - run: npx lockstep test raft --impl examples/submissions/raft/async-loops --part A --seeds 1
      - run: npx lockstep submit raft
      - run: npx lockstep view raft/A/initial-election --out page.html
