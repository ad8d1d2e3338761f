/* Finds and describes the writes to the servers' disks. */
import type { NodeId } from '@lockstep/api';
import { contains, describeWrite, detailOf, factsOf, quote } from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Move, Stamp, DiskWriteFact } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** Enough to show an entry's clock and its first versions. */
const ENTRY_CHARACTERS = 240;

/** Returns all writes that contain a value, including those that a crash discarded. */
export function writesWith(run: FailedRun, value: string): DiskWriteFact[] {
  return factsOf(run, 'wrote').filter(({ entries }) => contains(entries, value));
}

/** Returns all writes to the disk entry in which a server stored or dropped a value. */
export function writesTo(run: FailedRun, { node, key }: Move): DiskWriteFact[] {
  return factsOf(run, 'wrote').filter(
    (write) => write.node === node && write.entries.some(([name]) => name === key),
  );
}

/** Returns what a write put in one of its entries. A deletion has no content. */
export function contentOf({ entries }: DiskWriteFact, key: string): unknown {
  return entries.find(([name]) => name === key)?.[1];
}

/** True if a write deleted one of its entries, instead of setting it. */
export function isDeletion(write: DiskWriteFact, key: string): boolean {
  return contentOf(write, key) === undefined;
}

/** Shows a disk entry as it was at the end of the run, if it existed. */
export function describeEntry({ disks }: FailedRun, node: NodeId, key: string): Sentence | undefined {
  const content = disks.get(node)?.get(key);
  if (content === undefined) return undefined;
  return say('entry', { node, key: quote(key), content: detailOf(content, ENTRY_CHARACTERS) });
}

/** Shows what a write did to an entry, or that a crash discarded the write. */
export function describeChange(write: DiskWriteFact, key: string): Evidence {
  if (write.lostMs !== undefined) return { at: write, sentence: describeWrite(write) };
  const content = contentOf(write, key);
  const values = { node: write.node, key: quote(key), content: detailOf(content, ENTRY_CHARACTERS) };
  return { at: write, sentence: say(content === undefined ? 'erased' : 'wrote', values) };
}

/** Shows a restart. */
export function describeBoot(boot: Stamp): Evidence {
  return { at: boot, sentence: say('booted', { node: boot.node }) };
}
