/*
 * The heart of the simulator is a queue of events, ordered by virtual time. `runSlice` takes the earliest event, moves
 * the clock to its time, and fires it. An event may schedule more events, and that repeats until the run has an ending.
 *
 * Nothing else moves the clock, and only the seed breaks ties. So one seed always gives the same run. Each event adds
 * to the *trace hash*, which proves it: two runs with equal hashes did the same things at the same times.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence, Vocabulary } from '@lockstep/sentences';
import type { Recorder } from '../trace/recorder.ts';
import { StateRecorder } from '../trace/states.ts';
import { cut } from '../trace/bounded.ts';
import { contradictedBy, type TraceEvent, type TraceKind } from '../trace/event.ts';
import { isFlood } from '../trace/flood.ts';
import { violationText } from '../trace/phrases.ts';
import type { WhatIf } from './what-if.ts';
import { TraceHash } from '../trace/hash.ts';
import { headline } from '../suite/properties.ts';
import { boundedViolation } from '../suite/verdict.ts';
import type { Violation } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import { allCopies, copyValue } from './copy.ts';
import { MAX_TIE, EventHeap } from './event-heap.ts';
import { SITE } from './chooser.ts';
import type { Chooser } from './chooser.ts';
import { Crossings } from './crossing.ts';
import type { Drain, Engine, IsProxy } from './engine.ts';
import { FactLog } from './fact-log.ts';
import type { HappenedBefore } from './happened-before.ts';
import type { RunOptions } from '../suite/run.ts';
import type { MessageWaits } from './message-waits.ts';
import type { Network } from './network.ts';
import type { Incarnation } from './incarnation.ts';
import type { SimNode } from './node.ts';
import type { Novelty } from './novelty.ts';
import type { ActionLog } from './action-log.ts';
import type { RepeatDetector } from './repeat-detector.ts';
import type { Arrivals } from './arrivals.ts';
import type { EventWaits, Overlap, Waits } from './waits.ts';
import { rewordedViolation } from './reworded.ts';

/**
 * A slice of the simulation ends once it has copied this many bytes. That takes about as long as a thousand small
 * events.
 */
const SLICE_BYTES = 1_000_000;

/** A step that a thin trace leaves out loses these events. Prints, errors and observations stay. */
const ROUTINE: ReadonlySet<TraceKind> = new Set(['timer', 'timeout', 'device', 'control']);

/** What a node was doing when its code crashed. Each value has its own sentence under `no crash`. */
export type CrashTime = 'running' | 'starting' | 'loading' | 'rejected' | 'rejected at its start';

/** A scheduled event. `parent` is the trace event that caused it. */
export abstract class ScheduledEvent {
  parent = 0;
  abstract fire(world: World): void;
}

/** The event codes in the trace hash. */
export const CODE = {
  boot: 1,
  request: 2,
  reply: 3,
  callFailure: 4,
  timer: 5,
  disk: 6,
  control: 7,
  script: 8,
  device: 9,
  send: 10,
  diskWrite: 11,
  observe: 12,
  crash: 13,
  fault: 14,
  log: 15,
} as const;

/** A violation, with details about the code that threw. */
export type Failure = Violation & { readonly stack?: string; readonly notImplemented?: true };

/** Returns the text, phrase and property of a violation's trace event. */
export function describeViolation(violation: Violation): Pick<TraceEvent, 'text' | 'phrase' | 'property'> {
  const { message, phrase } = violation;
  const property = String(headline(violation));
  return {
    text: cut(violationText(property, message)),
    property,
    ...(phrase === undefined ? {} : { phrase }),
  };
}

/** How a run ended. */
export interface RunEnding {
  readonly violation?: Failure;
  /** The violation with its events and its lead. */
  readonly reported?: Violation;
}

/** The deterministic limits of a run; see `Budget`. */
export interface WorldLimits {
  readonly events: number;
  readonly messages: number;
  readonly bytes: number;
  readonly timers: number;
  readonly logLines: number;
}

/** Correct implementations stay far below these limits. */
export const DEFAULT_LIMITS: WorldLimits = {
  events: 5_000_000,
  messages: 1_000_000,
  bytes: 1_000_000_000,
  timers: 10_000,
  logLines: 10_000,
};

/**
 * The simulated world: virtual time, the event queue and the run's totals. It only orders events. Other classes
 * handle messages, nodes and disks.
 *
 * Many fields are hooks for searches, scripts and recordings, and are `undefined` in a plain run. They're initialized
 * anyway, because every event reads them, and V8 is fastest if all worlds have the same shape.
 */
export class World {
  /** Virtual time in µs. */
  nowUs = 0;
  /** How many events have run. This is also the current event's position in the total order. */
  sequence = 0;
  /** The trace event that is recorded as the cause of the current activity. */
  cause = 0;
  ending: RunEnding | undefined = undefined;
  /** A bug in the suite or the harness. If it is set, the run has no verdict. */
  defect: Error | undefined = undefined;
  /** The boot whose event is running, or `undefined` for events of the script and the world. */
  running: Incarnation | undefined = undefined;
  /** The situations that the run has reached. */
  readonly reached = new Set<string>();
  readonly faults = new Map<string, number>();
  /** See `RunResult.quietPeriods`. */
  quietPeriods = 0;
  readonly hash = new TraceHash();
  /** The last note of `noteScales`. If a run hangs, it reports this note even if it isn't being recorded. */
  scales: Sentence | undefined = undefined;
  /** The user's changes to the run, if any. */
  whatIf: WhatIf | undefined = undefined;
  /** Set once a judge asks for it. */
  happenedBefore: HappenedBefore | undefined = undefined;
  /** Set if a search needs the run's features. */
  novelty: Novelty | undefined = undefined;
  /** See `RunOptions.onRepeat`. */
  repeatDetector: RepeatDetector | undefined = undefined;
  /** See `RunOptions.listsActions`. */
  actionLog: ActionLog | undefined = undefined;
  /** Set once a script has waited for an overlap. */
  overlaps: Waits<Overlap, NodeId> | undefined = undefined;
  /** Set once a script has waited for an event. */
  eventWaits: EventWaits | undefined = undefined;
  /** See `ScriptWorld.watch`. */
  arrivals: Arrivals | undefined = undefined;
  /** Set once a script has waited for a message by its name. */
  messageWaits: MessageWaits | undefined = undefined;
  /** See `RunOptions`. */
  stopsFlood = false;
  /** See `RunOptions`. */
  testFrames: RunOptions['testFrames'] = undefined;
  /** See `RunOptions`. */
  contentListener: RunOptions['contentListener'] = undefined;
  /** Counts the calls from code under test into the simulator. */
  readonly crossings = new Crossings();
  readonly nodes: SimNode[] = [];
  readonly chooser: Chooser;
  /** See `TraceHints.vocabulary`. */
  readonly vocabulary: Vocabulary | undefined;
  /** Runs the pending reactions of promises, until none is left. */
  readonly drain: Drain;
  /** See `Engine`. */
  readonly isProxy: IsProxy;
  readonly recorder: Recorder | undefined;
  /** Records each node's state, if the run is recorded. */
  readonly states: StateRecorder | undefined;
  /** Writes the run's record. Present when the run should explain its failure, or count behaviors. */
  readonly facts: FactLog | undefined;
  readonly limits: WorldLimits;
  /** See `RunOptions`. */
  readonly onNodeEvent: ((node: NodeId, atMs: number) => void) | undefined;
  /** See `RunOptions`. */
  readonly onInspect: (() => void) | undefined;
  readonly #heap = new EventHeap<ScheduledEvent>();
  readonly #byId = new Map<NodeId, SimNode>();
  #network: Network | undefined;

  constructor(options: {
    chooser: Chooser;
    engine: Engine;
    recorder?: Recorder | undefined;
    keepsFacts?: boolean;
    limits: WorldLimits;
    vocabulary?: Vocabulary | undefined;
    onNodeEvent?: ((node: NodeId, atMs: number) => void) | undefined;
    onInspect?: (() => void) | undefined;
  }) {
    this.chooser = options.chooser;
    this.vocabulary = options.vocabulary;
    this.drain = options.engine.makeDrain();
    this.isProxy = options.engine.isProxy;
    this.recorder = options.recorder;
    this.states =
      options.recorder === undefined ? undefined : new StateRecorder(options.recorder, () => this.nowUs);
    this.facts = options.keepsFacts === true ? new FactLog(this) : undefined;
    this.limits = options.limits;
    this.onNodeEvent = options.onNodeEvent;
    this.onInspect = options.onInspect;
  }

  /** True if a search or a script is watching for events that reach a node in the middle of a step. */
  get looksForOverlaps(): boolean {
    return this.novelty !== undefined || this.overlaps?.areAny === true;
  }

  get network(): Network {
    if (this.#network === undefined) throw new Error('the world has no network yet');
    return this.#network;
  }

  set network(network: Network) {
    this.#network = network;
  }

  addNode(node: SimNode): void {
    this.nodes.push(node);
    this.#byId.set(node.id, node);
  }

  find(id: NodeId): SimNode | undefined {
    return this.#byId.get(id);
  }

  /** Returns the node with this id. For an unknown id it throws an error that lists the nodes. */
  node(id: NodeId): SimNode {
    const node = this.#byId.get(id);
    if (node === undefined) {
      const nodes = [...this.#byId.keys()].join(', ');
      throw new RangeError(`there is no node ${JSON.stringify(id)}; the nodes are ${nodes}`);
    }
    return node;
  }

  /**
   * Schedules an event. Simultaneous events from one source keep their order. The chooser orders simultaneous events
   * from different sources.
   *
   * @param source a small integer that identifies a node, a link or the script.
   */
  schedule(atUs: number, source: number, event: ScheduledEvent): void {
    event.parent = this.cause;
    const tie = this.chooser.choose(SITE.tie, source, atUs, 0, MAX_TIE + 1);
    this.#heap.push(atUs, tie, event);
  }

  /** Visits the events that haven't run yet. This is slow. */
  forEachScheduled(visit: (event: ScheduledEvent) => void): void {
    this.#heap.forEach(visit);
  }

  /**
   * Runs up to `count` events, or fewer if they copy a lot of data. Returns false when the run is over.
   *
   * @param afterEvent see `RunOptions`.
   */
  runSlice(count: number, afterEvent?: () => boolean): boolean {
    const lastByte = allCopies.bytes + SLICE_BYTES;
    for (let left = count; left > 0 && allCopies.bytes < lastByte; left--) {
      if (this.ending !== undefined) return false;
      // With an empty queue, the test's script is waiting for something that can never happen.
      if (!this.#next()) this.fail(broken('progress/nothing left', {}, { kind: 'liveness' }));
      if (afterEvent?.() === false) break;
    }
    return this.ending === undefined;
  }

  /** Runs up to `count` more events after the run has ended. They don't change how it ended. */
  runOn(count: number, afterEvent?: () => boolean): void {
    for (let left = count; left > 0 && this.#next(); left--) afterEvent?.();
  }

  /** Runs the next event. Returns false if there is none. */
  #next(): boolean {
    const event = this.#heap.pop();
    if (event === undefined) return false;
    this.nowUs = this.#heap.poppedAt;
    event.fire(this);
    return true;
  }

  /**
   * Starts an event. Everything that happens until the next call belongs to it.
   *
   * @param code the kind of event; see {@link CODE}.
   * @param source its node, its device or the script.
   * @param detail what else the trace hash should cover, such as the hash of a message.
   * @param parent the trace event that caused it.
   */
  begin(code: number, source: number, detail: number, parent: number): void {
    this.sequence++;
    this.states?.begin();
    this.running = undefined;
    this.cause = parent;
    const codeAndSource = (code << 16) ^ source;
    this.hash.add(this.nowUs, codeAndSource, detail);
    this.actionLog?.add('event', codeAndSource, detail);
    if (this.sequence > this.limits.events) this.#failForEvents(this.limits.events);
    else if (this.stopsFlood && isFlood(this.sequence, this.nowUs / 1000))
      this.#failForEvents(this.sequence - 1);
  }

  #failForEvents(limit: number): void {
    const lead = { kind: 'amount', unit: 'messages' } as const;
    this.fail(broken('bounded work/events', { limit }, { kind: 'budget', lead }));
  }

  /** Ends the run with a violation, unless it has already ended. */
  fail(seen: Failure): void {
    if (this.ending !== undefined) return;
    const violation = boundedViolation(rewordedViolation(seen, this.vocabulary));
    this.ending = { violation, reported: seen };
    const { node } = violation;
    const contradicts = (seen.events ?? []).map(contradictedBy);
    this.recorder?.add({
      atUs: this.nowUs,
      kind: 'violation',
      node,
      parent: this.cause,
      ...describeViolation(violation),
      ...(contradicts.length === 0 ? {} : { contradicts }),
    });
  }

  /** Ends the run without a verdict, because the suite or the harness has a bug. */
  abort(error: unknown): void {
    if (this.ending !== undefined) return;
    this.defect = error instanceof Error ? error : new Error(String(error));
    this.ending = {};
  }

  /** Ends the run without a violation. */
  finish(): void {
    this.ending ??= {};
  }

  /** Fails a run that has already finished. Some violations can be detected only at the end. */
  judge(violation: Violation): void {
    this.ending = undefined;
    this.fail(violation);
  }

  /**
   * Hashes and records a fault that the script injects. The fault becomes the cause of what follows.
   *
   * @param hashed stands for the fault in the hash.
   */
  fault(node: SimNode | undefined, text: Sentence, hashed: Sentence = text): void {
    this.hash.add(node?.index ?? -1, CODE.fault, copyValue(hashed, 'the fault').hash);
    if (this.recorder !== undefined) this.cause = this.trace('fault', node?.id, text);
  }

  countFault(name: string): void {
    this.faults.set(name, (this.faults.get(name) ?? 0) + 1);
  }

  /** Records an event and returns its sequence number. It returns 0 if the run isn't recorded. */
  trace(kind: TraceKind, node: NodeId | undefined, text: string | Sentence): number {
    if (this.recorder === undefined) return 0;
    if (this.recorder.isOmitting && ROUTINE.has(kind)) return this.recorder.omit();
    return this.recorder.add({ atUs: this.nowUs, kind, node, parent: this.cause, text });
  }
}
