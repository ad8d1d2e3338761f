#!/usr/bin/env node
// The launcher is plain JavaScript, so it needs no compilation. It resolves everything from its own location, because
// the current folder may be an untrusted submission.
import { existsSync } from 'node:fs';
import module from 'node:module';
import { constants, homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const OLDEST_NODE = 26;
/** The exit status for an internal error. */
const INTERNAL_ERROR = 3;
/** The exit status if the output can't be written, as for any other file. */
const UNWRITABLE = 2;
/** The status that a shell reports for a program that SIGPIPE ended. */
const BROKEN_PIPE = 141;
/** A checkout builds its command line first, and may have no room for it. */
const NO_ROOM = [constants.errno.ENOSPC, constants.errno.EDQUOT, constants.errno.EFBIG];

/** An installed package comes with a prebuilt command line. A checkout, which has a lockfile, builds its own. */
const PREBUILT = new URL('../../../dist/programs/cli/main.mjs', import.meta.url);
const LOCKFILE = new URL('../../../package-lock.json', import.meta.url);

let hasReturned = false;

/** Node exits with 0 when nothing is left to wait for, and with 1 after an uncaught error. Both look like results. */
function checkExit(status) {
  if (hasReturned || status === UNWRITABLE || status > 128) return;
  process.stderr.write(
    'lockstep: Internal error: the command ended before it had finished. Please report this.\n',
  );
  process.exitCode = INTERNAL_ERROR;
}

async function main() {
  process.on('exit', checkExit);
  // The reader may close the pipe early, as in `lockstep labs | head`.
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', (error) => {
      if (error.code === 'EPIPE')
        return void setImmediate(() => process.exit(hasReturned ? process.exitCode : BROKEN_PIPE));
      hasReturned = true;
      if (stream === process.stdout)
        process.stderr.write(`lockstep: Can't write the output: ${error.message}\n`);
      process.exit(UNWRITABLE);
    });
  if (parseInt(process.versions.node) < OLDEST_NODE)
    throw new Error(`Lockstep needs Node ${OLDEST_NODE} or later, but this is ${process.version}.`);
  // Service and container accounts may have no home folder, and some libraries ask for it when they load.
  try {
    homedir();
  } catch {
    process.env.HOME = tmpdir();
  }
  const first = existsSync(LOCKFILE) ? await madeFromSources() : prebuilt();
  // If the folder isn't writable, Node just skips the cache.
  module.enableCompileCache(await folderForCompiled(first));
  return import(first);
}

function prebuilt() {
  if (existsSync(PREBUILT)) return PREBUILT.href;
  throw new Error(
    'This installation was never built. A git URL and "npm pack" need the "prepare" script, which ' +
      '--ignore-scripts and ignore-scripts=true turn off. Install it again with --ignore-scripts=false, or install ' +
      'the tarball, which needs no scripts: "npm run package" in a clone writes it into dist.',
  );
}

async function madeFromSources() {
  const { commandLineOfCheckout } = await import('./checkout.mjs');
  return commandLineOfCheckout();
}

/** Returns the folder for Node's compile cache. */
async function folderForCompiled(first) {
  if (first !== PREBUILT.href) return fileURLToPath(new URL('compiled', first));
  // Never write into an installed package.
  const { cacheFolder, findRoot } = await import(new URL('places.mjs', PREBUILT).href);
  return join(cacheFolder(findRoot(dirname(fileURLToPath(import.meta.url)))), 'compiled');
}

main()
  .catch((error) => {
    process.stderr.write(`lockstep: ${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = NO_ROOM.includes(-error?.errno) ? UNWRITABLE : INTERNAL_ERROR;
  })
  .finally(() => {
    hasReturned = true;
  });
