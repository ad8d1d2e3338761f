import type { StateChange } from '@lockstep/simulator/trace';

/** The values that one node holds, by name. */
export type NodeValues = ReadonlyMap<string, string>;

/** The minimum number of changes between two checkpoints, and the maximum number of checkpoints. */
const MIN_STRIDE = 500;
const MAX_KEPT = 150;

/** Looks up the state of every node at any moment of the run. */
export class History {
  readonly #changes: readonly StateChange[];
  readonly #stride: number;
  /** One checkpoint for every `stride` changes. */
  readonly #kept: ReadonlyMap<string, NodeValues>[] = [];

  constructor(changes: readonly StateChange[]) {
    this.#changes = changes;
    this.#stride = Math.max(MIN_STRIDE, Math.ceil(changes.length / MAX_KEPT));
    let now: ReadonlyMap<string, NodeValues> = new Map();
    for (let i = 0; i < changes.length; i += this.#stride) {
      this.#kept.push(now);
      now = after(now, changes.slice(i, i + this.#stride));
    }
  }

  /** Returns each node's state after the event with this sequence number, at this time. */
  at(sequence: number, atUs: number): ReadonlyMap<string, NodeValues> {
    const end = this.#countUntil(sequence, atUs);
    const start = Math.max(0, Math.min(Math.floor(end / this.#stride), this.#kept.length - 1));
    return after(this.#kept[start] ?? new Map(), this.#changes.slice(start * this.#stride, end));
  }

  /** The changes are sorted by both sequence number and time. */
  #countUntil(sequence: number, atUs: number): number {
    let [low, high] = [0, this.#changes.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const [ofEvent = 0, ofTime = 0] = this.#changes[middle] ?? [];
      if (ofEvent <= sequence && ofTime <= atUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Applies changes to a state. Unchanged nodes share their values with the old state. */
function after(
  state: ReadonlyMap<string, NodeValues>,
  changes: readonly StateChange[],
): ReadonlyMap<string, NodeValues> {
  const result = new Map(state);
  const own = new Map<string, Map<string, string>>();
  for (const [, , node, name, value] of changes) {
    let held = own.get(node);
    if (held === undefined) {
      held = new Map(state.get(node));
      own.set(node, held);
      result.set(node, held);
    }
    if (value === null) held.delete(name);
    else held.set(name, value);
  }
  return result;
}
