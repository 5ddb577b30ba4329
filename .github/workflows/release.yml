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
          # A Linux program needs the glibc that it was linked with, or a later one. So it is built on Debian 12.
          - { part: web, runner: ubuntu-24.04, image: 'rust:1.100.1-bookworm' }
          - { part: cli, runner: ubuntu-24.04, image: 'rust:1.100.1-bookworm' }
          - { part: cli, runner: ubuntu-24.04-arm, image: 'rust:1.100.1-bookworm' }
          - { part: cli, runner: macos-15, image: '' }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.image }}
    env:
      RUSTUP_TOOLCHAIN: 1.100.1
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: matrix.image == ''
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal
      - if: matrix.part == 'web'
        run: apt-get update && apt-get install -y zip
      - run: npm run release -- ${{ matrix.part }} --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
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
      - uses: actions/download-artifact@v8
        with:
          path: dist-release
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" dist-release/* --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # Optional: it runs only if the repository has the variable PUBLISH_TO_NPM=true. The package's settings on npm must
  # name this workflow as its trusted publisher.
  npm:
    needs: publish
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    permissions:
      # npm authenticates with this token, and adds a provenance statement that names the commit and the workflow.
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          pattern: web-*
          path: dist-release
          merge-multiple: true
      - run: npm publish ./dist-release/*.tgz --access public
