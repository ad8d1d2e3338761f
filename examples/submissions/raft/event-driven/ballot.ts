import assert from 'node:assert/strict';
import type { Disk, NodeId } from '@lockstep/api';
import type { WriteBuffer } from './write-buffer.ts';

interface TermAndVote {
  readonly term: number;
  readonly votedFor?: NodeId;
}

const BALLOT_NAME = 'ballot';

/** The current term and our vote in it. A change is durable once the caller has flushed the write buffer. */
export class Ballot {
  readonly #buffer: WriteBuffer;
  #state: TermAndVote;

  static async load(disk: Disk, buffer: WriteBuffer): Promise<Ballot> {
    return new Ballot(buffer, (await disk.read<TermAndVote>(BALLOT_NAME)) ?? { term: 0 });
  }

  private constructor(buffer: WriteBuffer, state: TermAndVote) {
    this.#buffer = buffer;
    this.#state = state;
  }

  get term(): number {
    return this.#state.term;
  }

  get votedFor(): NodeId | undefined {
    return this.#state.votedFor;
  }

  advanceTo(term: number): void {
    assert(term > this.term, 'terms only increase');
    this.#update({ term });
  }

  /** Returns whether the candidate has our vote. A repeated request gets the same answer. */
  voteFor(candidateId: NodeId): boolean {
    if (this.votedFor === undefined) this.#update({ term: this.term, votedFor: candidateId });
    return this.votedFor === candidateId;
  }

  #update(state: TermAndVote): void {
    this.#state = state;
    this.#buffer.set(BALLOT_NAME, state);
  }
}
