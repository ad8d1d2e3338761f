import type { NodeId } from '@lockstep/api';
import type { Value } from '@lockstep/sentences';
import type { Judge, Moment, Violation, WorldView } from '@lockstep/test-harness/suite';
import { CHANGED } from '../src/commands.ts';
import type { Command } from '../src/commands.ts';
import { FALSY_SNAPSHOT } from '../src/payloads.ts';
import type { RaftObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';
import { rounded } from './election-safety.ts';
import { Terms, type FirstApplied } from './terms.ts';

/**
 * State machine safety (Raft, Figure 3): if a server has applied a log entry at a given index, no other server will
 * ever apply a different log entry for the same index. This holds even after every server has restarted, because an
 * applied entry is committed and committed entries are durable (§5.4). Snapshots are checked against the entries that
 * they replace (§7).
 */
export function stateMachineSafety(settings: WorldView['settings'] = {}): Judge<RaftObservation> {
  const terms = new Terms(settings);
  const boots = new Map<NodeId, number>();
  /** The last index in each server's latest snapshot. */
  const snapshots = new Map<NodeId, number>();

  function checkEntry(index: number, term: number, command: Command, moment: Moment): Violation | undefined {
    const { node = '' } = moment;
    const first = terms.at(index);
    if (first === undefined || (first.command === command && first.term === term)) return undefined;
    const entries = { ...rivalsOf(terms, command, first), index };
    const values = { node, ...entries, since: rounded(first.atMs) };
    const events = { events: [first] };
    if (first.command !== command) {
      const moved = shifted(terms, { node, index, term, command }, snapshots.get(node));
      if (moved !== undefined) return moved;
      const restarted = since(first, boots);
      const cause = command === CHANGED ? say('shared object', {}) : terms.blameOldTerm(first);
      const both = { ...values, term, first: first.term, restarted, cause };
      return broken(
        'state machine safety/different',
        both,
        command === CHANGED ? events : terms.factsOfLoss(first, node, command),
      );
    }
    return broken('state machine safety/term', { ...values, term, first: first.term }, events);
  }

  function checkSnapshot(seen: RaftObservation & { kind: 'restored' }, node: NodeId): Violation | undefined {
    const { index, term, data } = seen;
    if (data === undefined && terms.at(index)?.command.startsWith(FALSY_SNAPSHOT) !== true)
      return broken('state machine safety/snapshot without data', { node, index });
    if (data !== undefined && (data.lastIncludedIndex !== index || data.commands.length !== index)) {
      const made = data.lastIncludedIndex;
      return broken('state machine safety/snapshot of another index', { node, index, made });
    }
    for (const [i, command] of data?.commands.entries() ?? []) {
      const entry = terms.at(i + 1);
      const place = i + 1;
      if (entry === undefined)
        return broken('state machine safety/snapshot too early', { node, index, missing: place });
      if (entry.command === command) continue;
      const entries = { ...rivalsOf(terms, command, entry), place };
      const restarted = since(entry, boots);
      return broken(
        'state machine safety/snapshot differs',
        { node, index, ...entries, restarted },
        terms.factsOfLoss(entry, node, command),
      );
    }
    const last = terms.at(index);
    if (last === undefined || last.term === term) return undefined;
    const values = { node, index, term, first: last.term };
    return broken('state machine safety/snapshot of another term', values, { events: [last] });
  }

  return {
    property: 'state machine safety' satisfies Property,
    observe(seen, moment) {
      if (moment.node !== undefined) boots.set(moment.node, moment.boot);
      terms.observe(seen, moment);
      if (seen.kind === 'compacted' || seen.kind === 'restored') snapshots.set(moment.node ?? '', seen.index);
      if (seen.kind === 'applied') return checkEntry(seen.index, seen.term, seen.command, moment);
      if (seen.kind === 'restored') return checkSnapshot(seen, moment.node ?? '');
      return undefined;
    },
  };
}

/** Names a command, and the entry that another server applied at the same index. */
function rivalsOf(
  terms: Terms,
  command: Command,
  first: FirstApplied,
): Readonly<Record<'command' | 'other' | 'before', string>> {
  return { command: terms.nameOf(command), other: first.node, before: terms.nameOf(first.command, command) };
}

/**
 * Adds a note if the first server to apply the entry has restarted since. The entry may have been only in its memory.
 */
function since({ node, boot }: FirstApplied, boots: ReadonlyMap<NodeId, number>): Value {
  return (boots.get(node) ?? boot) > boot ? say('restarted', {}) : '';
}

/**
 * Reports an entry that a server has already applied at another index.
 *
 * @param last the last index in the node's snapshot.
 */
function shifted(
  terms: Terms,
  { node, index, term, command }: { node: NodeId; index: number; term: number; command: Command },
  last = 0,
): Violation | undefined {
  const place = terms.indexOf(command, term);
  const home = terms.at(place);
  if (home === undefined) return undefined;
  const expected = say('expected command', { index, command: terms.nameOf(terms.at(index)?.command ?? '') });
  const cause = place <= last ? say('inside the snapshot', { node, last }) : expected;
  const name = terms.nameOf(command);
  const values = { node, command: name, index, place, other: home.node, since: rounded(home.atMs), cause };
  return broken('state machine safety/shifted', values, { events: [home] });
}
