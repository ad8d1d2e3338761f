/* Collects the bytes that a map attempt left on its disk, and those that reached a reduce attempt. */
import { membersOf, type SentFact, type DeviceCallFact } from '@lockstep/test-harness/explain';
import type { Attempt, File, JobRecord } from './job.ts';

/** Data that reached a reduce attempt, in the reply to a fetch or from its own disk. */
export interface Delivery {
  readonly call: SentFact | DeviceCallFact;
  /** The file that was read for it. */
  readonly file: File | undefined;
  readonly bytes: Uint8Array;
}

/** Returns the local files that an attempt wrote for others. If it read one itself, that was a spill. */
export function outputOf({ files }: JobRecord, mapper: Attempt): File[] {
  return files.filter(
    ({ node, appends, reads }) =>
      node !== undefined &&
      appends.some(({ attempt }) => attempt === mapper) &&
      reads.every(({ reader }) => reader !== mapper),
  );
}

/** Returns what an attempt appended to a file. A worker may keep the output of many tasks in one file. */
export function writtenBy(mapper: Attempt, { appends }: File): Uint8Array {
  return concat(appends.filter(({ attempt }) => attempt === mapper).map(({ bytes }) => bytes));
}

/** Returns the map output that reached a reduce attempt. */
export function deliveriesTo({ files }: JobRecord, reducer: Attempt): Delivery[] {
  const ofOthers = files.filter(({ node, appends }) => node !== undefined && appends[0]?.attempt !== reducer);
  const reads = ofOthers.flatMap((file) =>
    file.reads.filter(({ reader }) => reader === reducer).map((read) => ({ read, file })),
  );
  const fileOfFetch = new Map(reads.map(({ read, file }) => [read.fetch, file]));
  const answered = reducer.fetches.filter(
    ({ returned, reply }) => returned?.isInTime && reply?.error === undefined,
  );
  const remote = answered.map((call) => ({
    call,
    file: fileOfFetch.get(call),
    bytes: payloadOf(call.reply?.value),
  }));
  const local = reads.flatMap(({ read, file }) =>
    read.fetch === undefined && read.result instanceof Uint8Array
      ? [{ call: read, file, bytes: read.result }]
      : [],
  );
  return [...remote, ...local].sort((a, b) => a.call.atMs - b.call.atMs);
}

/** True if a delivery has exactly the bytes that were read from a file. */
export function isVerbatim({ file, bytes }: Delivery): boolean {
  const isEqual = (result: unknown): boolean =>
    result instanceof Uint8Array &&
    result.length === bytes.length &&
    result.every((byte, i) => byte === bytes[i]);
  return file?.reads.some(({ result }) => isEqual(result)) === true;
}

/** True if there are deliveries, and each block came exactly twice. */
export function isEachTwice(deliveries: readonly Delivery[]): boolean {
  const blocks = deliveries.filter(({ bytes }) => bytes.length > 0);
  const copies = Map.groupBy(blocks, ({ file, bytes }) => `${file?.path} ${bytes.join()}`);
  return copies.size > 0 && copies.values().every(({ length }) => length === 2);
}

/** Joins the blocks of each file, because a block can end inside a pair. */
export function streamsOf(deliveries: readonly Delivery[]): Uint8Array[] {
  const byFile = Map.groupBy(deliveries, ({ file }) => file);
  return [...byFile.values()].map((blocks) => concat(blocks.map(({ bytes }) => bytes)));
}

/** A reply carries a file's bytes, or else the pairs as plain data. */
function payloadOf(reply: unknown): Uint8Array {
  const parts = partsOf(reply);
  const blocks = parts.filter((part) => part instanceof Uint8Array);
  return blocks.length > 0 ? concat(blocks) : new TextEncoder().encode(`${parts.map(String).join(' ')}\n`);
}

/** Flattens plain data. A field's name may be a key, so it counts as a part. */
function partsOf(value: unknown): unknown[] {
  const members = membersOf(value);
  if (members.length === 0) return [value];
  return members.flatMap(([name, member]) => [
    ...(typeof name === 'string' ? [name] : []),
    ...partsOf(member),
  ]);
}

function concat(blocks: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(blocks.reduce((size, block) => size + block.length, 0));
  let offset = 0;
  for (const block of blocks) {
    all.set(block, offset);
    offset += block.length;
  }
  return all;
}
