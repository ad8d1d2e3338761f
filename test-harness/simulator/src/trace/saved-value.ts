/*
 * Finds out what became of a value that a node had before a crash. We can't follow data through the code, so we look
 * for the value's words in the node's writes. If that leaves a doubt, we say nothing.
 */
import type { NodeId } from '@lockstep/api';
import { wordsIn, type DiskLog, type DiskRead, type DiskWrite } from './disk-log.ts';
import type { HistoryEntry } from './history.ts';

/** A test's token has at least this many characters. */
const UNIQUE_LENGTH = 8;

/** The parts of a value's text that aren't data: sizes, cut words, and the names of properties and classes. */
const NOT_DATA = /\[\d+ items?\]|<\d+ bytes>|\w*…\w*|\w+:(?= )|\w+ (?=\{)|\bundefined\b|\bnull\b/g;

/** The keys in a name such as `data["k"]` or `seen.has("id")`. */
const KEYS = /"(?:[^"\\]|\\.)*"/g;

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
  const words = name.endsWith(')') ? ofKeys : ofValue;
  // Code may save only part of an object.
  return words.some(isUnique) ? words.filter(isUnique) : words;
}

/** True if a write has all of these words. */
export function holds(disks: DiskLog, write: DiskWrite, words: readonly string[]): boolean {
  const written = write.value === undefined || words.length === 0 ? undefined : disks.wordsOf(write);
  return written !== undefined && words.every((word) => written.has(word));
}

/** Returns a row that says what became of a change's value, if we can tell. */
export function fateOf(change: HistoryEntry, disks: DiskLog, restart: Restart): HistoryEntry | undefined {
  const { node, atUs, reads } = restart;
  const saves = savesOf(change, disks, restart);
  if (saves === undefined) return undefined;
  const row = (kind: HistoryEntry['kind'], stack: readonly number[], write?: DiskWrite): HistoryEntry => {
    const access = write && { key: write.key, atUs: write.atUs, stack: write.stack };
    return { kind, node, atUs, name: change.name, before: change.after, stack, write: access };
  };
  const lastSave = saves.at(-1);
  if (lastSave === undefined) return row('never saved', change.stack);

  for (const read of reads) {
    const found = read.found.findLast((write) => saves.includes(write));
    if (found !== undefined) return row('loaded', read.stack, found);
  }
  const isOnDisk = (save: DiskWrite): boolean =>
    save.isLost !== true && (disks.successorOf(save)?.atUs ?? Infinity) >= atUs;
  const kept = saves.findLast(isOnDisk);
  if (kept !== undefined) return row('never loaded', [], kept);

  const successor = disks.successorOf(lastSave);
  if (lastSave.isLost === true || successor === undefined) return row('save lost', [], lastSave);
  return row(successor.value === undefined ? 'save removed' : 'save replaced', [], successor);
}

/** Returns the writes that saved a change's value, or `undefined` if we can't tell. */
function savesOf(change: HistoryEntry, disks: DiskLog, { node, atUs }: Restart): DiskWrite[] | undefined {
  const words = searchedWords(change);
  if (words.length === 0) return undefined;
  const writes = disks.writes.filter((write) => write.node === node && write.atUs < atUs);
  // A write that was gone before the change saved an earlier value, which happens to be equal.
  const isCurrent = (write: DiskWrite): boolean =>
    write.atUs >= change.atUs ||
    (!write.isLost && (disks.successorOf(write)?.atUs ?? Infinity) > change.atUs);
  const holders = writes.filter((write) => holds(disks, write, words) && isCurrent(write));
  const isSearchable = disks.isComplete && writes.every((write) => disks.wordsOf(write) !== undefined);
  if (holders.length === 0) return isSearchable ? [] : undefined;
  if (words.some(isUnique)) return holders;

  // Many writes have a small number by chance, so we look for the key that belongs to the field.
  const keys = keysOfField(change, disks, writes);
  const saves = holders.filter(({ key }) => keys.has(key));
  return saves.length > 0 || (keys.size > 0 && isSearchable) ? saves : undefined;
}

/** Returns the keys that followed a change, or else those that have the field's name. */
function keysOfField(change: HistoryEntry, disks: DiskLog, writes: readonly DiskWrite[]): Set<string> {
  const [newWords, oldWords] = [searchedWords(change), searchedWords({ ...change, after: change.before })];
  const nextUs = writes.find(({ atUs }) => atUs >= change.atUs)?.atUs;
  const follows = (write: DiskWrite): boolean => {
    if (write.atUs !== nextUs || !holds(disks, write, newWords)) return false;
    const previous = writes.findLast(({ key, atUs }) => key === write.key && atUs < write.atUs);
    if (previous === undefined) return !isNumbered(write);
    return oldWords.length === 0 || holds(disks, previous, oldWords);
  };
  const followers = writes.filter(follows);
  const name = wordsIn(change.name.replaceAll(/\[.*?\]|\.has\(.*/g, '')).slice(-1);
  const named = writes.filter((write) => !isNumbered(write) && holds(disks, write, name));
  return new Set((followers.length > 0 ? followers : named).map(({ key }) => key));
}

/** A key such as `log/3` holds an element of a list. Its `term` isn't the node's. */
export function isNumbered({ key }: DiskWrite): boolean {
  return /\d$/.test(key);
}

/** True if a word is too long to be in a write by chance. */
export function isUnique(word: string): boolean {
  return word.length >= UNIQUE_LENGTH;
}
