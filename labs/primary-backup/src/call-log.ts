import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { say } from './words.ts';

/**
 * What became of a call to a device. `lost` means that the device executed it, but the caller got an error.
 * `completed` is `done` for a disk request, and `refused` is `done` for a claim that another server won.
 */
export type Outcome = 'pending' | 'failed' | 'lost' | 'done' | 'completed' | 'fenced' | 'refused';

/** One boot of one server. */
export interface Caller {
  readonly node: NodeId;
  readonly boot: number;
}

interface Calls {
  count: number;
  outcome: Outcome;
  atMs: number;
}

/**
 * Remembers what became of the calls for each numbered thing, such as a disk request or a packet. A report uses it to
 * explain why a server is stuck, without any help from the implementation.
 */
export class CallLog {
  readonly #calls = new Map<string, Calls>();

  readonly #latestCallers = new Map<number, NodeId>();
  readonly #isInherited: boolean;

  /** @param isInherited true if a successor has to repeat its predecessor's unfinished calls. */
  constructor(isInherited = false) {
    this.#isInherited = isInherited;
  }

  /** Records a new call. */
  called(caller: Caller, number: number, outcome: Outcome, atMs: number): void {
    const key = keyOf(caller, number);
    this.#latestCallers.set(number, caller.node);
    this.#calls.set(key, { count: (this.#calls.get(key)?.count ?? 0) + 1, outcome, atMs });
  }

  /** Records the end of a pending call. */
  ended(caller: Caller, number: number, outcome: Outcome, atMs: number): void {
    const calls = this.#calls.get(keyOf(caller, number));
    if (calls !== undefined) Object.assign(calls, { outcome, atMs });
  }

  /** Returns how often a server has called for this number, and when it last did. */
  attempts(caller: Caller, number: number): Readonly<Pick<Calls, 'count' | 'atMs'>> | undefined {
    return this.#calls.get(keyOf(caller, number));
  }

  /** Describes a server's latest call of `method` for this number. */
  describe(caller: Caller, number: number, method: string): Sentence {
    const { node } = caller;
    const calls = this.#calls.get(keyOf(caller, number));
    if (calls === undefined) {
      const earlier = this.#latestCallers.get(number);
      return earlier === undefined || !this.#isInherited
        ? say('never called', { node, method })
        : say('never called again', { node, method, earlier });
    }
    return say(`call ${calls.outcome}`, { node, method, count: calls.count, at: calls.atMs.toFixed(1) });
  }
}

function keyOf({ node, boot }: Caller, number: number): string {
  return `${node}.${boot} ${number}`;
}
