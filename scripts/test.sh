#!/usr/bin/env bash
# `make test-rest`: runs the given targets of the Makefile in order and stops at the first failure.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

set_up() {
  scripts/with.sh chromium firefox e2e editor wasm_opt &
  scripts/with.sh wasm32 wasm_bindgen trunk
  wait
}
# Runs a command in the background, in a process group of its own, so that one signal stops all that it started. Sets `group`.
groups=()
begin() {
  set -m
  "$@" </dev/null &
  group=$!
  set +m
  groups+=("-$group")
}
# Bash 3.2, which macOS has, takes an empty array for an unset variable.
trap 'kill -- ${groups[@]+"${groups[@]}"} 2>/dev/null || true' EXIT

# Installs the tools of later suites while the first suites run. A suite waits for its tools; after a failure it retries
# and reports the error.
# Without flock, which prevents two installations of one tool at a time, the suites start after the installation.
quietly() { "$@" 2>&1 | awk '{ print "  set-up | " $0; fflush() }'; }
if [[ " $* " = *" e2e "* ]]; then
  if command -v flock >/dev/null 2>&1; then begin quietly set_up; else set_up; fi
fi

# Most of the time of `dist` is the compiler optimising the page on one core. So it begins beside the tests of the core.
site=
build_site() { make --no-print-directory dist >target/dist.log 2>&1; }
run_suite() {
  if [ "$1" = dist ] && [ -n "$site" ]; then
    local status=0
    wait "$site" || status=$?
    cat target/dist.log
    return "$status"
  fi
  make --no-print-directory "$1"
}

for suite in "$@"; do
  printf '\n==> %s: %s\n' "$suite" "$(sed -n "s/^$suite:.*## //p" Makefile)"
  began=$SECONDS
  if [ "$suite" = test-native ] && [[ " $* " = *" dist "* ]]; then
    mkdir -p target
    begin build_site
    site=$group
  fi
  if ! run_suite "$suite"; then
    printf '\n%s failed after %d s; "make %s" runs it alone.\n' "$suite" $((SECONDS - began)) "$suite" >&2
    exit 1
  fi
  printf '<== %s: passed in %d s\n' "$suite" $((SECONDS - began))
done
printf '\nAll %d suites passed in %d s.\n' $# "$SECONDS"
