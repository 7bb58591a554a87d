#!/usr/bin/env bash
# Formats all code; with --check it only says what differs. rustfmt skips `html!`, which yew-fmt formats.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

for package in Cargo.toml benches/*/Cargo.toml tests/comparisons/Cargo.toml; do cargo fmt --manifest-path "$package" "$@"; done
grep -rl --include '*.rs' 'html!' src |
  xargs yew-fmt --edition 2024 --config 'yew.html_width=120,yew.use_small_heuristics="Max"' "$@"
e2e/node_modules/.bin/prettier --log-level warn "${1:---write}" \
  '*.mjs' '{benches,e2e,editor,package,scripts,static}/**/*.{js,mjs,mts,css}'
node scripts/long-lines.mjs
