/* Picks the entries about one shard from a group's log. The commands are the student's, so we go by their contents. */
import { shardOf } from '@lockstep/api';
import { findPart, findText, fingerprint, hasString, noteAt, quote } from '@lockstep/test-harness/explain';
import type { AppliedFact, Evidence } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { configurationIn, ownerName, type ShardRun } from './configurations.ts';

/** How many entries of one log a report lists. */
const LISTED = 3;

/** A read has the word "get" at most this deep in its command. Any deeper, it's probably in a shard's data. */
const READ_DEPTH = 3;

/** A command about a shard often lies inside an envelope with an id, so it needs two lines. */
const QUOTED_COMMAND = 180;

/** Selects the entries to list. */
export interface Excerpt {
  readonly key: string;
  readonly untilMs: number;
  /** The listing says whether each later entry with the key has this write's value. */
  readonly missed?: { readonly value: string; readonly atMs: number } | undefined;
  /** Selects among the entries that mention the shard. */
  readonly only?: (entry: AppliedFact) => boolean;
}

/** True if data contains a key, or has the number of its shard in a field that is named after shards. */
export function isAboutShard(data: unknown, key: string): boolean {
  if (configurationIn(data) !== undefined) return false;
  return hasString(data, key) || namesShard(data, shardOf(key));
}

/** True if data has a shard's number in a field that is named after shards. */
export function namesShard(data: unknown, shard: number): boolean {
  // A configuration mentions every shard.
  if (configurationIn(data) !== undefined) return false;
  const isShard = (part: unknown, name: string): boolean => {
    if (!/shard/i.test(name)) return false;
    return Array.isArray(part) ? part.includes(shard) : part === shard;
  };
  return findPart(data, isShard) !== undefined;
}

/** Returns a group's entries about a key's shard, apart from configurations and single operations. */
export function entriesAbout(store: ShardRun, group: Group, key: string): AppliedFact[] {
  return store
    .logOfGroup(group)
    .filter((entry) => !store.operationsAt.has(entry) && isAboutShard(entry.command, key) && !isRead(entry));
}

function isRead({ command }: AppliedFact): boolean {
  const verb = findPart(command, (part) => typeof part === 'string' && part.toLowerCase() === 'get');
  return verb !== undefined && verb.path.length <= READ_DEPTH;
}

/** Lists the last entries in a group's log that reassign a key's shard, or that mention it. */
export function describeShardLog(store: ShardRun, group: Group, excerpt: Excerpt): Evidence[] {
  const reassignments = describeReassignments(store, group, shardOf(excerpt.key));
  const commands = describeCommands(store, group, excerpt, reassignments);
  return [...reassignments, ...commands]
    .filter(([entry]) => entry.atMs <= excerpt.untilMs)
    .sort(([a], [b]) => a.index - b.index)
    .slice(-LISTED)
    .map(([entry, what]) => noteAt(entry, say('logged', { id: group.id, index: entry.index, what })));
}

/** Describes the configurations in a group's log that give it a shard, or take the shard away. */
function describeReassignments(store: ShardRun, group: Group, shard: number): Map<AppliedFact, Sentence> {
  const rows = new Map<AppliedFact, Sentence>();
  const moves = new Set(store.ownersOf(shard).map(({ number }) => number));
  let previousOwner = 0;
  let highest = 0;
  for (const { entry, configuration } of store.loggedBy(group)) {
    const { number, shards } = configuration;
    const owner = shards[shard] ?? 0;
    const isGainOrLoss = owner !== previousOwner && (owner === group.id || previousOwner === group.id);
    // A group that applies the same gain twice may wait for the shard again, or overwrite it.
    const isRepeatedGain = number <= highest && moves.has(number) && owner === group.id;
    if (isGainOrLoss || isRepeatedGain) {
      rows.set(entry, say('assigns shard', { number, shard, owner: ownerName(owner) }));
    }
    previousOwner = owner;
    highest = Math.max(highest, number);
  }
  return rows;
}

/** Quotes the other entries about the shard, and points out those that are copies of an earlier one. */
function describeCommands(
  store: ShardRun,
  group: Group,
  { key, missed, only = () => true }: Excerpt,
  reassignments: ReadonlyMap<AppliedFact, Sentence>,
): Map<AppliedFact, Sentence> {
  const rows = new Map<AppliedFact, Sentence>();
  const selected = new Set(entriesAbout(store, group, key).filter(only));
  const firstIndexOf = new Map<string, number>();
  let previous: string | undefined;
  for (const entry of store.logOfGroup(group)) {
    // A run of equal entries gets one row, unless a reassignment or the missed write falls into it.
    if (reassignments.has(entry) || entry.atMs === missed?.atMs) previous = undefined;
    if (!selected.has(entry)) continue;
    const content = fingerprint(entry.command);
    if (content === previous) continue;
    previous = content;

    const notes: Sentence[] = [];
    const firstIndex = firstIndexOf.get(content);
    if (firstIndex === undefined) firstIndexOf.set(content, entry.index);
    else notes.push(say('same as', { index: firstIndex }));

    if (missed !== undefined && entry.atMs >= missed.atMs && hasString(entry.command, key)) {
      notes.push(say(findText(entry.command, missed.value) ? 'with the value' : 'without the value', {}));
    }
    rows.set(entry, say('command', { command: quote(entry.command, QUOTED_COMMAND), notes }));
  }
  return rows;
}
