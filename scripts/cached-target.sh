#!/usr/bin/env bash
# Runs a command with target/ in the cache outside the clone, where the builds of dependencies outlast it.
#   scripts/cached-target.sh COMMAND...
set -euo pipefail

cache=${WATERCOOLER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/watercooler}
mkdir -p "$cache/target"
kept=$(cd "$cache/target" && pwd)

# A run that was killed has left its link.
if [ "$(readlink target)" = "$kept" ]; then rm target; fi

exec 8>"$cache/target.lock"
if [ -e target ] || ! "$(dirname "${BASH_SOURCE[0]}")/lock.sh" <&8; then
  echo "Building in the clone: it has a target/ already, or another run is using the cache."
  exec "$@" 8>&-
fi

# Cargo trusts timestamps, and would take another clone's build of our packages for this one's.
git ls-files -z '*Cargo.toml' | while read -r -d '' manifest; do
  package=$(sed -n '/^name = /{s/^name = "\(.*\)"/\1/p;q;}' "$manifest")
  find "$kept" \( -name "$package" -o -name "${package}[-_.]*" -o -name "lib${package}[-.]*" \) -prune -exec rm -rf {} +
done
rm -rf "$kept"/{tmp,dev-site,debug/examples}

ln -s "$kept" target
trap 'rm target' EXIT
"$@" 8>&-
