// Reads a cache of build outputs, each valid until one of its sources changes. It's plain JavaScript because the
// launcher uses it before anything is compiled. keep-output.ts writes the cache.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';

/** File timestamps are coarse, so a file this new could change again and keep the same metadata. */
const SETTLED_MS = 2000;
const DAY_MS = 24 * 3_600_000;

/** Matches a file of an installed package, and captures the package's folder. */
const INSTALLED = /^((?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+)\/.*$/;

/** Finds the cached output, if it's still up to date. */
export function keptOutput(root, indexFile) {
  const index = readIndex(indexFile);
  if (index === undefined) return undefined;
  const path = join(dirname(indexFile), index.output);
  if (!existsSync(path)) return undefined;
  const stamp = stampOf(root, Object.keys(index.inputs));
  const hasSameStamp = stamp !== undefined && stamp === index.stamp;
  if (!hasSameStamp && !hasSameContents(root, index.inputs)) return undefined;
  for (const used of [path, indexFile]) noteUse(used);
  return hasSameStamp || stamp === undefined ? { path } : { path, renewed: { ...index, stamp } };
}

function hasSameContents(root, inputs) {
  return Object.entries(inputs).every(([path, hash]) => digestFile(root, path) === hash);
}

/** Records the last use in the modification time, at most once a day. */
function noteUse(path) {
  const now = Date.now();
  try {
    if (now - statSync(path).mtimeMs > DAY_MS) utimesSync(path, now / 1000, now / 1000);
  } catch {
    // The cache may be read-only.
  }
}

/** Returns what an index records about the files that a build read. */
export function describeInputs(root, read, began) {
  const inputs = [...new Set(read.map(representativeOf))];
  // If an input changed during the build, the output could contain either version.
  if (inputs.some((input) => changedSince(lookAt(root, input), began))) return undefined;
  const digests = Object.fromEntries(inputs.map((input) => [input, digestFile(root, input) ?? '']));
  return { inputs: digests, stamp: stampOf(root, inputs) };
}

/**
 * Our dependencies are installed as a whole, so a package.json stands for all its files. That halves the check's time.
 * An absolute path may be a user's file, whatever the folders above it are called.
 */
function representativeOf(input) {
  return isAbsolute(input) ? input : input.replace(INSTALLED, '$1/package.json');
}

/** Reads an index. Returns `undefined` if the file is missing or invalid. */
export function readIndex(file) {
  try {
    const { inputs, output, stamp } = JSON.parse(readFileSync(file, 'utf8')) ?? {};
    return inputs === undefined || output === undefined ? undefined : { inputs, output, stamp };
  } catch {
    return undefined;
  }
}

/** Returns the SHA-256 in hex. */
export function digest(content) {
  return createHash('sha256').update(content).digest('hex');
}

/** Caches file metadata until the next microtask, since outputs share sources and are often checked together. */
const looks = new Map();

function lookAt(root, input) {
  if (looks.size === 0) queueMicrotask(() => looks.clear());
  // With hundreds of inputs, `resolve` would take a fifth of the time.
  const path = isAbsolute(input) ? input : `${root}/${input}`;
  return looks.getOrInsertComputed(path, look);
}

/** Returns the metadata that shows whether a file has changed, or `undefined` if the file is gone. */
function look(path) {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return undefined;
  const { mtimeMs, ctimeMs, size, ino } = found;
  return { path, stamp: `${mtimeMs} ${ctimeMs} ${size} ${ino}`, changedMs: ctimeMs };
}

/** Uses ctime, because copying a file can preserve its mtime. */
function changedSince(found, ms) {
  return found === undefined || found.changedMs >= ms;
}

/** Hashes the metadata of all inputs. Returns `undefined` if one changed too recently for that to be reliable. */
function stampOf(root, inputs) {
  const settled = Date.now() - SETTLED_MS;
  const files = inputs.map((input) => lookAt(root, input));
  if (files.some((file) => changedSince(file, settled))) return undefined;
  return digest(files.map(({ stamp }) => stamp).join('\n'));
}

/** The content hashes computed so far, by path. */
const hashes = new Map();

/** Hashes a file's content. Returns `undefined` if the file is gone. */
function digestFile(root, input) {
  const { path, stamp } = lookAt(root, input) ?? {};
  if (path === undefined) return undefined;
  const known = hashes.get(path);
  if (known?.stamp === stamp) return known.hash;
  try {
    const hash = digest(readFileSync(path));
    hashes.set(path, { stamp, hash });
    return hash;
  } catch {
    return undefined;
  }
}
