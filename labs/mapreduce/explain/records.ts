/* Goes back from a line that map got wrongly, twice or never to the attempt that read it. */
import { differenceOf, historyOf, noteAt, type Finding } from '@lockstep/test-harness/explain';
import { courseOf, startOf } from './attempts.ts';
import type { JobRecord, Line } from './job.ts';
import { say } from './words.ts';

/** Explains a call of map with something that isn't a line. */
export function cutLine({ run, lines, attempts, maps }: JobRecord): Finding[] {
  const known = new Set(lines.flatMap(({ calls }) => calls));
  const attempt = attempts.find(({ calls }) => calls.some((call) => call.path && !known.has(call)));
  const {
    node = '',
    path = '',
    argument: given = '',
  } = attempt?.calls.find((call) => !known.has(call)) ?? {};
  const fromMs = attempt?.request.atMs ?? Infinity;
  const reads = historyOf(run, path, { most: 2, only: (fact) => fact.node === node && fact.atMs >= fromMs });
  const own = lines.filter(({ task }) => task.path === path);
  const [line] = own.sort((a, b) => likeness(b.text, given) - likeness(a.text, given));
  if (line === undefined || 2 * likeness(line.text, given) <= given.length) return reads;
  const { text, number, start, end } = line;
  const size = new TextEncoder().encode(given).length;
  const cut = text.startsWith(given) ? start + size : text.endsWith(given) ? end - size : -1;
  const rules = [
    text === `\ufeff${given}` && 'byte order mark',
    given.includes('\ufffd') && 'whole characters',
    maps.some((task) => task.path === path && task.start === cut) && 'splits',
    text.trim() === given.trim() && 'no trimming',
  ] as const;
  const rule = rules.find((one) => one !== false);
  const id = cut < 0 || text.length - given.length < 3 ? 'wrong line' : 'part of a line';
  const summary = say(id, { node, number, path, difference: differenceOf(given, text) });
  const evidence = [say('line', { number, start, end, place: cut < 0 ? '' : say('cut', { cut }) })];
  return [{ summary, evidence, rule: rule && say(`rule/${rule}`, {}) }, ...reads];
}

/** Finds one of these lines that map hadn't finished by `toMs`. */
export function unmappedLine(job: JobRecord, lines: readonly Line[], toMs: number): Finding | undefined {
  const line = lines.find(
    ({ pairs, calls, text }) =>
      pairs && text !== '' && !calls.some((call) => call.hasReturned && call.atMs <= toMs),
  );
  if (line === undefined) return undefined;
  const { task, number, start, end } = line;
  const attempt = task.attempts.at(-1);
  const last = attempt?.calls.at(-1);
  const isSkipped = line.calls.length === 0 && (last === undefined || (last.hasReturned && last.atMs < toMs));
  const isLast = job.lines.findLast((one) => one.task.path === task.path) === line;
  const place = task.start === start ? say('first of a split', {}) : isLast ? say('last of a file', {}) : '';
  return {
    summary: say(isSkipped ? 'line skipped' : 'line unfinished', {
      number,
      path: task.path,
      task: task.name,
    }),
    evidence: [...courseOf(job, attempt, toMs), isSkipped && say('line', { number, start, end, place })],
  };
}

/** Finds one of these lines that another task has mapped as well as its own. */
export function sharedLine(job: JobRecord, lines: readonly Line[]): Finding | undefined {
  for (const { task, number, calls, text } of lines.filter((line) => line.calls.length > 1)) {
    const mappers = [...new Set(calls.map(({ attempt }) => attempt))];
    const other = mappers.find((attempt) => attempt?.task !== task)?.task?.name;
    if (other === undefined || job.lines.filter((line) => line.text === text).length > 1) continue;
    const rows = calls.slice(0, 2).map((call) => noteAt(call, say('mapped', { node: call.node, number })));
    const summary = say('line in two tasks', { number, path: task.path, task: task.name, other });
    return {
      summary,
      evidence: [...mappers.slice(0, 2).map(startOf), ...rows],
      rule: say('rule/splits', {}),
    };
  }
  return undefined;
}

/** Counts the characters that two texts share at their starts and ends. */
function likeness(text: string, other: string): number {
  const most = Math.min(text.length, other.length);
  let [start, end] = [0, 0];
  while (start < most && text[start] === other[start]) start++;
  while (start + end < most && text.at(-1 - end) === other.at(-1 - end)) end++;
  return start + end;
}
