#!/bin/sh
# Bundles the code editor (editor/) into one script of the page. Trunk runs it during every build.
set -eu

esbuild=editor/node_modules/.bin/esbuild
if [ ! -x "$esbuild" ]; then
  echo "The page has no code editor and no manual, because the npm packages of editor/ are missing." >&2
  echo "'scripts/with.sh editor' installs them." >&2
  # A page under development works without it.
  [ "$TRUNK_PROFILE" != release ]
  exit
fi
"$esbuild" editor/index.js --bundle --minify --loader:.css=text --loader:.md=text --log-level=warning \
  --outfile="$TRUNK_STAGING_DIR/editor.js"
