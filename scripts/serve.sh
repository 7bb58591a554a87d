#!/usr/bin/env bash
# `make serve`: serves the page on 127.0.0.1 and rebuilds it on every change.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
port=$1

is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; }
if is_listening; then
  echo "make serve: port $port is taken; choose another, as in 'make serve PORT=$((port + 1))'." >&2
  exit 1
fi

step() { printf '\nmake serve, step %d of 3: %s\n' "$1" "$2"; }
began=$SECONDS

step 1 "checking Rust and its target for WebAssembly."
scripts/with.sh wasm32

step 2 "compiling the page, and installing missing tools meanwhile."
echo "On two cores, the first run takes about 4 minutes, or 12 if Trunk and wasm-bindgen have to be compiled too."
# Trunk then finds the page compiled. wasm-opt is missing here because Trunk runs it for releases only.
cargo build --locked --target wasm32-unknown-unknown --bin watercooler &
page=$!
# Otherwise the compiler would go on after a failure or Ctrl-C.
trap 'kill "$page" 2>/dev/null' EXIT
scripts/with.sh wasm_bindgen trunk
wait "$page"
trap - EXIT

step 3 "packing the page with its editor and its manual, which takes less than a minute."
# Trunk listens once it has built the page. It takes the place of this script, with the same process id.
announce() {
  until is_listening; do
    kill -0 $$ 2>/dev/null || return 0
    sleep 0.2
  done
  printf '\n  Watercooler: http://127.0.0.1:%s/   (ready after %d s; Ctrl-C stops it)\n\n' "$port" $((SECONDS - began))
}
announce &
exec scripts/with.sh wasm32 wasm_bindgen trunk -- trunk serve --address 127.0.0.1 --port "$port"
