/*
 * Follows a version that a read returned after a client had replaced or removed it.
 *
 * For example, n1 deletes a key's tombstone while n3 still has the old version. At the next sync, n1 can't tell that
 * version from a new one, and stores it again.
 */
import type { NodeId } from '@lockstep/api';
import {
  describeMove,
  holdersAt,
  leadOf,
  movesOf,
  noteAt,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Move } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { contentOf, describeBoot, describeChange, describeEntry, isDeletion, writesTo } from './disks.ts';
import type { StaleVersion } from './leads.ts';
import { say } from './words.ts';
import { versionsIn } from './writer.ts';

/** The last writes to one server's entry for the key. */
interface EntryHistory {
  readonly rows: readonly (Evidence | undefined)[];
  /** Present if the server deleted a tombstone while others still had the version. */
  readonly earlyDeletion?: Sentence | undefined;
}

/** Says who kept a replaced version, and what a server had on disk before it stored that version again. */
export function staleVersion(run: FailedRun): Finding[] {
  const lead = leadOf<StaleVersion>(run, 'stale');
  if (lead === undefined) return [];
  const { text: value, replaced } = lead;
  const moves = movesOf(run, value);
  const revival = moves.find((move) => isRevival(move, moves, lead));
  const shown = revival ?? moves.findLast(({ node }) => node === replaced?.node) ?? moves.at(-1);
  if (shown === undefined) return [];

  const history = entryHistory(run, value, moves, shown, revival?.atMs);
  const keepers = holdersAt(moves, revival?.atMs).filter(
    (node) => node !== revival?.node && !hasDropped(node, moves, lead, Infinity),
  );
  const before = [describeReplacement(lead), ...history.rows];
  const neverDropped = keepers.length > 0 && say('never dropped', { value, nodes: keepers });

  if (revival === undefined) {
    // A replica may keep an old version until it gets the new one, so that is no headline.
    const keeper = keepers.find((node) => node !== shown.node);
    const entry = keeper !== undefined && describeEntry(run, keeper, shown.key);
    return [{ evidence: [...before, neverDropped, entry] }];
  }
  const summary = history.earlyDeletion ?? say('stale/back', { node: revival.node, value });
  const storedAgain = { at: revival.write, sentence: describeMove(revival, value) };
  return [{ summary, evidence: [...before, storedAgain, neverDropped] }];
}

/** True if a server stored the version although it knew of the replacement. */
function isRevival({ node, atMs, isDrop }: Move, moves: readonly Move[], lead: StaleVersion): boolean {
  if (isDrop) return false;
  const { replaced } = lead;
  const hasServedReplacement = node === replaced?.node && atMs > replaced.atMs;
  return hasServedReplacement || hasDropped(node, moves, lead, atMs);
}

/** True if a server dropped the version between its replacement and `untilMs`. */
function hasDropped(
  node: NodeId,
  moves: readonly Move[],
  { replaced }: StaleVersion,
  untilMs: number,
): boolean {
  const fromMs = replaced?.atMs ?? 0;
  return moves.some(
    (move) => move.node === node && move.isDrop && move.atMs >= fromMs && move.atMs <= untilMs,
  );
}

function describeReplacement({ text: value, replaced }: StaleVersion): Evidence | undefined {
  if (replaced?.node === undefined) return undefined;
  const { node, atMs } = replaced;
  return noteAt({ node, atMs }, say('was replaced', { value, node }));
}

/** Shows the last write before `untilMs` to the entry of `shown`. For a deletion, also shows what it deleted. */
function entryHistory(
  run: FailedRun,
  value: string,
  moves: readonly Move[],
  shown: Move,
  untilMs = Infinity,
): EntryHistory {
  const { node, key } = shown;
  const writes = writesTo(run, shown).filter(({ atMs }) => atMs < untilMs);
  const last = writes.at(-1);
  if (last === undefined) return { rows: [] };
  const restart = restartOf(run, node, last.atMs, untilMs);
  const restartRow = restart && describeBoot(restart);
  if (!isDeletion(last, key)) return { rows: [describeChange(last, key), restartRow] };

  const previous = writes.at(-2);
  const previousRow = previous && describeChange(previous, key);
  const holders = holdersAt(moves, last.atMs);
  if (holders.length === 0) return { rows: [previousRow, describeChange(last, key), restartRow] };

  const sentence = say('erased early', { node, key: quote(key), value, nodes: holders });
  // A tombstone is an entry without versions. Deleting any other entry may be the removal itself.
  const wasTombstone = previous !== undefined && versionsIn([contentOf(previous, key)]).length === 0;
  return {
    rows: [previousRow, { at: last, sentence }, restartRow],
    earlyDeletion: wasTombstone ? sentence : undefined,
  };
}
