#!/usr/bin/env bash
# Runs the suites of one lane for scripts/test.sh. Prints the output of each in one piece when it has ended, and notes its times.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# Chromium ends without waiting for its renderers, so `time` would miss most of its work. On Linux this shell adopts such orphans.
if [ -z "${ADOPTS_ORPHANS:-}" ] && [ "$(uname)" = Linux ] && python3 -c 'import ctypes' 2>/dev/null; then
  ADOPTS_ORPHANS=yes exec python3 -c '
import ctypes, os, signal, sys
PR_SET_CHILD_SUBREAPER = 36
ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
signal.signal(signal.SIGPIPE, signal.SIG_DFL)
os.execvp("bash", ["bash"] + sys.argv[1:])' scripts/lane.sh "$1"
fi

folder=target/suites
TIMEFORMAT='%0R %0U %0S'

for suite in $1; do
  if grep -q FAILED "$folder/times"; then exit 1; fi
  echo "--> $suite begins; its output goes to $folder/$suite.log"

  outcome=passed
  { time make --no-print-directory "$suite" </dev/null >"$folder/$suite.log" 2>&1 || outcome=FAILED; } 2>"$folder/$suite.time"
  read -r wall user system <"$folder/$suite.time"
  cpu=$((user + system))
  echo "$suite $cpu $wall $outcome" >>"$folder/times"

  printf '\n==> %s: %s\n%s\n<== %s %s in %d s, with %d s of CPU\n\n' \
    "$suite" "$(sed -n "s/^$suite:.*## //p" Makefile)" "$(cat "$folder/$suite.log")" "$suite" "$outcome" "$wall" "$cpu"
done
