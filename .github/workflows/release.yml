name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    strategy:
      matrix:
        include:
          - { part: web, runner: ubuntu-24.04 }
          - { part: cli, runner: ubuntu-24.04 }
          - { part: cli, runner: ubuntu-24.04-arm }
          - { part: cli, runner: macos-15 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: npm run release -- ${{ matrix.part }} --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v5
        with:
          name: ${{ matrix.part }}-${{ matrix.runner }}
          path: dist-release
          if-no-files-found: error

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v6
        with:
          path: dist-release
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" dist-release/* --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
