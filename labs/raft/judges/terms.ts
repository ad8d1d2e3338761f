import type { NodeId } from '@lockstep/api';
import type { Value } from '@lockstep/sentences';
import type { Moment, Occurrence, Violation, WorldView } from '@lockstep/test-harness/suite';
import type { LostEntry } from '../src/leads.ts';
import { showAmong } from '../src/commands.ts';
import type { Command } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { say } from '../src/words.ts';

/** The first time that any server applied an index. */
export interface FirstApplied extends Occurrence {
  readonly node: NodeId;
  readonly boot: number;
  readonly command: Command;
  /** The entry's term. */
  readonly term: number;
  /** The server's own term at the time. */
  readonly inTerm: number;
}

/**
 * Remembers the elections, and when each entry was first applied, so that a judge can explain how a committed entry
 * was lost.
 */
export class Terms {
  readonly #isRaft: boolean;
  readonly #current = new Map<NodeId, number>();
  readonly #elections = new Map<number, Occurrence>();
  readonly #applied: FirstApplied[] = [];

  constructor(settings: WorldView['settings']) {
    this.#isRaft = settings['isRaft'] !== false;
  }

  observe(seen: RaftObservation, { node = '', boot, atMs }: Moment): void {
    if (seen.kind === 'status' || seen.kind === 'became-leader') this.#current.set(node, seen.term);
    if (seen.kind === 'became-leader') this.#elections.set(seen.term, { node, atMs });
    if (seen.kind !== 'applied' || this.#applied[seen.index - 1] !== undefined) return;
    const { index, command, term } = seen;
    this.#applied[index - 1] = { node, boot, atMs, command, term, inTerm: this.#current.get(node) ?? term };
  }

  /** Returns when and where an index was first applied. */
  at(index: number): FirstApplied | undefined {
    return this.#applied[index - 1];
  }

  /** Returns the index at which an entry was first applied, or 0. In Raft, a command has only one index. */
  indexOf(command: Command, term: number): number {
    if (!this.#isRaft) return 0;
    return this.#applied.findIndex((entry) => entry?.command === command && entry.term === term) + 1;
  }

  /**
   * Returns a name that distinguishes a command from all applied commands and from `rival`, which has the same index.
   */
  nameOf(command: Command, rival: Command = command): string {
    return showAmong(command, [rival, ...this.#applied.flatMap((entry) => entry.command)]);
  }

  /** Returns the facts about a lost entry: when it was first applied, and the election of `node`'s current leader. */
  factsOfLoss(
    entry: FirstApplied,
    node: NodeId,
    rival?: Command,
  ): Required<Pick<Violation, 'events' | 'lead'>> {
    const election = this.#elections.get(this.#current.get(node) ?? 0);
    const name = this.nameOf(entry.command, rival);
    const lead: LostEntry = {
      kind: 'lost',
      text: entry.command,
      name,
      isInDoubt: this.blameOldTerm(entry) !== '',
    };
    if (election === undefined) return { events: [entry], lead };
    // Don't blame an election from before the entry was applied. The leader that won it wasn't required to have the
    // entry.
    return { events: [entry, election], lead: election.atMs > entry.atMs ? { ...lead, election } : lead };
  }

  /** Returns a hint about Figure 8 if that bug could explain the lost entry. Otherwise returns an empty text. */
  blameOldTerm({ node, term, inTerm }: FirstApplied): Value {
    const hasOwnEntry = this.#applied.some((entry) => entry.term === inTerm);
    return this.#isRaft && term < inTerm && !hasOwnEntry ? say('old term', { node, term, inTerm }) : '';
  }
}
