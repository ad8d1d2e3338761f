/* Finds where a value that a sentence names began: the change, or the save, that first wrote it. */
import type { Phrase } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import type { CodeNote } from '../../trace/change-log.ts';
import type { Wrote } from '../../trace/record.ts';
import { factsOf, namedIn } from '../facts.ts';
import { findPart, leavesOf } from '../store/data.ts';
import { contains, quoteBriefly } from '../values.ts';
import { fieldOf } from './fields.ts';

/** The start of a nonce. Each value that a test writes has its own. */
const TOKEN = /\b[0-9a-f]{8}/g;

/** What solutions call these fields and keys. */
const TERM = /term|epoch|ballot|promise/i;
const VOTE = /vote/i;
const SNAPSHOT = /snap|included/i;

/** A save tends to go through two helpers. */
const SAVE_LINES = 3;

/** What happened before a failure. */
export interface Past extends Pick<FailedRun, 'servers'> {
  readonly changes: readonly CodeNote[];
  readonly saves: readonly Wrote[];
}

/** Returns the changes and the saves of a run up to a time, without the saves that a crash discarded. */
export function pastOf(run: FailedRun<unknown>, notes: readonly CodeNote[], untilMs: number): Past {
  const isKept = ({ atMs, lostMs, lines = [] }: Wrote): boolean =>
    atMs <= untilMs && lostMs === undefined && lines.length > 0;
  return {
    servers: run.servers,
    changes: notes.filter(({ kind }) => kind === 'changed'),
    saves: factsOf(run, 'wrote').filter(isKept),
  };
}

/** Returns the origin of the snapshot, term or vote that a sentence is about. Any kind of failure may name these. */
export function originOfState(past: Past, sentence: Phrase): CodeNote | undefined {
  if (isAbout(sentence, 'snapshot')) return erasureOfSnapshot(past) ?? originOfSnapshot(past, sentence);
  if (isAbout(sentence, 'vote')) return originOfVote(past, sentence);
  if (isAbout(sentence, 'term')) return originOfTerm(past, sentence);
  return undefined;
}

/** Returns the origin of the log entry, or of the stored value, that a sentence calls wrong. */
export function originOfData(past: Past, sentence: Phrase): CodeNote | undefined {
  return originOfEntry(past, sentence) ?? originOfToken(past, sentence) ?? originOfKey(past, sentence);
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
function erasureOfSnapshot({ saves }: Past): CodeNote | undefined {
  const keysByNode = new Map<string, Set<string>>();
  for (const save of saves) {
    const keys = keysByNode.get(save.node) ?? new Set<string>();
    keysByNode.set(save.node, keys);
    const [old] = keys;
    for (const [key, value] of save.entries) {
      if (value === undefined) keys.delete(key);
      // A number is the snapshot's index or term, which may outlast its data.
      else if (SNAPSHOT.test(key) && typeof value !== 'number') keys.add(key);
    }
    if (old !== undefined && keys.size === 0) return { ...noteOf(save, old), before: '…' };
  }
  return undefined;
}

function originOfSnapshot({ changes }: Past, phrase: Phrase): CodeNote | undefined {
  const index = namedIn({ phrase }, 'index');
  return changes.find((change) => sets(change, SNAPSHOT, [index]));
}

/** Finds the write of a node's earlier vote. A sentence names that vote in its value `before` or `first`. */
function originOfVote(past: Past, phrase: Phrase): CodeNote | undefined {
  const candidate = namedIn({ phrase }, 'before') ?? namedIn({ phrase }, 'first');
  if (typeof candidate !== 'string' || !past.servers.includes(candidate)) return undefined;
  // Go calls a server by its position.
  const names = [JSON.stringify(candidate), past.servers.indexOf(candidate)];
  return changesOnNode(past, phrase).findLast((change) => sets(change, VOTE, names));
}

/** Finds the write of a node's own term. A sentence names that term in its value `before` or `own`. */
function originOfTerm(past: Past, phrase: Phrase): CodeNote | undefined {
  const term = namedIn({ phrase }, 'before') ?? namedIn({ phrase }, 'own');
  return changesOnNode(past, phrase).find((change) => sets(change, TERM, [term]));
}

/** Finds the first write of a command into a log, on any node. It prefers a write at the index in the sentence. */
function originOfEntry({ changes }: Past, { values: { command, index } }: Phrase): CodeNote | undefined {
  if (typeof command !== 'string') return undefined;
  const entries = changes.filter(({ name = '', after = '' }) => /\[\d+\]$/.test(name) && TERM.test(after));
  // A sentence quotes the command `"x#TOKEN"` as `"x"`. An entry that the code made up has no token.
  const label = command.replace(/["#][^"#]*$/, '#');
  const proposed = entries.filter(({ after = '' }) => after.includes(label));
  const madeUp = entries.filter(({ after }) => tokensIn(after).length === 0);
  const writes = proposed.length > 0 ? proposed : madeUp;
  const writeAt = (position: number): CodeNote | undefined =>
    writes.find(({ name = '' }) => name.endsWith(`[${position}]`));
  // An array may start at index 0, at index 1, or after a snapshot.
  return writeAt(Number(index)) ?? writeAt(Number(index) - 1) ?? proposed[0];
}

/** Finds the first write of a test's value on a server. If the sentence names several, it takes the newest. */
function originOfToken(past: Past, sentence: Phrase): CodeNote | undefined {
  const tokens = leavesOf(sentence.values).flatMap(({ value }) => tokensIn(String(value)));
  const origins = [...new Set(tokens)].flatMap((token) => {
    const writes = past.changes.filter(
      ({ node, after }) => past.servers.includes(node) && after?.includes(token),
    );
    // A value that has a token twice began with the second copy.
    const repeat = writes.find(({ after = '' }) => after.indexOf(token) < after.lastIndexOf(token));
    if (repeat !== undefined) return repeat;
    // Queues and sessions hold a value too, but they only pass it on.
    const writeOfKey = writes.find((write) => isOfKey(write, sentence));
    const firstWrite = writeOfKey ?? writes[0];
    return firstWrite ?? firstSave(past, token) ?? [];
  });
  return origins.sort((a, b) => a.atMs - b.atMs).at(-1);
}

function firstSave({ saves }: Past, token: string): CodeNote | undefined {
  for (const save of saves) {
    const [key, value] = save.entries.find((entry) => contains(entry, token)) ?? [];
    if (key !== undefined) return { ...noteOf(save, key), after: quoteBriefly(value) };
  }
  return undefined;
}

/** A counter or a set has no token. Its value began with the last change of its key. */
function originOfKey(past: Past, sentence: Phrase): CodeNote | undefined {
  return changesOnNode(past, sentence).findLast((change) => isOfKey(change, sentence));
}

function changesOnNode({ changes }: Past, phrase: Phrase): CodeNote[] {
  const node = namedIn({ phrase }, 'node');
  return changes.filter((change) => change.node === node);
}

/** True for `currentTerm 1 → 2`, if the field's name matches and 2 is among the values. */
function sets({ name = '', after }: CodeNote, field: RegExp, values: readonly unknown[]): boolean {
  const texts = values.filter((value) => typeof value === 'string' || typeof value === 'number').map(String);
  return field.test(fieldOf(name)) && after !== undefined && texts.includes(after);
}

/** Code may put a prefix before its keys, and a sentence may quote them. */
function isOfKey({ name = '' }: CodeNote, phrase: Phrase): boolean {
  const key = namedIn({ phrase }, 'key');
  return typeof key === 'string' && name.split(/["/:][^\w"]*/).includes(key.replaceAll('"', ''), 1);
}

function noteOf({ node, atMs, lines = [] }: Wrote, key: string): CodeNote {
  const stack = lines.slice(0, SAVE_LINES).map(({ id }) => id);
  return { kind: 'changed', node, atMs, stack, name: `disk[${JSON.stringify(key)}]` };
}
