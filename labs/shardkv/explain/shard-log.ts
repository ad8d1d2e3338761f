import { shardOf } from '@lockstep/api';
import {
  findPart,
  findText,
  fingerprint,
  hasString,
  noteAt,
  quoteBriefly,
} from '@lockstep/test-harness/explain';
import type { Applied, Evidence } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { configurationIn, ownerName, type ShardRun } from './configurations.ts';

/** How many entries of one log a report lists. */
const LISTED = 3;

/** Selects the entries to list. */
export interface Excerpt {
  readonly key: string;
  readonly untilMs: number;
  /** The listing says whether each later entry with the key has this write's value. */
  readonly missed?: { readonly value: string; readonly atMs: number } | undefined;
  /** Selects among the entries that mention the shard. */
  readonly only?: (entry: Applied) => boolean;
}

/** True if data contains a key, or has the number of its shard in a field that is named after shards. */
export function isAboutShard(data: unknown, key: string): boolean {
  const shard = shardOf(key);
  const isShard = (part: unknown, name: string): boolean =>
    /shard/i.test(name) && (part === shard || (Array.isArray(part) && part.includes(shard)));
  return (
    configurationIn(data) === undefined && (hasString(data, key) || findPart(data, isShard) !== undefined)
  );
}

/** Returns a group's entries about a key's shard, apart from configurations and single operations. */
export function entriesAbout(store: ShardRun, { servers: [server = ''] }: Group, key: string): Applied[] {
  const isRead = (part: unknown): boolean => typeof part === 'string' && part.toLowerCase() === 'get';
  return store
    .logOf(server)
    .filter(
      (entry) =>
        !store.operationsAt.has(entry) &&
        isAboutShard(entry.command, key) &&
        (findPart(entry.command, isRead)?.path.length ?? Infinity) > 3,
    );
}

/** Lists the last entries in a group's log that reassign a key's shard, or that mention it. */
export function describeShardLog(
  store: ShardRun,
  group: Group,
  { key, untilMs, missed, only = () => true }: Excerpt,
): Evidence[] {
  const shard = shardOf(key);
  const lines = new Map<Applied, Sentence>();
  let owner = 0;
  let highest = 0;
  for (const { entry, configuration } of store.loggedBy(group)) {
    const { number, shards } = configuration;
    const next = shards[shard] ?? 0;
    const isAgain =
      number <= highest && store.ownersOf(shard).some((one) => one.number === number) && next === group.id;
    if (isAgain || (next !== owner && [next, owner].includes(group.id)))
      lines.set(entry, say('assigns shard', { number, shard, owner: ownerName(next) }));
    owner = next;
    highest = Math.max(highest, number);
  }
  const others = new Set(entriesAbout(store, group, key).filter(only));
  const firsts = new Map<string, number>();
  let previous = '';
  for (const entry of store.logOf(group.servers[0] ?? '')) {
    // A run of equal entries gets one row, unless the write falls into it.
    if (lines.has(entry) || entry.atMs === missed?.atMs) previous = '';
    const print = others.has(entry) ? fingerprint(entry.command) : previous;
    if (print === previous) continue;
    const index = firsts.get(print);
    const notes = [
      ...(index === undefined ? [] : [say('same as', { index })]),
      ...(missed === undefined || entry.atMs < missed.atMs || !hasString(entry.command, key)
        ? []
        : [say(findText(entry.command, missed.value) ? 'with the value' : 'without the value', {})]),
    ];
    lines.set(entry, say('command', { command: quoteBriefly(entry.command), notes }));
    firsts.set((previous = print), index ?? entry.index);
  }
  const all = [...lines].filter(([{ atMs }]) => atMs <= untilMs).sort(([a], [b]) => a.index - b.index);
  return all
    .slice(-LISTED)
    .map(([entry, what]) => noteAt(entry, say('logged', { id: group.id, index: entry.index, what })));
}
