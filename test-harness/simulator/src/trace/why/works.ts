import type { NodeId } from '@lockstep/api';
import type { TraceEvent, TraceKind } from '../event.ts';
import { readMessage, type MessagePart } from '../message-event.ts';
import type { StateChange } from '../states.ts';

/** All that a node, or the test's script, does in one event: from what set it off to what came of it. */
export interface Work {
  readonly node: NodeId | undefined;
  /** The event that set it off: a message that arrived, a timer, a write that has ended, … */
  readonly opener: TraceEvent;
  /** All that was recorded of it, the opener first. */
  readonly events: TraceEvent[];
  /** The values that the node holds since then; without timers and disk. */
  readonly changes: StateChange[];
}

/** Events of the trace that begin a work. */
const OPENERS: ReadonlySet<TraceKind> = new Set([
  'boot',
  'crash',
  'deliver',
  'timer',
  'disk-done',
  'timeout',
  'control',
  'fault',
]);

/** Names of values that the harness itself keeps. */
const OF_HARNESS =
  /^(timers|writing|disk|network|machine|operations|message|applied|inspect|confirmed|returned)\//;

/** The works of a run, and what caused which. */
export class Works {
  readonly all: Work[] = [];
  readonly #byEvent = new Map<number, Work>();
  readonly #byNode = new Map<NodeId | undefined, Work[]>();

  constructor(trace: readonly TraceEvent[], states: readonly StateChange[]) {
    for (const event of trace) this.#add(event);
    this.#addChanges(states);
  }

  /** The work that an event belongs to. */
  of(sequence: number | undefined): Work | undefined {
    return sequence === undefined ? undefined : this.#byEvent.get(sequence);
  }

  /** The direct cause of a work: on the same node, or on the one that sent the message. */
  causeOf({ opener }: Work): Work | undefined {
    return this.of(opener.parent);
  }

  /** The works of a node, or of the test and the world, in order. */
  ofNode(node: NodeId | undefined): readonly Work[] {
    return this.#byNode.get(node) ?? [];
  }

  /** All nodes that have done something. */
  get nodes(): readonly NodeId[] {
    return [...this.#byNode.keys()].filter((node) => node !== undefined);
  }

  /** The last work of a node, or of the test, that such an event set off, or that is meant. */
  lastOf(
    node: NodeId | undefined,
    sort: TraceKind | ((work: Work) => boolean),
    sequence: number = Infinity,
  ): Work | undefined {
    const isMeant = typeof sort === 'string' ? ({ opener }: Work) => opener.kind === sort : sort;
    return this.ofNode(node).findLast((work) => work.opener.sequence < sequence && isMeant(work));
  }

  #add(event: TraceEvent): void {
    let work = OPENERS.has(event.kind) ? undefined : this.#workAround(event);
    if (work === undefined) {
      work = { node: event.node, opener: event, events: [], changes: [] };
      this.all.push(work);
      this.#byNode.set(event.node, this.#byNode.get(event.node) ?? []);
      this.#byNode.get(event.node)?.push(work);
    }
    work.events.push(event);
    this.#byEvent.set(event.sequence, work);
  }

  #workAround({ node, parent, atUs }: TraceEvent): Work | undefined {
    const before = this.of(parent);
    if (before?.node === node && before?.opener.atUs === atUs) return before;
    // When a device has answered, its caller goes on at a time of its own.
    const last = this.all.at(-1);
    const goesOn = last?.node === node && last?.opener.parent === parent && last?.opener.atUs === atUs;
    return goesOn ? last : undefined;
  }

  #addChanges(states: readonly StateChange[]): void {
    const latest = new Map<NodeId, Work>();
    let next = 0;
    for (const change of states) {
      const [sequence, , node, name] = change;
      for (; next < this.all.length; next++) {
        const work = this.all[next];
        if (work === undefined || work.opener.sequence > sequence) break;
        if (work.node !== undefined) latest.set(work.node, work);
      }
      if (OF_HARNESS.test(name)) continue;
      const own = this.of(sequence);
      (own?.node === node ? own : latest.get(node))?.changes.push(change);
    }
  }
}

/** The message that set a work off. */
export function messageOf({ opener }: Work): MessagePart | undefined {
  return opener.kind === 'deliver' ? readMessage(opener) : undefined;
}

/** The changes that a work has made inside its node, as the rest of sentences about it. */
export function insideOf({ changes }: Work): string[] {
  return changes.flatMap(([, , , , , text]) => text ?? []);
}

/** Texts of what was recorded of a work, of these kinds. */
export function textsOf({ events }: Work, ...kinds: readonly TraceKind[]): string[] {
  return events.flatMap(({ kind, text }) => (kinds.includes(kind) && text !== '' ? [text] : []));
}

/** The facts that a work has made, comparable between nodes. */
export function factsOf(work: Work): string[] {
  return [
    ...work.changes.flatMap(([, , , name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    ...textsOf(work, 'observe', 'device'),
  ];
}
