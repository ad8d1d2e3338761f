#!/usr/bin/env bash
# Gradescope runs this once, when it builds the image. `lockstep autograder` puts the files that it reads into "source".
set -euo pipefail
root=${AUTOGRADER:-/autograder}
assignment=$(cat "$root/source/assignment" 2>/dev/null || true)
go_release=$(cat "$root/source/go-release" 2>/dev/null || true)
architecture=$(dpkg --print-architecture)
export DEBIAN_FRONTEND=noninteractive

# Ubuntu 22.04 has Node 12, and its npm runs on no other Node. So that npm only fetches a newer pair. It would refuse
# to install a newer npm globally. Node 26's binary links libatomic, which a minimal image lacks.
apt-get update
apt-get install -y --no-install-recommends ca-certificates curl libatomic1 npm
mkdir -p "$root/node"
npm install --prefix "$root/node" --ignore-scripts --no-audit --no-fund \
  "node-linux-${architecture/amd64/x64}@26.15.1" npm@12.2.3
export PATH=$root/node/node_modules/.bin:$root/go/bin:$PATH

if [ -n "$go_release" ]; then
  curl -fsSL "https://go.dev/dl/$go_release.linux-$architecture.tar.gz" | tar -xz -C "$root"
fi

# The secret, the hidden tests and the class lists are in there, and students' code runs as another user.
chmod go-rwx "$root/source"
mkdir -p "$root/lockstep"
npm install --prefix "$root/lockstep" --ignore-scripts --no-audit --no-fund "$root/source/lockstep.tgz"
lockstep=$root/lockstep/node_modules/.bin/lockstep
package=$root/lockstep/node_modules/lockstep

# A dry run on the starters stops the build at a mistake in the settings. It also fills the caches, so students don't
# wait for that.
trial=$(mktemp -d)
trap 'rm -rf "$trial"' EXIT
mkdir "$trial/starters"
cp -R "$package"/labs/*/starter/. "$trial/starters"
cd "$trial"
"$lockstep" grade starters --config "$root/source/grading.yaml" --dry-run --jobs 1 --out graded \
  ${assignment:+--assignment "$assignment"}
# The first build compiles Go's standard library.
if [ -n "$go_release" ]; then
  cp -R "$package/tools/go/example" example
  "$lockstep" test raft --impl example --test raft/A/initial-election --seeds 1
fi
