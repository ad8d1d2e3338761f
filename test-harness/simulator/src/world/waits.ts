import type { NodeId } from '@lockstep/api';
import type { AwaitedEvent, MatchedEvent } from '../suite/awaited.ts';
import type { NodeWork } from './node-work.ts';

/** What a script waits for: the n-th event of some kind, within a time limit. */
type Asked<Kind> = Omit<AwaitedEvent, 'kind'> & { readonly kind: Kind };

/** A waiting script. `left` counts the events that it still needs. */
interface Wait<Kind, Met> extends Asked<Kind> {
  readonly nodes: readonly NodeId[];
  left: number;
  readonly notify: (met: Met | undefined) => void;
}

/** The scripts that are waiting for events on nodes. */
export class Waits<Kind, Met> {
  readonly #waits = new Set<Wait<Kind, Met>>();

  get areAny(): boolean {
    return this.#waits.size > 0;
  }

  /**
   * Resolves with the awaited event, or with `undefined` on timeout.
   *
   * @param later schedules a step of the script after `ms`.
   */
  wait(
    nodes: readonly NodeId[],
    asked: Asked<Kind>,
    later: (ms: number, act: () => void) => void,
  ): Promise<Met | undefined> {
    return new Promise((resolve) => {
      const notify = (met: Met | undefined): void => later(0, () => resolve(met));
      const wait = { ...asked, nodes, left: asked.count, notify };
      this.#waits.add(wait);
      later(asked.withinMs, () => {
        if (this.#waits.delete(wait)) notify(undefined);
      });
    });
  }

  /** Counts an event on a node and yields the waits that it completes. */
  *over(node: NodeId, kind: Kind): Generator<Wait<Kind, Met>, void> {
    for (const wait of this.#waits) {
      if (wait.kind !== kind || !wait.nodes.includes(node) || --wait.left > 0) continue;
      this.#waits.delete(wait);
      yield wait;
    }
  }
}

/** The two kinds of overlap: an event that arrives during a step, and a step that starts its next write. */
export type Overlap = 'arrival' | 'next write';

/** Waits for events by kind. Kinds are numbered in the order in which they first occur in the run. */
export class EventWaits extends Waits<number, MatchedEvent> {
  readonly #kinds = new Map<string, number>();

  /**
   * Called when an event reaches its node. If a script is waiting for the event, returns whether to hold the event
   * back, and a function that wakes the script.
   */
  meet(work: NodeWork): { readonly isHeld: boolean; readonly notify: () => void } | undefined {
    const kind = this.#kinds.getOrInsert(work.kind, this.#kinds.size);
    const { node, from } = work;
    for (const { keeps, notify } of this.over(node.id, kind)) {
      const copy = keeps === undefined ? undefined : work.duplicate();
      const isHeld = keeps === 'it' && copy !== undefined;
      const kept = isHeld ? work : copy;
      if (isHeld) work.noteHeld();
      const met = { node: node.id, ...(from === undefined ? {} : { from: from.id }) };
      return { isHeld, notify: () => notify({ ...met, release: () => kept?.deliver() }) };
    }
    return undefined;
  }
}
