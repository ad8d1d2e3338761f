import type { NodeId } from '@lockstep/api';
import type { Judge, Moment, Violation } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import type { Command } from '../src/commands.ts';
import type { InspectedState, RaftObservation } from '../src/seen.ts';
import { broken, say } from '../src/words.ts';

/*
 * Judges that use inspect(). They report which invariant broke first, often long before the service can notice. They
 * are advisory: no verdict depends on them.
 */

/**
 * Log matching (Raft, Figure 3): if two logs have an entry with the same index and term, they are identical up to
 * that entry.
 */
export function logMatching(): Judge<RaftObservation> {
  const entries = new Map<
    string,
    { readonly command: Command; readonly previous: number; readonly node: NodeId }
  >();
  const logs = new Map<NodeId, Map<number, number>>();

  return advisory('log matching', (seen, node) => {
    const terms = updateTerms(logs, node, seen);
    for (const { index, term, command } of seen.entries) {
      const previous = terms.get(index - 1) ?? 0;
      const key = `${index}/${term}`;
      const known = entries.get(key);
      if (known === undefined) entries.set(key, { command, previous, node });
      else if (known.command !== command) {
        const commands = { command: show(command), before: show(known.command) };
        if (known.node === node) return broken('log matching/changed', { node, ...commands, index, term });
        return broken('log matching/commands', { node, other: known.node, ...commands, index, term });
      } else if (known.previous !== previous) {
        const terms = { own: previous, theirs: known.previous };
        if (known.node === node)
          return broken('log matching/term changed', { node, index: index - 1, ...terms });
        return broken('log matching/before', { node, other: known.node, index, term, ...terms });
      }
    }
    return undefined;
  });
}

/** An entry's term, and the server that first committed it, with that server's term at the time. */
interface Commit {
  readonly term: number;
  readonly by: NodeId;
  readonly inTerm: number;
}

/**
 * Leader completeness (Raft, Figure 3): the log of a new leader holds every entry committed in earlier terms. So no
 * later request conflicts with such an entry, and no server has a reason to delete it.
 */
export function logCompleteness(): Judge<RaftObservation> {
  const logs = new Map<NodeId, Map<number, number>>();
  const roles = new Map<NodeId, string>();
  const committed = new Map<number, Commit>();
  const boots = new Map<NodeId, number>();

  return advisory('leader completeness', (seen, node, { boot }) => {
    // What a crash erases isn't a deletion.
    const before = new Map(boots.get(node) === boot ? logs.get(node) : undefined);
    boots.set(node, boot);
    const terms = updateTerms(logs, node, seen);
    for (const [index, term] of before) {
      if (index <= seen.lastIncludedIndex || terms.get(index) === term) continue;
      const commit = committed.get(index);
      // A leader of an earlier term may still overwrite the entry on a minority.
      if (commit?.term === term && commit.inTerm <= seen.currentTerm)
        return broken('leader completeness/deleted', { node, index, term, other: commit.by });
    }
    const role = `${seen.role} ${seen.currentTerm}`;
    const isNewLeader = seen.role === 'leader' && roles.get(node) !== role;
    roles.set(node, role);
    if (isNewLeader) {
      for (const [index, { term, by, inTerm }] of committed) {
        if (inTerm >= seen.currentTerm || index <= seen.lastIncludedIndex || terms.get(index) === term)
          continue;
        const entry = { index, before: term, other: by };
        return broken('leader completeness/elected without', { node, term: seen.currentTerm, ...entry });
      }
    }
    for (let index = seen.commitIndex; index > seen.lastIncludedIndex && !committed.has(index); index--) {
      const term = terms.get(index);
      if (term !== undefined) committed.set(index, { term, by: node, inTerm: seen.currentTerm });
    }
    return undefined;
  });
}

/**
 * A server votes once per term, its commit index never decreases, and it commits only entries that it has (Raft,
 * Figure 2).
 *
 * @param isRaft false for other algorithms, where a server that has backed the loser may go on to follow the winner.
 */
export function ownState(isRaft = true): Judge<RaftObservation> {
  const before = new Map<NodeId, { readonly seen: InspectedState; readonly boot: number }>();

  return advisory('persistent state', (seen, node, { boot }) => {
    const known = before.get(node);
    before.set(node, { seen, boot });
    if (seen.commitIndex > seen.lastIndex) {
      const values = { node, index: seen.commitIndex, last: seen.lastIndex };
      return broken('persistent state/committed too far', values, { property: 'wrong commit index' });
    }
    if (known === undefined) return undefined;
    const { seen: old } = known;
    const isBound = isRaft && old.currentTerm === seen.currentTerm;
    if (isBound && old.votedFor !== undefined && old.votedFor !== seen.votedFor && known.boot === boot) {
      const votes = { before: old.votedFor, now: seen.votedFor ?? say('nobody', {}) };
      return broken(
        'persistent state/voted twice',
        { node, term: seen.currentTerm, ...votes },
        { property: 'changed vote' },
      );
    }
    if (known.boot === boot && seen.commitIndex < old.commitIndex) {
      const values = { node, before: old.commitIndex, index: seen.commitIndex };
      return broken('persistent state/commit index', values, { property: 'wrong commit index' });
    }
    return undefined;
  });
}

/** Applies the changes in `seen` to a node's log, and returns that log's terms by index. */
function updateTerms(
  logs: Map<NodeId, Map<number, number>>,
  node: NodeId,
  seen: InspectedState,
): ReadonlyMap<number, number> {
  const terms = logs.getOrInsertComputed(node, () => new Map());
  for (const index of terms.keys()) {
    if (!(index > seen.lastIncludedIndex && index <= seen.lastIndex)) terms.delete(index);
  }
  terms.set(seen.lastIncludedIndex, seen.lastIncludedTerm);
  for (const { index, term } of seen.entries) terms.set(index, term);
  return terms;
}

function advisory(
  property: string,
  check: (seen: InspectedState, node: NodeId, moment: Moment) => Violation | undefined,
): Judge<RaftObservation> {
  return {
    property,
    advisory: true,
    observe(seen, moment) {
      const { node } = moment;
      return seen.kind !== 'inspected' || node === undefined ? undefined : check(seen, node, moment);
    },
  };
}
