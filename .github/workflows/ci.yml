name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    # The image pins the compiler, as in the other workflows.
    # As root on Debian, the tests install the Chromium that their pictures were recorded with.
    container:
      image: rust:1.95.0-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          # One check reads the commit messages.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/cache@v4
        with:
          path: |
            target
            tools/wasm/target
          key: test-${{ hashFiles('Cargo.lock', 'tools/wasm/Cargo.lock', '.github/workflows/ci.yml') }}
      - run: .ci/run
