import type { Row } from '@lockstep/test-harness/runner';
import { beforeEach, describe, expect, it } from 'vitest';
import { PARTS } from '../src/labs/mapreduce/parts.ts';
import { needGo, outcomes } from './example.ts';
import { lineWith, rowsWith } from './mapreduce-bugs.ts';

beforeEach(needGo);

const ALL = PARTS.flatMap(({ tests }) => tests.map(({ id }) => id.replace('mapreduce/', '')));
const WITH_FAULTS = ALL.slice(ALL.indexOf('A/crash'));

/** The bug, the outcome or advice of each test, and the year. */
type Case = [bug: string, expected: Record<string, string>, year?: string];

async function check(...[bug, expected, year = '2025']: Case): Promise<void> {
  const rows = await rowsWith(bug, Object.keys(expected), { year });
  const advice = ({ bounds, verdict }: Row) => (verdict.status === 'pass' ? bounds[0]?.name : undefined);
  expect(rows.map((row) => advice(row) ?? outcomes([row])[0])).toEqual(Object.values(expected));
}

const each = (tests: readonly string[], outcome: string) =>
  Object.fromEntries(tests.map((test) => [test, outcome]));

async function reportOf(bug: string, test: string): Promise<string> {
  const [{ verdict } = {}] = await rowsWith(bug, [test], { record: true });
  if (verdict?.status !== 'fail') return 'passes';
  const sentence = [verdict, verdict.explanation, ...(verdict.explanation?.details ?? [])];
  return [...sentence.map((one) => one?.message), verdict.stack].join('\n');
}

describe('a MapReduce', () => {
  it.each<Case>([
    ['nothing', each(ALL, 'pass')],
    ['skeleton', each(ALL, 'not implemented')],
    [
      'in place',
      { 'A/crash': 'pass', 'B/late-map-crash': 'job completion', 'B/late-reduce-crash': 'output' },
    ],
    ['renames first', { 'B/late-reduce-crash': 'output' }],
    ['any phase', { 'B/late-map': 'output' }],
    ['leaves early', { 'B/worlds': 'pass', 'B/quiet-worlds': 'job completion' }],
  ])('with the bug "%s" gets its verdicts', check);

  it.each<Case>([
    ['no timeout', { 'A/word-count': 'pass', ...each(WITH_FAULTS, 'job completion') }],
    ['never done', { 'A/indexer': 'advice: Done() never true', 'A/early-exit': 'job completion' }],
    ['never exits', { 'A/early-exit': "advice: workers don't exit" }],
    ['serial', each(['A/map-parallelism', 'A/reduce-parallelism'], 'no parallelism')],
    ['impatient', { 'A/job-count': 'repeated work' }],
    ['impatient', { 'A/job-count': 'advice: repeated work' }, '2020'],
    ['leaves early', { 'A/early-exit': 'completion' }],
    ['leaves early', { 'A/early-exit': 'advice: early exit', 'A/crash': 'pass' }, '2020'],
    ['counts twice', { 'A/crash': 'pass', 'B/reported-twice': 'job completion' }],
    ['appends', { 'A/crash': 'pass', 'B/late-reduce': 'output', 'B/hung-to-the-end': 'output' }],
    ['removes first', { 'B/late-reduce': 'pass', 'B/late-reduce-crash': 'output' }],
    ['renames first', { 'B/late-map-crash': 'job completion' }],
    ['shared draft', { 'B/late-map-crash': 'pass', 'B/job-worlds': 'job completion' }],
    ['forgets the last', { 'B/job-worlds': 'job completion' }],
    ['ten maps at most', { 'B/job-worlds': 'output' }],
    ['removes input', { 'B/file-crashes': 'job completion' }],
    ['draft as output', { 'B/file-crashes': 'advice: leftover file' }],
    ['no pause', each(['A/reduce-parallelism', 'A/crash', 'B/worlds'], 'pass')],
    ['looks around, writes from its stack', { 'A/indexer': 'pass' }],
  ])('with the bug "%s" gets %j', { tags: 'full' }, check);

  it('has one trace hash in 50 runs, and when it is recorded', { tags: 'full' }, async () => {
    const rows = [
      ...(await rowsWith(
        'nothing',
        Array.from({ length: 50 }, () => 'B/worlds'),
      )),
      ...(await rowsWith('nothing', ['B/worlds'], { record: true })),
    ];
    expect([rows.length, new Set(rows.map(({ traceHash }) => traceHash)).size]).toEqual([51, 1]);
  });
});

describe('the report about a MapReduce', () => {
  it('names the line that truncated an output, and the crash after it', async () => {
    const line = await lineWith('has("in place")');
    expect(await reportOf('in place', 'B/late-reduce-crash')).toMatch(
      new RegExp(
        String.raw`(w\d) truncates (mr-out-\d) from \d+ to 0 bytes, and is killed[^]*\1 truncates \2 .*\(${line}`,
      ),
    );
  });

  it.each([
    [
      'no timeout',
      'A/crash',
      /during Map\(.*\), and nobody made that call again[^]*Kind: "wait"/,
      '"Coordinator.Assign"',
    ],
    ['drops a bucket', 'A/indexer', /pg-douglas_fir.txt, but that task wrote it to no file/, 'reducef(key'],
    [
      'in place',
      'B/late-map-crash',
      /truncates (mr-0-\d) [^]*opens \1, which has 0 bytes/,
      'has("in place")',
    ],
    ['removes first', 'B/late-reduce-crash', /removes mr-out-\d, and is killed/, 'has("removes first")'],
    ['removes input', 'B/file-crashes', /w\d removes mr-0-\d, and is killed/, 'has("removes input")'],
    ['deadlock', 'B/slow-only-worker', /never unlocked it, so it waits for itself/, 'has("deadlock")'],
    ['panics', 'A/indexer', /coordinator ends with panic: runtime error: index out/, 'has("panics")'],
    ['reused reply', 'A/indexer', /Task.Number kept its old value/, '"Coordinator.Assign"'],
    ['full disk', 'A/indexer', /disk was full when w\d wrote to log/, 'has("full disk")'],
    ['flood', 'A/indexer', /already created 10000 files/, 'has("flood")'],
  ])('explains the bug "%s" with its line', { tags: 'full' }, async (bug, test, words, code) => {
    const report = await reportOf(bug, test);
    expect(report).toMatch(words);
    expect(report).toContain(await lineWith(code));
  });
});
