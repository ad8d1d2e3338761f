/* Gives nodes simulated globals, and reports other uses of the real machine. This is no sandbox. */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import tls from 'node:tls';
import workers from 'node:worker_threads';
import { TOOLING } from './errors.ts';
import { CLOCKS, dateMs, FUNCTIONS, uptimeMs, type Machine } from './globals/functions.ts';
import { NOW_AT, TEMPORAL_NOW } from './globals/temporal.ts';
import { timerOf } from './globals/timers.ts';
import { noteRealWork } from './real-work.ts';

// Jest fixes a module's named exports at its first `import`, so we leave that import to `loadLibrary`.
const builtin = createRequire(process.execPath);
const crypto: { webcrypto: object } = builtin('node:crypto');
const timers: object = builtin('node:timers');
const timerPromises: { scheduler: object } = builtin('node:timers/promises');

const RANDOM = 'host.random in a node, and cluster.draw in the script';
const TIME =
  "cluster.now, or read the time in a node's top-level method, as in { isValid: () => lease.isValid() }";
const TIMER = 'cluster.sleep()';
const DISK = 'host.disk, or read the file before you call simulate()';
const NETWORK = 'host.serve() and host.peer()';
const CRASH = 'cluster.crash() in the script, or throw an error';

const TIMERS = ['setTimeout', 'setInterval', 'setImmediate'];
const CLEARS = ['clearTimeout', 'clearInterval', 'clearImmediate'];
const functionsOf = (module: object): string[] => Object.keys(module).filter((name) => /^[a-z]/.test(name));

const TRAPPED: readonly (readonly [prefix: string, owner: object, names: string[], instead: string])[] = [
  ['Math.', Math, ['random'], RANDOM],
  ['crypto.', crypto, functionsOf(crypto).filter((name) => /^(random|generate)/.test(name)), RANDOM],
  ['crypto.', crypto.webcrypto, ['getRandomValues', 'randomUUID'], RANDOM],
  ['Date.', Date, ['now'], TIME],
  ['', globalThis, ['Date'], TIME],
  ['Temporal.Now.', TEMPORAL_NOW, Object.keys(NOW_AT), TIME],
  ['performance.', performance, ['now'], TIME],
  ['process.hrtime.', process.hrtime, ['bigint'], TIME],
  ['process.', process, ['hrtime', 'uptime'], TIME],
  ['', globalThis, [...TIMERS, ...CLEARS], TIMER],
  ['', timers, [...TIMERS, ...CLEARS], TIMER],
  ['promises.', timerPromises, TIMERS, TIMER],
  ['scheduler.', timerPromises.scheduler, ['wait', 'yield'], TIMER],
  ['AbortSignal.', AbortSignal, ['timeout'], TIMER],
  ['fs.', fs, functionsOf(fs), DISK],
  ['fs.', fs.promises, functionsOf(fs.promises), DISK],
  ['', globalThis, ['fetch', 'WebSocket'], NETWORK],
  ['net.', net, ['connect', 'createConnection', 'createServer'], NETWORK],
  ['socket.', net.Socket.prototype, ['connect'], NETWORK],
  ['server.', net.Server.prototype, ['listen'], NETWORK],
  ['tls.', tls, ['connect'], NETWORK],
  ['http.', http, ['get', 'request'], NETWORK],
  ['https.', https, ['get', 'request'], NETWORK],
  ['dgram.', dgram, ['createSocket'], NETWORK],
  ['dns.', dns, functionsOf(dns), NETWORK],
  ['dns.', dns.promises, functionsOf(dns.promises), NETWORK],
  ['child_process.', childProcess, functionsOf(childProcess), 'another node'],
  ['', workers, ['Worker'], 'another node'],
  ['process.', process, ['exit', 'reallyExit', 'abort', 'execve'], CRASH],
];

/** These start real work without creating an asynchronous resource. */
const UNANNOUNCED: readonly (readonly [prefix: string, owner: object, names: string[]])[] = [
  ['BroadcastChannel.', workers.BroadcastChannel.prototype, ['postMessage']],
  ['MessagePort.', workers.MessagePort.prototype, ['postMessage']],
  ['Atomics.', Atomics, ['waitAsync']],
  [
    'WebAssembly.',
    Object(Reflect.get(globalThis, 'WebAssembly')),
    ['compile', 'compileStreaming', 'instantiate', 'instantiateStreaming'],
  ],
];

/** These parts of Node only pass on the user's call. */
const RELAYS = /^node:(crypto|events|async_hooks|internal\/(util|process\/task_queues))$/;

/** A node that reads the time more often in one event is waiting for it to change, and would hang the test runner. */
const MAX_CLOCK_READS = 100_000;

/** Receives the error for a forbidden call, which the caller might catch. It's set only while simulated code runs. */
let report: ((error: Error) => void) | undefined;
/** The node whose code is running. */
let running: Machine | undefined;
/** True in a condition and in `inspect()`, which must not change the run. */
let isLooking = false;
let clockReads = 0;
let users = 0;
let restorers: (() => void)[] = [];

/** Installs the traps while `body` runs. They only act inside {@link guarded}, so concurrent tests aren't affected. */
export async function withTraps<Result>(body: () => Promise<Result>): Promise<Result> {
  if (report !== undefined) throw new Error("simulate() can't run inside another simulation.");
  // The fakes of vitest and Jest have a clock, and those of node:test are private methods.
  if ('clock' in setImmediate || setImmediate.name.startsWith('bound #'))
    throw new Error('simulate() has its own virtual time. Turn the fake timers off.');
  if (users++ === 0) {
    restorers = [...TRAPPED, ...UNANNOUNCED].flatMap(([prefix, owner, names, instead]) =>
      names.flatMap((name) => trap(owner, name, prefix + name, instead) ?? []),
    );
    restorers.push(trapTimeOrigin());
    syncBuiltinESMExports();
  }
  try {
    return await body();
  } finally {
    if (--users === 0) {
      for (const restore of restorers) restore();
      syncBuiltinESMExports();
    }
  }
}

/**
 * Imports a library that saves a global, as in `const now = Date.now`. The saved function is then simulated on a node,
 * and real elsewhere. This must be the library's first import: `await loadLibrary(() => import('name'))`.
 */
export async function loadLibrary<Library>(load: () => Library | Promise<Library>): Promise<Library> {
  if (typeof load !== 'function') throw new TypeError("Pass a function: loadLibrary(() => import('name')).");
  if (isSimulating()) throw new Error('Call loadLibrary() before simulate().');
  return withTraps(async () => load());
}

/** Sets the node that answers the globals. */
export function runOn(machine: Machine | undefined): void {
  running = machine;
  clockReads = 0;
}

/** Runs code that may only read a node's clocks. */
export function runReadOnly<Result>(machine: Machine | undefined, body: () => Result): Result {
  const outer = { running, isLooking };
  running = machine;
  isLooking = true;
  try {
    return body();
  } finally {
    ({ running, isLooking } = outer);
  }
}

/** Runs simulated code. A forbidden call throws, and `listener` gets its error too. */
export function guarded(body: () => void, listener: (error: Error) => void): void {
  const { stackTraceLimit } = Error;
  // With Node's default, our own frames can push the user's line off a stack.
  Error.stackTraceLimit = Math.max(stackTraceLimit, 30);
  report = listener;
  try {
    body();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    report = running = undefined;
  }
}

/** False between the slices of a run, when only real asynchronous work can resume the user's code. */
export function isSimulating(): boolean {
  return report !== undefined;
}

/** Wraps a function, and returns a way to undo that. Without `instead`, a call goes ahead and counts as real work. */
function trap(owner: object, name: string, label: string, instead?: string): (() => void) | undefined {
  const real: unknown = Reflect.get(owner, name);
  if (typeof real !== 'function') return undefined;
  const simulated = FUNCTIONS[label];
  const clear = (_: unknown, self: unknown, args: unknown[]): void =>
    void (timerOf(args[0], running?.clock)?.close() ?? Reflect.apply(real, self, args));
  const apply = (_: unknown, self: unknown, args: never[]): unknown => {
    const machine = machineFor(label, instead, apply);
    return machine && simulated ? simulated(machine, ...args) : Reflect.apply(real, self, args);
  };
  const construct = (_: unknown, args: unknown[], target: Function): object => {
    const machine = name === 'Date' && args.length > 0 ? undefined : machineFor(label, instead, construct);
    return Reflect.construct(real, machine ? [dateMs(machine)] : args, target) as object;
  };
  const install = (value: object): void => {
    Reflect.set(owner, name, value);
    // Libraries recognize a date by `constructor === Date`.
    if (name === 'Date') Reflect.set(real.prototype, 'constructor', value);
  };
  install(new Proxy(real, CLEARS.includes(name) ? { apply: clear } : { apply, construct }));
  return () => install(real);
}

function trapTimeOrigin(): () => void {
  const { timeOrigin } = performance;
  const get = (): number => (running ? Math.round(dateMs(running) - uptimeMs(running)) : timeOrigin);
  Reflect.defineProperty(performance, 'timeOrigin', { get, configurable: true });
  return () => void Reflect.deleteProperty(performance, 'timeOrigin');
}

/** Returns the node that answers a call, or `undefined` if the real function does. Throws if the call is forbidden. */
function machineFor(label: string, instead: string | undefined, callee: Function): Machine | undefined {
  if (instead === CRASH && isSimulating()) refuseExit(label);
  if ((report ?? running) === undefined || isCalledByTooling(callee)) return undefined;
  if (instead === undefined) return void noteRealWork(label);
  if (running !== undefined && label in (isLooking ? CLOCKS : FUNCTIONS)) {
    if (isLooking) return running;
    running.onUse();
    if (!(label in CLOCKS) || ++clockReads <= MAX_CLOCK_READS) return running;
    const advice = "Virtual time doesn't pass while code runs, so wait with a timer";
    refuse(`one event read the time over ${MAX_CLOCK_READS} times. ${advice}.`, callee);
  }
  const advice =
    isLooking && !(label in CLOCKS) ? 'Conditions and inspect() must not change anything' : `Use ${instead}`;
  return refuse(`${label}() isn't simulated${isLooking ? ' here' : ''}. ${advice}.`, callee);
}

/** Refuses a call that could end the process, even if Node or the test runner makes it. */
export function refuseExit(label: string): never {
  return refuse(`${label}() isn't simulated. Use ${CRASH}.`, refuseExit);
}

function refuse(message: string, callee: Function): never {
  const error = new Error(message);
  Error.captureStackTrace(error, callee);
  report?.(error);
  throw error;
}

/** Reads one raw frame, because a formatted stack is too slow for each `Date.now()`. */
function isCalledByTooling(callee: Function): boolean {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const caller: { stack?: string } = {};
  Error.stackTraceLimit = 1;
  Error.prepareStackTrace = (_, [frame]) => frame?.getFileName();
  Error.captureStackTrace(caller, callee);
  const file = caller.stack ?? '';
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return TOOLING.test(file) && !RELAYS.test(file);
}
