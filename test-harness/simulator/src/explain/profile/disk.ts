/* Profiles disk space. For example, a server takes snapshots, but never deletes the log entries that they cover. */
import { sizeOf, type NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount } from '../../suite/verdict.ts';
import { cut } from '../../trace/bounded.ts';
import { OMITTED, type MeasurementFact, type DiskWriteFact } from '../../trace/record.ts';
import { factsOf, leadOf } from '../facts.ts';
import { describeBatch, stepOf } from '../follow/step.ts';
import { FOLLOW } from '../follow/words.ts';
import { kindsOfKeys, largestFirst, largestPart, MAX_KEY, sumOf } from '../shares.ts';
import { tabulate, totalOf, type Cost, type Row } from './table.ts';
import { say } from './words.ts';

/** A key that is on a disk at the end of the run. */
interface StoredKey {
  readonly node: NodeId;
  readonly key: string;
  readonly value: unknown;
  readonly bytes: number;
}

/** The keys of one disk, largest first. */
type Disk = readonly [StoredKey, ...StoredKey[]];

/** A durable write of one key. Its amount is the number of bytes by which the key grew, and may be negative. */
interface Change extends Cost {
  readonly write: DiskWriteFact;
  readonly key: string;
  readonly value: unknown;
}

/** The keys of one kind, such as `log/#`. */
interface KeyRow extends Row {
  readonly costs: readonly Change[];
  readonly largest: StoredKey;
  /** The last write of the largest key. */
  readonly lastWrite: DiskWriteFact | undefined;
}

/** A test may count a value's bytes without its key, so its figure can differ from ours by this fraction. */
const TOLERANCE = 0.15;

/** How many disks' sizes we list. */
const MAX_DISKS = 6;

/** Profiles the fullest of the disks that the test has just measured. */
export function profileSpace(run: FailedRun<unknown>): Finding[] {
  const { unit, measured = 0, limit } = leadOf<Amount>(run, 'amount') ?? {};
  if (unit !== 'disk') return [];
  const readings = factsOf(run, 'measured').filter(({ what }) => what === 'disk');
  const disks = measuredDisks(run, readings);
  const [fullest] = disks;
  if (fullest === undefined) return [];

  const rows = rowsOf(run, fullest);
  const measuredRow = findMeasuredRow(rows, fullest, measured);
  // If the figure is no size that we see, it may be the growth since an earlier reading. A large key is then innocent.
  const isGrowth = measuredRow === undefined;
  const earlierReading = isGrowth ? readings.findLast(({ atMs }) => atMs < run.endMs) : undefined;
  const sinceMs = earlierReading?.atMs ?? -1;
  const row = measuredRow ?? fastestGrowing(rows, sinceMs);
  if (row === undefined) return [];

  const scope = { unit, fromMs: 0, limit: isGrowth ? undefined : limit };
  const evidence = [
    tabulate(run, scope, rows, describeRow(row, sinceMs)),
    row.lastWrite && stepOf(run, row.lastWrite, describeBatch(row.lastWrite)),
    disks.length > 1 && describeSizes(disks),
  ];
  // The measurement took an instant, so the timeline doesn't need the latest calls.
  return [{ evidence, events: [{ atMs: run.endMs }, { atMs: run.endMs }] }];
}

/** Returns the disks that the test read at the end, or all disks if it read none. The fullest comes first. */
function measuredDisks(run: FailedRun<unknown>, readings: readonly MeasurementFact[]): Disk[] {
  const lastReadings = readings.filter(({ atMs }) => atMs === run.endMs);
  const measuredNodes = new Set(lastReadings.map(({ node }) => node));
  const keys: StoredKey[] = [];
  for (const [node, disk] of run.disks) {
    if (measuredNodes.size > 0 && !measuredNodes.has(node)) continue;
    for (const [key, value] of disk) keys.push({ node, key, value, bytes: bytesOf(key, value) });
  }
  keys.sort((a, b) => b.bytes - a.bytes);
  return largestFirst(keys, ({ node }) => node, storedBytes);
}

/** Groups a disk's keys by kind, largest group first. */
function rowsOf(run: FailedRun<unknown>, disk: Disk): KeyRow[] {
  const kindOf = kindsOfKeys(disk.map(({ key }) => key));
  const changes = changesOn(run, disk[0].node).map((change) => ({ ...change, kind: kindOf(change.key) }));
  const groups = largestFirst(disk, ({ key }) => kindOf(key), storedBytes);
  return groups.map((keys) => {
    const [largest] = keys;
    const what = kindOf(largest.key);
    const costs = changes.filter(({ kind }) => kind === what);
    const lastWrite = costs.findLast(({ key }) => key === largest.key)?.write;
    return { what, line: lastWrite?.lines?.[0], count: keys.length, costs, largest, lastWrite };
  });
}

/** Returns how each durable write changed the size of a node's keys. */
function changesOn(run: FailedRun<unknown>, node: NodeId): Change[] {
  const sizes = new Map<string, number>();
  const changes: Change[] = [];
  for (const write of factsOf(run, 'wrote')) {
    if (write.node !== node || write.durableMs === undefined) continue;
    for (const [key, value] of write.entries) {
      // If the record lacks a value, we assume that it had an equal share of its batch.
      const bytes = value === OMITTED ? write.bytes / write.entries.length : bytesOf(key, value);
      const growth = bytes - (sizes.get(key) ?? 0);
      sizes.set(key, bytes);
      changes.push({ atMs: write.durableMs, amount: growth, write, key, value });
    }
  }
  return changes;
}

/** Returns the row whose size is the test's figure. If the figure is the whole disk's size, returns the largest row. */
function findMeasuredRow(rows: readonly KeyRow[], disk: Disk, measured: number): KeyRow | undefined {
  const isMeasured = (bytes: number): boolean => Math.abs(bytes - measured) <= TOLERANCE * bytes;
  if (isMeasured(sumOf(disk, storedBytes))) return rows[0];
  return rows.find((row) => isMeasured(totalOf(row)));
}

function fastestGrowing(rows: readonly KeyRow[], sinceMs: number): KeyRow | undefined {
  const growthOf = ({ costs }: Row): number => {
    const recent = costs.filter(({ atMs }) => atMs > sinceMs);
    return sumOf(recent, ({ amount }) => amount);
  };
  return rows.toSorted((a, b) => growthOf(b) - growthOf(a))[0];
}

/** Says that a row has many keys, or how large its only key is and how it has grown since `sinceMs`. */
function describeRow({ largest, costs, count }: KeyRow, sinceMs: number): Sentence {
  const { node, key, value, bytes } = largest;
  const oldValue = costs.findLast((change) => change.key === key && change.atMs <= sinceMs)?.value;
  const oldBytes = oldValue === OMITTED ? 0 : bytesOf(key, oldValue);
  const hasGrown = oldBytes > 0 && oldBytes < bytes;
  const part = largestPart(value, hasGrown ? oldValue : undefined);
  const deleted = costs.filter((change) => change.value === undefined).length;

  const values = { node, key: cut(key, MAX_KEY), count, deleted, first: oldBytes, bytes, part };
  if (count > 1) return say('many keys', values);
  return say(hasGrown ? 'key grew' : 'one key', values);
}

function describeSizes(disks: readonly Disk[]): Sentence {
  const nodes = disks.slice(0, MAX_DISKS).map((disk) => {
    const amount = sumOf(disk, storedBytes);
    return FOLLOW.say('of a node', { node: disk[0].node, amount });
  });
  return say('by node', { nodes });
}

function storedBytes({ bytes }: StoredKey): number {
  return bytes;
}

/** The value `undefined` deletes a key. */
function bytesOf(key: string, value: unknown): number {
  return value === undefined ? 0 : sizeOf(key) + sizeOf(value);
}
