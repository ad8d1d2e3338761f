import { shardOf } from '@lockstep/api';
import {
  describeOutcomes,
  findPart,
  findText,
  fingerprint,
  hasString,
  quote,
} from '@lockstep/test-harness/explain';
import type { Applied, Finding, Sent } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { configurationIn, ownerName, type ShardRun } from './configurations.ts';

/** How many entries of one log a report lists. */
const LISTED = 4;

/** Selects the entries to list. */
export interface Excerpt {
  readonly key: string;
  readonly untilMs: number;
  /** Clients' entries are left out, except for these copies of one write. */
  readonly copies?: readonly unknown[] | undefined;
  /** The listing says whether each entry with the key has this value. */
  readonly value?: string | undefined;
  /** Selects among the entries that mention the shard. */
  readonly only?: (entry: Applied) => boolean;
}

/** True if data contains a key, or has the number of its shard in a field that is named after shards. */
export function isAbout(data: unknown, key: string): boolean {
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
        isAbout(entry.command, key) &&
        (findPart(entry.command, isRead)?.path.length ?? Infinity) > 3,
    );
}

/** Lists the last entries in a group's log that reassign a key's shard, or that mention it. */
export function describeShardLog(
  store: ShardRun,
  group: Group,
  { key, untilMs, copies = [], value, only = () => true }: Excerpt,
): Sentence[] {
  const shard = shardOf(key);
  const lines = new Map<Applied, Sentence | string>();
  let [owner, highest] = [0, 0];
  for (const {
    entry,
    configuration: { number, shards },
  } of store.loggedBy(group)) {
    const next = shards[shard] ?? 0;
    const isAgain =
      number <= highest && store.ownersOf(shard).some((one) => one.number === number) && next === group.id;
    if (isAgain || (next !== owner && [next, owner].includes(group.id)))
      lines.set(entry, say('assigns', { number, owner: ownerName(next) }));
    [owner, highest] = [next, Math.max(highest, number)];
  }
  const others = new Set(entriesAbout(store, group, key).filter(only));
  const writtenMs = store.entries.find((entry) => copies.includes(entry))?.atMs ?? Infinity;
  const firsts = new Map<string, number>();
  let previous = '';
  for (const entry of store.logOf(group.servers[0] ?? '')) {
    if (copies.includes(entry)) lines.set(entry, say('that write', {}));
    if (lines.has(entry)) previous = '';
    const print = others.has(entry) ? fingerprint(entry.command) : previous;
    if (print === previous) continue;
    const index = firsts.get(print);
    const notes = [
      ...(index === undefined ? [] : [say('same as', { index })]),
      ...(value === undefined || entry.atMs < writtenMs || !hasString(entry.command, key)
        ? []
        : [say(findText(entry.command, value) ? 'with the value' : 'without the value', {})]),
    ];
    lines.set(entry, say('command', { command: quote(entry.command, 150), notes }));
    firsts.set((previous = print), index ?? entry.index);
  }
  const all = [...lines].filter(([{ atMs }]) => atMs <= untilMs).sort(([a], [b]) => a.index - b.index);
  const parts = all
    .slice(-LISTED)
    .map(([{ index, atMs }, what]) => say('log line', { index, at: formatMs(atMs), what }));
  return parts.length === 0 ? [] : [say('shard log', { id: group.id, shard, parts })];
}

/** Puts a group's last entries about a shard into the timeline, each with the message that caused it. */
export function shardSteps(
  store: ShardRun,
  group: Group,
  { key, untilMs, only = () => true }: Excerpt,
): Finding {
  const entries = entriesAbout(store, group, key).filter((entry) => entry.atMs <= untilMs && only(entry));
  return { events: entries.slice(-2).flatMap((entry) => store.proposalOf(entry) ?? []) };
}

/** Describes a request that a server has repeated, and its outcomes. `shown` is the call to quote. */
export function describeRequests(calls: readonly [Sent, ...Sent[]], shown = calls[0]): Sentence {
  const { node, method, value } = shown;
  return say('keeps calling', {
    node,
    method,
    request: quote(value, 120),
    outcomes: describeOutcomes(calls),
  });
}
