import type { NodeId, RaftStatus } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Violation } from '@lockstep/test-harness/suite';
import { describeRole, type TermChange } from './driver.ts';
import { say } from './words.ts';

/** A server's state, for a failure message. */
export interface ServerReport {
  readonly id: NodeId;
  /** `down` means crashed. `booting` means that its factory hasn't resolved yet. */
  readonly state: 'up' | 'down' | 'booting';
  readonly isConnected: boolean;
  readonly status?: RaftStatus;
  readonly applied?: number;
}

/** Describes the servers for the message of a violation. Servers in the same state share a sentence. */
export function describeServers(reports: readonly ServerReport[]): readonly Sentence[] {
  const groups = new Map<string, { readonly ids: NodeId[]; readonly state: Sentence }>();
  for (const report of reports) {
    const state = describeServer(report);
    groups.getOrInsert(String(state), { ids: [], state }).ids.push(report.id);
  }
  return [...groups.values()].map(({ ids, state }) => say('server', { id: ids, state }));
}

function describeServer({ state, isConnected, status, applied = 0 }: ServerReport): Sentence {
  const link = isConnected ? '' : say('cut off', {});
  if (state !== 'up' || status === undefined) return say(state === 'down' ? 'crashed' : 'booting', { link });
  // Without a hint, we can't tell whether the server knows of a leader.
  const role =
    status.isLeader || status.leaderHint !== undefined
      ? describeRole(status)
      : say('in term', { term: status.term });
  return say('up', { role, index: applied, link });
}

/** A server's move to a later term. */
export type ServerChange = TermChange & { readonly node: NodeId };

/** Names the first server that left a term although nothing had failed, and the rule that it broke. */
export function describeNextTerm(changes: readonly ServerChange[]): Sentence | '' {
  const first = earliest(changes);
  if (first === undefined) return '';
  const { node, term, atMs, hasLed } = first;
  return say(hasLed ? 'leader began a term' : 'follower began a term', { at: atMs.toFixed(1), node, term });
}

/** Points to the first server that moved to a later term. The other servers only followed its example. */
export function leadToNextTerm(changes: readonly ServerChange[]): Pick<Violation, 'lead'> {
  const first = earliest(changes);
  return first === undefined ? {} : { lead: { kind: 'unprovoked', node: first.node, atMs: first.atMs } };
}

function earliest(changes: readonly ServerChange[]): ServerChange | undefined {
  return changes.toSorted((a, b) => a.atMs - b.atMs)[0];
}
