/*
 * The Host is all that a node's code can touch: peers, a clock, a disk, random numbers and a log. This file builds the
 * simulated one. Each of its functions checks its arguments, which come from untrusted code, and then hands the work to
 * the world. After a crash the functions do nothing, and their promises never settle.
 *
 * A *scope* gives each layer on a node its own RPC service and its own names on the disk. So a store and its Raft can
 * share one machine.
 */
import { DEFAULT_CALL_TIMEOUT_MS, RpcError } from '@lockstep/api';
import type {
  CallOptions,
  CancelSignal,
  Client,
  Disk,
  Host,
  Logger,
  Random,
  RpcErrorCode,
} from '@lockstep/api';
import type { Text } from '@lockstep/sentences';
import { preview } from '../trace/preview.ts';
import { say } from '../trace/words.ts';
import { Call } from './call.ts';
import { SITE } from './chooser.ts';
import { isPlainObject } from './code-free.ts';
import { copyPlain, lastCopy } from './copy.ts';
import { crossing, guardAll } from './crossing.ts';
import type { Deadlines } from './deadlines.ts';
import type { IsProxy } from './engine.ts';
import { makeClock } from './host-clock.ts';
import { hostWork, WORK_STEPS } from './host-work.ts';
import type { Incarnation, ScopeState } from './incarnation.ts';
import { kindOf } from './kind-of.ts';
import { sendRequest } from './rpc.ts';
import { hostError, withReason } from './reasons.ts';
import { describeRefusal, withName } from './thrown.ts';
import { ERRORS } from './words.ts';
import { CODE } from './world.ts';

/** What a simulated Host is built from. */
interface Parts {
  readonly incarnation: Incarnation;
  readonly deadlines: Deadlines;
}

/** How many characters of a log line's data the trace keeps. */
const MAX_LOGGED_TEXT = 300;

/** How many characters of a log line's message the trace keeps. */
const MAX_LOGGED_MESSAGE = 2000;

/** How many different results one random draw can have: 2^32. */
const MAX_DOMAIN = 0x1_0000_0000;

/** Each boot of each node has its own stream of random numbers. A node's streams are this far apart. */
const STREAMS_PER_NODE = 65_536;

const SCOPE_NAME = /^[A-Za-z0-9_-]{1,64}$/;

/**
 * Makes the Host for one boot. It consists of frozen closures, so code under test can reach only the documented API.
 */
export function makeHost(incarnation: Incarnation, deadlines: Deadlines): Host {
  return makeScope({ incarnation, deadlines }, '');
}

function makeScope(parts: Parts, scope: string): Host {
  const { incarnation } = parts;
  const state = scopeState(incarnation, scope);
  const clients = new Map<string, object>();
  const host: Host = {
    id: incarnation.node.id,
    clock: makeClock(incarnation, scope),
    random: makeRandom(incarnation),
    disk: makeDisk(incarnation, scope),
    log: makeLogger(incarnation, scope),
    serve: (service) => {
      if (typeof service !== 'object' || service === null)
        throw hostError(TypeError, ERRORS.say('bad service', {}));
      if (incarnation.alive) state.service = service;
    },
    peer: <S extends object>(id: string) => {
      let client = clients.get(id);
      if (client === undefined) {
        client = makeClient(parts, scope, id);
        clients.set(id, client);
      }
      return client as Client<S>;
    },
    scope: (name) => {
      // Require a real string. An object could convert to a different string each time.
      const given: unknown = name;
      if (typeof given !== 'string' || !SCOPE_NAME.test(given)) {
        const what = typeof given === 'string' ? JSON.stringify(given) : kindOf(given);
        throw hostError(TypeError, ERRORS.say('bad scope', { given: what }));
      }
      return makeScope(parts, scope === '' ? name : `${scope}/${name}`);
    },
  };
  guardAll(incarnation.world.crossings, host);
  return host;
}

function scopeState(incarnation: Incarnation, scope: string): ScopeState {
  let state = incarnation.scopes.get(scope);
  if (state === undefined) {
    state = { service: undefined, counters: incarnation.node.scopeAccount(scope) };
    incarnation.scopes.set(scope, state);
  }
  return state;
}

/** Returns a promise that never settles. Calls on a crashed node's Host return this. */
function never<T>(): Promise<T> {
  return new Promise<T>(() => undefined);
}

function ignore(): void {}

/** Returns a rejected promise that counts as handled, so callers don't have to await it. */
function rejected<T>(error: Error): Promise<T> {
  // Errors are slow to make, so they count toward the event's budget of steps. That ends a loop of refused calls.
  hostWork.steps += WORK_STEPS.error;
  const promise = Promise.reject<T>(error);
  promise.then(undefined, ignore);
  return promise;
}

/** Returns the object behind `host.peer(id)`. Each property is a function that calls the method of that name. */
function makeClient(parts: Parts, scope: string, id: string): object {
  const methods = new Map<string, (args: unknown, options?: CallOptions) => Promise<unknown>>();
  return new Proxy(Object.freeze({}), {
    get: (_target, method) => {
      // A client must not have a `then` method, or `await` would treat it as a promise.
      if (typeof method !== 'string' || method === 'then') return undefined;
      let call = methods.get(method);
      if (call === undefined) {
        const to = { scope, id, method };
        call = Object.freeze(
          crossing(parts.incarnation.world.crossings, (args: unknown, options?: CallOptions) =>
            startCall(parts, to, args, options),
          ),
        );
        methods.set(method, call);
      }
      return call;
    },
  });
}

/** Starts an RPC: checks it, copies its argument, sets its deadline and sends the request. */
function startCall(
  { incarnation, deadlines }: Parts,
  to: { readonly scope: string; readonly id: string; readonly method: string },
  args: unknown,
  options: CallOptions | undefined,
): Promise<unknown> {
  const { world, node } = incarnation;
  const callee = world.find(to.id);
  if (callee === undefined) return invalidArgument(describeUnknownNode(to.id));
  const timeoutMs = options?.timeoutMs ?? DEFAULT_CALL_TIMEOUT_MS;
  if (!isPositiveNumber(timeoutMs))
    return invalidArgument(ERRORS.say('bad timeout', { given: kindOf(timeoutMs) }));
  const signal = options?.signal;
  if (signal !== undefined && !isSignal(signal))
    return invalidArgument(ERRORS.say('bad signal', { given: kindOf(signal) }));
  if (signal?.aborted === true) return refuseCall('cancelled', ERRORS.say('aborted', {}));

  // Nodes share no objects. Without a copy, the caller could still change a message that is on its way.
  let copy: unknown;
  try {
    copy = copyPlain(args, 'the argument');
  } catch (error) {
    const why = describeRefusal(error, world.isProxy);
    // Code often treats every failed call as lost, so the reason would be invisible unless the trace has it.
    world.trace('note', node.id, say('refused', { method: to.method, why }));
    world.facts?.unsendable(node.id, to.method, why);
    return invalidArgument(withName(to.method, why));
  }
  const { bytes, hash, hasByteArray } = lastCopy;
  hostWork.steps += bytes;
  if (hasByteArray) world.contentListener?.requestHasBytes(to, args);

  // A test may crash the node just before or just after this message.
  if (!incarnation.effect()) return never();
  hostWork.steps += WORK_STEPS.operation;
  const durationUs = Math.max(1, node.clock.trueUs(timeoutMs));
  const call = new Call(incarnation, callee, to.scope, to.method, world.nowUs + durationUs);
  deadlines.add(call, durationUs);
  if (signal !== undefined) cancelOnAbort(signal, call);
  sendRequest(world, call, copy, bytes, hash);
  incarnation.afterEffect();
  return call.promise;
}

function invalidArgument(reason: Text): Promise<never> {
  return refuseCall('invalid-argument', reason);
}

function refuseCall(code: RpcErrorCode, reason: Text): Promise<never> {
  return rejected(withReason(new RpcError(code, String(reason)), () => reason));
}

function describeUnknownNode(id: unknown): Text {
  return typeof id === 'string' ? ERRORS.say('no node', { id }) : ERRORS.say('bad id', { given: kindOf(id) });
}

function isPositiveNumber(given: unknown): boolean {
  return typeof given === 'number' && given > 0 && given !== Infinity;
}

function isSignal(given: unknown): given is CancelSignal {
  if (typeof given !== 'object' || given === null) return false;
  const { addEventListener, removeEventListener } = given as Partial<CancelSignal>;
  return typeof addEventListener === 'function' && typeof removeEventListener === 'function';
}

const CANCELLED = ERRORS.say('cancelled', {});

/** Cancels the call when the signal is aborted. */
function cancelOnAbort(signal: CancelSignal, call: Call): void {
  const cancel = (): void => call.fail('cancelled', String(CANCELLED), () => CANCELLED);
  const forget = (): void => signal.removeEventListener('abort', cancel);
  signal.addEventListener('abort', cancel);
  call.promise.then(forget, forget);
}

function makeRandom(incarnation: Incarnation): Random {
  const { world, node } = incarnation;
  const stream = node.index * STREAMS_PER_NODE + incarnation.boot;
  const draw = (domain: number): number => {
    world.actionLog?.add('draw', stream, domain);
    return world.chooser.choose(SITE.random, stream, ++incarnation.randomDraws, 0, domain);
  };
  return {
    uniform: () => draw(MAX_DOMAIN) / MAX_DOMAIN,
    integer: (lo, hi) => {
      if (!Number.isSafeInteger(lo) || !Number.isSafeInteger(hi) || hi < lo || hi - lo >= MAX_DOMAIN) {
        throw hostError(RangeError, ERRORS.say('bad range', { lo: kindOf(lo), hi: kindOf(hi) }));
      }
      return lo + draw(hi - lo + 1);
    },
  };
}

function makeDisk(incarnation: Incarnation, scope: string): Disk {
  const { disk } = incarnation.node;
  return {
    write: (batch) => {
      const isList = Array.isArray(batch) || batch instanceof Uint8Array;
      if (typeof batch !== 'object' || batch === null || isList)
        throw hostError(TypeError, ERRORS.say('bad batch', {}));
      if (!incarnation.alive) return never();
      const promise = disk.write(incarnation, scope, batch);
      // The code needn't await a write, so its rejection must not count as unhandled.
      promise.then(undefined, ignore);
      return promise;
    },
    read: <T>(name: string) => {
      incarnation.refuseWhenMuted();
      return incarnation.alive
        ? (disk.read(incarnation, scope, String(name)) as Promise<T | undefined>)
        : never<T>();
    },
    entries: <T>(prefix = '') => {
      incarnation.refuseWhenMuted();
      if (!incarnation.alive) return never<[string, T][]>();
      return disk.entries(incarnation, scope, String(prefix)) as Promise<[string, T][]>;
    },
    get usedBytes() {
      return disk.usedBytes(scope, true);
    },
  };
}

function makeLogger(incarnation: Incarnation, scope: string): Logger {
  const write = (level: string, message: string, data: unknown): void => {
    const { world, node } = incarnation;
    // A node is muted while a judge calls its `status()` or `inspect()`, because looking must not change the trace.
    if (!incarnation.alive || incarnation.muted) return;
    const { logLines } = world.limits;
    incarnation.logLines++;
    if (incarnation.logLines > logLines) return;
    const text = typeof message === 'string' ? message.slice(0, MAX_LOGGED_MESSAGE) : '';
    // Hashing log lines reveals a difference between two runs as early as possible.
    world.hash.add(node.index, CODE.log, text.length);
    if (world.recorder === undefined) return;
    const shown = data === undefined ? '' : ` ${previewOf(data, world.isProxy)}`;
    const prefix = `${level === 'debug' ? 'debug: ' : ''}${scope === '' ? '' : `[${scope}] `}`;
    const plain = `${prefix}${text}${shown}`;
    const line = level === 'warn' ? say('warning', { line: plain }) : plain;
    world.trace('log', node.id, incarnation.logLines === logLines ? say('further lines', { line }) : line);
  };
  return {
    debug: (message, data) => write('debug', message, data),
    info: (message, data) => write('info', message, data),
    warn: (message, data) => write('warn', message, data),
  };
}

/** Previews data without running its getters or proxies. Running them would make a recorded run differ. */
export function previewOf(data: unknown, isProxy: IsProxy): string {
  if (typeof data === 'string') return data.slice(0, MAX_LOGGED_TEXT);
  return preview(data, MAX_LOGGED_TEXT, (object) => isPlainObject(object, isProxy));
}
