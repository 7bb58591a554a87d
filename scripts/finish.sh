#!/bin/sh
# Finishes the built page; Trunk runs it after every build. Both steps change index.html, so they cannot be two hooks, which run at once.
set -eu

sh scripts/enforce-csp.sh
# Without these packages, a page under development has no manual. scripts/editor.sh says so, and fails a release.
if [ -d editor/node_modules/marked ]; then node scripts/manual.mjs; fi
