/*
 * Goes back from a line that map got wrongly, or never, to the attempt that read it.
 *
 * For example, a worker stops reading at the end of its split, and calls map with half a line.
 */
import { differenceOf, factsOf, hasString, historyOf, type Finding } from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import { assignmentOf, describeAttempt, startOf } from './attempts.ts';
import type { Attempt, JobRecord, Line } from './job.ts';
import { say, stage } from './words.ts';

/** A damaged line is recognized by this many characters at its start or end. */
const MATCHED_CHARACTERS = 24;

/** If a copy lacks fewer characters than this, it's clearer to name them than to call it a part of the line. */
const MIN_CUT_CHARACTERS = 3;

/** Explains a call of map with something that isn't a line. */
export function cutLine(job: JobRecord): Finding[] {
  const validCalls = new Set(job.lines.flatMap(({ calls }) => calls));
  const attempt = job.attempts.find(({ calls }) => calls.some((call) => call.path && !validCalls.has(call)));
  const wrongCall = attempt?.calls.find((call) => !validCalls.has(call));
  if (attempt === undefined || wrongCall?.path === undefined) return [];

  const { node, path, argument: copy } = wrongCall;
  const reads = historyOf(job.run, path, {
    most: 2,
    only: (fact) => fact.node === node && fact.atMs >= attempt.request.atMs,
  });
  const original = originalOf(job, path, copy);
  if (original === undefined) return reads;
  return [compareWithOriginal(job, node, copy, original), ...reads];
}

/** Returns the only line of an input that starts like a damaged copy, or else the only line that ends like it. */
function originalOf(job: JobRecord, path: string, copy: string): Line | undefined {
  const lines = job.lines.filter(({ task }) => task.path === path);
  const sameStart = lines.filter(({ text }) => text.startsWith(copy.slice(0, MATCHED_CHARACTERS)));
  if (sameStart.length === 1) return sameStart[0];
  const sameEnd = lines.filter(({ text }) => text.endsWith(copy.slice(-MATCHED_CHARACTERS)));
  return sameEnd.length === 1 ? sameEnd[0] : undefined;
}

function compareWithOriginal(job: JobRecord, node: string, copy: string, line: Line): Finding {
  const { text, number, start, end } = line;
  const cut = offsetOfCut(line, copy);
  const isPart = cut !== undefined && text.length - copy.length >= MIN_CUT_CHARACTERS;
  const values = { node, number, path: line.task.path, difference: differenceOf(copy, text) };
  const place = cut === undefined ? '' : say('cut', { cut });
  return {
    summary: say(isPart ? 'part of a line' : 'wrong line', values),
    evidence: [say('line', { number, start, end, place }), stage('input')],
    rule: brokenRule(job, line, copy, cut),
  };
}

/** If a copy is the start or the end of a line, returns the byte of the file at which it was cut. */
function offsetOfCut({ text, start, end }: Line, copy: string): number | undefined {
  const size = new TextEncoder().encode(copy).length;
  if (text.startsWith(copy)) return start + size;
  if (text.endsWith(copy)) return end - size;
  return undefined;
}

function brokenRule(job: JobRecord, line: Line, copy: string, cut: number | undefined): Sentence | undefined {
  if (line.text === `\ufeff${copy}`) return say('rule/byte order mark', {});
  // A decoder returns U+FFFD for half a character.
  if (copy.includes('\ufffd')) return say('rule/whole characters', {});
  const isCutAtSplit = job.maps.some(({ path, start }) => path === line.task.path && start === cut);
  return isCutAtSplit ? say('rule/splits', {}) : undefined;
}

/** Finds one of these lines that map hadn't finished by `toMs`, although `reducer` needed it. */
export function unmappedLine(
  job: JobRecord,
  lines: readonly Line[],
  toMs: number,
  reducer?: Attempt,
): Finding | undefined {
  const isMapped = ({ calls }: Line): boolean => calls.some((call) => call.hasReturned && call.atMs <= toMs);
  // A bad record has no keys, and may be skipped.
  const unmapped = lines.find((line) => line.keys !== undefined && !isMapped(line));
  if (unmapped === undefined) return undefined;

  const { task, number, start, end } = unmapped;
  const values = { number, start, end, path: task.path, task: task.name, place: placeOf(job, unmapped) };
  const attempt = task.attempts.at(-1);
  const attemptRows = describeAttempt(job, attempt, toMs);
  const assignment = reducer && assignmentOf(reducer);

  const lastCall = attempt?.calls.at(-1);
  const isStillMapping = lastCall !== undefined && (!lastCall.hasReturned || lastCall.atMs >= toMs);
  if (unmapped.calls.length > 0 || isStillMapping) {
    const evidence = [...attemptRows, startOf(reducer)];
    return { summary: say('line unfinished', values), decision: assignment, evidence };
  }
  return {
    summary: say('line skipped', values),
    // If the task ran, its worker skipped the line. If not, the coordinator started to reduce too early.
    decision: attempt === undefined ? assignment : undefined,
    evidence: [
      ...attemptRows,
      say(isInputUnread(job, task.path) ? 'input unread' : 'line', values),
      stage('input'),
    ],
  };
}

/** Says what makes a line easy to miss, if anything does. */
function placeOf(job: JobRecord, line: Line): Sentence | '' {
  const { task, start } = line;
  if (line.text === '') return say('empty', {});

  // A line's place in its split explains nothing if its neighbours weren't mapped either.
  const neighbours = job.lines.filter((other) => other.task === task && other !== line);
  if (neighbours.length > 0 && neighbours.every(({ calls }) => calls.length === 0)) return '';

  if (start > 0 && start === task.start) return say('first of a split', {});
  const lastOfFile = job.lines.findLast((other) => other.task.path === task.path);
  return line === lastOfFile ? say('last of a file', {}) : '';
}

/** True if the record is complete and has reads of other files, but none of this one. */
function isInputUnread({ run }: JobRecord, path: string): boolean {
  if (factsOf(run, 'gap').length > 0) return false;
  const reads = factsOf(run, 'used').filter(({ name }) => name === 'shared.read');
  return reads.length > 0 && !reads.some(({ args }) => hasString(args, path));
}
