import type { NodeId } from '@lockstep/api';
import type { Judge, Moment, Occurrence, Violation, WorldView } from '@lockstep/test-harness/suite';
import { show } from '../src/commands.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';
import { rounded } from './election-safety.ts';
import { Terms } from './terms.ts';

/** The server that applied an index in the lowest term. */
interface Witness extends Occurrence {
  readonly node: NodeId;
  readonly term: number;
}

/** When a server took a snapshot, and its last index. */
interface Snapshot extends Occurrence {
  readonly index: number;
}

/**
 * Checks leader completeness (Raft, Figure 3) from the outside. Every later leader has each committed entry in its
 * log, so it must put new commands after that entry.
 *
 * If a server has applied index j in term s, that entry was committed in term s or earlier. So a leader of term s or
 * later must not accept a command at index j or below. If it does, it either lacks the entry or is about to overwrite
 * it.
 *
 * This judge also checks that a leader only appends (Figure 3). Within one term its indexes must increase without
 * gaps, because Raft adds no entries of its own.
 */
export function leaderCompleteness(settings: WorldView['settings'] = {}): Judge<RaftObservation> {
  const terms = new Terms(settings);
  const committed: Witness[] = [];
  const sampled = new Map<NodeId, { readonly boot: number; readonly applied: number }>();
  /** The last snapshot that each server took. */
  const snapshots = new Map<NodeId, Snapshot>();
  const lastStart = new Map<
    NodeId,
    Occurrence & { readonly boot: number; readonly term: number; readonly index: number }
  >();

  function learn(seen: RaftObservation & { kind: 'status' }, { node = '', boot, atMs }: Moment): void {
    const before = sampled.get(node);
    const from = before?.boot === boot ? before.applied : 0;
    sampled.set(node, { boot, applied: seen.applied });
    for (let i = from; i < seen.applied; i++) {
      const known = committed[i];
      if (known === undefined || seen.term < known.term) committed[i] = { node, atMs, term: seen.term };
    }
  }

  function check(
    seen: RaftObservation & { kind: 'proposed' },
    { node = '', boot, atMs }: Moment,
  ): Violation | undefined {
    const { index, term, command } = seen;
    const previous = lastStart.get(node);
    lastStart.set(node, { node, atMs, boot, term, index });
    const place = { node, term, command: show(command), index };
    for (let i = index - 1; i < committed.length; i++) {
      const witness = committed[i];
      if (witness === undefined || witness.term > term) continue;
      const applied = { other: witness.node, last: i + 1, before: witness.term };
      const entry = terms.at(i + 1);
      const last = committed.findLastIndex((one) => one !== undefined && one.term <= term) + 1;
      const reach = last > index ? say('short log', { end: index - 1, last }) : '';
      const cause =
        entry === undefined
          ? reach
          : [
              say('missing command', { command: terms.nameOf(entry.command, command) }),
              reach,
              terms.blameOldTerm(entry),
            ];
      const facts = entry === undefined ? { events: [witness] } : terms.factsOfLoss(entry, node, command);
      return broken('leader completeness/lacks', { ...place, ...applied, cause }, facts);
    }
    if (previous?.boot !== boot || previous.term !== term || index === previous.index + 1) return undefined;
    const values = { ...place, last: previous.index };
    if (index > previous.index) return broken('contract/gap', values, { events: [previous] });
    return wentBack(values, previous, snapshots.get(node));
  }

  return {
    property: 'leader completeness' satisfies Property,
    observe(seen, moment) {
      terms.observe(seen, moment);
      if (seen.kind === 'status') learn(seen, moment);
      if (seen.kind === 'compacted')
        snapshots.set(moment.node ?? '', { node: moment.node, atMs: moment.atMs, index: seen.index });
      return seen.kind === 'proposed' ? check(seen, moment) : undefined;
    },
  };
}

/** Reports a leader that reused an index. If it took a snapshot after its previous command, the report says so. */
function wentBack(
  values: Readonly<Record<'node' | 'command', string> & Record<'term' | 'index' | 'last', number>>,
  previous: Occurrence,
  snapshot: Snapshot | undefined,
): Violation {
  if (snapshot === undefined || snapshot.atMs < previous.atMs)
    return broken('leader append-only/back', values, { events: [previous] });
  const cause = values.index === snapshot.index + 1 ? say('tail dropped', {}) : '';
  return broken(
    'leader append-only/after a snapshot',
    { ...values, at: rounded(snapshot.atMs), snapshot: snapshot.index, cause },
    { events: [previous, snapshot] },
  );
}
