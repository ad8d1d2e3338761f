/* Picks the rows of a report from the evidence of all findings, and gives each row its time and its line. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../suite/explainer.ts';
import { formatMs } from '../text/index.ts';
import type { Fact, Origin, SentFact, Stamp } from '../trace/record.ts';
import { lineBeside, type LineIndex } from '../trace/source-lines.ts';
import { senderOf, withSender } from './follow/step.ts';
import type { Mistake } from './mistakes.ts';
import { say } from './words.ts';

/** The maximum number of rows of evidence. */
const MAX_ROWS = 12;

/** Once a finding names the cause, the terminal needs only this many rows. */
const MAIN_ROWS = 6;

const ALWAYS_SHOWN = ['explain/caught', 'explain/caught/explained', 'explain/aside', 'explain/last action'];

/** The facts for which no single line stands. The step of a reply has the lines of whatever the node did next. */
const LINELESS: readonly unknown[] = ['boot', 'crash', 'seen', 'applied', 'returned', 'read'];

/** Matches the end of `raft.ts:88`. */
const FILE_AND_LINE = /\.\w+:\d/;

/** Returns a finding's rows. */
export function evidenceOf({ evidence = [] }: Finding): Evidence[] {
  const rows: Evidence[] = [];
  for (const item of evidence) {
    if (!item) continue;
    rows.push('sentence' in item ? item : { sentence: item });
  }
  return rows;
}

/** Picks the rows of a report. Earlier findings get their places first. */
export function chooseEvidence(
  run: FailedRun,
  findings: readonly Finding[],
  [first, second, ...later]: readonly Mistake[],
): Evidence[] {
  const rows: Evidence[] = [];
  // The first mistake may have been harmless, so the second gets a row and keeps its evidence.
  const showsSecond = second !== undefined && needsRow(run, second);
  if (showsSecond) rows.push({ sentence: second.summary, at: second.head });
  const stepOfSecond = showsSecond ? second.finding.wrong?.at : undefined;

  for (const finding of findings) {
    if (later.some((mistake) => mistake.finding === finding)) continue;
    for (const row of evidenceOf(finding)) {
      const repeatsSecond = stepOfSecond !== undefined && row.at === stepOfSecond;
      if (finding === first?.finding || !repeatsSecond) rows.push(row);
    }
  }
  return withoutDuplicates(rows).slice(0, MAX_ROWS);
}

/** A mistake in the run's last step is the violation itself, so its evidence is enough. */
function needsRow({ endMs }: FailedRun, { head, finding }: Mistake): boolean {
  return head.atMs < endMs || finding.evidence === undefined;
}

function withoutDuplicates(rows: readonly Evidence[]): Evidence[] {
  return rows.filter((row, i) => rows.findIndex((other) => isSameRow(row, other)) === i);
}

function isSameRow(a: Evidence, b: Evidence): boolean {
  if (a.at?.atMs !== b.at?.atMs) return false;
  const isSameLine = a.line !== undefined && a.line.id > 0 && a.line.id === b.line?.id;
  return isSameLine || String(a.sentence) === String(b.sentence);
}

/** Returns the rows that can be left to the page. The first quoted line stays, because it says where to look. */
export function minorRows(rows: readonly Evidence[], lead: Finding | undefined): Evidence[] {
  // The evidence for a stall is the list of waits.
  if (lead === undefined || lead.stall !== undefined) return [];
  const firstWithLine = rows.find(({ line }) => line !== undefined);
  const kept = [...evidenceOf(lead), firstWithLine];
  const surplus = rows.slice(MAIN_ROWS);
  return surplus.filter((row) => !kept.includes(row) && !ALWAYS_SHOWN.includes(row.sentence.id));
}

/** Orders rows by time and then by event. A row without one comes last. */
function byTime({ at: a }: Evidence, { at: b }: Evidence): number {
  const last = Number.MAX_SAFE_INTEGER;
  const inTime = (a?.atMs ?? last) - (b?.atMs ?? last);
  const inEvents = (a?.event ?? last) - (b?.event ?? last);
  return inTime || inEvents;
}

/** Turns the rows into sentences in the order of time. Their values have each row's time and line. */
export function describeRows(
  rows: readonly Evidence[],
  minor: readonly Evidence[],
  lines: LineIndex,
): Sentence[] {
  // Many rows may be about requests from one line, which the reader needs only once.
  const citedSenders = new Set<string>();
  return rows.toSorted(byTime).map((row) => {
    const isMinor = minor.includes(row);
    const placed = withLine(row, lines);
    const request = row.at && requestOf(row.at);
    if (request === undefined || citedSenders.has(senderOf(request))) return withTime(placed, row, isMinor);
    // The terminal leaves out a minor row, so a later row must cite that line again.
    if (!isMinor) citedSenders.add(senderOf(request));
    return withTime(withSender(placed, request), row, isMinor);
  });
}

function withTime(what: Sentence, { at, line }: Evidence, isMinor: boolean): Sentence {
  if (at === undefined) return what;
  const dated = { at: formatMs(at.atMs), atMs: at.atMs, what, line: line?.id ?? 0 };
  const values = isMinor ? { ...dated, minor: 1 } : dated;
  return say('dated', values);
}

/** Returns the request that a row is about, if the row is about its sending, its arrival or its handler's reply. */
function requestOf(at: NonNullable<Evidence['at']> | Fact): SentFact | undefined {
  if (!('kind' in at)) return undefined;
  if (at.kind === 'sent') return at;
  return at.kind === 'received' || at.kind === 'replied' ? at.call : undefined;
}

/** Adds the name of a row's line, unless its sentence already names a line. */
function withLine(row: Evidence, lines: LineIndex): Sentence {
  const { sentence, line } = row;
  const frame = nameOfLine(row, lines);
  const needsPlace = frame !== undefined && !FILE_AND_LINE.test(String(sentence));
  if (!needsPlace && line === undefined) return sentence;
  const values = { what: sentence, place: needsPlace ? say('place', { frame }) : '', line: line?.id ?? 0 };
  return say('with a line', values);
}

function nameOfLine({ at, line }: Evidence, lines: LineIndex): string | undefined {
  if (line !== undefined) return line.name;
  const id = at && lineOfFact(at, lines);
  return id === undefined ? undefined : lines.nameOf(id);
}

function lineOfFact(fact: Partial<Stamp> & Origin & { kind?: string }, lines: LineIndex): number | undefined {
  if (fact.event === undefined || fact.node === '' || LINELESS.includes(fact.kind)) return undefined;
  // A fact's event may be the delivery during which it happened, and that has the line of the reply.
  if (fact.lines !== undefined) return fact.lines[0]?.id;
  return lineBeside(lines, fact.event);
}
