# Tests every change. What has passed is published: the page from the main branch, and the terminal command from a tag like v0.4.0.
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

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.19.0
      # The tools and the compiled dependencies; the project itself is compiled anew.
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/watercooler
            ~/.cargo/registry
            target
          key: ci-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'scripts/with.sh') }}
      - run: .ci/run
      # The jobs below publish the very site that was tested.
      - uses: actions/upload-artifact@v4
        with:
          name: site
          path: dist
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: screenshots
          path: e2e/out
          if-no-files-found: ignore

  pages:
    needs: test
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: site
          path: dist
      - uses: actions/upload-pages-artifact@v3
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v4

  command:
    needs: test
    if: github.ref_type == 'tag'
    strategy:
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      # Scenarios and lessons are compiled in, and have to be the same bytes everywhere.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: site
          path: dist
      - name: Build the command with the page in it, as make package does
        env:
          WATERCOOLER_SITE: ${{ github.workspace }}/site.tar
        run: |
          tar --format=ustar -cf site.tar -C dist .
          cargo build --release --locked --no-default-features --features site --bin watercooler
      - name: Check that it has the tag's version, and runs
        run: |
          test "$(target/release/watercooler --version)" = "watercooler ${GITHUB_REF_NAME#v}"
          target/release/watercooler run first-rumor
      - name: Pack it
        run: |
          name=watercooler-$GITHUB_REF_NAME-$(rustc --print host-tuple)
          mkdir "$name" archives
          cp LICENSE-APACHE LICENSE-MIT "$name"
          if [ "$RUNNER_OS" = Windows ]; then
            cp target/release/watercooler.exe "$name"
            7z a "archives/$name.zip" "$name"
          else
            cp target/release/watercooler "$name"
            tar -czf "archives/$name.tar.gz" "$name"
          fi
      - uses: actions/upload-artifact@v4
        with:
          name: command-${{ matrix.os }}
          path: archives

  release:
    needs: command
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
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
