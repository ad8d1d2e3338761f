/*
 * Recognizes Raft's messages by the paper's field names, in any letter case and order: `PrevLogIndex`, `prev_log_idx`
 * and `prevIndex` are the same field. A wrong guess would accuse correct code, so in doubt a message is unknown.
 */
import { START, type EntryId } from './log-tree.ts';

/** A RequestVote, AppendEntries or InstallSnapshot request. A solution to part A may send only the term. */
export interface Request {
  readonly kind: 'pre-vote' | 'vote' | 'append' | 'snapshot';
  readonly term: number;
  /** The entry that the receiver must have. */
  readonly prev?: EntryId;
  /** The candidate's last entry, or the last entry that a leader's request covers. */
  readonly last?: EntryId;
  readonly commit?: number | undefined;
  /** The snapshot may come in several requests. */
  readonly isPiece?: boolean;
}

/** The reply to a {@link Request}. */
export interface Reply {
  readonly term: number;
  readonly isYes: boolean;
  /** The largest of its other numbers. Some followers report how far their log matches. */
  readonly hint: number;
}

/** A message's fields, by their names in lower case and without underscores. */
type Fields = Readonly<Record<string, unknown>>;

const TERM = /^(leader|candidate|follower|current)?term$/;
const PRE_VOTE_FLAG = /^(is)?pre(vote)?$/;
const ENTRIES = /^(log)?entries$|^logs?$/;
const ENTRY_TERM = /^(log|entry)?term$/;
const LEADER_COMMIT = /^(leader)?commit(index|idx)?$/;
const SUCCESS = /^((vote)?granted|vote|success|ok)$/;

/** Returns `undefined` for an unknown request. `origin` is the index that stands for an empty log. */
export function readRequest(method: string, value: unknown, origin: number): Request | undefined {
  const fields = fieldsOf(value);
  const term = numberIn(fields, TERM);
  if (term === undefined) return undefined;
  const isPreVote = /pre_?vote/i.test(method) || valueIn(fields, PRE_VOTE_FLAG) === true;
  if (isPreVote) return { kind: 'pre-vote', term };
  if (/vote/i.test(method)) return readRequestVote(fields, term, origin);
  if (/snapshot/i.test(method)) return readInstallSnapshot(fields, term, origin);
  if (/append|heartbeat/i.test(method) || 'prevlogindex' in fields)
    return readAppendEntries(fields, term, origin);
  return undefined;
}

function readRequestVote(fields: Fields, term: number, origin: number): Request | undefined {
  // Another flag may mark a pre-vote too.
  if (Object.values(fields).includes(true)) return undefined;
  const last = entryIn(fields, '(candidate)?last(log)?', origin);
  return last === undefined ? { kind: 'vote', term } : { kind: 'vote', term, last };
}

function readInstallSnapshot(fields: Fields, term: number, origin: number): Request | undefined {
  const last = entryIn(fields, '(lastincluded?|snapshot|last)', origin);
  if (last === undefined) return undefined;
  // With an offset but no `done`, we can't tell which piece is the last.
  const isPiece = 'done' in fields ? fields['done'] !== true : 'offset' in fields;
  return { kind: 'snapshot', term, prev: START, last, isPiece };
}

function readAppendEntries(fields: Fields, term: number, origin: number): Request {
  const termOnly: Request = { kind: 'append', term };
  const prev = entryIn(fields, 'prev?(log)?', origin);
  const entries = valueIn(fields, ENTRIES);
  if (prev === undefined || prev.index < 0 || !Array.isArray(entries)) return termOnly;
  const lastTerm = entries.length === 0 ? prev.term : numberIn(fieldsOf(entries.at(-1)), ENTRY_TERM);
  if (lastTerm === undefined) return termOnly;
  const last = { index: prev.index + entries.length, term: lastTerm };
  return { kind: 'append', term, prev, last, commit: numberIn(fields, LEADER_COMMIT) };
}

/** Reads two fields such as `prevLogIndex` and `prevLogTerm`. `prefix` is a pattern for the start of their names. */
function entryIn(fields: Fields, prefix: string, origin: number): EntryId | undefined {
  const index = numberIn(fields, new RegExp(`^${prefix}(log)?(index|idx)$`));
  const term = numberIn(fields, new RegExp(`^${prefix}(index)?term$`));
  if (index === undefined || term === undefined) return undefined;
  // Solutions give an empty log the term 0 or -1.
  if (index === origin) return START;
  return { index: index - origin, term };
}

/** Returns `undefined` for an unknown reply. */
export function readReply(request: Request, value: unknown): Reply | undefined {
  const fields = fieldsOf(value);
  const term = numberIn(fields, TERM);
  if (term === undefined) return undefined;
  let isYes = valueIn(fields, SUCCESS);
  // Figure 13's reply has no flag. Only a later term shows a rejection.
  if (request.kind === 'snapshot') isYes ??= true;
  if (typeof isYes !== 'boolean') return undefined;
  const isStaleSnapshot = request.kind === 'snapshot' && term > request.term;
  return { term, isYes: isYes && !isStaleSnapshot, hint: largestIndexIn(fields) };
}

function largestIndexIn(fields: Fields): number {
  let largest = 0;
  for (const [name, value] of Object.entries(fields)) {
    if (typeof value === 'number' && !name.includes('term')) largest = Math.max(largest, value);
  }
  return largest;
}

/** Equal messages share one value in the record, and a storm has thousands of them. */
const fieldsCache = new WeakMap<object, Fields>();

function fieldsOf(message: unknown): Fields {
  if (typeof message !== 'object' || message === null) return {};
  const normalize = (name: string): string => name.toLowerCase().replaceAll('_', '');
  return fieldsCache.getOrInsertComputed(message, () =>
    Object.fromEntries(Object.entries(message).map(([name, value]) => [normalize(name), value])),
  );
}

function valueIn(fields: Fields, pattern: RegExp): unknown {
  const [name, secondName] = Object.keys(fields).filter((key) => pattern.test(key));
  // If two fields fit, we can't tell which one is meant.
  if (name === undefined || secondName !== undefined) return undefined;
  return fields[name];
}

function numberIn(fields: Fields, pattern: RegExp): number | undefined {
  const value = valueIn(fields, pattern);
  return typeof value === 'number' && Number.isSafeInteger(value) ? value : undefined;
}
