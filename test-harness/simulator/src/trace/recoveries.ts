/*
 * Explains what a restart did to a field. A value that comes back gets the read that returned it, and the write behind
 * that read. Any other value that the field had before the crash gets its fate: see `saved-value.ts`. If its
 * fate is in doubt, we list what the node read, and leave the conclusion to the student.
 */
import type { NodeId } from '@lockstep/api';
import { cut } from './bounded.ts';
import { textIn, type DiskLog, type DiskRead, type DiskWrite } from './disk-log.ts';
import { detailOf } from './detail.ts';
import { firstOfEach } from './groups.ts';
import type { HistoryEntry } from './history.ts';
import { MAX_PREVIEW, preview } from './preview.ts';
import { persistenceRowOf, holds, isNumbered, isUnique, searchedWords } from './saved-value.ts';

/** How many of a field's parts we remember. We keep those that changed last. */
const MAX_PARTS = 100;

/** A node recovers with its first reads and changes, so we look no further than this many of each. */
const MAX_RECOVERY = 500;

/** How many of a restart's reads get a row. A log may have a key for each entry. */
const MAX_READ_ROWS = 4;

/** A longer array on a disk is a list, such as a log. */
const MAX_TUPLE = 8;

/** The time from a node's restart to its next crash. */
interface Recovery {
  readonly node: NodeId;
  readonly atUs: number;
  /** The last change of each part of the field before the crash. */
  readonly before: readonly HistoryEntry[];
  readonly reads: DiskRead[];
  readonly changes: HistoryEntry[];
}

/** Follows one field through the restarts of a run. */
export class Recoveries {
  readonly #disks: DiskLog;
  readonly #all: Recovery[] = [];
  readonly #current = new Map<NodeId, Recovery>();
  readonly #parts = new Map<NodeId, Map<string, HistoryEntry>>();

  constructor(disks: DiskLog) {
    this.#disks = disks;
  }

  restarted(node: NodeId, atUs: number): void {
    const before = [...(this.#parts.get(node)?.values() ?? [])];
    const recovery = { node, atUs, before, reads: [], changes: [] };
    this.#all.push(recovery);
    this.#current.set(node, recovery);
    this.#parts.delete(node);
  }

  /** True if a read by this node may be part of a recovery. */
  wantsReads(node: NodeId): boolean {
    return (this.#current.get(node)?.reads.length ?? Infinity) < MAX_RECOVERY;
  }

  read(read: DiskRead): void {
    this.#current.get(read.node)?.reads.push(read);
  }

  changed(change: HistoryEntry): void {
    const { kind, node, name, after } = change;
    const changes = this.#current.get(node)?.changes;
    if (changes !== undefined && changes.length < MAX_RECOVERY) changes.push(change);

    const parts = this.#parts.getOrInsertComputed(node, () => new Map());
    // If a list shrinks or is replaced, we no longer know its elements.
    const whole = name.replace(/\.(?:length|size)$/, '');
    for (const part of parts.keys())
      if (part === whole || part.startsWith(`${whole}[`) || part.startsWith(`${whole}.`)) parts.delete(part);
    if (kind === 'change' && whole === name && after !== undefined) parts.set(name, change);
    const [oldest] = parts.keys();
    if (parts.size > MAX_PARTS && oldest !== undefined) parts.delete(oldest);
  }

  /** Returns the rows about the restart of a node at this time. */
  rowsOf(node: NodeId, atUs: number): HistoryEntry[] {
    const recovery = this.#all.find((one) => one.node === node && one.atUs === atUs);
    if (recovery === undefined) return [];
    const sources = new Map<DiskRead, DiskWrite>();
    const restored = new Set<HistoryEntry>();
    for (const change of recovery.changes) {
      const source = this.#sourceOf(change, recovery);
      if (source === undefined) continue;
      sources.getOrInsert(source.read, source.write);
      for (const old of recovery.before) if (isRestoredBy(old, change)) restored.add(old);
    }
    const missing = recovery.before.filter((old) => !restored.has(old));
    const readKeys = new Set(sources.values().map(({ key }) => key));
    const isInDoubt = recovery.reads.length === MAX_RECOVERY;
    const fateByValue = new Map(missing.map((old) => [old, persistenceRowOf(old, this.#disks, recovery)]));
    const fates = [...fateByValue]
      .flatMap(([old, fate]) => {
        return fate === undefined || (fate.kind !== 'loaded' && this.#isReplayed(old, recovery))
          ? []
          : [fate];
      })
      .filter(({ kind }) => kind !== 'never loaded' || !isInDoubt)
      // The row of the read says the same.
      .filter(({ kind, write }) => kind !== 'loaded' || !readKeys.has(write?.key ?? ''));
    // A list or a map often loses many values in the same way. The latest stands for them all.
    const examples = firstOfEach(fates.toReversed(), ({ kind }) => kind);
    const reads = [...sources].map(([read, write]) => readRow(read, write));
    const isUnexplained = reads.length === 0 && examples.length === 0 && missing.length > 0;
    return [...examples, ...(isUnexplained ? this.#plainReads(recovery) : reads).slice(0, MAX_READ_ROWS)];
  }

  /** Returns a row for each read of a recovery that found one value or none. */
  #plainReads({ reads }: Recovery): HistoryEntry[] {
    // Without the oldest writes, we don't know all that a read found.
    if (!this.#disks.isComplete) return [];
    return reads.filter(({ found }) => found.length <= 1).map((read) => readRow(read, read.found[0]));
  }

  /** Finds the last read before a change that returned its value. */
  #sourceOf(change: HistoryEntry, { reads }: Recovery): { read: DiskRead; write: DiskWrite } | undefined {
    const allWords = searchedWords(change);
    // Code may save only part of an object.
    const words = allWords.some(isUnique) ? allWords.filter(isUnique) : allWords;
    // A value may be on the disk by chance. So the change must be made in a step that the answer to a read began.
    if (!reads.some(({ answeredUs }) => answeredUs === change.atUs)) return undefined;
    const answered = reads.filter(({ answeredUs = Infinity }) => answeredUs <= change.atUs);
    const holders = answered.flatMap((read) =>
      read.found.filter((write) => holds(this.#disks, write, words)).map((write) => ({ read, write })),
    );
    if (words.some(isUnique)) return holders.at(-1);
    // Several keys may have a small number. Unless all but one are elements of a list, we can't tell which it was.
    const single = holders.filter(({ write }) => !isNumbered(write));
    const likely = single.length > 0 ? single : holders;
    return new Set(likely.map(({ write }) => write.key)).size === 1 ? likely.at(-1) : undefined;
  }

  /** A service on a replicated log saves nothing itself. It gets its values back as the log delivers them again. */
  #isReplayed(old: HistoryEntry, { node, changes }: Recovery): boolean {
    return (
      changes.some((change) => isRestoredBy(old, change)) &&
      this.#disks.writes.some((write) => write.node === node && write.stack.length === 0)
    );
  }
}

function isRestoredBy(old: HistoryEntry, { name, after }: HistoryEntry): boolean {
  // One function may call a field `term`, and another `state.term`.
  const isSameField = `.${name}`.endsWith(`.${old.name}`) || old.name.endsWith(`.${name}`);
  return isSameField && after === old.after;
}

function readRow({ node, atUs, stack, key }: DiskRead, write: DiskWrite | undefined): HistoryEntry {
  if (write === undefined) return { kind: 'read', node, atUs, stack, name: key };
  const access = { key: write.key, atUs: write.atUs, stack: write.stack };
  return {
    kind: 'read',
    node,
    atUs,
    stack,
    name: write.key,
    after: previewOfStored(write.value),
    write: access,
  };
}

/** Summarizes a value on a disk, or the bytes in a file. */
export function previewOfStored(value: unknown): string | undefined {
  if (value === undefined) return undefined;
  if (value instanceof Uint8Array) return preview(textIn(value) ?? value);
  const whole = detailOf(value, MAX_PREVIEW + 1);
  if (whole.length <= MAX_PREVIEW) return whole;
  // Code often saves its state as a tuple, and a tuple's length says nothing.
  if (!Array.isArray(value) || value.length > MAX_TUPLE) return preview(value);
  return cut(`[${value.map((item) => preview(item)).join(', ')}]`, MAX_PREVIEW);
}
