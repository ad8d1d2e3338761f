import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/linearizability';
import { Evidence } from '../evidence/evidence.ts';
import type { Recorder } from '../trace/recorder.ts';
import { StateRecorder } from '../trace/states.ts';
import { cut } from '../trace/bounded.ts';
import type { TraceEvent, TraceKind } from '../trace/event.ts';
import { violationText } from '../trace/phrases.ts';
import type { WhatIf } from './what-if.ts';
import { TraceHash } from '../trace/hash.ts';
import { boundedViolation } from '../suite/verdict.ts';
import type { Violation } from '../suite/verdict.ts';
import { broken } from '../suite/words.ts';
import { copyValue } from './copy.ts';
import { MAX_TIE, EventHeap } from './event-heap.ts';
import { SITE } from './chooser.ts';
import type { Chooser } from './chooser.ts';
import { Crossings } from './crossing.ts';
import type { Drain, Engine, IsProxy } from './engine.ts';
import type { HappenedBefore } from './happened-before.ts';
import type { Network } from './network.ts';
import type { Novelty } from './novelty.ts';
import type { EventWaits, Overlap, Waits } from './waits.ts';

/** A node as the world itself knows it; the nodes are `SimNode`s. */
export interface Member {
  readonly id: NodeId;
  /** Its place among all nodes, from 0. */
  readonly index: number;
}

/** When the code of a node broke, as `no crash` tells it. */
export type CrashTime = 'running' | 'starting' | 'loading' | 'rejected' | 'rejected at its start';

/** The boot of a node whose event is being executed. */
export interface Running {
  readonly node: Member;
  readonly alive: boolean;
  /** The world's event in which its code was loaded and started. */
  readonly bootSequence: number;
  /** The violation of code that throws `error` and does not catch it. */
  crashOf(error: unknown, when: CrashTime): Failure;
  /** Its code has thrown; `how` says in which way, for the message. */
  failed(error: unknown, when?: CrashTime): void;
}

/** Something that happens at a time. `parent` is the trace event that caused it. */
export abstract class Scheduled {
  parent = 0;
  abstract fire(world: World): void;
}

/** Codes of what happens, for the trace hash. Never renumbered: recorded hashes are compared across versions. */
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

/** A violation, and what is known of the code that threw. */
export type Failure = Violation & { readonly stack?: string; readonly notImplemented?: true };

/** Returns the text, phrase and property of a violation's trace event. */
export function describeViolation(violation: Violation): Pick<TraceEvent, 'text' | 'phrase' | 'property'> {
  const { message, phrase } = violation;
  // In a timeline, "no crash" would read as if nothing had crashed.
  const property = violation.property === 'no crash' ? 'crash' : violation.property;
  return {
    text: cut(violationText(property, message)),
    property,
    ...(phrase === undefined ? {} : { phrase }),
  };
}

/** Why and with what a run ended. */
export interface Ending {
  readonly violation?: Failure;
  /** What the evidence adds to the violation. */
  readonly finding?: Sentence;
}

/** Deterministic limits of a run; see `Budget`. */
export interface WorldLimits {
  readonly events: number;
  readonly messages: number;
  readonly bytes: number;
  readonly timers: number;
  readonly logLines: number;
}

/** Limits that correct implementations stay far below. */
export const DEFAULT_LIMITS: WorldLimits = {
  events: 5_000_000,
  messages: 1_000_000,
  bytes: 1_000_000_000,
  timers: 10_000,
  logLines: 10_000,
};

/**
 * The simulated world: virtual time, the queue of what is to happen, and the accounts of what did.
 * Its parts know messages, nodes and disks; the world only puts events in order.
 *
 * Fields that begin as `undefined` say so: the engine would take each order in which they come to be for another kind
 * of object, and every event reads them.
 */
export class World<Node extends Member = Member> {
  /** Virtual time in µs. */
  nowUs = 0;
  /** Number of events executed; the position of the present one in the total order. */
  sequence = 0;
  /** Trace event that causes what is done now. */
  cause = 0;
  ending: Ending | undefined = undefined;
  /** A fault of the suite or the harness itself: the run has no verdict. */
  defect: Error | undefined = undefined;
  /** Whose event is being executed; `undefined` for the script's and the world's own. */
  running: Running | undefined = undefined;
  /** Names of situations reached. */
  readonly reached = new Set<string>();
  readonly faults = new Map<string, number>();
  readonly hash = new TraceHash();
  /** The choices that a person has made otherwise; mostly none. */
  whatIf: WhatIf | undefined = undefined;
  /** Present once a judge has asked for it. */
  happenedBefore: HappenedBefore | undefined = undefined;
  /** Present when a search wants to know what is new in the run. */
  novelty: Novelty | undefined = undefined;
  /** Present while a script waits for an overlap. */
  overlaps: Waits<Overlap, NodeId> | undefined = undefined;
  /** Present once a script has waited for an event. */
  eventWaits: EventWaits | undefined = undefined;
  /** Calls of the code under test into ours. */
  readonly crossings = new Crossings();
  readonly nodes: Node[] = [];
  readonly chooser: Chooser;
  readonly drain: Drain;
  /** See `Engine`. */
  readonly isProxy: IsProxy;
  readonly recorder: Recorder | undefined;
  /** The states of each node; kept beside the recording. */
  readonly states: StateRecorder | undefined;
  /** Present when a recorded run should explain its failure. */
  readonly evidence: Evidence | undefined;
  readonly limits: WorldLimits;
  /** See `RunOptions`. */
  readonly onNodeEvent: ((node: NodeId, atMs: number) => void) | undefined;
  /** See `RunOptions`. */
  readonly onNodeLook: (() => void) | undefined;
  readonly #heap = new EventHeap<Scheduled>();
  readonly #byId = new Map<NodeId, Node>();
  #network: Network | undefined;

  constructor(options: {
    chooser: Chooser;
    engine: Engine;
    recorder?: Recorder | undefined;
    explains?: boolean;
    limits: WorldLimits;
    onNodeEvent?: ((node: NodeId, atMs: number) => void) | undefined;
    onNodeLook?: (() => void) | undefined;
  }) {
    this.chooser = options.chooser;
    this.drain = options.engine.makeDrain();
    this.isProxy = options.engine.isProxy;
    this.recorder = options.recorder;
    this.states =
      options.recorder === undefined ? undefined : new StateRecorder(options.recorder, () => this.nowUs);
    this.evidence =
      options.recorder !== undefined && options.explains === true ? new Evidence(this) : undefined;
    this.limits = options.limits;
    this.onNodeEvent = options.onNodeEvent;
    this.onNodeLook = options.onNodeLook;
  }

  /** True if it matters that an event reaches a node in the middle of a step. */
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

  addNode(node: Node): void {
    this.nodes.push(node);
    this.#byId.set(node.id, node);
  }

  find(id: NodeId): Node | undefined {
    return this.#byId.get(id);
  }

  /** The node of this id; throws for an unknown one, with the ids that exist. */
  node(id: NodeId): Node {
    const node = this.#byId.get(id);
    if (node === undefined) {
      throw new RangeError(`there is no node "${id}"; the nodes are ${[...this.#byId.keys()].join(', ')}`);
    }
    return node;
  }

  /**
   * Puts an event into the queue. Events of one source at one time keep their order; those of
   * different sources are ordered by a choice.
   *
   * @param source a small integer that names who schedules: a node, a link, the script.
   */
  schedule(atUs: number, source: number, event: Scheduled): void {
    event.parent = this.cause;
    const tie = this.chooser.choose(SITE.tie, source, atUs, 0, MAX_TIE + 1);
    this.#heap.push(atUs, tie, event);
  }

  /** Executes up to `count` events; false when the run is over. */
  runSlice(count: number): boolean {
    for (let left = count; left > 0; left--) {
      if (this.ending !== undefined) return false;
      if (this.#next()) continue;
      this.fail(broken('progress/nothing left', {}, { kind: 'liveness' }));
    }
    return this.ending === undefined;
  }

  /** Goes on for up to `count` events after the run has ended, which changes its ending no more. */
  runOn(count: number): void {
    for (let left = count; left > 0 && this.#next(); left--);
  }

  /** Executes the next event; false when there is none. */
  #next(): boolean {
    const event = this.#heap.pop();
    if (event === undefined) return false;
    // The heap's first time was the popped one's: the queue is ordered, so time only moves on.
    this.nowUs = this.#heap.poppedAt;
    event.fire(this);
    return true;
  }

  /** Opens an event: everything until the next one is its doing. */
  begin(code: number, source: number, detail: number, parent: number): void {
    this.sequence++;
    this.states?.begin();
    this.running = undefined;
    this.cause = parent;
    this.hash.add(this.nowUs, (code << 16) ^ source, detail);
    if (this.sequence > this.limits.events) {
      const lead = { kind: 'amount', unit: 'messages' } as const;
      this.fail(broken('bounded work/events', { limit: this.limits.events }, { kind: 'budget', lead }));
    }
  }

  /** Ends the run with a violation; the first one counts. */
  fail(seen: Failure): void {
    if (this.ending !== undefined) return;
    const violation = boundedViolation(seen);
    const finding = seen.lead === undefined ? undefined : this.evidence?.follow(seen.lead);
    this.ending = { violation, ...(finding === undefined ? {} : { finding: finding.sentence }) };
    const { node } = violation;
    const us = (ms: number): number => Math.round(ms * 1000);
    const contradicts = [...(seen.events ?? []), ...(finding?.events ?? [])].map(
      ({ node: where, atMs, needed }) => ({
        ...(where === undefined ? {} : { node: where }),
        atUs: us(atMs),
        ...(needed === undefined ? {} : { needed: { from: needed.from, sinceUs: us(needed.sinceMs) } }),
      }),
    );
    this.recorder?.add({
      atUs: this.nowUs,
      kind: 'violation',
      node,
      parent: this.cause,
      ...describeViolation(violation),
      ...(contradicts.length === 0 ? {} : { contradicts }),
    });
  }

  /** Ends the run without a verdict: the suite or the harness is at fault. */
  abort(error: unknown): void {
    if (this.ending !== undefined) return;
    this.defect = error instanceof Error ? error : new Error(String(error));
    this.ending = {};
  }

  /** Ends the run without one. */
  finish(): void {
    this.ending ??= {};
  }

  /** Turns the end of a run without a violation into one with it: what is seen only when all is over. */
  judge(violation: Violation): void {
    this.ending = undefined;
    this.fail(violation);
  }

  /** Notes what the script does to a node, or to the network: in the hash, whole, and as the cause of what follows. */
  fault(node: Member | undefined, text: Sentence): void {
    this.hash.add(node?.index ?? -1, CODE.fault, copyValue(text, 'the fault').hash);
    if (this.recorder !== undefined) this.cause = this.trace('fault', node?.id, text);
  }

  countFault(name: string): void {
    this.faults.set(name, (this.faults.get(name) ?? 0) + 1);
  }

  /** Adds to the recording, if there is one, and makes the event the cause of what follows when `cause` is set. */
  trace(kind: TraceKind, node: NodeId | undefined, text: string | Sentence): number {
    if (this.recorder === undefined) return 0;
    return this.recorder.add({ atUs: this.nowUs, kind, node, parent: this.cause, text });
  }
}
