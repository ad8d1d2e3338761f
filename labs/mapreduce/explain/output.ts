/* Goes back from a wrong output or counter through reduce, the intermediate files and map. */
import { groupBy, observationsOf } from '@lockstep/test-harness/explain';
import { quote, type Finding } from '@lockstep/test-harness/explain';
import type { WrongCounter, WrongOutput } from '../src/seen.ts';
import { assignmentOf, courseOf, lastChange, nameOf, startOf } from './attempts.ts';
import { damagedFile, holdersOf, isUnread, rowsOf } from './files.ts';
import type { Attempt, File, JobRecord } from './job.ts';
import { unmappedLine } from './records.ts';
import { say } from './words.ts';

/** Explains the first wrong line of an output. */
export function wrongOutput(job: JobRecord, { path, line, fault }: WrongOutput): Finding | undefined {
  const commit = observationsOf(job.run, 'file-changed').find(({ seen }) => seen.path === path);
  const written = job.files.find(
    ({ renamed }) => renamed?.to === path && renamed.use.node === commit?.seen.by,
  );
  // An attempt that was abandoned may commit after a later one has begun, so the file decides.
  const reducer = written?.appends.at(-1)?.attempt;
  // A very long run has dropped the calls of its files.
  if (reducer === undefined || written === undefined) return undefined;
  const damage = damagedFile(job, [written]);
  if (damage !== undefined) return damage;
  if (fault === 'misplaced') return wrongPartition(job, reducer);
  const [word = ''] = line.split(' ');
  const holders = holdersOf(job, word);
  const rewritten = holders.find((file) => attemptsAt(file) > 1);
  if (fault === 'mixed') return damagedFile(job, holders) ?? { evidence: rowsOf(job, rewritten, 6) };
  const cause = wrongOrder(job, reducer) ?? wrongType(job, reducer) ?? wrongValues(job, reducer, word);
  const summary = say(job.app.combine ? 'wrong combination' : 'right values', { attempt: nameOf(reducer) });
  const evidence = rowsOf(job, job.app.combine ? holders[0] : written);
  return cause ?? damagedFile(job, holders) ?? { summary, evidence };
}

/** Counts the attempts at the task that wrote a file. */
function attemptsAt({ appends: [first] }: File): number {
  return first?.attempt?.task?.attempts.length ?? 0;
}

/** Names a key that a reduce attempt should not have got. */
function wrongPartition(job: JobRecord, reducer: Attempt): Finding {
  const call = reducer.calls.find(({ argument }) => job.taskOf(argument) !== reducer.task);
  if (call === undefined) return {};
  const summary = say('foreign key', { attempt: nameOf(reducer), key: quote(call.argument) });
  return { summary, rule: say(job.app.partition ? 'rule/own partition' : 'rule/default partition', {}) };
}

/** Finds two calls of reduce in a row whose keys are equal or out of order. */
function wrongOrder(job: JobRecord, reducer: Attempt): Finding | undefined {
  const { compare = (a, b) => (a < b ? -1 : Number(a > b)) } = job.app;
  const keys = reducer.calls.flatMap(({ hasReturned, argument }) => (hasReturned ? argument : []));
  const at = keys.findIndex((key, i) => i > 0 && compare(keys[i - 1] ?? '', key) >= 0);
  const [first, key] = [keys[at - 1], keys[at]];
  if (first === undefined || key === undefined) return undefined;
  const values = { attempt: nameOf(reducer), key: quote(key), first: quote(first) };
  const summary = say(first === key ? 'reduced twice' : 'out of order', values);
  const rule = job.app.compare && say('rule/own order', {});
  return damagedFile(job, holdersOf(job, key)) ?? { summary, rule };
}

/** Finds a value that changed its type between map and reduce. A combiner may do that on purpose. */
function wrongType({ run, app, types }: JobRecord, reducer: Attempt): Finding | undefined {
  const { key, type } =
    observationsOf(run, 'reduce-input').find(
      ({ event, seen }) => !types.has(seen.type ?? '') && reducer.calls.some((call) => call.event === event),
    )?.seen ?? {};
  if (type === undefined || app.combine) return undefined;
  return {
    summary: say('wrong type', { attempt: nameOf(reducer), key: quote(key), type, types: [...types] }),
  };
}

/** Finds a key for which reduce got too few or too many values, preferably `word`, and follows them from map. */
function wrongValues(job: JobRecord, reducer: Attempt, word: string): Finding | undefined {
  const { run, app, lines } = job;
  const { node, request, calls, task } = reducer;
  const toMs = calls.at(-1)?.atMs ?? run.endMs;
  const given = observationsOf(run, 'reduce-input').filter((at) => at.node === node && at.atMs <= toMs);
  const counts = new Map(given.map(({ seen, atMs }) => [seen.key, atMs < request.atMs ? 0 : seen.count]));
  const thrown = task?.attempts.flatMap((one) => one.calls).filter(({ hasReturned }) => !hasReturned) ?? [];
  // A combiner changes the number of values, and a bad key is rightly left out.
  const isWrong = (key: string, count: number): boolean =>
    counts.get(key) ? !app.combine && counts.get(key) !== count : thrown.every((one) => one.argument !== key);
  const emitted = lines.flatMap(({ keys }) => keys ?? []).filter((key) => job.taskOf(key) === task);
  const wrong = groupBy(emitted, (key) => key).filter((same) => isWrong(same[0], same.length));
  const copies = wrong.find(([one]) => one === word) ?? wrong[0] ?? [];
  const [key] = copies;
  const expected = copies.length;
  const sources = lines.filter(({ keys }) => keys?.includes(key ?? word));
  const cause = unmappedLine(job, sources, toMs, reducer);
  if (cause !== undefined || key === undefined) return cause;
  const holders = holdersOf(job, key);
  const count = counts.get(key) ?? 0;
  // The output of an attempt that was repeated may rightly stay unread.
  const unread = holders.find((file) => count < expected && attemptsAt(file) === 1 && isUnread(file, key));
  const repeats = sources.find((line) => line.task.attempts.length > 1)?.task.attempts.slice(-2) ?? [];
  const rows = unread ? [] : repeats.flatMap((attempt) => courseOf(job, attempt, toMs));
  const values = { attempt: nameOf(reducer), key: quote(key), count, expected, name: quote(unread?.path) };
  const why = unread?.appends.some(({ atMs }) => atMs >= request.atMs) ? 'began too early' : 'never read';
  const summary = say(unread ? why : count > 0 ? 'wrong values' : 'never reduced', values);
  const evidence = [...rows, ...rowsOf(job, unread ?? holders[0]), startOf(reducer)];
  const decision = why === 'began too early' ? assignmentOf(reducer) : undefined;
  return damagedFile(job, holders) ?? { summary, decision, evidence };
}

/** Shows the line that was never counted or a task that ran twice, and the counter's last change. */
export function wrongCounter(job: JobRecord, { name, count, expected }: WrongCounter): Finding {
  const isLow = count < expected;
  const { attempts = [] } = [...job.maps, ...job.reduces].find((task) => task.attempts.length > 1) ?? {};
  const change = lastChange(job, name, isLow ? -1 : 1);
  // A counter that fell together with the finished tasks is probably their sum.
  const atMs = change.at(-1)?.at?.atMs ?? Infinity;
  const tasks = isLow ? lastChange(job, 'map.done', -1, atMs, atMs).slice(-1) : [];
  const evidence = [...attempts.slice(-2).flatMap((attempt) => courseOf(job, attempt)), ...change, ...tasks];
  return (isLow ? unmappedLine(job, job.lines, Infinity) : undefined) ?? { evidence };
}
