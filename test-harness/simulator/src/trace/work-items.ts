import type { NodeId } from '@lockstep/api';
import { isDeviceResult, type TraceEvent, type TraceKind } from './event.ts';
import { readMessage, type MessagePart } from './message-event.ts';
import type { StateChange } from './states.ts';

/** A work item: everything that a node or the script does in one simulation event. */
export interface WorkItem {
  readonly node: NodeId | undefined;
  /** The trigger, such as a delivered message, a timer or a finished write. */
  readonly opener: TraceEvent;
  /** All its trace events, starting with the opener. */
  readonly events: TraceEvent[];
  /** The changes to the node's state, except for the parts that the harness tracks itself. */
  readonly changes: StateChange[];
}

/** The kinds of trace events that start a work item. */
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

/** The kinds of trace events with which the test starts a work item. */
const SCRIPTED: ReadonlySet<TraceKind> = new Set(['boot', 'control', 'fault', 'note', 'violation']);

/** Matches the parts of a node's state that the harness tracks itself. */
const OF_HARNESS =
  /^(timers|writing|disk|network|machine|operations|message|applied|inspect|fields|entries|confirmed|returned)\//;

/** Groups a trace into work items, and links each work item to its cause. */
export class WorkItems {
  readonly all: WorkItem[] = [];
  readonly #byEvent = new Map<number, WorkItem>();
  readonly #byNode = new Map<NodeId | undefined, WorkItem[]>();

  constructor(trace: readonly TraceEvent[], states: readonly StateChange[]) {
    for (const event of trace) this.#add(event);
    this.#addChanges(states);
  }

  /** Returns the work item that an event belongs to. */
  of(sequence: number | undefined): WorkItem | undefined {
    return sequence === undefined ? undefined : this.#byEvent.get(sequence);
  }

  /** Returns the work item that directly caused this one, on the same node or on a message's sender. */
  causeOf({ opener }: WorkItem): WorkItem | undefined {
    return this.of(opener.parent);
  }

  /**
   * Reports whether the test started a work item. If so, the work item's parent is merely the test's previous action,
   * and isn't its cause.
   */
  isScripted(work: WorkItem): boolean {
    const { kind, atUs, node } = work.opener;
    if (kind !== 'crash') return SCRIPTED.has(kind);
    // A crash that was scheduled after a number of sends or writes happens inside one of the node's own work items.
    const cause = this.causeOf(work);
    return cause === undefined || cause.node !== node || cause.opener.atUs !== atUs || this.isScripted(cause);
  }

  /** Returns a node's work items in order. `undefined` stands for the script and the world. */
  ofNode(node: NodeId | undefined): readonly WorkItem[] {
    return this.#byNode.get(node) ?? [];
  }

  /** All nodes that have at least one work item. */
  get nodes(): readonly NodeId[] {
    return [...this.#byNode.keys()].filter((node) => node !== undefined);
  }

  /**
   * Returns a node's last work item before `sequence` that matches `sort`, which is a kind of trigger or a predicate.
   */
  lastOf(
    node: NodeId | undefined,
    sort: TraceKind | ((work: WorkItem) => boolean),
    sequence: number = Infinity,
  ): WorkItem | undefined {
    const matches = typeof sort === 'string' ? ({ opener }: WorkItem) => opener.kind === sort : sort;
    return this.ofNode(node).findLast((work) => work.opener.sequence < sequence && matches(work));
  }

  #add(event: TraceEvent): void {
    let work = OPENERS.has(event.kind) ? undefined : this.#workAround(event);
    if (work === undefined) {
      work = { node: event.node, opener: event, events: [], changes: [] };
      this.all.push(work);
      this.#byNode.getOrInsert(event.node, []).push(work);
    }
    work.events.push(event);
    this.#byEvent.set(event.sequence, work);
  }

  #workAround({ node, parent, atUs }: TraceEvent): WorkItem | undefined {
    const before = this.of(parent);
    if (before?.node === node && before?.opener.atUs === atUs) return before;
    // A device's own step has no opening event. So we group its events by their time and cause.
    const last = this.all.at(-1);
    const goesOn = last?.node === node && last?.opener.parent === parent && last?.opener.atUs === atUs;
    return goesOn ? last : undefined;
  }

  #addChanges(states: readonly StateChange[]): void {
    const latest = new Map<NodeId, WorkItem>();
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

/** Returns the message that triggered a work item. */
export function messageOf({ opener }: WorkItem): MessagePart | undefined {
  return opener.kind === 'deliver' ? readMessage(opener) : undefined;
}

/** Returns the descriptions of a work item's changes to its node's internal state. */
export function stateChangesOf({ changes }: WorkItem): string[] {
  return changes.flatMap(([, , , , , text]) => text ?? []);
}

/** Returns the texts of a work item's events of these kinds, except for a device's result that triggered it. */
export function textsOf({ events }: WorkItem, ...kinds: readonly TraceKind[]): string[] {
  return events
    .filter((event) => kinds.includes(event.kind) && event.text !== '' && !isDeviceResult(event))
    .map(({ text }) => text);
}

/** Returns the facts that a work item established, in a form that can be compared across nodes. */
export function factsOf(work: WorkItem): string[] {
  return [
    ...work.changes.flatMap(([, , , name, value]) => (value === null ? [] : [`${name}: ${value}`])),
    ...textsOf(work, 'observe', 'device'),
  ];
}
