#!/usr/bin/env bash
# Builds autograder.zip for "Configure Autograder". Run it from anywhere in a clone of the course.
# If grading.yaml has assignments, name one: pack.sh lab3a
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
if [ ! -f "$here/grading.lock.json" ] && ! grep -q '^[^#]*testsFrom' "$here/grading.yaml"; then
  echo "Warning: grading.lock.json is missing, so students may be graded on tests that they don't have. See step 2 of README.md." >&2
fi
out=$PWD/autograder.zip
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git -C "$(git -C "$here" rev-parse --show-toplevel)" archive --format=tar.gz -o "$work/lockstep.tar.gz" HEAD
# Include the lock file, suites and rosters next to grading.yaml.
tar -C "$here" --exclude=autograder.zip --exclude=README.md -cf - . | tar -C "$work" -xf -
echo "${1:-}" > "$work/assignment"
rm -f "$out"
cd "$work" && zip -qr "$out" .
echo "$out"
