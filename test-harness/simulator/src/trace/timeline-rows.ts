import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { TraceEvent } from './event.ts';
import { joinedFaults } from './joined-faults.ts';
import { mentionedTimes, mentionedTokens, selectKeyEvents, upToCitedEvents } from './key-events.ts';
import { readMessage, describeMessageKind, scopeOf } from './message-event.ts';
import { listOf, Phrases } from './phrases.ts';
import { describeLoss, describeRpc, type Rpc } from './rpc.ts';
import { representatives, summaryOf, type Representative } from './silent-links.ts';
import { textShape, visibleText } from './visible-text.ts';
import { say } from './words.ts';

/** The kind of a row. It determines the row's mark and color. */
export type RowKind =
  | 'message'
  | 'lost'
  | 'timeout'
  | 'boot'
  | 'crash'
  | 'state'
  | 'change'
  | 'log'
  | 'threw'
  | 'fault'
  | 'note'
  | 'quiet'
  | 'violation'
  | 'gap'
  | 'fold';

/** One row of a timeline. */
export interface Row {
  readonly kind: RowKind;
  readonly atUs: number;
  /** The sequence number of the row's event. */
  readonly sequence: number;
  /** The node where it happened. For a message, the receiver. */
  readonly node?: NodeId;
  /** For a message: the sender. */
  readonly from?: NodeId;
  /** For a message: when it was sent, if known. */
  readonly sentUs?: number;
  readonly text: string;
  /** True if this row (a fold, note or reboot) should be shown however old it is. */
  readonly isLandmark?: boolean;
}

/** A row mentions a message's delay if it is at least this long, in µs. */
const LATE_US = 20_000;

/** The fraction of the rows that show the end of the run in detail. Earlier rows show only landmarks. */
const DETAIL_SHARE = 0.7;

/**
 * Lays out about `limit` rows. The last events appear in detail, and earlier ones only if they are landmarks.
 * Repeated rows are folded.
 *
 * @param toEnd see {@link selectKeyEvents}.
 * @param phrases receives the phrases of the rows.
 */
export function timelineRows(
  events: readonly TraceEvent[],
  limit: number,
  toEnd: boolean = false,
  phrases: Phrases = new Phrases(),
): Row[] {
  const news = selectKeyEvents(events, Math.max(limit * 8, 300), toEnd);
  phrases.addEvents(news);
  const first = layOut({ events, news, more: new Map(), phrases }, limit);
  const story = toEnd ? undefined : upToCitedEvents(news);
  const storyEnd = story?.at(-2)?.sequence ?? Infinity;
  if (story !== undefined && storyEnd < first.detailFrom) return timelineRows(story, limit, false, phrases);
  const shown = new Set(news);
  const silent = representatives(events, (event) => shown.has(event), first.detailFrom);
  if (silent.length === 0) return first.rows;
  const all = [...news, ...silent.map(({ event }) => event)].sort((a, b) => a.sequence - b.sequence);
  const more = new Map(silent.map((one) => [one.event, one]));
  return layOut({ events, news: all, more, phrases }, limit + silent.length).rows;
}

/** Lays out a row for each of these events, and folds none. */
export function unfoldedRows(
  events: readonly TraceEvent[],
  news: readonly TraceEvent[],
  phrases: Phrases,
): Row[] {
  phrases.addEvents(news);
  const selection = { events, news, more: new Map(), phrases };
  const strip = scopeStripper(news);
  return joinWorldRows(
    news.flatMap((event) => rowsOf(event, selection, strip)),
    phrases,
  );
}

/** The input for a layout. */
interface Selection {
  readonly events: readonly TraceEvent[];
  readonly news: readonly TraceEvent[];
  /** Messages that are shown in place of their repetitions. */
  readonly more: ReadonlyMap<TraceEvent, Representative>;
  readonly phrases: Phrases;
}

/** Prepares a message for display in a row. */
type Strip = (message: Rpc) => Rpc;

/** Returns the rows, and the sequence number at which the detailed part begins. */
function layOut(selection: Selection, limit: number): { readonly rows: Row[]; readonly detailFrom: number } {
  const { news, phrases } = selection;
  const strip = scopeStripper(news);
  const rows = news.flatMap((event) => rowsOf(event, selection, strip));
  const violation = news.at(-1);
  const marked = markRoutine(joinWorldRows(rows, phrases), selection, strip);
  return cut(foldRepeats(marked, mentionedTokens(violation), phrases), limit, violation, phrases);
}

/** Joins simultaneous network faults into one row: "disconnect n1, disconnect n2". */
function joinWorldRows(rows: readonly Row[], phrases: Phrases): Row[] {
  const joined: Row[] = [];
  let simultaneousFaults: Row[] = [];
  const end = (): void => {
    const [first, last] = [simultaneousFaults[0], simultaneousFaults.at(-1)];
    if (first === undefined || last === undefined) return;
    joined.push({
      ...first,
      sequence: last.sequence,
      text: phrases.add(joinedFaults(simultaneousFaults.map(({ text }) => phrases.of(text)))),
    });
    simultaneousFaults = [];
  };
  for (const row of rows) {
    const isNetworkFault = row.kind === 'fault' && row.node === undefined;
    if (!isNetworkFault || simultaneousFaults[0]?.atUs !== row.atUs) end();
    if (isNetworkFault) simultaneousFaults.push(row);
    else joined.push(row);
  }
  end();
  return joined;
}

/** Escapes messages for display. If they all have the same scope, it drops the scope to save space. */
function scopeStripper(news: readonly TraceEvent[]): Strip {
  const scopes = new Set(news.flatMap((event) => readMessage(event) ?? []).map(scopeOf));
  const [only = ''] = scopes;
  const prefix = scopes.size === 1 && only !== '' ? `${only}.` : '';
  return (message) => ({
    ...message,
    method: visibleText(message.method.slice(message.method.startsWith(prefix) ? prefix.length : 0)),
    body: visibleText(message.body),
    ...(message.error === undefined ? {} : { error: visibleText(message.error) }),
  });
}

/** A gap gets its own row if it lasts at least this long and hides at least this many events. */
const ROUTINE_US = 20_000;
const ROUTINE_EVENTS = 12;

function markRoutine(rows: readonly Row[], { events, phrases }: Selection, strip: Strip): Row[] {
  return rows.flatMap((row, i) => {
    const before = rows[i - 1];
    if (before === undefined) return [row];
    const hidden = row.sequence - before.sequence - 1;
    const lastsUs = row.atUs - before.atUs;
    if (hidden < ROUTINE_EVENTS || lastsUs < ROUTINE_US) return [row];
    const between = events.slice(after(events, before.sequence), after(events, row.sequence - 1));
    const messages = summaryOf(between, (message) => describeMessageKind(strip(message)));
    const facts = { time: seconds(lastsUs), count: hidden };
    const text =
      messages.length === 0 ? say('routine', facts) : say('routine messages', { ...facts, messages });
    return [{ kind: 'gap', atUs: row.atUs, sequence: row.sequence, text: phrases.add(text) }, row];
  });
}

/** Returns the index of the first event after `sequence`. */
function after(events: readonly TraceEvent[], sequence: number): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle]?.sequence ?? 0) <= sequence) low = middle + 1;
    else high = middle;
  }
  return low;
}

function seconds(us: number): string {
  return us < 1_000_000 ? `${(us / 1000).toFixed(0)} ms` : `${(us / 1_000_000).toFixed(2)} s`;
}

/** The maximum number of early rows that we keep because they contain one of the violation's tokens. */
const MAX_MENTIONED = 12;

function cut(
  rows: readonly Row[],
  limit: number,
  violation: TraceEvent | undefined,
  phrases: Phrases,
): { readonly rows: Row[]; readonly detailFrom: number } {
  if (rows.length <= limit) return { rows: [...rows], detailFrom: 0 };
  let detailFrom = rows.length - Math.floor(limit * DETAIL_SHARE);
  // A fold refers to the rows above it, so it can't be the first row.
  while (rows[detailFrom]?.kind === 'fold') detailFrom++;
  const early = rows.slice(0, detailFrom);
  const isMentioned = mentionedTimes(violation);
  const tokens = mentionedTokens(violation);
  const kept = new Set([
    ...chooseLandmarks(early, Math.max(1, limit - (rows.length - detailFrom))),
    ...early.filter((row) => isLandmarkRow(row) && isMentioned(row.atUs)),
    ...early.filter((row) => names(row, tokens)).slice(-MAX_MENTIONED),
  ]);
  const result: Row[] = [];
  let hidden = 0;
  let hasHiddenDetail = false;
  for (const [i, row] of rows.entries()) {
    const isKept = i >= detailFrom || kept.has(row);
    if (!isKept || (row.kind === 'fold' && hidden > 0)) {
      hidden++;
      hasHiddenDetail ||= !isLandmarkRow(row);
      continue;
    }
    // In the early part of the timeline, show a gap only if it hides a landmark.
    const isJump = hidden > 0 && rows.slice(i - hidden, i).some(isLandmarkRow);
    if (isJump || (i === detailFrom && hasHiddenDetail))
      result.push({ ...gap(row, hidden, i < detailFrom, phrases) });
    hidden = 0;
    result.push(row);
  }
  return { rows: result, detailFrom: rows[detailFrom]?.sequence ?? 0 };
}

/** Picks the latest landmarks. Half of the space is reserved for rare landmarks, because they explain the most. */
function chooseLandmarks(rows: readonly Row[], room: number): Row[] {
  const landmarks = rows.filter(isLandmarkRow);
  const rare = landmarks.filter(isRare);
  const chosen = new Set(rare.slice(-Math.ceil(room / 2)));
  for (const row of landmarks.toReversed()) {
    if (chosen.size >= room) break;
    chosen.add(row);
  }
  return [...chosen];
}

/** Crashes, reboots and notes are rare. */
function isRare({ kind, isLandmark }: Row): boolean {
  return kind === 'crash' || isLandmark === true;
}

function names({ text }: Row, tokens: readonly string[]): boolean {
  return tokens.some((token) => text.includes(token));
}

function gap({ atUs, sequence }: Row, hidden: number, isEarly: boolean, phrases: Phrases): Row {
  const lines = hidden === 1 ? say('one line', {}) : say('lines', { count: hidden });
  const parts = [...(hidden === 0 ? [] : [lines]), ...(isEarly ? [] : [say('in detail', {})])];
  return { kind: 'gap', atUs, sequence, text: phrases.add(listOf('one by one', parts)) };
}

function isLandmarkRow({ kind, isLandmark }: Row): boolean {
  const isDetail = ['message', 'lost', 'timeout', 'log', 'threw', 'note', 'quiet', 'gap', 'fold'].includes(
    kind,
  );
  return isLandmark === true || !isDetail;
}

function rowsOf(event: TraceEvent, selection: Selection, strip: Strip): Row[] {
  const { phrases } = selection;
  const text = event.kind === 'violation' ? phrases.addViolation(event) : phrases.visible(event.text);
  const place = event.node === undefined ? {} : { node: event.node };
  const local = (kind: RowKind): Row[] => [
    { kind, atUs: event.atUs, sequence: event.sequence, ...place, text },
  ];
  switch (event.kind) {
    case 'send':
    case 'deliver':
    case 'lost':
      return messageRow(event, selection, strip);
    case 'timeout':
      return local('timeout');
    case 'boot':
      return local('boot').map((row) =>
        event.phrase?.id === 'trace/boot' ? row : { ...row, isLandmark: true },
      );
    case 'crash':
      return local('crash');
    case 'observe':
      // An observation without text is only for the judges.
      return text === '' ? [] : local('state');
    case 'log':
      return local('log');
    case 'threw':
      return local('threw');
    case 'fault':
      return local('fault');
    case 'note':
      return local('note').map((row) => ({ ...row, isLandmark: true }));
    case 'control':
    case 'device':
      return event.phrase?.id === 'trace/worked' ? [] : local('note');
    case 'violation':
      return local('violation');
    case 'disk-write':
    case 'disk-done':
      return local('quiet');
    case 'timer':
      return [];
  }
}

function messageRow(event: TraceEvent, { news, more, phrases }: Selection, strip: Strip): Row[] {
  const part = readMessage(event);
  if (part === undefined) {
    return [{ kind: 'quiet', atUs: event.atUs, sequence: event.sequence, text: visibleText(event.text) }];
  }
  const ends = { from: part.from, node: part.to, atUs: event.atUs, sequence: event.sequence };
  const message = describeRpc(strip(part));
  const { loss = 'lost' } = part;
  const textOf = (sentence: string | Sentence): string => phrases.add(withMore(sentence, more.get(event)));
  if (event.kind === 'lost') {
    const known = say('lost because', { message, why: describeLoss(loss, visibleText(part.to)) });
    return [{ kind: 'lost', ...ends, text: textOf(loss === 'lost' ? message : known) }];
  }
  const same = news.filter(({ message }) => message === event.message);
  if (event.kind === 'send') {
    // A message gets a row when it arrives. The send gets its own row only if the arrival isn't shown.
    const isSettled = same.some(({ kind }) => kind === 'deliver' || kind === 'lost');
    return isSettled
      ? []
      : [{ kind: 'message', ...ends, text: phrases.add(say('still under way', { message })) }];
  }
  const sent = same.find(({ kind }) => kind === 'send');
  const isCopy = same.find(({ kind }) => kind === 'deliver') !== event;
  const lateUs = sent === undefined ? 0 : event.atUs - sent.atUs;
  const late = lateUs < LATE_US ? message : say('sent before', { message, ms: (lateUs / 1000).toFixed(0) });
  const text = textOf(isCopy ? say('a second copy', { message: late }) : late);
  return [{ kind: 'message', ...ends, ...(sent === undefined ? {} : { sentUs: sent.atUs }), text }];
}

function withMore(message: string | Sentence, repeated: Representative | undefined): string | Sentence {
  if (repeated === undefined || repeated.more === 0) return message;
  const until = (repeated.untilUs / 1000).toFixed(1);
  return repeated.more === 1
    ? say('once more', { message, until })
    : say('more times', { message, times: repeated.more, until });
}

/** The longest pattern of rows that can be folded. */
const MAX_PERIOD = 8;

/**
 * Folds rows that differ only in their numbers. A repeating pattern of up to eight rows appears once, followed by a
 * row that counts the repetitions. To be folded, a pattern must repeat twice on the same nodes, or seven times
 * regardless of nodes. Rows that contain one of `tokens` are never folded.
 */
export function foldRepeats(
  rows: readonly Row[],
  tokens: readonly string[] = [],
  phrases: Phrases = new Phrases(),
): Row[] {
  const onSameNodes = foldBy(rows, placeAndShape, 3, tokens, phrases);
  return foldBy(onSameNodes, shapeOf, 8, tokens, phrases);
}

/**
 * If a row belongs to no node, compare its whole text. The numbers in it matter, because they're part of node names.
 */
function placeAndShape(row: Row): string {
  if (row.node === undefined && row.kind !== 'gap' && row.kind !== 'fold') return `${row.kind} ${row.text}`;
  return `${row.from ?? ''}>${row.node ?? ''} ${shapeOf(row)}`;
}

function foldBy(
  rows: readonly Row[],
  keyOf: (row: Row) => string,
  atLeast: number,
  tokens: readonly string[],
  phrases: Phrases,
): Row[] {
  const keys = rows.map((row) => (isFoldable(row) && !names(row, tokens) ? keyOf(row) : undefined));
  const result: Row[] = [];
  let at = 0;
  while (at < rows.length) {
    const { period, times } = longestRepeat(keys, at, atLeast);
    const row = rows[at];
    if (row === undefined) break;
    if (times === 0) {
      result.push(row);
      at++;
      continue;
    }
    const end = at + period * times;
    const pattern = rows.slice(at, at + period);
    result.push(...pattern, foldRow(pattern, rows[end - 1] ?? row, times - 1, phrases));
    at = end;
  }
  return result;
}

function foldRow(pattern: readonly Row[], last: Row, times: number, phrases: Phrases): Row {
  const { atUs, sequence } = last;
  const again = times === 1 ? say('one more', {}) : say('more of them', { count: times });
  const text =
    pattern.length === 1
      ? // The last row of a series shows the latest state.
        say('the last', { again, row: describeRow(last, phrases) })
      : say('lines above', { count: pattern.length, again });
  return { kind: 'fold', atUs, sequence, text: phrases.add(text), isLandmark: pattern.every(isLandmarkRow) };
}

/** Returns a row's text, prefixed with its node or link. */
export function describeRow({ kind, node = '', from, text }: Row, phrases: Phrases): string | Sentence {
  const what = phrases.of(text);
  if (from !== undefined)
    return say(kind === 'lost' ? 'lost on a link' : 'of a link', { from, to: node, what });
  if (node === '' || text.startsWith(`${node} `)) return what;
  return say(kind === 'log' || kind === 'threw' ? 'said by a node' : 'of a node', { node, what });
}

/** Finds the repetition at `at` that hides the most rows. `times` is 0 if none is worth folding. */
function longestRepeat(
  keys: readonly (string | undefined)[],
  at: number,
  atLeast: number,
): { period: number; times: number } {
  let best = { period: 1, times: 0 };
  for (let period = 1; period <= MAX_PERIOD; period++) {
    let times = 1;
    while (repeatsAt(keys, at, at + period * times, period)) times++;
    const hides = period * (times - 1);
    // The fold itself takes up a row, so it must hide at least two.
    if (times >= atLeast && hides >= 2 && hides > best.period * Math.max(0, best.times - 1)) {
      best = { period, times };
    }
  }
  return best;
}

function repeatsAt(
  keys: readonly (string | undefined)[],
  first: number,
  at: number,
  period: number,
): boolean {
  for (let i = 0; i < period; i++) {
    const key = keys[first + i];
    if (key === undefined || keys[at + i] !== key) return false;
  }
  return true;
}

function isFoldable({ kind }: Row): boolean {
  return !['violation', 'crash', 'boot', 'fold'].includes(kind);
}

function shapeOf({ kind, text }: Row): string {
  return `${kind} ${textShape(text)}`;
}
