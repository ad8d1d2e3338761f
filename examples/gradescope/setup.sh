#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image.
set -euo pipefail
root=${AUTOGRADER:-/autograder}

if ! node -e 'process.exit(process.versions.node.split(".")[0] >= 20 ? 0 : 1)' 2>/dev/null; then
  apt-get update
  apt-get install -y --no-install-recommends npm
  npm install --global node@20.20.2
  hash -r
fi

mkdir -p "$root/lockstep"
tar -xzf "$root/source/lockstep.tar.gz" -C "$root/lockstep"
cd "$root/lockstep"
npm ci --no-audit --no-fund
# Grade the starters once. This reveals mistakes in grading.yaml and fills the caches, so students don't wait for that.
trial=$(mktemp -d)
cp -R labs/*/starter/. "$trial"
npx lockstep grade "$trial" --config "$root/source/grading.yaml" --seeds 1 --jobs 1 --out "$trial/graded"
rm -r "$trial"
