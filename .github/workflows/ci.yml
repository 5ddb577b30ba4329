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
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # The first four are all parts of `npm test`, which `.ci/run` runs on one machine.
        part: [core, features, extras, site, firefox, webkit]
    runs-on: ubuntu-24.04
    # The image pins the compiler, as in the other workflows.
    # As root on Debian, the tests install their browsers, including the Chromium that recorded their pictures.
    container:
      image: rust:1.95.0-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/cache@v4
        with:
          path: |
            target
            tools/wasm/target
          key: test-${{ matrix.part }}-${{ hashFiles('Cargo.lock', 'tools/wasm/Cargo.lock', '.github/workflows/ci.yml') }}
      - run: npm run test:${{ matrix.part }}
