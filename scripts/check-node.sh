#!/bin/sh
# Says so if Node.js is missing or too old. A page under development works without it, but a release fails.
if ! command -v node >/dev/null; then
  echo "Node.js is missing: a release, the code editor and the manual need version 26 or newer." >&2
  [ "${TRUNK_PROFILE:-}" != release ]
elif ! node -e 'process.exitCode = Number(parseInt(process.versions.node) < 26)'; then
  echo "Node.js is $(node --version): a release, the code editor and the manual need version 26 or newer." >&2
fi
