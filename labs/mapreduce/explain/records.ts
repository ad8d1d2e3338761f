/* Goes back from a line that map got wrongly or never to the attempt that read it. */
import { differenceOf, factsOf, hasString, historyOf, type Finding } from '@lockstep/test-harness/explain';
import { assignmentOf, courseOf, startOf } from './attempts.ts';
import type { Attempt, JobRecord, Line } from './job.ts';
import { say } from './words.ts';

/** A damaged line is recognized by this many characters at its start or end. */
const MATCHED = 24;

/** Explains a call of map with something that isn't a line. */
export function cutLine({ run, lines, attempts, maps }: JobRecord): Finding[] {
  const known = new Set(lines.flatMap(({ calls }) => calls));
  const attempt = attempts.find(({ calls }) => calls.some((call) => call.path && !known.has(call)));
  const call = attempt?.calls.find((one) => !known.has(one));
  if (attempt === undefined || call?.path === undefined) return [];
  const { node, path, argument: given } = call;
  const fromMs = attempt.request.atMs;
  const reads = historyOf(run, path, { most: 2, only: (fact) => fact.node === node && fact.atMs >= fromMs });
  const own = lines.filter(({ task }) => task.path === path);
  const starts = own.filter(({ text }) => text.startsWith(given.slice(0, MATCHED)));
  const ends = own.filter(({ text }) => text.endsWith(given.slice(-MATCHED)));
  const [line] = [starts, ends].find(({ length }) => length === 1) ?? [];
  if (line === undefined) return reads;
  const { text, number, start, end } = line;
  const size = new TextEncoder().encode(given).length;
  const cut = text.startsWith(given) ? start + size : text.endsWith(given) ? end - size : -1;
  const rules = [
    text === `\ufeff${given}` && 'byte order mark',
    given.includes('\ufffd') && 'whole characters',
    maps.some((task) => task.path === path && task.start === cut) && 'splits',
  ] as const;
  const rule = rules.find((one) => one !== false);
  const id = cut < 0 || text.length - given.length < 3 ? 'wrong line' : 'part of a line';
  const summary = say(id, { node, number, path, difference: differenceOf(given, text) });
  const evidence = [say('line', { number, start, end, place: cut < 0 ? '' : say('cut', { cut }) })];
  return [{ summary, evidence, rule: rule && say(`rule/${rule}`, {}) }, ...reads];
}

/** Finds one of these lines that map hadn't finished by `toMs`. */
export function unmappedLine(
  job: JobRecord,
  lines: readonly Line[],
  toMs: number,
  reducer?: Attempt,
): Finding | undefined {
  const line = lines.find(({ keys, calls }) => keys && !calls.some((c) => c.hasReturned && c.atMs <= toMs));
  if (line === undefined) return undefined;
  const { task, number, start, end, text } = line;
  const attempt = task.attempts.at(-1);
  const last = attempt?.calls.at(-1);
  const isSkipped = line.calls.length === 0 && (last === undefined || (last.hasReturned && last.atMs < toMs));
  const isLast = job.lines.findLast((one) => one.task.path === task.path) === line;
  // A line's place in its split explains nothing if its neighbours weren't mapped either.
  const others = job.lines.filter((one) => one.task === task && one !== line);
  const isAlone = others.length === 0 || others.some(({ calls }) => calls.length > 0);
  const edge = task.start === start && start > 0 ? 'first of a split' : isLast && 'last of a file';
  const kind = text === '' ? 'empty' : isAlone && edge;
  const values = { number, start, end, path: task.path, task: task.name, place: kind ? say(kind, {}) : '' };
  return {
    summary: say(isSkipped ? 'line skipped' : 'line unfinished', values),
    decision: isSkipped && attempt ? undefined : reducer && assignmentOf(reducer),
    evidence: [
      ...courseOf(job, attempt, toMs),
      isSkipped ? say(isUnread(job, task.path) ? 'input unread' : 'line', values) : startOf(reducer),
    ],
  };
}

/** True if the record is complete and has reads of other files, but none of this one. */
function isUnread({ run }: JobRecord, path: string): boolean {
  const reads = factsOf(run, 'used').filter(({ name }) => name === 'shared.read');
  return (
    factsOf(run, 'gap').length === 0 && reads.length > 0 && !reads.some(({ args }) => hasString(args, path))
  );
}
