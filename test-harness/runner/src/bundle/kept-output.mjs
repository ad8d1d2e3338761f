// A cache of build outputs, each valid until one of its sources changes. It's plain JavaScript because the launcher
// uses it before anything is compiled.
import { createHash } from 'node:crypto';
import {
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';

/** File timestamps are coarse, so a file this new could change again and keep the same metadata. */
const SETTLED_MS = 2000;
const DAY_MS = 24 * 3_600_000;
/** Another process may still be using an outdated output, but not a day later. */
const KEEP_SUPERSEDED_MS = DAY_MS;
/** Outputs that go unused for this long are deleted. */
const KEEP_MS = 30 * DAY_MS;

/** An output's name ends with a hash of its settings and a hash of its content. */
const OUTPUT = /-[0-9a-f]{16}-[0-9a-f]{16}(\.\d+\.tmp)?$/;

/** Matches a file of an installed package, and captures the package's folder. */
const INSTALLED = /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\/.*$/;

/** Returns the path of the cached output if it's still up to date. */
export function keptOutput(root, indexFile) {
  const index = readIndex(indexFile);
  if (index === undefined) return undefined;
  const path = join(dirname(indexFile), index.output);
  if (!existsSync(path) || !isFresh(root, index, indexFile)) return undefined;
  for (const used of [path, indexFile]) noteUse(used);
  return path;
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

/** Writes the index for a finished output, and removes outdated outputs. */
export function keepOutput(root, indexFile, { inputs: read, output, began }) {
  // A package is installed as a whole, so its package.json stands for all its files. That halves the check's time.
  const inputs = [...new Set(read.map((input) => input.replace(INSTALLED, '$1/package.json')))];
  // If an input changed during the build, the output could contain either version.
  if (inputs.some((input) => changedSince(lookAt(root, input), began))) return;
  const digests = Object.fromEntries(inputs.map((input) => [input, digestFile(root, input) ?? '']));
  replaceFile(indexFile, JSON.stringify({ inputs: digests, stamp: stampOf(root, inputs), output }));
  sweep(indexFile, output);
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

/** Writes a file atomically. */
export function replaceFile(path, content) {
  const temporary = `${path}.${process.pid}.tmp`;
  writeFileSync(temporary, content);
  renameSync(temporary, path);
}

/** Returns the SHA-256 in hex. */
export function digest(content) {
  return createHash('sha256').update(content).digest('hex');
}

/** Reports whether the inputs are unchanged. */
function isFresh(root, { inputs, stamp: before, output }, indexFile) {
  const stamp = stampOf(root, Object.keys(inputs));
  if (stamp !== undefined && stamp === before) return true;
  if (!Object.entries(inputs).every(([path, hash]) => digestFile(root, path) === hash)) return false;
  // The contents match but the metadata doesn't, as in a copied checkout.
  if (stamp !== undefined) renew(indexFile, { inputs, stamp, output });
  return true;
}

function renew(indexFile, index) {
  try {
    replaceFile(indexFile, JSON.stringify(index));
  } catch {
    // The cache may be read-only. The inputs are then read again next time.
  }
}

/** Caches file metadata until the next microtask, since outputs share sources and are often checked together. */
const looks = new Map();

function lookAt(root, input) {
  if (looks.size === 0) queueMicrotask(() => looks.clear());
  // With hundreds of inputs, `resolve` would take a fifth of the time.
  const path = isAbsolute(input) ? input : `${root}/${input}`;
  if (!looks.has(path)) looks.set(path, look(path));
  return looks.get(path);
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

/** Removes outputs that are outdated or long unused. */
function sweep(indexFile, keep) {
  const folder = dirname(indexFile);
  const prefix = `${basename(indexFile, '.json')}-`;
  for (const item of readdirSync(folder, { withFileTypes: true })) {
    const isSuperseded = item.name.startsWith(prefix);
    if (item.name === keep || (item.isDirectory() && !OUTPUT.test(item.name))) continue;
    const path = join(folder, item.name);
    const age = Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Infinity);
    if (age > (isSuperseded ? KEEP_SUPERSEDED_MS : KEEP_MS)) rmSync(path, { recursive: true, force: true });
  }
}
