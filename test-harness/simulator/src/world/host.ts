import { DEFAULT_CALL_TIMEOUT_MS, RpcError } from '@lockstep/api';
import type {
  CallOptions,
  CancelSignal,
  Client,
  Clock,
  Disk,
  Host,
  Logger,
  Random,
  Timer,
} from '@lockstep/api';
import { LONG_TIMER_MS } from './fact-log.ts';
import { broken } from '../suite/words.ts';
import { preview } from '../trace/preview.ts';
import type { Action } from '../trace/source-lines.ts';
import { say } from '../trace/words.ts';
import { SITE } from './chooser.ts';
import { copyPlain, copyValue, lastCopy } from './copy.ts';
import { crossing, guardAll } from './crossing.ts';
import type { Deadlines } from './deadlines.ts';
import { hostWork, WORK_STEPS } from './host-work.ts';
import { NodeWork } from './node.ts';
import type { Incarnation, ScopeState, SimNode } from './node.ts';
import { kindOf } from './kind-of.ts';
import { WALL_CLOCKS } from '../suite/wall-clock.ts';
import { Call } from './call.ts';
import { sendRequest } from './rpc.ts';
import { isCodeFree } from './code-free.ts';
import type { IsProxy } from './engine.ts';
import { describeRefusal } from './thrown.ts';
import { CODE } from './world.ts';
import type { World } from './world.ts';

const TIME_PASSES = say('time passes', {});

/** What a simulated Host is built from. */
interface Parts {
  readonly incarnation: Incarnation;
  readonly deadlines: Deadlines;
}

/** Replaces log data that can't be shown. */
const NOT_PLAIN = '(not plain data)';

/** How many characters of a log line's data the trace keeps. */
const MAX_LOGGED_TEXT = 300;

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
    clock: makeClock(incarnation),
    random: makeRandom(incarnation),
    disk: makeDisk(incarnation, scope),
    log: makeLogger(incarnation, scope),
    serve: (service) => {
      if (typeof service !== 'object' || service === null)
        throw new TypeError('serve() wants an object whose methods are the handlers');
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
        throw new TypeError(`a scope's name is letters, digits, - and _, not ${what}`);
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
    state = { service: undefined, account: incarnation.node.scopeAccount(scope) };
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
  hostWork.steps += WORK_STEPS.error;
  const promise = Promise.reject<T>(error);
  promise.then(undefined, ignore);
  return promise;
}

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

function startCall(
  { incarnation, deadlines }: Parts,
  to: { readonly scope: string; readonly id: string; readonly method: string },
  args: unknown,
  options: CallOptions | undefined,
): Promise<unknown> {
  const { world, node } = incarnation;
  const callee = world.find(to.id);
  if (callee === undefined) {
    const id: unknown = to.id;
    const what =
      typeof id === 'string' ? `there is no node "${id}"` : `a node's id is text, not ${kindOf(id)}`;
    return rejected(new RpcError('invalid-argument', what));
  }
  const timeoutMs = options?.timeoutMs ?? DEFAULT_CALL_TIMEOUT_MS;
  if (typeof timeoutMs !== 'number' || !(timeoutMs > 0) || timeoutMs === Infinity) {
    return rejected(
      new RpcError('invalid-argument', `timeoutMs must be a positive number, not ${kindOf(timeoutMs)}`),
    );
  }
  const signal = options?.signal;
  if (signal !== undefined && !isSignal(signal))
    return rejected(
      new RpcError('invalid-argument', `signal must be that of an AbortController, not ${kindOf(signal)}`),
    );
  if (signal?.aborted === true)
    return rejected(new RpcError('cancelled', 'the signal was aborted before the call'));
  let copy: unknown;
  try {
    copy = copyPlain(args, 'the argument');
  } catch (error) {
    const why = describeRefusal(error, world.isProxy);
    // Record the reason in the trace. Otherwise the reason would be invisible if the code treats every failed call as
    // lost.
    world.trace('note', node.id, say('refused', { method: to.method, why }));
    world.facts?.unsendable(node.id, to.method, why);
    return rejected(new RpcError('invalid-argument', `${to.method}: ${why}`));
  }
  const { bytes, hash } = lastCopy;
  hostWork.steps += bytes;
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

function isSignal(given: unknown): given is CancelSignal {
  if (typeof given !== 'object' || given === null) return false;
  const { addEventListener, removeEventListener } = given as Partial<CancelSignal>;
  return typeof addEventListener === 'function' && typeof removeEventListener === 'function';
}

/** Cancels the call when the signal is aborted. */
function cancelOnAbort(signal: CancelSignal, call: Call): void {
  const cancel = (): void => call.fail('cancelled', 'the caller cancelled the call');
  const forget = (): void => signal.removeEventListener('abort', cancel);
  signal.addEventListener('abort', cancel);
  call.promise.then(forget, forget);
}

function makeClock(incarnation: Incarnation): Clock {
  const { world, node } = incarnation;
  let frozenAt: number | undefined;
  const wallMs = (): number => {
    if (!incarnation.alive) return (frozenAt ??= node.clock.read(world.nowUs) / 1000);
    return node.clock.read(world.nowUs) / 1000;
  };
  const after = (ms: number, run: () => void): Timer => {
    if (typeof run !== 'function') throw new TypeError('after() wants a function to call');
    if (typeof ms !== 'number' || ms !== ms) throw new TypeError('after() wants a number of milliseconds');
    incarnation.refuseWhenMuted();
    if (!incarnation.alive) return Object.freeze({ cancel: ignore });
    return startTimer(world, incarnation, Math.min(Math.max(ms, 0), 1e12), run);
  };
  const sleep = (ms: number): Promise<void> =>
    new Promise(crossing(world.crossings, (resolve: () => void) => void after(ms, resolve)));
  const { clockShiftMs } = incarnation;
  if (clockShiftMs === undefined) return { now: wallMs, after, sleep };
  const clock = { now: () => wallMs() + clockShiftMs, after, sleep };
  WALL_CLOCKS.set(clock, wallMs);
  return clock;
}

function startTimer(world: World, incarnation: Incarnation, ms: number, run: () => void): Timer {
  const { node } = incarnation;
  const dueUs = dueAt(world, node, world.nowUs + node.clock.trueUs(ms));
  const work = new TimerWork(incarnation, run, ms);
  hostWork.steps += WORK_STEPS.timer;
  world.actionLog?.add('timer', `${node.id}:${node.account.timers}`, dueUs);
  node.account.timers++;
  incarnation.pendingTimers++;
  if (incarnation.pendingTimers > world.limits.timers) {
    const values = { node: node.id, limit: world.limits.timers };
    world.fail(broken('bounded timers/pending', values, { kind: 'budget' }));
  }
  world.schedule(dueUs, node.index, work);
  if (world.census !== undefined && world.sequence >= world.census.from && incarnation.work === undefined)
    world.census.count(incarnation, round(ms));
  if (world.recorder !== undefined) recordTimer(incarnation, work, ms, dueUs);
  return Object.freeze({ cancel: crossing(world.crossings, () => work.cancel()) });
}

/** A scheduler that wakes sooner than this is polling. Its timers would be most of the recorded states. */
const POLLING_MS = 20;

function recordTimer(incarnation: Incarnation, work: TimerWork, ms: number, dueUs: number): void {
  const { world, node, work: name } = incarnation;
  if (!incarnation.hasScheduler)
    world.facts?.waits.begin(work, node.id, { kind: name === undefined ? 'timer' : 'work', name, ms });
  if (name !== undefined || (incarnation.hasScheduler && ms < POLLING_MS)) return;
  work.isShown = world.recorder?.isOmitting === false;
  if (work.isShown) world.states?.set(node.id, work.stateName, String(dueUs));
  if (world.facts !== undefined && ms >= LONG_TIMER_MS && !incarnation.hasScheduler) {
    const where = new Error('a timer');
    world.facts.timerSet(work, node.id, ms, () => incarnation.implementation.describeStack(where));
  }
}

/** Returns when the node's new timer fires. A what-if override can move it. */
function dueAt({ whatIf, nowUs }: World, { id, account }: SimNode, dueUs: number): number {
  return whatIf === undefined ? dueUs : whatIf.timerDueUs(id, account.timers, dueUs, nowUs);
}

/** The Raft paper's shortest election timeout. Shorter timers are for heartbeats, retries and polling. */
const SHORTEST_TIMEOUT_MS = 150;

/** Makes a node's latest long timer fire now. Code doesn't label its timers, so that's our guess at its timeout. */
export function fireTimeout(world: World, node: SimNode): void {
  let latest: TimerWork | undefined;
  world.forEachScheduled((event) => {
    if (event instanceof TimerWork && event.node === node && event.rank > (latest?.rank ?? 0)) latest = event;
  });
  if (latest !== undefined) world.schedule(world.nowUs, node.index, latest);
}

class TimerWork extends NodeWork {
  readonly code = CODE.timer;
  readonly detail = 0;
  /** True if the recorded states have this timer. */
  isShown = false;
  readonly #owner: Incarnation;
  /** The timer's number on its node. */
  readonly #number: number;
  readonly #ms: number;
  readonly #setAtUs: number;
  readonly #setBy: Action | undefined;
  /** The lab's function that this timer stands for, if any. */
  readonly #work: string | undefined;
  #run: (() => void) | undefined;

  constructor(incarnation: Incarnation, run: () => void, ms: number) {
    super(incarnation.node, incarnation);
    this.#owner = incarnation;
    this.#run = run;
    this.#ms = ms;
    this.#setAtUs = incarnation.world.nowUs;
    this.#work = incarnation.work;
    const lines = incarnation.world.recorder?.lines;
    this.#setBy = this.#work === undefined ? lines?.timerSet() : lines?.called();
    this.#number = incarnation.node.account.timers;
  }

  /** The timer's name in the recorded states. */
  get stateName(): string {
    return `timers/${this.#number}`;
  }

  /** For a pending long timer: a number that is higher for later ones. Otherwise 0. */
  get rank(): number {
    return this.#run !== undefined && this.#owner.alive && this.#ms >= SHORTEST_TIMEOUT_MS
      ? this.#number + 1
      : 0;
  }

  cancel(): void {
    if (this.#run === undefined) return;
    this.#run = undefined;
    this.#owner.pendingTimers--;
    this.#owner.world.facts?.timerEnded(this);
    if (this.isShown && this.#owner.alive)
      this.#owner.world.states?.set(this.node.id, this.stateName, undefined);
  }

  override fire(): void {
    if (this.#run !== undefined && this.#owner.alive) this.node.arrive(this);
  }

  execute(world: World): void {
    const run = this.#run;
    if (run === undefined) return;
    if (world.recorder !== undefined) this.#record(world);
    this.cancel();
    run();
  }

  /** Random delays are all different, so timers are similar if their delays have the same power of two. */
  override isOmitted(world: World): boolean {
    return (
      world.recorder?.thinning?.omits(`${this.node.id} ${Math.clz32(this.#ms)}`, this.#ms, world) === true
    );
  }

  #record(world: World): void {
    if (world.recorder?.isOmitting === true) world.cause = world.recorder.omit();
    else if (this.#work !== undefined) {
      world.recorder?.lines?.returns(this.#setBy);
      world.cause = world.trace(
        'device',
        this.node.id,
        say('worked', { name: this.#work, ms: round(this.#ms) }),
      );
    } else if (this.#owner.hasScheduler) {
      world.cause = world.trace('timer', this.node.id, TIME_PASSES);
    } else {
      const text = say('timer', { ms: round(this.#ms), at: round(this.#setAtUs / 1000) });
      world.recorder?.lines?.timerFires(this.#setBy);
      world.cause = world.trace('timer', this.node.id, text);
    }
    if (this.#owner.hasScheduler && this.#work === undefined) world.facts?.waits.wakes();
    world.facts?.waits.end(this);
  }
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}

function makeRandom(incarnation: Incarnation): Random {
  const { world, node } = incarnation;
  const place = node.index * 65_536 + incarnation.boot;
  const draw = (domain: number): number => {
    world.actionLog?.add('draw', place, domain);
    return world.chooser.choose(SITE.random, place, ++incarnation.randomDraws, 0, domain);
  };
  return {
    uniform: () => draw(0x1_0000_0000) / 0x1_0000_0000,
    integer: (lo, hi) => {
      if (!Number.isSafeInteger(lo) || !Number.isSafeInteger(hi) || hi < lo || hi - lo >= 0x1_0000_0000) {
        throw new RangeError(
          `integer(lo, hi) wants two integers, lo <= hi, less than 2^32 apart; not ${kindOf(lo)}, ${kindOf(hi)}`,
        );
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
        throw new TypeError('write() wants an object: names to values');
      if (!incarnation.alive) return never();
      const promise = disk.write(incarnation, scope, batch);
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
    if (!incarnation.alive || incarnation.muted) return;
    const { logLines } = world.limits;
    incarnation.logLines++;
    if (incarnation.logLines > logLines) return;
    const text = typeof message === 'string' ? message.slice(0, 2000) : '';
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
  try {
    if (!isCodeFree(data, isProxy)) return NOT_PLAIN;
    const { value } = copyValue(data, 'the data');
    return typeof value === 'string' ? value.slice(0, MAX_LOGGED_TEXT) : preview(value, MAX_LOGGED_TEXT);
  } catch {
    return NOT_PLAIN;
  }
}
