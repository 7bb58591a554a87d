#!/usr/bin/env bash
# Locks the file that is open as standard input, or fails at once if another process has locked it.
#   exec 9>FILE; scripts/lock.sh <&9
# The lock lasts until the caller closes the file, so a process that is killed leaves none behind.
set -euo pipefail

if command -v flock >/dev/null; then
  exec flock -n 0
fi
# macOS has no flock, but it has Perl, which makes the same system call.
if command -v perl >/dev/null; then
  exec perl -e 'use Fcntl ":flock"; exit !flock(STDIN, LOCK_EX | LOCK_NB)'
fi
# With neither, nothing is locked. `make serve` and `make test` need no lock.
