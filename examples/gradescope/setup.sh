#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image.
set -euo pipefail
root=${AUTOGRADER:-/autograder}
assignment=$(cat "$root/source/assignment" 2>/dev/null || true) # written by pack.sh
# To accept Go submissions, name a release from https://go.dev/dl here, such as go1.26.3.
go_release=

if ! node -e 'process.exit(process.versions.node.split(".")[0] >= 24 ? 0 : 1)' 2>/dev/null; then
  apt-get update
  apt-get install -y --no-install-recommends npm
  npm install --global node@24
  hash -r
fi

if [ -n "$go_release" ]; then
  curl -fsSL "https://go.dev/dl/$go_release.linux-$(dpkg --print-architecture).tar.gz" | tar -xz -C /usr/local
  ln -sf /usr/local/go/bin/go /usr/local/bin/go
fi

mkdir -p "$root/lockstep"
tar -xzf "$root/source/lockstep.tar.gz" -C "$root/lockstep"
cd "$root/lockstep"
npm ci --ignore-scripts --no-audit --no-fund
# Grade the starters once. This reveals mistakes in grading.yaml and a missing grading.lock.json. It also fills the
# caches, so students don't wait for that.
trial=$(mktemp -d)
cp -R labs/*/starter/. "$trial"
npx lockstep grade "$trial" --config "$root/source/grading.yaml" --seeds 1 --jobs 1 --out "$trial/graded" \
  ${assignment:+--assignment "$assignment"} ||
  [[ $? -eq 3 && -n $go_release ]] # The starters aren't graded if only Go has the chosen tests.
rm -r "$trial"
# The first build compiles Go's standard library.
if [ -n "$go_release" ]; then npx lockstep test raft --impl tools/go/example --test raft/A/initial-election --seeds 1; fi
