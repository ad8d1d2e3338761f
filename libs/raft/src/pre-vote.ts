/*
 * The option `preVote` (Raft dissertation §9.6). It isn't part of Figure 2, so you can skip this file.
 *
 * In plain Raft, a server that misses its heartbeats starts a new term, and that term deposes the leader. If the
 * server's links are at fault, this repeats after every election timeout. Two rules prevent it:
 *
 * 1. Before a server starts a term, it polls the others. It goes on only if a majority would vote for it.
 * 2. A server that has a leader supports no candidate, in a poll or in an election (§4.2.3). Leases need the same
 *    rule, so it's in `Server.isVoteBarred`.
 *
 * While a leader reaches a majority, that majority says no, so every poll fails. A leader without a majority steps
 * down (§6.2), which frees its followers. A poll changes no state and promises nothing, so it can't affect safety.
 */
import type { CallOptions, Clock, Timer } from '@lockstep/api';
import type { RequestVoteArgs } from './messages.ts';
import type { RaftNode } from './node.ts';
import { isUpToDate, majorityOf, type Voter } from './rules.ts';
import { every, HEARTBEAT_MS, VOTE_TIMEOUT_MS } from './timing.ts';

/** The option that keeps badly connected servers from deposing a working leader. */
export interface PreVoteOptions {
  /**
   * If true, this server starts a new term only if a majority has no leader, and supports no candidate while it has
   * one. A cluster may mix servers with and without the option. Default: false.
   */
  readonly preVote?: boolean;
}

/** The log of the server that polls. */
export type PreVoteArgs = Pick<RequestVoteArgs, 'lastLogIndex' | 'lastLogTerm'>;

/** A server's answer to a poll. */
export interface PreVoteReply {
  /** The current term of the server that answers. */
  readonly term: number;
  readonly wouldVote: boolean;
}

/** The RPC that PreVote adds. Every server answers it, even without the option. */
export interface PreVoteRpc {
  preVote(args: PreVoteArgs): Promise<PreVoteReply>;
}

/**
 * Answers a poll. Terms aren't compared. Suppose that n1 has the better log, n2 has the later term, and n3 is down.
 * n1 refuses n2 for its log. If n2 also refused n1 for its term, neither could ever win.
 */
export function answerPoll(state: Voter, isVoteBarred: boolean, args: PreVoteArgs): Promise<PreVoteReply> {
  const wouldVote = !isVoteBarred && isUpToDate(args, state.log);
  return Promise.resolve({ term: state.currentTerm, wouldVote });
}

/** Creates a Raft server's poll. */
export function createPoll({ host, peers, state }: RaftNode, won: (term: number) => void): Poll {
  const args = { lastLogIndex: state.log.lastIndex, lastLogTerm: state.log.lastTerm };
  const clients = [...peers.keys()].map((id) => host.peer<PreVoteRpc>(id));
  const questions = clients.map((client) => (options: CallOptions) => client.preVote(args, options));
  return new Poll(host.clock, questions, won);
}

/** Asks one peer whether it would vote for this server. */
type Question = (options: CallOptions) => Promise<PreVoteReply>;

/**
 * One attempt to find a majority that would vote for this server. Like a candidacy, a poll is one of the server's
 * roles. So it ends when a leader or a later term appears, and a late yes can't start an election.
 */
export class Poll {
  /** A server that polls still counts as a follower, because it hasn't started a term or voted for itself. */
  readonly kind = 'follower';
  readonly #clock: Clock;
  readonly #unanswered: Set<Question>;
  readonly #won: (term: number) => void;
  #votesMissing: number;
  #latestTerm = 0;
  #repetition: Timer | undefined;
  #isOver = false;

  /**
   * @param questions one for each peer.
   * @param won receives the latest term among the peers that said yes. The election must use a later term than that.
   */
  constructor(clock: Clock, questions: readonly Question[], won: (term: number) => void) {
    this.#clock = clock;
    this.#unanswered = new Set(questions);
    this.#won = won;
    this.#votesMissing = majorityOf(questions.length + 1);
  }

  /** Counts the server's own yes, and asks each peer until it answers. */
  run(): void {
    this.#countYes();
    if (this.#isOver) return;
    this.#askAll();
    this.#repetition = every(this.#clock, HEARTBEAT_MS, () => this.#askAll());
  }

  /** Ends the poll. Later replies are ignored. */
  end(): void {
    this.#isOver = true;
    this.#repetition?.cancel();
  }

  #askAll(): void {
    for (const question of this.#unanswered) void this.#ask(question);
  }

  async #ask(question: Question): Promise<void> {
    const reply = await question({ timeoutMs: VOTE_TIMEOUT_MS }).catch(() => undefined);
    if (this.#isOver || reply === undefined) return;
    // A peer may reply twice, because the question is repeated.
    const isFirstReply = this.#unanswered.delete(question);
    if (!isFirstReply || !reply.wouldVote) return;
    this.#latestTerm = Math.max(this.#latestTerm, reply.term);
    this.#countYes();
  }

  #countYes(): void {
    this.#votesMissing--;
    if (this.#votesMissing > 0) return;
    this.end();
    this.#won(this.#latestTerm);
  }
}
