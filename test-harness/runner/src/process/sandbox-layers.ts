import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import {
  chownSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { writeCachedJson, readCachedJson } from '../cache.ts';
import { CHILD_GROUP } from '../own-cache.mjs';
import { cacheFolderHere, REPO_ROOT } from '../repo.ts';
import { nodeLibraries } from './node-libraries.ts';
import { RESERVED_MB } from './node-flags.ts';

/*
 * The operating system's sandbox layers. They back up the compartment and Node's permission model, in
 * case one of those has a hole. The available layers are found by trying them.
 */

/** A sandbox layer that the operating system provides. */
export type SandboxLayer =
  /** Limits on memory, the stack, files and core dumps (`prlimit`). */
  | 'limits'
  /** Separate namespaces that hide the network, other processes and all but the program's files (`bwrap`). */
  | 'bubblewrap'
  /** Another user without capabilities (`setpriv`), for machines without namespaces. */
  | 'other-user'
  /** A separate network namespace (`unshare`), used together with `other-user`. */
  | 'no-network';

/** The files and resources that a child needs. */
export interface SandboxRequirements {
  /** Absolute path of the script. */
  readonly script: string;
  /** Other absolute paths that it reads. */
  readonly reads: readonly string[];
  /** The limit on the data segment, in MiB. */
  readonly dataMb: number;
  /** The stack limit in MiB. */
  readonly stackMb?: number;
  /** The CPU limit in seconds. */
  readonly cpuSeconds?: number;
  /** For a compiler: the folders that it writes, the largest file in MiB, and its environment. */
  readonly writes?: readonly string[];
  readonly fileMb?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** Detaches it from the user's terminal. A run child is already started that way. */
  readonly hasOwnSession?: boolean;
}

/** A command that starts a child in the sandbox. */
export interface SandboxedCommand {
  readonly command: string;
  readonly args: readonly string[];
}

/** The stack limit in MiB, when one is set. This is the usual size for a main thread. */
export const STACK_MB = 8;

const NOBODY = '65534';
/** Only a stuck probe takes this long. A busy machine must not lose a layer. */
const PROBE_MS = 60_000;

/**
 * The cache entry that lists the layers that worked last time. We cache them because testing a layer means starting
 * Node. If a cached layer stops working, children fail to start and we test the layers again. So a stale entry never
 * silently disables a layer.
 */
export const SANDBOX_LAYERS_CACHE_KEY = 'walls';

let mode: 'auto' | 'off' = 'auto';
let available: readonly SandboxLayer[] | undefined;

/** Turns the operating system's sandbox off, or back on. It applies to the whole process, not to one job. */
export function setSandboxMode(wanted: 'auto' | 'off'): void {
  mode = wanted;
}

/** Returns the sandbox layers that children get. They're tested on the first call. */
export function sandboxLayers(): readonly SandboxLayer[] {
  if (mode === 'off') return [];
  available ??= probe();
  return available;
}

/** Wraps the command line `node` in the given sandbox layers. */
export function sandboxed(
  node: readonly string[],
  requirements: SandboxRequirements,
  layers: readonly SandboxLayer[],
): SandboxedCommand {
  let command = [...node];
  if (layers.includes('bubblewrap')) command = [...bubblewrap(requirements), ...command];
  if (layers.includes('other-user')) command = [...otherUser(), ...command];
  if (layers.includes('no-network')) command = [find('unshare') ?? 'unshare', '--net', '--', ...command];
  if (layers.includes('limits')) command = [...limits(requirements), ...command];
  const [first = '', ...args] = command;
  return { command: first, args };
}

/** Wraps a compiler's command line in this machine's sandbox, and creates the folders that it may write. */
export function sandboxedCompiler(
  command: readonly string[],
  requirements: SandboxRequirements,
): SandboxedCommand {
  const layers = sandboxLayers();
  for (const folder of requirements.writes ?? []) {
    mkdirSync(folder, { recursive: true });
    if (layers.includes('other-user')) chownSync(folder, Number(NOBODY), CHILD_GROUP);
  }
  return sandboxed(command, { ...requirements, hasOwnSession: true }, layers);
}

/** If the compiler runs as another user, returns the outermost folder of a path that this user can't enter. */
export function folderBlockingCompiler(path: string, layers = sandboxLayers()): string | undefined {
  if (!layers.includes('other-user')) return undefined;
  const above = dirname(path) === path ? undefined : folderBlockingCompiler(dirname(path), layers);
  return above ?? ((statSync(path).mode & constants.S_IXOTH) === 0 ? path : undefined);
}

function limits({ dataMb, stackMb, cpuSeconds, fileMb }: SandboxRequirements): string[] {
  const files = [`--nofile=${fileMb === undefined ? 64 : 1024}`, `--fsize=${(fileMb ?? 1) * 2 ** 20}`];
  const bounds = [`--data=${dataMb * 2 ** 20}`, '--core=0', ...files];
  if (stackMb !== undefined) bounds.push(`--stack=${stackMb * 2 ** 20}`);
  if (cpuSeconds !== undefined) bounds.push(`--cpu=${cpuSeconds}`);
  return [find('prlimit') ?? 'prlimit', ...bounds, '--'];
}

function bubblewrap({
  script,
  reads,
  writes = [],
  env = {},
  hasOwnSession = false,
}: SandboxRequirements): string[] {
  const system = ['/usr', '/lib', '/lib64', '/bin', '/etc/ld.so.cache'].filter((path) => existsSync(path));
  // A package may be a symbolic link, which Node follows.
  const wanted = [process.execPath, ...nodeLibraries(), script, ...reads].filter((path) => existsSync(path));
  const shown = [...new Set([...system, ...wanted.map((path) => realpathSync(path)), ...wanted])];
  return [
    find('bwrap') ?? 'bwrap',
    '--unshare-all',
    '--die-with-parent',
    ...(hasOwnSession ? ['--new-session'] : []),
    '--cap-drop',
    'ALL',
    '--clearenv',
    '--setenv',
    'TZ',
    'UTC',
    '--setenv',
    'LC_ALL',
    'C',
    ...shown.flatMap((path) => ['--ro-bind', path, path]),
    ...writes.flatMap((path) => ['--bind', path, path]),
    ...Object.entries(env).flatMap((pair) => ['--setenv', ...pair]),
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    '--remount-ro',
    '/',
    '--chdir',
    '/',
    '--',
  ];
}

function otherUser(): string[] {
  const who = [`--reuid=${NOBODY}`, `--regid=${CHILD_GROUP}`, '--clear-groups'];
  const privileged = ['--no-new-privs', '--inh-caps=-all', '--bounding-set=-all'];
  return [find('setpriv') ?? 'setpriv', ...who, ...privileged, '--'];
}

/** Tests the sandbox layers again before the next start. Called when a child failed to start. */
export function recheckSandbox(): void {
  available = undefined;
  writeCachedJson(SANDBOX_LAYERS_CACHE_KEY, null);
}

function probe(): readonly SandboxLayer[] {
  const limits = existing(['limits']);
  const [bubblewrap] = existing(['bubblewrap']);
  const forRoot = process.getuid?.() === 0 ? existing(['other-user', 'no-network']) : [];
  // Usually every installed layer works, so try them all at once first. That starts Node only once.
  const all = [...limits, ...(bubblewrap === undefined ? forRoot : [bubblewrap])];
  const state = machineState(all);
  const hasWorked = state !== undefined && readCachedJson(SANDBOX_LAYERS_CACHE_KEY, String) === state;
  // Access isn't cached, because installations can share a cache, and permissions can change.
  if (all.length === 0 || (hasWorked && canReadPrograms(all))) return all;
  if (works(all)) {
    writeCachedJson(SANDBOX_LAYERS_CACHE_KEY, state ?? null);
    return all;
  }
  const layers = limits.filter((layer) => works([layer]));
  if (bubblewrap !== undefined && works([...layers, bubblewrap])) return [...layers, bubblewrap];
  for (const layer of forRoot) if (works([...layers, layer])) layers.push(layer);
  return layers;
}

/** Describes everything that decides whether Node starts. Returns `undefined` if the system doesn't expose it. */
function machineState(layers: readonly SandboxLayer[]): string | undefined {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    const namespaces = ['mnt', 'net', 'pid', 'user'].map((name) => readlinkSync(`/proc/self/ns/${name}`));
    return JSON.stringify([boot, namespaces, process.getuid?.(), process.execPath, process.version, layers]);
  } catch {
    return undefined;
  }
}

/** The program that provides each layer. */
const PROGRAMS: Readonly<Record<SandboxLayer, string>> = {
  limits: 'prlimit',
  bubblewrap: 'bwrap',
  'other-user': 'setpriv',
  'no-network': 'unshare',
};

function existing(layers: readonly SandboxLayer[]): SandboxLayer[] {
  return layers.filter((layer) => find(PROGRAMS[layer]) !== undefined);
}

/** Returns the error of a `bwrap` that is installed, but that the system doesn't allow to run. */
export function bubblewrapRefusal(): string | undefined {
  if (mode === 'off' || find('bwrap') === undefined || sandboxLayers().includes('bubblewrap'))
    return undefined;
  const { error, stderr, status } = startNode(['bubblewrap']);
  return error?.message ?? (stderr.trim().split('\n')[0] || `exit status ${status}`);
}

function startNode(layers: readonly SandboxLayer[]): SpawnSyncReturns<string> {
  const requirements: SandboxRequirements = {
    script: process.execPath,
    reads: [],
    dataMb: 512 + RESERVED_MB,
    stackMb: STACK_MB,
  };
  const { command, args } = sandboxed([process.execPath, '--version'], requirements, layers);
  return spawnSync(command, args, { cwd: '/', env: {}, timeout: PROBE_MS, encoding: 'utf8' });
}

/** Reports whether Node starts inside these layers. */
function works(layers: readonly SandboxLayer[]): boolean {
  const { status, stdout } = startNode(layers);
  const isRunning = status === 0 && stdout.trim() === process.version;
  return isRunning && canReadPrograms(layers);
}

/** Reports whether the sandbox's user can read the programs that children run. */
function canReadPrograms(layers: readonly SandboxLayer[]): boolean {
  if (!layers.includes('other-user')) return true;
  const open = ['-x', REPO_ROOT, '-a', '-x', cacheFolderHere()];
  const [command = '', ...args] = [...otherUser(), find('test') ?? 'test', ...open];
  return spawnSync(command, args, { cwd: '/', env: {}, timeout: PROBE_MS }).status === 0;
}

const found = new Map<string, string | undefined>();

/** Finds a program in the system's own folders, ignoring PATH. */
function find(program: string): string | undefined {
  const folders = ['/usr/bin', '/bin', '/usr/sbin', '/sbin'];
  return found.getOrInsertComputed(program, () =>
    folders.map((folder) => join(folder, program)).find((path) => existsSync(path)),
  );
}
