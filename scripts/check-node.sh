#!/bin/sh
# Says so if Node.js is missing. A page under development works without it, but a release fails.
if ! command -v node >/dev/null; then
  echo "Node.js is missing: a release, the code editor and the manual need version 20 or newer." >&2
  [ "${TRUNK_PROFILE:-}" != release ]
fi
