import type { NodeId } from '@lockstep/api';
import { Sentence } from '@lockstep/sentences';
import type { Device } from '../suite/device.ts';
import type { NetworkControl, ScriptWorld } from '../suite/types.ts';
import { Interrupted, ViolationError } from '../suite/verdict.ts';
import { missedBound, type Bound, type LabWords } from '../suite/bounds.ts';
import { rejectInOwnTest } from '../suite/check-log.ts';
import { EXCUSED, noteHeadroom } from '../suite/headroom.ts';
import { textOf } from '../suite/words.ts';
import type { AwaitedMessage, HeldMessage, MessageAction } from '../suite/awaited.ts';
import type { BoundResult } from '../suite/run.ts';
import { isScalesNote } from '../trace/hints.ts';
import { say } from '../trace/words.ts';
import { NodeCounters } from './node-counters.ts';
import { SITE } from './chooser.ts';
import { copyValue } from './copy.ts';
import type { DiskModel } from '../faults/disk-model.ts';

import { Arrivals } from './arrivals.ts';
import { makeDraw } from './draw.ts';
import { HappenedBefore } from './happened-before.ts';
import { MessageWaits } from './message-waits.ts';
import { fireTimeout } from './host-clock.ts';
import type { Incarnation, Waiter } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import type { SimNode } from './node.ts';
import { expectQuiet, keepQuiet, repairMachine } from './quiet.ts';
import { showNetwork, useNetwork } from './show-network.ts';
import { deriveNonce } from './streams.ts';
import { atTestLine, thrownByTest } from './test-errors.ts';
import type { Cuts } from './cuts.ts';
import { EventWaits, Waits } from './waits.ts';
import { CODE, ScheduledEvent } from './world.ts';
import type { World } from './world.ts';

/** The number that the script uses for breaking ties between events. */
const SCRIPT = 65_535;

/** The time that a client machine gets to boot. */
const BOOT_US = 1_000;

/** The longest election timeout that the handouts allow. */
const LONGEST_TIMEOUT_MS = 2_000;

/** What a script needs besides the world. */
export interface ScriptOptions extends Pick<ScriptWorld, 'observed'> {
  readonly seed: string;
  readonly servers: readonly NodeId[];
  readonly settings: Readonly<Record<string, unknown>>;
  readonly situations: ReadonlySet<string>;
  readonly devices: Readonly<Record<string, Device>>;
  /** Boots a node that is down. */
  readonly boot: (node: SimNode) => void;
  readonly bounds: BoundResult[];
  readonly words: LabWords | undefined;
  /** The faults and pauses that shrinking leaves out of this run. */
  readonly cuts: Cuts;
}

/** Schedules the script's events and handles its errors. */
export class ScriptScheduler {
  readonly #world: World;
  readonly #isCutShort: boolean;
  readonly #isOwn: boolean;
  /** The event in which the script last began to sleep or called a node, and the time at which its last sleep ends. */
  begunIn: number | undefined = undefined;
  busyUntilUs = 0;

  /**
   * @param isCutShort whether parts of the script were cut. If so, its errors don't fail the run.
   * @param isOwn whether this is a student's own test. If so, an error in it is an ordinary failure.
   */
  constructor(world: World, isCutShort: boolean, isOwn = false) {
    this.#world = world;
    this.#isOwn = isOwn;
    this.#isCutShort = isCutShort;
  }

  /** Runs `resume` as an event of the script. */
  schedule(atUs: number, resume: () => void): void {
    this.#world.schedule(atUs, SCRIPT, new ScriptStep(resume));
  }

  /** Notes that the script has work until this time. */
  begin(untilUs: number): number {
    this.begunIn = this.#world.sequence;
    this.busyUntilUs = Math.max(this.busyUntilUs, untilUs);
    return untilUs;
  }

  /** Starts a task of the script. An error in the task ends the run. */
  async run(body: () => Promise<void>): Promise<void> {
    try {
      await body();
    } catch (error) {
      this.failed(error);
    }
  }

  /** @param origin an error whose stack has the test's line. */
  failed(error: unknown, origin = error): void {
    if (this.#isCutShort) return this.#world.finish();
    const violation = ViolationError.violationOf(error);
    if (violation !== undefined) return this.#world.fail(atTestLine(this.#world, violation, origin));
    // In a what-if run, the user may have crashed a node that the test relies on.
    if (this.#world.whatIf?.crashes[0] !== undefined) {
      this.#world.trace('note', undefined, say('test cut short', {}));
      return this.#world.finish();
    }
    if (this.#isOwn) return this.#world.fail(thrownByTest(this.#world, error));
    // The script threw, which is a bug in the suite. Don't report it as a failure of the submission.
    this.#world.abort(error);
  }
}

class ScriptStep extends ScheduledEvent {
  readonly #resume: () => void;

  constructor(resume: () => void) {
    super();
    this.#resume = resume;
  }

  fire(world: World): void {
    world.begin(CODE.script, SCRIPT, 0, this.parent);
    this.#resume();
    world.drain();
  }
}

/** An event in which the script calls a node's driver. */
class Control extends NodeWork implements Waiter {
  readonly code = CODE.control;
  readonly detail: number;
  readonly #name: string;
  readonly #body: (driver: unknown) => unknown;
  readonly #scheduler: ScriptScheduler;
  readonly #resolve: (value: unknown) => void;
  readonly #reject: (error: Error) => void;
  #isAnswered = false;

  constructor(
    node: SimNode,
    incarnation: Incarnation,
    scheduler: ScriptScheduler,
    task: { name: string; body: (driver: unknown) => unknown },
    settle: { resolve: (value: unknown) => void; reject: (error: Error) => void },
  ) {
    super(node, incarnation);
    this.#name = task.name;
    this.#body = task.body;
    this.#scheduler = scheduler;
    this.#resolve = settle.resolve;
    this.#reject = settle.reject;
    // This number goes into the trace hash.
    this.detail = task.name.length;
    incarnation.waiters.add(this);
  }

  execute(world: World, incarnation: Incarnation): void {
    if (world.recorder !== undefined) world.cause = world.trace('control', this.node.id, this.#name);
    const result = this.#body(incarnation.driver);
    const { value } = copyValue(result, `the result of ${this.#name}`);
    if (!incarnation.alive) return;
    incarnation.waiters.delete(this);
    this.#isAnswered = true;
    this.#scheduler.schedule(world.nowUs, () => this.#resolve(value));
  }

  interrupt(): void {
    if (this.#isAnswered) return;
    this.#isAnswered = true;
    const error = new Interrupted(`${this.node.id} crashed before it answered ${this.#name}`);
    this.#scheduler.schedule(this.node.world.nowUs, () => this.#reject(error));
  }
}

/** Makes the object through which a test's script controls the world. */
export function makeScriptWorld(
  world: World,
  scheduler: ScriptScheduler,
  options: ScriptOptions,
): ScriptWorld {
  const nodes = world.nodes.map((node) => node.id);
  let nonces = 0;
  const sleep = (ms: number): Promise<void> => {
    if (Number.isNaN(Number(ms))) rejectInOwnTest(`can't sleep for ${ms} ms`);
    const atUs = scheduler.begin(world.nowUs + Math.max(0, Math.round(ms * 1000)));
    return new Promise((resolve) => scheduler.schedule(atUs, resolve));
  };
  const script: ScriptWorld = {
    get now() {
      return world.nowUs / 1000;
    },
    nodes,
    servers: options.servers,
    settings: options.settings,
    causality: () =>
      (world.happenedBefore ??= new HappenedBefore(
        world,
        nodes.length + Object.keys(options.devices).length,
      )),
    draw: makeDraw(world.chooser, SITE.script, 0),
    network: makeNetworkControl(world, options.cuts),
    devices: options.devices,
    observed: options.observed,
    nonce: () => deriveNonce(options.seed, nonces++),
    sleep: (ms) => sleep(options.cuts.pauseMs(ms)),
    until: async (condition, { withinMs, everyMs = 10, violation }) => {
      const deadline = world.nowUs + withinMs * 1000;
      const lead = { kind: 'stall', sinceMs: world.nowUs / 1000 } as const;
      for (;;) {
        const result = condition();
        if (result !== undefined && result !== false) {
          if (result !== EXCUSED) noteHeadroom('ms of a wait', world.nowUs / 1000 - lead.sinceMs, withinMs);
          return result;
        }
        if (world.nowUs >= deadline) throw new ViolationError({ lead, ...violation() });
        await sleep(Math.min(everyMs, Math.max(0.001, (deadline - world.nowUs) / 1000)));
      }
    },
    uncut: (part) => options.cuts.protect(part),
    spawn: (body) => scheduler.run(body),
    ...makeNodeControl(world, scheduler, options),
    reached: (situation) => reach(world, options.situations, situation),
    note: (text) => {
      world.trace('note', undefined, text);
      if (typeof text !== 'string' && isScalesNote(text)) world.scales = text;
      // Store the phrase separately, so that it survives if a long trace drops this event.
      world.recorder?.phrases.add(text);
    },
    fail: (violation) => {
      throw new ViolationError(violation);
    },
    bound: (name, value, bound) => checkBound(options, name, value, bound),
    repair: (id, disk) => repairMachine(world, script, scheduler, id, disk),
    quiet: (period) => keepQuiet(world, script, options.cuts, period),
    expectQuiet: () => expectQuiet(script, options.cuts),
  };
  return script;
}

/** Marks a situation as reached. It ignores situations that the test doesn't declare. */
export function reach(world: World, situations: ReadonlySet<string>, situation: string): void {
  if (!situations.has(situation) || world.reached.has(situation)) return;
  world.reached.add(situation);
  world.trace('note', undefined, say('reached', { situation: textOf(situation) }));
}

type NodeControl = Pick<
  ScriptWorld,
  | 'isUp'
  | 'isWriting'
  | 'counters'
  | 'invoke'
  | 'overlap'
  | 'event'
  | 'message'
  | 'watch'
  | 'driver'
  | 'crash'
  | 'crashAfterEffects'
  | 'restart'
  | 'pause'
  | 'resume'
  | 'slow'
  | 'bendClock'
  | 'timeOut'
  | 'useDisk'
  | 'diskBytes'
  | 'diskValues'
>;

function makeNodeControl(world: World, scheduler: ScriptScheduler, options: ScriptOptions): NodeControl {
  const later = (ms: number, act: () => void): void =>
    scheduler.schedule(world.nowUs + Math.round(ms * 1000), act);
  const faults = options.cuts.faults(makeNodeFaults(world, options));
  return {
    isUp: (id) => world.node(id).incarnation !== undefined,
    isWriting: (id) => world.node(id).disk.isWriting,
    counters: (id, scope) => countersOf(world, id, scope),
    invoke: <R>(id: NodeId, name: string, body: (driver: never) => R) =>
      invoke<R>(world, scheduler, world.node(id), name, body, options.cuts),
    overlap: (ids, { of: kind = 'arrival', ...asked }) =>
      (world.overlaps ??= new Waits()).wait(ids, { kind, ...asked }, later),
    event: (ids, { keeps, ...asked }) => {
      const kept = keeps === undefined || options.cuts.skipsFault() ? {} : { keeps };
      return (world.eventWaits ??= new EventWaits()).wait(ids, { ...asked, ...kept }, later);
    },
    message: <Body>(awaited: AwaitedMessage<Body>, action: MessageAction) =>
      (world.messageWaits ??= new MessageWaits(world, scheduler)).wait(
        awaited as AwaitedMessage,
        action === 'pass' || options.cuts.skipsFault() ? 'pass' : action,
      ) as Promise<HeldMessage<Body>>,
    watch: (listener) => {
      world.arrivals =
        listener &&
        new Arrivals(
          listener,
          (act) => later(0, act),
          () => options.cuts.skipsFault(),
        );
    },
    driver: (id) => {
      const { incarnation } = world.node(id);
      return incarnation?.isBooted === true ? incarnation.driver : undefined;
    },
    diskBytes: (id, scope) => {
      const bytes = world.node(id).disk.usedBytes(scope);
      world.facts?.add(id, { kind: 'measured', what: 'disk', scope });
      return bytes;
    },
    diskValues: (id) => world.node(id).disk.values(),
    timeOut: (id) => {
      // Some designs compare the clock with a deadline when their timer fires.
      faults.bendClock(id, { skewMs: LONGEST_TIMEOUT_MS });
      fireTimeout(world, world.node(id));
    },
    ...faults,
  };
}

type NodeFaults = Pick<
  ScriptWorld,
  'crash' | 'crashAfterEffects' | 'restart' | 'pause' | 'resume' | 'slow' | 'bendClock' | 'useDisk'
>;

function makeNodeFaults(world: World, options: ScriptOptions): NodeFaults {
  const fault = (node: SimNode, text: Sentence): void => world.fault(node, text);
  return {
    crash: (id) => world.node(id).crash(),
    crashAfterEffects: (id, effects) => {
      const node = world.node(id);
      if (effects <= 0) return node.crash();
      fault(node, effects === Infinity ? say('spared', {}) : say('will crash', { effects }));
      node.isSpared = effects === Infinity;
      node.incarnation?.crashAfter(effects);
    },
    restart: (id) => {
      const node = world.node(id);
      if (node.incarnation === undefined) options.boot(node);
    },
    pause: (id) => {
      world.countFault('pauses');
      fault(world.node(id), say('paused', {}));
      world.states?.set(id, 'machine/paused', say('paused', {}));
      world.facts?.add(id, { kind: 'pause' });
      world.node(id).pause();
    },
    resume: (id) => {
      fault(world.node(id), say('resumed', {}));
      world.states?.set(id, 'machine/paused', undefined);
      world.facts?.add(id, { kind: 'resume' });
      world.node(id).resume();
    },
    slow: (id, factor) => {
      if (!(factor > 0)) throw new RangeError(`the slowdown factor must be positive, not ${factor}`);
      fault(world.node(id), say('slowed', { factor }));
      world.node(id).slowness = factor;
      world.states?.set(id, 'machine/slowed', factor === 1 ? undefined : say('times', { factor }));
    },
    bendClock: (id, { skewMs = 0, rate }) => {
      fault(
        world.node(id),
        rate === undefined ? say('skewed', { ms: skewMs }) : say('skewed, at a rate', { ms: skewMs, rate }),
      );
      world.facts?.add(id, { kind: 'clock', skewMs, rate });
      world.node(id).clock.bend(world.nowUs, skewMs, rate);
    },
    useDisk: (id: NodeId, model: DiskModel) => {
      fault(world.node(id), say('disk', { model: model.name }));
      world.node(id).disk.use(model);
    },
  };
}

function countersOf(
  world: World,
  id: NodeId | undefined,
  scope: string | undefined,
): ReturnType<ScriptWorld['counters']> {
  const nodes = id === undefined ? world.nodes : [world.node(id)];
  world.facts?.add(id ?? '', { kind: 'measured', what: 'counters', scope });
  return NodeCounters.sum(
    nodes.map((node) => (scope === undefined ? node.counters : node.scopeAccount(scope))),
  );
}

function invoke<R>(
  world: World,
  scheduler: ScriptScheduler,
  node: SimNode,
  name: string,
  body: (driver: never) => R,
  cuts: Cuts,
): Promise<R> {
  scheduler.begin(world.nowUs);
  return new Promise<R>((resolve, reject) => {
    const { incarnation } = node;
    // Tests expect their clients to be up. If the user has crashed one, the test waits for it.
    const backUs = node.role === 'client' ? world.whatIf?.backUs(node.id, world.nowUs) : undefined;
    if (backUs !== undefined && incarnation === undefined)
      return scheduler.schedule(backUs + BOOT_US, () =>
        resolve(invoke(world, scheduler, node, name, body, cuts)),
      );
    if (cuts.skipsCall() || incarnation === undefined || !incarnation.isBooted) {
      const error = new Interrupted(`${node.id} is ${incarnation === undefined ? 'down' : 'booting'}`);
      return scheduler.schedule(world.nowUs, () => reject(error));
    }
    const task = { name, body: body as (driver: unknown) => unknown };
    const settle = { resolve: resolve as (value: unknown) => void, reject };
    world.schedule(world.nowUs, node.index, new Control(node, incarnation, scheduler, task, settle));
  });
}

function makeNetworkControl(world: World, cuts: Cuts): NetworkControl {
  const { network } = world;
  const index = (id: NodeId): number => world.node(id).index;
  const fault = (text: Sentence): void => world.fault(undefined, text);
  const isConnected = (id: NodeId): boolean => network.isConnected(index(id));
  const faults = {
    use: (model) => useNetwork(world, model),
    disconnect: (id) => {
      world.countFault('disconnects');
      fault(say('disconnect', { node: id }));
      network.setConnected(index(id), false);
    },
    connect: (id) => {
      fault(say('connect', { node: id }));
      network.setConnected(index(id), true);
    },
    partition: (...groups) => {
      world.countFault('partitions');
      fault(
        groups.length === 0
          ? say('isolate all', {})
          : say('partition', { groups: groups.map((group) => `{${group.join(' ')}}`) }),
      );
      network.setGroups(
        new Map(groups.flatMap((group, number) => group.map((id) => [index(id), number] as const))),
      );
    },
    block: (from, to) => {
      world.countFault('one-way cuts');
      fault(say('cut', oneWay(from, to)));
      network.setBlocked(index(from), index(to), true);
    },
    unblock: (from, to) => {
      fault(say('mend', oneWay(from, to)));
      network.setBlocked(index(from), index(to), false);
    },
    heal: () => {
      fault(say('heal', {}));
      network.heal();
    },
  } satisfies Omit<NetworkControl, 'isConnected'>;
  const changed = (): void => {
    showNetwork(world);
    for (const { incarnation } of world.nodes)
      for (const call of incarnation?.handling ?? []) call.checkLink();
  };
  return { isConnected, ...cuts.faults(eachThen(faults, changed)) };
}

function oneWay(from: NodeId, to: NodeId): { links: string; from: NodeId; to: NodeId } {
  return { links: `${from} → ${to}`, from, to };
}

/** Wraps methods so that `then` runs after each call. */
function eachThen<T extends Readonly<Record<string, (...args: never[]) => void>>>(
  methods: T,
  then: () => void,
): T {
  const entries = Object.entries(methods).map(([name, method]) => [
    name,
    (...args: never[]): void => {
      method(...args);
      then();
    },
  ]);
  return Object.fromEntries(entries) as T;
}

function checkBound({ bounds, words }: ScriptOptions, name: string, value: number, bound: Bound): void {
  const { atLeast, atMost } = bound;
  const limits = {
    ...(atLeast === undefined ? {} : { atLeast }),
    ...(atMost === undefined ? {} : { atMost }),
  };
  // A ratio can be NaN or infinite, and a row can't store that.
  if (Number.isFinite(value)) bounds.push({ name, value, ...limits });
  const violation = missedBound(words, name, value, bound);
  if (violation !== undefined) throw new ViolationError(violation);
}
