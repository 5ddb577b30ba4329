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
    name: ${{ matrix.browser }}
    strategy:
      fail-fast: false
      matrix:
        include:
          # `npm test` and then the rest of the suite, which reuses its builds.
          - { browser: chromium, command: bash .ci/run }
          - { browser: firefox, command: 'npm run test:firefox' }
          - { browser: webkit, command: 'npm run test:webkit' }
    runs-on: ubuntu-24.04
    # The image pins the compiler, as in the other workflows.
    # As root on Debian, the tests install their browsers, including the Chromium that recorded their pictures.
    container:
      image: rust:1.100.1-bookworm
      options: --init --shm-size=2g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: |
            target
            tools/wasm/target
          key: test-${{ matrix.browser }}-${{ hashFiles('Cargo.lock', 'tools/wasm/Cargo.lock', '.github/workflows/ci.yml') }}
      - run: ${{ matrix.command }}
