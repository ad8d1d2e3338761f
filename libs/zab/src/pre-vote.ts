/*
 * The option `preVote` (Raft dissertation §9.6). It isn't part of the Zab paper, so you can skip this file.
 *
 * Raft and Paxos need a new RPC to poll the others before they start a term. Zab has that poll already: a prospective
 * leader collects CEPOCH from a majority before it picks an epoch, and those replies promise nothing. But a server
 * answers even while its leader is working. So a server that reaches a majority, but not the leader, deposes it.
 *
 * The option adds the missing rule: a server that has a leader supports no candidate. It marks its CEPOCH as
 * `isLoyal`, which `Discovery` doesn't count, and it ignores NEWEPOCH. Leases need the same rule, so it's in
 * `Server.isBarred`.
 *
 * A candidate whose epoch is behind isn't blocked, because it picks an epoch after the latest one that the majority
 * reports.
 */
import type { ServerParts } from '@lockstep/consensus';
import type { Transaction } from './messages.ts';

/** Turns the rule on, if the server has the option. */
export function withPreVote(parts: ServerParts<Transaction>): ServerParts<Transaction> {
  return { ...parts, isSticky: parts.options.preVote === true };
}
