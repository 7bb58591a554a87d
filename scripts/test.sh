#!/usr/bin/env bash
# `make test-ci` and `make test-all`: runs targets of the Makefile, and prints their times.
#   scripts/test.sh "SUITE SUITE..." "SUITE..."
# Each argument is a lane, whose suites run in order. The lanes run side by side. After a failure no further suite begins.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

rm -rf target/suites
mkdir -p target/suites
times=target/suites/times
touch "$times"

printf '%s\n' "$@" | xargs -P $# -I LANE scripts/lane.sh LANE || true

awk -v seconds="$SECONDS" -v count="$(wc -w <<<"$*")" '
  BEGIN { printf "%-18s %7s %7s\n", "suite", "CPU s", "wall s" }
  { printf "%-18s %7d %7d  %s\n", $1, $2, $3, $4; cpu += $2 }
  $4 == "passed" { passed += 1 }
  $4 == "FAILED" { advice = advice sprintf("%s failed: its output is above, and \"make %s\" runs it alone.\n", $1, $1) }
  END {
    printf "%-18s %7d %7d\n\n%s%d of %d suites passed", "all", cpu, seconds, advice, passed, count
    print (NR < count ? "; " count - NR " did not run." : ".")
    exit passed != count
  }
' "$times"
