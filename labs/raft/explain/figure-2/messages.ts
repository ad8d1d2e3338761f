/* Recognizes Raft's messages by the paper's field names, in any letter case and order. */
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

const TERM = /^(leader|candidate|follower|current)?term$/;

type Fields = Readonly<Record<string, unknown>>;

/** Returns `undefined` for an unknown request. `origin` is the index that stands for an empty log. */
export function readRequest(method: string, value: unknown, origin: number): Request | undefined {
  const fields = fieldsOf(value);
  const term = numberIn(fields, TERM);
  if (term === undefined) return undefined;
  const entry = (prefix: string): EntryId | undefined => {
    const index = numberIn(fields, new RegExp(`^${prefix}(log)?(index|idx)$`));
    const its = numberIn(fields, new RegExp(`^${prefix}(index)?term$`));
    if (index === undefined || its === undefined) return undefined;
    return index === origin ? START : { index: index - origin, term: its };
  };
  if (/pre_?vote/i.test(method) || valueIn(fields, /^(is)?pre(vote)?$/) === true)
    return { kind: 'pre-vote', term };
  if (/vote/i.test(method)) {
    // Another flag may mark a pre-vote too.
    if (Object.values(fields).includes(true)) return undefined;
    const last = entry('(candidate)?last(log)?');
    return { kind: 'vote', term, ...(last && { last }) };
  }
  if (/snapshot/i.test(method)) {
    const last = entry('(lastincluded?|snapshot|last)');
    const isPiece = 'done' in fields ? fields['done'] !== true : 'offset' in fields;
    return last && { kind: 'snapshot', term, prev: START, last, isPiece };
  }
  if (!/append|heartbeat/i.test(method) && !('prevlogindex' in fields)) return undefined;
  const prev = entry('prev?(log)?');
  const entries = valueIn(fields, /^(log)?entries$|^logs?$/);
  if (prev === undefined || !Array.isArray(entries)) return { kind: 'append', term };
  const lastTerm =
    entries.length === 0 ? prev.term : numberIn(fieldsOf(entries.at(-1)), /^(log|entry)?term$/);
  if (lastTerm === undefined || prev.index < 0) return { kind: 'append', term };
  const last = { index: prev.index + entries.length, term: lastTerm };
  return { kind: 'append', term, prev, last, commit: numberIn(fields, /^(leader)?commit(index|idx)?$/) };
}

/** Returns `undefined` for an unknown reply. */
export function readReply(request: Request, value: unknown): Reply | undefined {
  const fields = fieldsOf(value);
  const term = numberIn(fields, TERM);
  const flag =
    valueIn(fields, /^((vote)?granted|vote|success|ok)$/) ?? (request.kind === 'snapshot' || undefined);
  if (term === undefined || typeof flag !== 'boolean') return undefined;
  const others = Object.entries(fields).flatMap(([name, one]) =>
    typeof one === 'number' && !name.includes('term') ? [one] : [],
  );
  const hint = Math.max(0, ...others);
  return { term, isYes: flag && (request.kind !== 'snapshot' || term <= request.term), hint };
}

/** Equal messages share one value in the record, and a storm has thousands of them. */
const known = new WeakMap<object, Fields>();

function fieldsOf(value: unknown): Fields {
  if (typeof value !== 'object' || value === null) return {};
  const fields =
    known.get(value) ??
    Object.fromEntries(
      Object.entries(value).map(([name, one]) => [name.toLowerCase().replaceAll('_', ''), one]),
    );
  known.set(value, fields);
  return fields;
}

/** If two fields fit, we can't tell which one is meant. */
function valueIn(fields: Fields, name: RegExp): unknown {
  const [found, other] = Object.keys(fields).filter((one) => name.test(one));
  return found === undefined || other !== undefined ? undefined : fields[found];
}

function numberIn(fields: Fields, name: RegExp): number | undefined {
  const value = valueIn(fields, name);
  return typeof value === 'number' && Number.isSafeInteger(value) ? value : undefined;
}
