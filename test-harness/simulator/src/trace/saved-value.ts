/*
 * Finds out what became of a value that a node had before a crash. We can't follow data through the code, and any write
 * may have a small number or a node's name by chance. So a write saves a value only if it has the value's unique words,
 * or has that very value under the field's name. If that leaves a doubt, we say nothing.
 */
import type { NodeId } from '@lockstep/api';
import { wordsIn, type DiskLog, type DiskRead, type DiskWrite } from './disk-log.ts';
import type { HistoryEntry } from './history.ts';
import { storedField, textOf } from './value-text.ts';

/** A test's token or a random id has at least this many characters, and this many different ones. */
const UNIQUE_LENGTH = 8;
const UNIQUE_VARIETY = 5;

/** The signs that a value's text leaves out a part. */
const ABRIDGED = /…|\[\d+ items?\]|<\d+ bytes>/;

/** The parts of a value's text that aren't data: sizes, cut words, and the names of properties and classes. */
const NOT_DATA = /\[\d+ items?\]|<\d+ bytes>|\w*…\w*|\w+:(?= )|\w+ (?=\{)|\bundefined\b|\bnull\b/g;

/** The keys in a name such as `data["k"]` or `seen.has("id")`. */
const KEYS = /"(?:[^"\\]|\\.)*"/g;

/** The last part of a field's name or of a key: `term` in `state.term` and in `raft/term`. */
const LAST_NAME = /\w+$/;

/** A restart, with the reads that followed it. */
interface Restart {
  readonly node: NodeId;
  readonly atUs: number;
  readonly reads: readonly DiskRead[];
}

/** Returns the words that a write must have to hold a change's new value. */
export function searchedWords({ name, after = '' }: HistoryEntry): string[] {
  const ofValue = wordsIn(after.replaceAll(NOT_DATA, ' '));
  const ofKeys = wordsIn((name.match(KEYS) ?? []).join(' ').replaceAll(NOT_DATA, ' '));
  // A set saves its members, and not the word `true`.
  return name.endsWith(')') ? ofKeys : ofValue;
}

/** True if a write has all of these words. */
export function holds(disks: DiskLog, write: DiskWrite, words: readonly string[]): boolean {
  const written = write.value === undefined || words.length === 0 ? undefined : disks.wordsOf(write);
  return written !== undefined && words.every((word) => written.has(word));
}

/** Returns a row that says what became of a change's value, if we can tell. */
export function persistenceRowOf(
  change: HistoryEntry,
  disks: DiskLog,
  restart: Restart,
): HistoryEntry | undefined {
  const { node, atUs, reads } = restart;
  if (!disks.isComplete) return undefined;
  const writes = disks.writes.filter((write) => write.node === node && write.atUs < atUs);
  const row = (kind: HistoryEntry['kind'], stack: readonly number[], write?: DiskWrite): HistoryEntry => {
    const access = write && { key: write.key, atUs: write.atUs, stack: write.stack };
    return { kind, node, atUs, name: change.name, before: change.after, stack, write: access };
  };
  if (writes.length === 0 || isAbsent(change, disks, writes)) return row('never saved', change.stack);

  // A write that was gone before the change saved an earlier value, which happens to be equal.
  const isCurrent = (write: DiskWrite): boolean =>
    write.atUs >= change.atUs ||
    (!write.isLost && (disks.successorOf(write)?.atUs ?? Infinity) > change.atUs);
  const saves = writes.filter((write) => isCurrent(write) && isSaveOf(change, disks, write));
  const lastSave = saves.at(-1);
  if (lastSave === undefined) return undefined;

  for (const read of reads) {
    const found = read.found.findLast((write) => saves.includes(write));
    if (found !== undefined) return row('loaded', read.stack, found);
  }
  const isOnDisk = (save: DiskWrite): boolean =>
    save.isLost !== true && (disks.successorOf(save)?.atUs ?? Infinity) >= atUs;
  const kept = saves.findLast(isOnDisk);
  if (kept !== undefined) return row('never loaded', [], kept);

  // A snapshot may have taken over the value in another form.
  const hasUniqueWords = searchedWords(change).some(isUnique);
  if (hasUniqueWords && !isAbsent(change, disks, writes.filter(isOnDisk))) return undefined;
  const successor = disks.successorOf(lastSave);
  if (lastSave.isLost === true || successor === undefined) return row('save lost', [], lastSave);
  return row(successor.value === undefined ? 'save removed' : 'save replaced', [], successor);
}

/** True if we can read all of these writes, and one of the value's unique words is in none of them. */
function isAbsent(change: HistoryEntry, disks: DiskLog, writes: readonly DiskWrite[]): boolean {
  const isInNoWrite = (word: string): boolean =>
    writes.every((write) => write.value === undefined || disks.wordsOf(write)?.has(word) === false);
  return searchedWords(change).filter(isUnique).some(isInNoWrite);
}

/** True if a write has a change's value, and not by chance. */
function isSaveOf(change: HistoryEntry, disks: DiskLog, write: DiskWrite): boolean {
  const { name, after = '' } = change;
  if (ABRIDGED.test(after)) return false;
  const words = searchedWords(change);
  if (words.some(isUnique)) return holds(disks, write, words);

  const field = LAST_NAME.exec(name)?.[0];
  if (field === undefined || isNumbered(write)) return false;
  const stored = LAST_NAME.exec(write.key)?.[0] === field ? write.value : storedField(write.value, field);
  return stored !== undefined && textOf(stored, 0) === after;
}

/** A key such as `log/3` holds an element of a list. Its `term` isn't the node's. */
export function isNumbered({ key }: DiskWrite): boolean {
  return /\d$/.test(key);
}

/** True if a word can't be in a write by chance, unlike `follower` or a padded `00000001`. */
export function isUnique(word: string): boolean {
  return word.length >= UNIQUE_LENGTH && /\d/.test(word) && new Set(word).size >= UNIQUE_VARIETY;
}
