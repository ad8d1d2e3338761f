/* What a replicated log owes at the end of a quiet period. */
import type { PendingWork } from '@lockstep/test-harness/suite';
import { show } from './commands.ts';
import { leadTo } from './lag.ts';
import type { ServerProgress } from './lag.ts';
import { say } from './words.ts';

/**
 * The servers must have a leader, and be in its term. That leader must have applied the commands that it accepted, and
 * the others must have applied as much as the leader.
 *
 * A former leader may have applied more. Raft can't commit those entries again until a command arrives (§5.4.2).
 */
export function findUndone(servers: readonly ServerProgress[]): PendingWork | undefined {
  const [leader] = servers.filter((one) => one.status.isLeader).sort((a, b) => b.status.term - a.status.term);
  if (leader === undefined) {
    const nodes = servers.map(({ node }) => node);
    return { what: say('undone/no leader', { nodes }), actors: nodes };
  }
  const followers = servers.filter((one) => one !== leader);
  return strayTerm(leader, followers) ?? uncommitted(leader, followers) ?? laggard(leader, followers);
}

function strayTerm(leader: ServerProgress, followers: readonly ServerProgress[]): PendingWork | undefined {
  const { term } = leader.status;
  const stray = followers.find(({ status }) => status.term !== term);
  if (stray === undefined) return undefined;
  const values = { leader: leader.node, term, node: stray.node, other: stray.status.term };
  return { what: say('undone/term', values), actors: [leader.node, stray.node] };
}

function uncommitted(leader: ServerProgress, followers: readonly ServerProgress[]): PendingWork | undefined {
  const { node, status, accepted, commands } = leader;
  if (accepted?.term !== status.term || accepted.index <= commands.length) return undefined;
  const { index, command } = accepted;
  // The follower that is furthest behind is the most likely one to hold up the majority.
  const [slowest = leader] = followers.toSorted((a, b) => a.commands.length - b.commands.length);
  // If every follower has applied the command, only the leader's own delivery is missing.
  const waiting = slowest.commands.length < index ? slowest : leader;
  return {
    what: say('undone/accepted', { leader: node, command: show(command), index, last: commands.length }),
    actors: [node],
    lead: leadTo(waiting, index, command),
  };
}

function laggard(leader: ServerProgress, followers: readonly ServerProgress[]): PendingWork | undefined {
  const last = leader.commands.length;
  const behind = followers.find(({ commands }) => commands.length < last);
  if (behind === undefined) return undefined;
  const index = behind.commands.length;
  return {
    what: say('undone/behind', { node: behind.node, index, leader: leader.node, last }),
    actors: [leader.node, behind.node],
    lead: leadTo(behind, index + 1, leader.commands[index]),
  };
}
