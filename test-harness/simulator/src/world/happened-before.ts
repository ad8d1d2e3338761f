import type { NodeId } from '@lockstep/api';
import type { Causality, Mark } from '../suite/causality.ts';

/** The part of the world that this file needs. */
interface Events {
  /** The number of the current event. */
  readonly sequence: number;
  node(id: NodeId): { readonly index: number };
}

/** A matrix clock. Entry [i][j] is the number of marks from process j that process i is known to have seen. */
type Knowledge = readonly (readonly number[])[];

/**
 * What a process knows at the end of an event. All messages sent in that event share it. It stays mutable until the
 * event ends, because a judge may still add a mark after the node has sent a message.
 */
export interface CausalPast {
  knowledge: Knowledge;
}

/** What a node or device knows as of the event `sequence`. */
interface Process {
  sequence: number;
  past: CausalPast;
  /** The last clock received from each process, so that we can skip merging the same clock twice. */
  readonly latest: (Knowledge | undefined)[];
  /** How many marks from each process the node had seen when it submitted its latest durable write. */
  stored: readonly number[];
}

/**
 * Tracks the happened-before relation (Lamport, 1978) between marks that judges set. It uses a matrix clock, so it
 * also tracks what each process knows about the others' knowledge. A node keeps its knowledge when it crashes,
 * because that knowledge may be on its disk. None of this affects the trace hash.
 */
export class HappenedBefore implements Causality {
  readonly #world: Events;
  readonly #processes: Process[];
  readonly #boots = new Map<NodeId, Mark>();

  /** @param processes the number of nodes and devices. Nodes come first. */
  constructor(world: Events, processes: number) {
    this.#world = world;
    const nothing = Array.from({ length: processes }, () => 0);
    const knowledge = nothing.map(() => nothing);
    this.#processes = nothing.map(() => ({ sequence: -1, past: { knowledge }, latest: [], stored: nothing }));
  }

  /** Returns the knowledge to attach to everything a process sends in the current event. */
  sent(process: number): CausalPast {
    const known = this.#process(process);
    if (known.sequence !== this.#world.sequence) {
      known.sequence = this.#world.sequence;
      known.past = { knowledge: known.past.knowledge };
    }
    return known.past;
  }

  /** Merges the knowledge in a message into the receiver's. */
  received(process: number, sender: number, { knowledge }: CausalPast): void {
    const { latest } = this.#process(process);
    if (latest[sender] === knowledge) return;
    latest[sender] = knowledge;
    const past = this.sent(process);
    past.knowledge = merge(past.knowledge, knowledge, process, sender);
  }

  /** Records that a write is now durable. The write holds what the node knew when it was submitted. */
  wrote(process: number, { knowledge }: CausalPast): void {
    const known = this.#process(process);
    known.stored = laterOf(known.stored, rowOf(knowledge, process));
  }

  /** Marks a node's boot, before any of its code runs. */
  booted(node: NodeId): void {
    this.#boots.set(node, this.mark(node));
  }

  mark(node: NodeId): Mark {
    const { index } = this.#world.node(node);
    const past = this.sent(index);
    const own = [...rowOf(past.knowledge, index)];
    const count = (own[index] ?? 0) + 1;
    own[index] = count;
    past.knowledge = past.knowledge.map((row, i) => (i === index ? own : row));
    return { node, count };
  }

  bootOf(node: NodeId): Mark {
    return this.#boots.get(node) ?? { node, count: 0 };
  }

  hasHeard(node: NodeId, witness: NodeId, since: Mark): boolean {
    const { knowledge } = this.#process(this.#world.node(node).index).past;
    const row = rowOf(knowledge, this.#world.node(witness).index);
    return (row[this.#world.node(since.node).index] ?? 0) >= since.count;
  }

  hasStored(node: NodeId, since: Mark): boolean {
    const { stored } = this.#process(this.#world.node(node).index);
    return (stored[this.#world.node(since.node).index] ?? 0) >= since.count;
  }

  #process(index: number): Process {
    const process = this.#processes[index];
    if (process === undefined) throw new RangeError(`there is no process ${index}`);
    return process;
  }
}

/** Merges two clocks. The receiver also learns everything the sender knew. This runs for every message. */
function merge(mine: Knowledge, theirs: Knowledge, receiver: number, sender: number): Knowledge {
  let merged: (readonly number[])[] | undefined;
  for (let i = 0; i < mine.length; i++) {
    const row = rowOf(mine, i);
    let later = laterOf(row, rowOf(theirs, i));
    if (i === receiver) later = laterOf(later, rowOf(theirs, sender));
    if (later !== row) (merged ??= [...mine])[i] = later;
  }
  return merged ?? mine;
}

/**
 * Returns the element-wise maximum. It returns one of its arguments if possible, so that later calls can compare by
 * identity.
 */
function laterOf(a: readonly number[], b: readonly number[]): readonly number[] {
  if (a === b) return a;
  let hasFirstAll = true;
  let hasSecondAll = true;
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0);
    if (difference < 0) hasFirstAll = false;
    else if (difference > 0) hasSecondAll = false;
  }
  if (hasFirstAll) return a;
  return hasSecondAll ? b : a.map((count, i) => Math.max(count, b[i] ?? 0));
}

function rowOf(knowledge: Knowledge, process: number): readonly number[] {
  return knowledge[process] ?? [];
}
