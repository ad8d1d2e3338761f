/* Reports simulated code that uses the real machine by accident. This is no sandbox. */
import childProcess from 'node:child_process';
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import tls from 'node:tls';
import workers from 'node:worker_threads';

const RANDOM = 'host.random in a node, and cluster.draw in the script';
const TIME = 'host.clock.now() in a node, and cluster.now in the script';
const TIMER = 'host.clock.after() or host.clock.sleep() in a node, and cluster.sleep() in the script';
const DISK = 'host.disk, or read the file before you call simulate()';
const NETWORK = 'host.serve() and host.peer()';

const TIMERS = ['setTimeout', 'setInterval', 'setImmediate'];
const functionsOf = (module: object): string[] => Object.keys(module).filter((name) => /^[a-z]/.test(name));

const FORBIDDEN: readonly (readonly [prefix: string, owner: object, names: string[], instead: string])[] = [
  ['Math.', Math, ['random'], RANDOM],
  ['crypto.', crypto, functionsOf(crypto).filter((name) => /^(random|generate)/.test(name)), RANDOM],
  ['crypto.', crypto.webcrypto, ['getRandomValues', 'randomUUID'], RANDOM],
  ['Date.', Date, ['now'], TIME],
  ['', globalThis, ['Date'], TIME],
  ['performance.', performance, ['now'], TIME],
  ['process.hrtime.', process.hrtime, ['bigint'], TIME],
  ['process.', process, ['hrtime', 'uptime'], TIME],
  ['', globalThis, TIMERS, TIMER],
  ['', timers, TIMERS, TIMER],
  ['', timerPromises, TIMERS, TIMER],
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
];

/** Node and test runners use the machine on behalf of `console.log`, assertions and stack traces. */
export const TOOLING =
  /[( ]node:|node_modules[\\/](@?vitest|vite|vite-node|tsx|@?jest[a-z-]*|(@cspotcode[\\/])?source-map-support)[\\/]/;

/** Receives the error for a forbidden call, which the caller might catch. It's set only while simulated code runs. */
let report: ((error: Error) => void) | undefined;
let users = 0;
let restorers: (() => void)[] = [];

/** Installs the traps while `body` runs. They only act inside {@link guarded}, so concurrent tests aren't affected. */
export async function withTraps<Result>(body: () => Promise<Result>): Promise<Result> {
  if (report !== undefined) throw new Error("simulate() can't run inside another simulation.");
  if ('clock' in setImmediate)
    throw new Error('simulate() has its own virtual time. Turn the fake timers off.');
  if (users++ === 0) {
    restorers = FORBIDDEN.flatMap(([prefix, owner, names, instead]) =>
      names.flatMap((name) => trap(owner, name, `${prefix}${name}() isn't simulated. Use ${instead}.`) ?? []),
    );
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
    report = undefined;
  }
}

/** False between the slices of a run, when only real asynchronous work can resume the user's code. */
export function isSimulating(): boolean {
  return report !== undefined;
}

/** Wraps a function, and returns a way to undo that. */
function trap(owner: object, name: string, message: string): (() => void) | undefined {
  const real: unknown = Reflect.get(owner, name);
  if (typeof real !== 'function') return undefined;
  const apply = (_: unknown, self: unknown, args: unknown[]): unknown => {
    refuse(message, apply);
    return Reflect.apply(real, self, args);
  };
  const construct = (_: unknown, args: unknown[], target: Function): object => {
    if (name !== 'Date' || args.length === 0) refuse(message, construct);
    return Reflect.construct(real, args, target) as object;
  };
  Reflect.set(owner, name, new Proxy(real, { apply, construct }));
  return () => void Reflect.set(owner, name, real);
}

function refuse(message: string, callee: Function): void {
  const listener = report;
  if (listener === undefined) return;
  // Formatting a stack may read source maps.
  report = undefined;
  const error = new Error(message);
  Error.captureStackTrace(error, callee);
  const caller = error.stack?.split('\n')[1] ?? '';
  report = listener;
  // `promisify` and promise callbacks only pass on the user's call.
  if (TOOLING.test(caller) && !/node:internal\/(util:|process\/task_queues)/.test(caller)) return;
  listener(error);
  throw error;
}
