// @ts-check
// Node loads this into a command and its children, before their own code. It logs their writes below one folder. It
// injects a fault at one of them, or takes snapshots at each. See write-faults.ts. It's plain JavaScript, so that
// no process has to load a compiler for it.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { threadId } from 'node:worker_threads';
import { keepContents, takeSnapshot } from './snapshot.mjs';

/** @typedef {(this: unknown, ...args: unknown[]) => unknown} Call */

/** @type {{ folder: string, log: string, store?: string, fault?: import('./write-faults.ts').WriteFault }} */
const { folder, log, store, fault } = JSON.parse(process.env['LOCKSTEP_WRITE_FAULT'] ?? '');
// The command leads a process group, and its children inherit the number.
const group = Number((process.env['LOCKSTEP_WRITE_FAULT_GROUP'] ??= String(process.pid)));

const SHORT_WRITES = ['write', 'writev'];
const WHOLE_WRITES = ['writeFile', 'appendFile'];
const WITH_DATA = [...SHORT_WRITES, ...WHOLE_WRITES, 'copyFile'];
/** These change the path in their second argument. */
const WITH_TARGET = ['rename', 'link', 'symlink', 'copyFile', 'cp'];
/** These need no room, so they work on a full disk. */
const FREEING = ['rm', 'rmdir', 'unlink', 'truncate', 'ftruncate'];
const FLUSHES = ['fsync', 'fdatasync', 'sync', 'datasync'];
const CALLS = [
  'open',
  'mkdir',
  'mkdtemp',
  ...SHORT_WRITES,
  ...WHOLE_WRITES,
  ...WITH_TARGET,
  ...FREEING,
  ...FLUSHES,
];

/** @type {Map<unknown, string | undefined>} */
const pathOfDescriptor = new Map();
let ownWrites = 0;
/** Node builds some calls from others, and those count once. */
let isInCall = false;

/** @param {unknown} file a path, a descriptor or a handle. */
function pathOf(file) {
  if (file instanceof URL) return fileURLToPath(file);
  if (typeof file === 'string' || Buffer.isBuffer(file)) return resolve(String(file));
  return pathOfDescriptor.get(typeof file === 'number' ? file : Reflect.get(Object(file), 'fd'));
}

/** @param {string} name @param {string} path @param {unknown} flags */
function changesDisk(name, path, flags) {
  if (path !== folder && !path.startsWith(folder + sep)) return false;
  if (name === 'mkdir') return !fs.existsSync(path);
  if (FREEING.includes(name)) return fs.lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  if (name !== 'open') return true;
  return typeof flags === 'number' ? (flags & fs.constants.O_CREAT) !== 0 : /^[wa]/.test(String(flags));
}

/** Identifies a place by the call and its stack. Node's own frames depend on timing. @param {string} name */
function placeOf(name) {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Infinity;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  const frames = stack.split('\n').filter((frame) => !frame.includes('node:'));
  const positions = frames.flatMap((frame) => /[^/\\]+:\d+:\d+/.exec(frame) ?? []);
  return `${name} ${createHash('sha1').update(positions.join()).digest('hex').slice(0, 8)}`;
}

/**
 * Logs a write, and returns its distance from the faulty one: negative before it, and positive after it. Appends are
 * atomic, so the log gives all processes one order.
 *
 * @param {Attempt} attempt
 */
function logWrite(attempt) {
  const { name, path } = attempt;
  const id = `${process.pid}-${threadId}-${++ownWrites}`;
  const states = store === undefined ? [] : statesAt(attempt, store);
  const what = `${name} ${path.slice(folder.length + 1)}`;
  const write = { id, what, place: placeOf(name), role: roleOf(attempt), states };
  fs.appendFileSync(log, `${JSON.stringify(write)}\n`);
  if (fault === undefined) return -1;
  const lines = fs.readFileSync(log, 'utf8').split('\n');
  const faulty = lines.filter((line) => line.includes(`"place":"${fault.place}"`))[fault.nth];
  if (faulty === undefined) return -1;
  return lines.indexOf(JSON.stringify(write)) - lines.indexOf(faulty);
}

/** @param {Attempt} attempt @returns {import('./write-faults.ts').Write['role']} */
function roleOf({ name, file, path }) {
  if (FREEING.includes(name)) return 'removal';
  const isTemporary = [path, pathOf(file) ?? ''].some((one) => one.includes(`${sep}.unfinished-`));
  return isTemporary && !WITH_DATA.includes(name) ? 'step' : 'write';
}

/** Stores what a kill leaves before a write, and in the middle of it. @param {Attempt} attempt @param {string} store */
function statesAt(attempt, store) {
  const before = takeSnapshot(folder, store);
  const states = [before];
  if (WITH_DATA.includes(attempt.name)) states.push(withTornFile(before, attempt, store));
  if (attempt.name === 'rm') {
    const gone = removedFirst(attempt.path, 0.5).map((path) => path + sep);
    states.push(before.filter(({ path }) => !gone.some((one) => (join(folder, path) + sep).startsWith(one))));
  }
  return states.map((state) => keepContents(Buffer.from(JSON.stringify(state)), store));
}

/**
 * Does half of a write to a copy of its file, so that the command goes on undisturbed.
 *
 * @param {import('./snapshot.d.mts').Snapshot} before @param {Attempt} attempt @param {string} store
 */
function withTornFile(before, attempt, store) {
  const target = Reflect.get(Object(attempt.file), 'fd') ?? attempt.file;
  const isOpen = typeof target === 'number';
  // An open file may have been renamed or deleted since.
  const stats = isOpen ? fs.fstatSync(target) : fs.statSync(attempt.path, { throwIfNoEntry: false });
  const old = before.find(({ ino }) => ino === stats?.ino);
  if (old === undefined && isOpen) return before;
  const copy = join(store, `torn-${process.pid}-${threadId}`);
  if (old?.hash !== undefined) fs.copyFileSync(join(store, old.hash), copy);
  if (isOpen) {
    const descriptor = fs.openSync(copy, 'r+');
    // This moves to the file's end, where a write without a position goes on.
    fs.readFileSync(descriptor);
    doPartly({ ...attempt, file: descriptor }, 0.5);
    fs.closeSync(descriptor);
  } else doPartly({ ...attempt, file: attempt.name === 'copyFile' ? attempt.file : copy, path: copy }, 0.5);
  const { mode, size, mtimeMs } = fs.statSync(copy);
  const torn = { size, mtimeMs, hash: keepContents(fs.readFileSync(copy), store) };
  fs.rmSync(copy);
  if (old === undefined)
    return [...before, { ...torn, path: attempt.path.slice(folder.length + 1), mode, ino: -1 }];
  return before.map((entry) => (entry.ino === old.ino ? { ...entry, ...torn } : entry));
}

/** Lists what the removal of a folder has deleted when it stops. @param {string} path @param {number} share */
function removedFirst(path, share) {
  const names = fs.lstatSync(path, { throwIfNoEntry: false })?.isDirectory() ? fs.readdirSync(path) : [];
  return names.slice(0, names.length * share).map((name) => join(path, name));
}

/** Cuts the data of a write, which is the first of these arguments. @param {unknown[]} args @param {number} share */
function cut([data, ...rest], share) {
  const part = (/** @type {string | Uint8Array} */ whole) => whole.slice(0, Math.ceil(whole.length * share));
  if (Array.isArray(data)) return [[part(data[0] ?? Buffer.alloc(0))], ...rest];
  const [offset, length, ...others] = rest;
  if (typeof length === 'number') return [data, offset, Math.ceil(length * share), ...others];
  return [typeof data === 'string' || data instanceof Uint8Array ? part(data) : '', ...rest];
}

/** Leaves what a call leaves if it stops in the middle. @param {Attempt} attempt @param {number} share */
function doPartly({ name, file, path, args }, share) {
  if (SHORT_WRITES.includes(name) || WHOLE_WRITES.includes(name)) {
    const target = Reflect.get(Object(file), 'fd') ?? file;
    Reflect.get(fs, `${name}Sync`)(target, ...cut(args, share).filter((arg) => typeof arg !== 'function'));
  } else if (name === 'copyFile') {
    fs.writeFileSync(path, /** @type {Buffer} */ (cut([fs.readFileSync(String(file))], share)[0]));
  } else if (name === 'rm') {
    for (const one of removedFirst(path, share)) fs.rmSync(one, { recursive: true });
  }
}

/** @typedef {{ name: string, file: unknown, path: string, args: unknown[] }} Attempt */

/** Returns the arguments to go on with, or throws as a full disk does. @param {Attempt} attempt */
function inject(attempt) {
  const { name, path, args } = attempt;
  const distance = logWrite(attempt);
  if (fault === undefined || distance < 0) return args;
  const isFirst = distance === 0;
  if (fault.kind === 'kill') {
    try {
      if (isFirst) doPartly(attempt, 0.5);
      process.kill(-group, 'SIGKILL');
    } finally {
      process.kill(process.pid, 'SIGKILL');
    }
  }
  // A rename or a flush can be the first to notice that the disk is full, but usually works.
  if (FREEING.includes(name) || (!isFirst && (name === 'rename' || FLUSHES.includes(name)))) return args;
  if (isFirst && SHORT_WRITES.includes(name)) return cut(args, 0.5);
  doPartly(attempt, isFirst ? 0.5 : 0);
  const error = new Error(`ENOSPC: no space left on device, ${name} '${path}'`);
  throw Object.assign(error, { code: 'ENOSPC', errno: -28, syscall: name, path });
}

/** @param {object} owner @param {string} name @param {'sync' | 'callback' | 'promise' | 'handle'} style */
function watch(owner, name, style) {
  const key = style === 'sync' ? `${name}Sync` : name;
  /** @type {Call | undefined} */
  const original = Reflect.get(owner, key);
  if (original === undefined) return;
  /** @type {Call} */
  const watched = function (...given) {
    if (isInCall) return original.apply(this, given);
    const [file, ...args] = style === 'handle' ? [this, ...given] : given;
    const path = pathOf(WITH_TARGET.includes(name) ? args[0] : file);
    const callback = /** @type {Call} */ (args.at(-1));
    isInCall = true;
    try {
      let rest = args;
      try {
        if (path !== undefined && changesDisk(name, path, args[0])) rest = inject({ name, file, path, args });
      } catch (error) {
        if (style === 'sync') throw error;
        return style === 'callback'
          ? process.nextTick(callback, error)
          : Promise.reject(/** @type {Error} */ (error));
      }
      if (name === 'open') return open(original, style, [file, ...rest], path);
      return original.apply(this, style === 'handle' ? rest : [file, ...rest]);
    } finally {
      isInCall = false;
    }
  };
  // `promisify` reads properties of the function.
  Reflect.set(owner, key, Object.defineProperties(watched, Object.getOwnPropertyDescriptors(original)));
}

/** @param {Call} original @param {string} style @param {unknown[]} args @param {string | undefined} path */
function open(original, style, args, path) {
  const note = (/** @type {unknown} */ file) => {
    pathOfDescriptor.set(Reflect.get(Object(file), 'fd') ?? file, path);
    return file;
  };
  if (style === 'sync') return note(original(...args));
  if (style === 'promise') return Promise.resolve(original(...args)).then(note);
  const callback = /** @type {Call} */ (args.pop());
  return original(...args, (/** @type {unknown} */ error, /** @type {unknown} */ fd) =>
    callback(error, note(fd)),
  );
}

const handle = await fs.promises.open(log);
await handle.close();
for (const name of CALLS) {
  watch(fs, name, 'sync');
  // Node builds these from `open` and `write`, later than `isInCall` can see.
  if (!WHOLE_WRITES.includes(name)) watch(fs, name, 'callback');
  watch(fs.promises, name, 'promise');
  watch(Object.getPrototypeOf(handle), name, 'handle');
}
syncBuiltinESMExports();
