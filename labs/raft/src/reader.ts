import type { Raft } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import { isTerm } from './seen.ts';
import type { RaftObservation } from './seen.ts';
import { describe } from './service.ts';
import type { ServiceSettings } from './service.ts';
import { say } from './words.ts';

/** Calls the optional read methods on one boot of a server, and reports the results to the judges. */
export class Reader {
  /** The calls of `readIndex` that haven't settled yet. */
  pending = 0;
  /** The calls of `readIndex` that have rejected. */
  rejected = 0;
  readonly hasReadIndex: boolean;
  readonly hasLeases: boolean;
  readonly #raft: Raft;
  readonly #context: BootContext<RaftObservation>;
  #rounds = 0;

  constructor(raft: Raft, context: BootContext<RaftObservation>) {
    this.#raft = raft;
    this.#context = context;
    const { isStrict = false } = context.settings as ServiceSettings;
    this.hasReadIndex = isStrict && typeof raft.readIndex === 'function';
    this.hasLeases = isStrict && typeof raft.leaseReadIndex === 'function';
  }

  /** Calls `leaseReadIndex` once and `readIndex` `count` times. Must run inside an event of the node. */
  read(count: number): void {
    const round = ++this.#rounds;
    const { isLeader } = this.#raft.status();
    this.#context.observe({ kind: 'reading', round });
    const leased = this.hasLeases ? this.#raft.leaseReadIndex?.() : undefined;
    if (leased !== undefined) this.#report('leaseReadIndex', round, leased, isLeader);
    for (let i = 0; this.hasReadIndex && i < count; i++) void this.#readIndex(round, isLeader);
  }

  async #readIndex(round: number, isLeader: boolean): Promise<void> {
    this.pending++;
    let index: unknown;
    try {
      index = await this.#raft.readIndex?.();
    } catch {
      this.rejected++;
      return;
    } finally {
      this.pending--;
    }
    this.#report('readIndex', round, index, isLeader);
  }

  #report(method: 'readIndex' | 'leaseReadIndex', round: number, index: unknown, isLeader: boolean): void {
    const { atBoot } = this.#context.settings as ServiceSettings;
    // Like a term, a read index may be 0.
    if (!isTerm(index)) {
      const what = say('answer of a read', { method, index: describe(index) });
      this.#context.observe({ kind: 'misused', what });
    } else if (!isLeader) {
      this.#context.observe({ kind: 'misused', what: say('read on a follower', { method, index }) });
    } else if (method === 'leaseReadIndex' && atBoot?.clockDriftBound === undefined) {
      this.#context.observe({ kind: 'misused', what: say('lease without a bound', { index }) });
    } else {
      this.#context.observe({ kind: 'read', text: say('reads', { method, index }), method, round, index });
    }
  }
}
