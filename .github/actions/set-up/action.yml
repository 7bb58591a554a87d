name: set-up
description: Installs Rust and Node.js, and restores the tools and the compiled dependencies of a job.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal \
          --component clippy,rustfmt --target wasm32-unknown-unknown
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # The project itself is compiled anew.
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cache/watercooler
          ~/.cargo/registry
          target
        key: ${{ github.job }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.lock', 'tests/comparisons/Cargo.lock', 'scripts/with.sh') }}
