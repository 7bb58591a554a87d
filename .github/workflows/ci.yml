# Tests every change. What has passed is published: the page from the main branch, and the terminal command from a tag like v1.0.0.
name: ci
on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A run that may publish is finished; of those that wait, only the newest is run.
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

# Warnings are errors, so a newer compiler could stop a release. A rust-toolchain.toml would make every clone download this one.
env:
  RUSTUP_TOOLCHAIN: 1.95.0
  CARGO_INCREMENTAL: 0

jobs:
  core:
    # Not the latest, for the same reason: the image brings ShellCheck.
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - run: make test-all PARTS=core

  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      # The preview of a link needs the site's address. Where Pages is off there is none, and the tests run anyway.
      - id: pages
        if: github.ref == 'refs/heads/main'
        uses: actions/configure-pages@v5
        continue-on-error: true
      - run: make test-all PARTS=page
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      # The jobs below publish the very site that was tested.
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist
          if-no-files-found: error
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: e2e/out
          if-no-files-found: ignore

  packages:
    needs: page
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.19.0
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - run: make test-all PARTS=packages

  pages:
    needs: [core, page, packages]
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  # It runs on the main branch too, so that a tag is not the first to try a system. docs/terminal.md lists the files.
  command:
    needs: [core, page, packages]
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        include:
          # Linked statically: it does not depend on the age of a server's C library.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: macos-latest, target: aarch64-apple-darwin }
          - { os: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      TARGET: ${{ matrix.target }}
      PROGRAM: target/${{ matrix.target }}/release/watercooler${{ contains(matrix.target, 'windows') && '.exe' || '' }}
      # Otherwise the tar of macOS adds a hidden file for each file with extended attributes.
      COPYFILE_DISABLE: 1
    steps:
      - uses: actions/checkout@v7
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal --target "$TARGET"
      - name: Install the C compiler for the allocator
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - name: Build the command with the page in it, as make package does
        env:
          WATERCOOLER_SITE: ${{ github.workspace }}/site.tar
        run: |
          tar --format=ustar -cf site.tar -C dist .
          cargo build --release --locked --no-default-features --features site --bin watercooler --target "$TARGET"
      - name: Check that it runs
        run: |
          "$PROGRAM" run first-rumor
          echo "cluster-node-timeout 5000" | "$PROGRAM" check - --nodes 6
      - name: Check that it has the tag's version
        if: github.ref_type == 'tag'
        run: test "$("$PROGRAM" --version)" = "watercooler ${GITHUB_REF_NAME#v}"
      - name: Pack it
        run: |
          version=$("$PROGRAM" --version)
          name=watercooler-v${version#watercooler }-$TARGET
          mkdir "$name" archives
          cp "$PROGRAM" LICENSE-APACHE LICENSE-MIT "$name"
          (cd editor && npm ci --ignore-scripts)
          node scripts/licenses.mjs "$TARGET" >"$name/licenses.txt"
          if [ "$RUNNER_OS" = Windows ]; then
            7z a "archives/$name.zip" "$name"
          else
            tar -czf "archives/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.target }}
          path: archives
          if-no-files-found: error

  release:
    needs: command
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: command-*
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum watercooler-* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Watercooler ${GITHUB_REF_NAME#v}" \
            --notes "The terminal command, with the page in it: watercooler serve. CHANGELOG.md says what is new." \
            watercooler-* SHA256SUMS
