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
# publish.yml names the same version.
env:
  RUSTUP_TOOLCHAIN: 1.100.1
  CARGO_INCREMENTAL: 0
  CARGO_PROFILE_DEV_CODEGEN_UNITS: 16
  CARGO_PROFILE_TEST_CODEGEN_UNITS: 16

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
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - run: make test-all PARTS=page
      # The jobs below pack the very site that was tested.
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist
          if-no-files-found: error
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

  # No other job waits for this one: an advisory can appear on any day, and must not keep a teacher's site from being published.
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.19.0
      - run: cargo deny --locked check advisories
      - if: ${{ !cancelled() }}
        run: npm audit --prefix editor

  # The README's two commands on a Mac without our tools. The runner has the bash 3.2 and the BSD tools that macOS ships.
  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - name: Install Rust
        run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      - name: make serve, until it answers with the page
        run: |
          make serve &
          make=$!
          until curl --silent --output served.html http://127.0.0.1:8080/; do
            kill -0 "$make"
            sleep 5
          done
          grep -q data-wasm served.html
          kill "$make"
      - run: make test
      - name: Test the set-up
        run: node scripts/tests/with.test.mjs

  # The README's commands for PowerShell.
  windows:
    runs-on: windows-latest
    timeout-minutes: 45
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/checkout@v7
      - name: Install Rust
        run: rustup toolchain install $env:RUSTUP_TOOLCHAIN --no-self-update --profile minimal
      - run: rustup target add wasm32-unknown-unknown
      - run: cargo install --locked trunk@0.21.14
      - run: trunk build
      # Without Node.js, the build passes and leaves these out.
      - name: Check that the page has its editor and its manual
        run: Get-Item dist/index.html, dist/editor.js, dist/manual.html

  publish:
    needs: [core, page, packages]
    if: github.ref == 'refs/heads/main'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/publish.yml
    with:
      after-tests: true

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
          node scripts/site/licenses.mjs "$TARGET" >"$name/licenses.txt"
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
