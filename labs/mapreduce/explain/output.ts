/* Goes back from a wrong output or counter through reduce, the intermediate files and map. */
import { describeMessage, groupBy, noteAt, observationsOf, quote } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import type { WrongCounter, WrongOutput } from '../src/seen.ts';
import { hashOf } from '../src/sequential.ts';
import { courseOf, nameOf, startOf } from './attempts.ts';
import { damagedFile, holdersOf, lostPairs, rowsOf } from './files.ts';
import { unlessThrown, type Attempt, type JobRecord } from './job.ts';
import { sharedLine, unmappedLine } from './records.ts';
import { say } from './words.ts';

/** Explains the first wrong line of an output. */
export function wrongOutput(job: JobRecord, { path, line, fault }: WrongOutput): Finding | undefined {
  const { run, app, files } = job;
  const commit = observationsOf(run, 'file-changed').find(({ seen }) => seen.path === path);
  const { attempts = [] } = job.reduces.find((task) => task.path === path) ?? {};
  const reducer = attempts.findLast(
    ({ node, request }) => node === commit?.seen.by && request.atMs <= commit.atMs,
  );
  if (reducer === undefined) return undefined;
  const key = keyOf(job, line);
  const written = files.findLast(
    ({ node, appends }) => !node && appends.some(({ attempt }) => attempt === reducer),
  );
  // A very long run has dropped the calls of its files.
  if (written === undefined) return undefined;
  const holders = [...holdersOf(job, key).keys()];
  const isAscii = new TextEncoder().encode(key).length === key.length;
  const rule = app.partition ? 'own partition' : isAscii ? hashOf(key) < 0 && 'top bit' : 'bytes of the key';
  if (fault === 'misplaced')
    return { evidence: rowsOf(job, holders[0]), rule: rule ? say(`rule/${rule}`, {}) : undefined };
  const rewritten = holders.find(({ appends: [first] }) => (first?.attempt?.task?.attempts.length ?? 0) > 1);
  if (fault === 'mixed') return damagedFile(job, holders) ?? { evidence: rowsOf(job, rewritten, 6) };
  const isReduced = reducer.calls.some(({ argument }) => argument === key);
  const summary = isReduced
    ? say('right values', { key: quote(key), attempt: nameOf(reducer), path })
    : undefined;
  const cause = damagedFile(job, [written]) ?? wrongOrder(job, reducer) ?? wrongValues(job, key, reducer);
  return cause ?? { summary, evidence: rowsOf(job, written) };
}

/** Returns the key for which a sequential run writes a line. */
function keyOf({ app, lines }: JobRecord, line: string): string {
  const pairs = lines.flatMap((one) => one.pairs ?? []);
  const group = groupBy(pairs, ([key]) => key).find((same) => {
    const [written, values] = [new Array<string>(), same.map(([, value]) => value)];
    const write = (text: string): void => void written.push(...text.split('\n'));
    const reduced = unlessThrown(() => app.reduce(same[0][0], values, { write, count: () => undefined }));
    // An asynchronous `reduce` may reject on purpose too.
    Promise.resolve(reduced).catch(() => undefined);
    return written.includes(line);
  });
  return group?.[0][0] ?? line.split(' ')[0] ?? '';
}

/** Finds two calls of reduce in a row whose keys are equal or out of order. */
function wrongOrder(job: JobRecord, reducer: Attempt): Finding | undefined {
  const { compare = (a, b) => (a < b ? -1 : Number(a > b)) } = job.app;
  const keys = reducer.calls.flatMap(({ hasReturned, argument }) => (hasReturned ? argument : []));
  const at = keys.findIndex((key, i) => i > 0 && compare(keys[i - 1] ?? '', key) >= 0);
  const [first, key] = [keys[at - 1], keys[at]];
  if (first === undefined || key === undefined) return undefined;
  const holders = [...holdersOf(job, key).keys()];
  const values = { attempt: nameOf(reducer), key: quote(key), first: quote(first) };
  const summary = say(first === key ? 'reduced twice' : 'out of order', values);
  const rule = job.app.compare && say('rule/own order', {});
  return damagedFile(job, holders) ?? { summary, evidence: rowsOf(job, holders[0]), rule };
}

/** Follows a key's values from map to reduce. Returns `undefined` if reduce got as many as it should. */
function wrongValues(job: JobRecord, key: string, reducer: Attempt): Finding | undefined {
  const { run, app } = job;
  const call = reducer.calls.find(({ argument }) => argument === key);
  const given = observationsOf(run, 'reduce-input').find(
    ({ node, atMs, seen }) => node === call?.node && atMs === call.atMs && seen.key === key,
  );
  const emitted = job.lines.flatMap(
    (line) => line.pairs?.flatMap(([one]) => (one === key ? line : [])) ?? [],
  );
  const [lines, holders] = [[...new Set(emitted)], holdersOf(job, key)];
  const values = {
    attempt: nameOf(reducer),
    key: quote(key),
    count: given?.seen.count ?? 0,
    expected: emitted.length,
  };
  const files = holders.size > 0 ? [...holders.keys()] : job.files.filter(({ node }) => node);
  if (app.combine === undefined && values.count === values.expected) return damagedFile(job, files);
  let cause = unmappedLine(job, lines, call?.atMs ?? run.endMs) ?? sharedLine(job, lines);
  cause ??= damagedFile(job, files);
  for (const task of new Set(lines.map((line) => line.task)))
    cause ??= lostPairs(job, key, holders, task, reducer);
  const row = given && app.combine === undefined && noteAt(given, say('values', values));
  if (cause !== undefined) return { ...cause, evidence: [...(cause.evidence ?? []), row] };
  const [file] = [...holders.keys()].sort((a, b) => b.reads.length - a.reads.length);
  const repeats = lines.find(({ task }) => task.attempts.length > 1)?.task.attempts.slice(0, 2) ?? [];
  const id = given === undefined ? 'never reduced' : app.combine ? 'wrong combination' : 'wrong values';
  const evidence = [
    ...repeats.flatMap((attempt) => courseOf(job, attempt)),
    ...rowsOf(job, file),
    startOf(reducer),
  ];
  return { summary: say(id, values), evidence: [...evidence, holders.size > 0 && say('all read', {})] };
}

/** Shows the line that was never counted or the task that ran twice, and the counter's last change. */
export function wrongCounter(job: JobRecord, { name, count, expected }: WrongCounter): Finding {
  if (Math.abs(count - expected) >= 1 && [expected | 0, expected >>> 0].includes(count))
    return { summary: say('wrapped', { name, count, expected }) };
  const empty = job.lines.filter(({ text }) => text === '');
  const [{ task } = {}] = count < expected && empty.every(({ calls }) => calls.length === 0) ? empty : [];
  if (task !== undefined) return { summary: say('empty lines skipped', { path: task.path }) };
  const progress = observationsOf(job.run, 'progressed');
  const valueAt = (i: number): number =>
    new Map(Object.entries(progress[i]?.seen.progress.counters ?? {})).get(name) ?? 0;
  const drop = count < expected ? progress.findLastIndex((_, j) => valueAt(j) < valueAt(j - 1)) : -1;
  const i = drop >= 0 ? drop : progress.findLastIndex((_, j) => valueAt(j) !== valueAt(j - 1));
  const change = progress[i];
  const repeated = [...job.maps, ...job.reduces].find(({ attempts }) => attempts.length > 1);
  const evidence = [
    ...(repeated?.attempts.slice(-2).flatMap((attempt) => courseOf(job, attempt)) ?? [
      say('no task twice', {}),
    ]),
    change?.during && { at: change.during, sentence: describeMessage(change.during) },
    change && noteAt(change, say('counter changed', { before: valueAt(i - 1), after: valueAt(i) })),
  ];
  return (
    (count < expected ? unmappedLine(job, job.lines, Infinity) : sharedLine(job, job.lines)) ?? { evidence }
  );
}
