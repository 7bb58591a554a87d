#!/usr/bin/env bash
# `make serve`: serves the page on 127.0.0.1 and rebuilds it on every change.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
port=${1:-8080}

fail() { echo "make serve: $*" >&2; exit 1; }
step() { printf '\nmake serve, step %d of 3: %s\n' "$1" "$2"; }
is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; }
check_port() { ! is_listening || fail "port $port is taken; choose another, as in 'make serve PORT=$((port + 1))'."; }

serves_page() (
  local status
  exec 3<>"/dev/tcp/127.0.0.1/$port"
  printf 'GET / HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n' >&3
  read -r -t 10 _ status _ <&3 && [ "$status" = 200 ]
)

# Trunk listens after its first build, even if that has failed. It takes the place of this script, with the same process id.
announce() {
  until is_listening; do
    kill -0 $$ 2>/dev/null || return 0
    sleep 0.2
  done
  if serves_page; then
    printf '\n  Watercooler: http://127.0.0.1:%s/   (ready after %d s; Ctrl-C stops it)\n\n' "$port" "$SECONDS"
  else
    printf '\n  The page could not be built: the error is above. Trunk tries again when you save a file; Ctrl-C stops it.\n\n'
  fi
}

check_port
# Another run may be on its way to the same port, and not listen yet.
cache=${WATERCOOLER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/watercooler}
mkdir -p "$cache"
exec 7>"$cache/port-$port.lock"
scripts/lock.sh <&7 || fail "another 'make serve' is about to use port $port; wait for it, or choose another port."

step 1 "checking Rust, its target for WebAssembly, and Node.js."
scripts/with.sh wasm32
scripts/check-node.sh

step 2 "compiling the page, and installing missing tools meanwhile."
echo "The first run takes several minutes, and longer if Trunk and wasm-bindgen have to be compiled too (docs/building.md)."
# In a process group of their own, so that their compilers end too after a failure or Ctrl-C. Trunk runs wasm-opt only for releases.
set -m
scripts/with.sh wasm_bindgen trunk </dev/null &
tools=$!
set +m
trap 'kill -- "-$tools" 2>/dev/null' EXIT
# Trunk then finds the page compiled.
cargo build --locked --target wasm32-unknown-unknown --bin watercooler || fail "the page could not be compiled: the error is above."
wait "$tools" || fail "a tool could not be installed: the line above that begins with 'set-up:' says why."
trap - EXIT

# Minutes have passed since the first look.
check_port
step 3 "packing the page with its editor and its manual, which takes less than a minute."
announce 7>&- &
# shellcheck disable=SC2016
exec scripts/with.sh wasm32 wasm_bindgen trunk -- sh -c 'PATH=$PWD/scripts/cached:$PATH exec "$@"' serve \
  trunk serve --address 127.0.0.1 --port "$port"
