import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { detailOf } from '../trace/detail.ts';
import { describeMove, findingOf, holdersAfter, type Finding, type Move } from './disk-history.ts';
import { listNodes } from './list-nodes.ts';
import type { Records } from './records.ts';
import { say } from './words.ts';

/** How much of a disk entry a sentence quotes. */
const QUOTED_CHARACTERS = 160;

/** Explains why a value that was replaced or removed still exists. */
export function explainStale(
  records: Records,
  { text, name: value = text, replaced }: Extract<Lead, { readonly kind: 'lost' | 'stale' }>,
): Finding | undefined {
  const moves = records.disks.movesOf(text);
  const firstDrop = moves.find(({ isDrop }) => isDrop);
  const later = firstDrop === undefined ? [] : moves.slice(moves.indexOf(firstDrop));
  const kept = holdersAfter(moves).filter((node) => !later.some(({ write }) => write.node === node));
  const parts = kept.length === 0 ? [] : [say('never dropped', { nodes: kept, value })];
  const arrival = moves.find(({ write }) => write.node === replaced?.node);
  if (arrival !== undefined && replaced !== undefined && arrival.write.atMs > replaced.atMs) {
    const values = {
      node: arrival.write.node,
      value,
      at: formatMs(replaced.atMs),
      write: describeMove(arrival),
    };
    const marker = describeMarker(records, moves, replaced.atMs, arrival, say('check the context', {}));
    return findingOf([say('stored after its successor', values), ...marker], [arrival]);
  }
  // Ignore copies that arrived late and were dropped again.
  const back = later.find(
    (move) => !move.isDrop && later.findLast(({ write }) => write.node === move.write.node) === move,
  );
  if (firstDrop === undefined || back === undefined)
    return parts.length === 0 ? undefined : findingOf([...parts, ...describeRestarts(records, later)], []);
  const { node } = back.write;
  const own = later.findLast(({ isDrop, write }) => isDrop && write.node === node);
  const drop = own ?? firstDrop;
  const values = {
    node,
    other: drop.write.node,
    value,
    dropped: formatMs(drop.write.atMs),
    write: describeMove(back),
  };
  if (own === undefined)
    return findingOf(
      [...parts, say('stored late', values), ...describeRestarts(records, later)],
      [drop, back],
    );
  const isMarked =
    own.key === back.key && own.write.entries.some(([key, item]) => key === own.key && item !== undefined);
  const marker = isMarked
    ? describeMarker(records, moves, own.write.atMs, back, say('check the merge', {}))
    : [];
  return findingOf([...parts, say('stored again', values), ...marker], [drop, back]);
}

/**
 * Explains what happened to the record, such as a tombstone, that should have kept a value from reappearing.
 *
 * @param sinceMs when the server wrote that record.
 * @param advice applies if the server still had the record, and hadn't restarted.
 */
function describeMarker(
  { disks, boots }: Records,
  moves: readonly Move[],
  sinceMs: number,
  { key, write: { node, atMs: backMs } }: Move,
  advice: Sentence,
): Sentence[] {
  const writes = disks.writesTo(node, key).filter(({ atMs }) => atMs >= sinceMs && atMs < backMs);
  const last = writes.at(-1);
  if (last === undefined) return [];
  if (last.content !== undefined) {
    const kept = say('marker kept', { key, content: detailOf(last.content, QUOTED_CHARACTERS) });
    const boot = boots.findLast((one) => one.node === node && one.atMs > last.atMs && one.atMs <= backMs);
    return [
      kept,
      boot === undefined ? advice : say('restarted with marker', { node, at: formatMs(boot.atMs) }),
    ];
  }
  const deleted = say('marker deleted', { key, at: formatMs(last.atMs) });
  const marker = writes.findLast(({ content }) => content !== undefined);
  if (marker === undefined) return [deleted];
  const age = formatMs(last.atMs - marker.atMs);
  const nodes = holdersAfter(moves.filter(({ write }) => write.atMs <= last.atMs));
  return [
    deleted,
    say('last marker', { age, content: detailOf(marker.content, QUOTED_CHARACTERS) }),
    nodes.length === 0 ? say('deleted before a message', {}) : say('deleted before a holder', { nodes }),
  ];
}

/** Detects that all servers that know of a removal have restarted since, and so may have forgotten to pass it on. */
function describeRestarts({ boots }: Records, moves: readonly Move[]): Sentence[] {
  const drops = moves.filter(({ isDrop }) => isDrop);
  const haveRestarted = drops.every(({ write }) =>
    boots.some(({ node, atMs }) => node === write.node && atMs > write.atMs),
  );
  const nodes = listNodes(drops.map(({ write }) => write.node));
  return nodes.length > 0 && haveRestarted ? [say('restarted after dropping', { nodes })] : [];
}
