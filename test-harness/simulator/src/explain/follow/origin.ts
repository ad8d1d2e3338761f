/*
 * Finds where a value that a sentence names began: the change, or the save, that wrote it. If "n2 voted for n3 after
 * voting for n1", the origin is the change `votedFor null → "n1"` on n2.
 */
import type { NodeId } from '@lockstep/api';
import type { Phrase } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { DiskWriteFact } from '../../trace/record.ts';
import { factsOf, namedIn } from '../facts.ts';
import { findPart, leavesOf } from '../store/data.ts';
import { contains, quoteBriefly } from '../values.ts';
import { fieldOf } from './fields.ts';

/** The start of a nonce. Each value that a test writes has its own. */
const TOKEN = /\b[0-9a-f]{8}/g;

/** What solutions call these fields and keys. */
const TERM = /term|epoch|ballot|promise/i;
const VOTE = /vote/i;
const COUNTER = /votes|count|cnt|num|tally|total|received|granted/i;
const SNAPSHOT = /snap|included/i;

/** The name of an element of an array, such as `log[3]`. */
const ARRAY_ELEMENT = /\[\d+\]$/;

/** A save tends to go through two helpers. */
const SAVE_LINES = 3;

/** What happened before a failure. */
export interface EventsBeforeFailure extends Pick<FailedRun, 'servers'> {
  readonly changes: readonly CodeNote[];
  readonly saves: readonly DiskWriteFact[];
}

/** Returns the changes and the saves of a run up to a time, without the saves that a crash discarded. */
export function pastOf(
  run: FailedRun<unknown>,
  notes: readonly CodeNote[],
  untilMs: number,
): EventsBeforeFailure {
  const isKept = ({ atMs, lostMs, lines = [] }: DiskWriteFact): boolean =>
    atMs <= untilMs && lostMs === undefined && lines.length > 0;
  return {
    servers: run.servers,
    changes: notes.filter(({ kind }) => kind === 'changed'),
    saves: factsOf(run, 'wrote').filter(isKept),
  };
}

/** Returns the origin of the snapshot, term or vote that a sentence is about. Any kind of failure may name these. */
export function originOfState(past: EventsBeforeFailure, sentence: Phrase): CodeNote | undefined {
  if (isAbout(sentence, 'snapshot')) return erasureOfSnapshot(past) ?? originOfSnapshot(past, sentence);
  // A vote belongs to a term, so a sentence about either names a term. Beside an index, that term is an entry's.
  const namesTerm = namedIn({ phrase: sentence }, 'term') !== undefined;
  const namesEntry = namedIn({ phrase: sentence }, 'index') !== undefined;
  if (!namesTerm || namesEntry) return undefined;
  const candidate = earlierVoteIn(past, sentence);
  return candidate === undefined ? originOfTerm(past, sentence) : originOfVote(past, sentence, candidate);
}

/** Returns the origin of the log entry, or of the stored value, that a sentence calls wrong. */
export function originOfData(past: EventsBeforeFailure, sentence: Phrase): CodeNote | undefined {
  const entry = originOfEntry(past, sentence);
  if (entry !== undefined) return entry;
  return originOfToken(past, sentence) ?? originOfKey(past, sentence);
}

/** True if a change began the term in which a sentence takes place. Unlike a lost term, that term may well be right. */
export function beginsTermOf(phrase: Phrase, change: CodeNote): boolean {
  return sets(change, TERM, namedIn({ phrase }, 'term'));
}

/** Returns the tokens in a text. */
export function tokensIn(text = ''): string[] {
  return text.match(TOKEN) ?? [];
}

/** True if the id of a sentence, or of a clause in it, has this word. */
function isAbout(sentence: Phrase, word: string): boolean {
  return findPart(sentence, (part, name) => name === 'id' && String(part).includes(word)) !== undefined;
}

/** Finds the first save that left a disk without the snapshot that it had. */
function erasureOfSnapshot({ saves }: EventsBeforeFailure): CodeNote | undefined {
  const snapshotKeysByNode = new Map<string, Set<string>>();
  for (const save of saves) {
    const snapshotKeys = snapshotKeysByNode.getOrInsertComputed(save.node, () => new Set());
    const [keyBefore] = snapshotKeys;
    for (const [key, value] of save.entries) {
      if (value === undefined) snapshotKeys.delete(key);
      // A number is the snapshot's index or term, which may outlast its data.
      else if (SNAPSHOT.test(key) && typeof value !== 'number') snapshotKeys.add(key);
    }
    const isErased = keyBefore !== undefined && snapshotKeys.size === 0;
    if (isErased) return { ...noteOf(save, keyBefore), before: '…' };
  }
  return undefined;
}

/** Finds the change that first set a snapshot's index to the index in the sentence. */
function originOfSnapshot({ changes }: EventsBeforeFailure, phrase: Phrase): CodeNote | undefined {
  const index = namedIn({ phrase }, 'index');
  return changes.find((change) => sets(change, SNAPSHOT, index));
}

/** A sentence names a node's earlier vote in its value `before` or `first`. */
function earlierVoteIn({ servers }: EventsBeforeFailure, phrase: Phrase): NodeId | undefined {
  const named = namedIn({ phrase }, 'before') ?? namedIn({ phrase }, 'first');
  return servers.find((server) => server === named);
}

/** Finds the last write of a vote for a candidate. Earlier ones belong to earlier terms. */
function originOfVote(past: EventsBeforeFailure, phrase: Phrase, candidate: NodeId): CodeNote | undefined {
  const changes = changesOnNode(past, phrase);
  const byName = changes.findLast((change) => sets(change, VOTE, JSON.stringify(candidate)));
  if (byName !== undefined) return byName;
  // Go calls a server by its position. A count of votes passes through the same small numbers.
  const position = past.servers.indexOf(candidate);
  return changes.findLast(
    (change) => sets(change, VOTE, position) && !COUNTER.test(fieldOf(change.name ?? '')),
  );
}

/** Finds the write of a node's own term. If a sentence names two terms, that is its value `before` or `own`. */
function originOfTerm(past: EventsBeforeFailure, phrase: Phrase): CodeNote | undefined {
  const terms = ['before', 'own', 'term'].map((name) => namedIn({ phrase }, name));
  const term = terms.find((value) => typeof value === 'number');
  return changesOnNode(past, phrase).find((change) => sets(change, TERM, term));
}

/** Finds the first write of a command into a log, on any node. It prefers a write at the index in the sentence. */
function originOfEntry(
  { changes }: EventsBeforeFailure,
  { values: { command, index } }: Phrase,
): CodeNote | undefined {
  if (typeof command !== 'string') return undefined;
  const entries = changes.filter(isWriteOfEntry);
  // A sentence quotes the command `"x#TOKEN"` as `"x"`.
  const label = command.replace(/["#][^"#]*$/, '#');
  const proposed = entries.filter(({ after = '' }) => after.includes(label));
  if (proposed.length > 0) return writeAtIndex(proposed, Number(index)) ?? proposed[0];
  // No test proposed this command, so the code made it up. Such an entry has no token.
  const madeUp = entries.filter(({ after }) => tokensIn(after).length === 0);
  return writeAtIndex(madeUp, Number(index));
}

/** A log entry is an element of an array that has a term. */
function isWriteOfEntry({ name = '', after = '' }: CodeNote): boolean {
  return ARRAY_ELEMENT.test(name) && TERM.test(after);
}

function writeAtIndex(writes: readonly CodeNote[], index: number): CodeNote | undefined {
  const writeAt = (position: number): CodeNote | undefined =>
    writes.find(({ name = '' }) => name.endsWith(`[${position}]`));
  // An array may start with a dummy entry at index 0, or with index 1.
  return writeAt(index) ?? writeAt(index - 1);
}

/** Finds the first write of a test's value on a server. If the sentence names several, it takes the newest. */
function originOfToken(past: EventsBeforeFailure, sentence: Phrase): CodeNote | undefined {
  const tokens = leavesOf(sentence.values).flatMap(({ value }) => tokensIn(String(value)));
  const origins = [...new Set(tokens)].flatMap((token) => firstWrite(past, sentence, token) ?? []);
  return origins.sort((a, b) => a.atMs - b.atMs).at(-1);
}

function firstWrite(past: EventsBeforeFailure, sentence: Phrase, token: string): CodeNote | undefined {
  const writes = past.changes.filter(
    ({ node, after }) => past.servers.includes(node) && after?.includes(token),
  );
  if (writes.length === 0) return firstSave(past, token);
  // A value that has a token twice began with the second copy.
  const duplication = writes.find(({ after = '' }) => after.indexOf(token) < after.lastIndexOf(token));
  if (duplication !== undefined) return duplication;
  // Queues and sessions hold a value too, but they only pass it on.
  return writes.find((write) => isOfKey(write, sentence)) ?? writes[0];
}

function firstSave({ saves }: EventsBeforeFailure, token: string): CodeNote | undefined {
  for (const save of saves) {
    const entry = save.entries.find((keyAndValue) => contains(keyAndValue, token));
    if (entry === undefined) continue;
    const [key, value] = entry;
    return { ...noteOf(save, key), after: quoteBriefly(value) };
  }
  return undefined;
}

/** A counter or a set has no token. Its value began with the last change of its key. */
function originOfKey(past: EventsBeforeFailure, sentence: Phrase): CodeNote | undefined {
  return changesOnNode(past, sentence).findLast((change) => isOfKey(change, sentence));
}

function changesOnNode({ changes }: EventsBeforeFailure, phrase: Phrase): CodeNote[] {
  const node = namedIn({ phrase }, 'node');
  return changes.filter((change) => change.node === node);
}

/** True for `currentTerm 1 → 2`, if the field's name matches and the value is 2. */
function sets({ name = '', after }: CodeNote, field: RegExp, value: unknown): boolean {
  const isPrintable = typeof value === 'string' || typeof value === 'number';
  return isPrintable && after === String(value) && field.test(fieldOf(name));
}

/** True if a change is of the key that the sentence names, as `data["cart"]` is of `cart`. */
function isOfKey({ name = '' }: CodeNote, phrase: Phrase): boolean {
  const key = namedIn({ phrase }, 'key');
  if (typeof key !== 'string') return false;
  // Code may put a prefix before its keys, as in `data["kv/cart"]`, and a sentence may quote them.
  const partsOfKey = name.split(/["/:][^\w"]*/).slice(1);
  return partsOfKey.includes(key.replaceAll('"', ''));
}

/** Presents a save as a change of the field `disk`. */
function noteOf({ node, atMs, lines = [] }: DiskWriteFact, key: string): CodeNote {
  const stack = lines.slice(0, SAVE_LINES).map(({ id }) => id);
  return { kind: 'changed', node, atMs, stack, name: `disk[${JSON.stringify(key)}]` };
}
