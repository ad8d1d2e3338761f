/*
 * The option `preVote` (Raft dissertation §9.6). It isn't part of Paxos, so you can skip this file.
 *
 * A proposer that misses its heartbeats picks a higher ballot, and every acceptor that sees it abandons the leader.
 * If the proposer's links are at fault, this repeats after every timeout, and ballots keep growing ("Paxos Made Live"
 * §5.2). Two rules prevent it:
 *
 * 1. Before a proposer picks a ballot, it polls the acceptors. It goes on only if a majority has no leader.
 * 2. An acceptor that has a leader makes no promise. Leases need the same rule, so it's in `Server.isBarred`.
 *
 * The poll is the same as Raft's, but the answer doesn't depend on the proposer's log. Phase 1 brings any proposer up
 * to date.
 */
import type { CallOptions, NodeId } from '@lockstep/api';
import { Poll } from '@lockstep/consensus';
import type { PreVoteReply, ServerEvents, ServerParts } from '@lockstep/consensus';
import type { PaxosNode } from './acceptor.ts';
import type { Accepted } from './messages.ts';

/** The RPC that PreVote adds. Every server answers it, even without the option. */
interface PreVoteRpc {
  preVote(args: object): Promise<PreVoteReply>;
}

/** Turns both rules on, if the server has the option. */
export function withPreVote(parts: ServerParts<Accepted>, peers: readonly NodeId[]): ServerParts<Accepted> {
  if (parts.options.preVote !== true) return parts;
  const { host } = parts;
  const clients = peers.map((id) => host.peer<PreVoteRpc>(id));
  const questions = clients.map((client) => (options: CallOptions) => client.preVote({}, options));
  return { ...parts, isSticky: true, createPoll: (won) => new Poll(host.clock, questions, won) };
}

/**
 * Returns the handler that answers polls. It doesn't refuse a proposer whose ballot is behind. It reports its own
 * ballot instead, so that the proposer can pick a higher one.
 */
export function pollHandler({ instances }: PaxosNode, server: ServerEvents): PreVoteRpc {
  return {
    preVote: () => Promise.resolve({ term: instances.head.ballot, wouldVote: !server.isBarred }),
  };
}
