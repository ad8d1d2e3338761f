import { describe, expect, it } from 'vitest';
import type { AppName } from '../src/apps.ts';
import { textOfValue } from '../src/trace-observations.ts';
import { RecordedJob } from './recorded-job.ts';

type Pair = readonly [key: string, value: number];
type Format = (pairs: readonly Pair[]) => string;

const asJson: Format = (pairs) => pairs.map(([key, value]) => `${JSON.stringify([key, [value]])}\n`).join('');
const withPartitions: Format = (pairs) => pairs.map(([key, value]) => `1\t${key}\t${value}\n`).join('');
const asHex: Format = (pairs) => asJson(pairs).replace(/./g, (one) => one.charCodeAt(0).toString(16));
const valueFirst: Format = (pairs) => pairs.map(([key, value]) => `${value} ${key}\n`).join('');

const ones = (line: string): Pair[] => line.split(' ').map((word) => [word, 1]);

/** Map emits "bb" twice for the first line, and once for the second. */
const LINES = ['aa bb bb', 'bb cc'];

const job = (app: AppName = 'word-count'): RecordedJob => new RecordedJob(app, { splitBytes: 9 }, LINES);

/** Runs both map tasks. The first writes the words of `written`. */
function mapped(format: Format, written = 'aa bb bb'): RecordedJob {
  const run = job()
    .map('n1', ['aa bb bb'])
    .append('n1', 'm0', format(ones(written)));
  return run.map('n1', ['bb cc']).append('n1', 'm1', format(ones('bb cc')));
}

/** Ends the job with a reduce attempt that fetches these files, and passes `count` values for "bb". */
function reportOn(run: RecordedJob, fetches: Parameters<RecordedJob['fetching']>, count: number): string {
  run
    .fetching(...fetches)
    .reduceCalls(['aa', 1], ['bb', count], ['cc', 1])
    .commit();
  return run.report('output', { lead: { kind: 'output', path: 'out/part-00000', line: 'bb 3' } });
}

describe.each([
  ['JSON', asJson],
  ['lines that start with a number', withPartitions],
])('a wrong output, with intermediate files in %s,', (_, format) => {
  it('went wrong at the map stage if a file lacks a value', () => {
    expect(reportOn(mapped(format, 'aa bb'), ['m0', 'm1'], 2)).toMatch(
      /^The files of map 0, attempt 1 should hold \[1,1\] for "bb", but they hold \[1\][^]*at the map stage/,
    );
  });

  it('went wrong at the fetch stage if only a part of a file arrived', () => {
    const size = format(ones('aa bb')).length;
    expect(reportOn(mapped(format), [['m0', size], 'm1'], 2)).toMatch(
      new RegExp(`^The map tasks' files hold \\[1,1,1\\][^]*fetched ${size} bytes from "m0"[^]*fetch stage`),
    );
  });

  it('went wrong at the reduce stage if every value arrived', () => {
    expect(reportOn(mapped(format), ['m0', 'm1'], 2)).toMatch(
      /fetched \[1,1,1\], but called reduce with \[1,1\][^]*at the reduce stage/,
    );
  });

  it("isn't blamed on a fetch that was only repeated", () => {
    expect(reportOn(mapped(format), ['m0', 'm0', 'm1'], 2)).not.toContain('at the fetch stage');
  });
});

describe.each([
  ['hex', asHex],
  ['lines that start with the value', valueFirst],
])("a wrong output, with intermediate files in %s that we can't read,", (_, format) => {
  it('went wrong at the input stage if a line was mapped twice', () => {
    const run = job()
      .map('n1', ['aa bb bb'])
      .append('n1', 'm0', format(ones('aa bb bb')));
    run.map('n1', ['bb cc', 'bb cc']).append('n1', 'm1', format(ones('bb cc bb cc')));
    expect(reportOn(run, ['m0', 'm1'], 4)).toMatch(/^Map was called twice for line 2[^]*at the input stage/);
  });

  it('went wrong at the map stage if nothing was written after the missing pairs', () => {
    const run = new RecordedJob('word-count', { splitBytes: 99 }, ['aa bb bb cc', 'bb']);
    run.map('n1', ['aa bb bb cc']).append('n1', 'm0', format(ones('aa bb bb cc')));
    for (const kind of ['mapping', 'mapped'] as const) run.see('n1', { kind, path: 'in/0', line: 'bb' });
    expect(reportOn(run, ['m0'], 2)).toMatch(/emitted "bb" after the last write[^]*at the map stage/);
  });

  it.each<[string[], number, RegExp]>([
    [['m0'], 2, /from map 1, attempt 1, whose output it never fetched[^]*at the fetch stage/],
    [['m0', 'm0', 'm1'], 5, /from map 0, attempt 1 twice[^]*at the fetch stage/],
  ])('went wrong at the fetch stage after fetches of %j', (fetches, count, report) => {
    expect(reportOn(mapped(format), fetches, count)).toMatch(report);
  });

  it.each(['aa bb', 'aa bb bb'])('has no stage if a file with %j was fetched whole', (written) => {
    const report = reportOn(mapped(format, written), ['m0', 'm1'], 2);
    expect(report).toMatch(/reduce got \[1,1\] for "bb", instead of \[1,1,1\][^]*record doesn't show/);
    expect(report).not.toContain('first went wrong');
  });
});

it('a wrong output went wrong at the fetch stage if the missing pairs stayed in the memory of another worker', () => {
  const run = job().map('n2', ['aa bb bb']).map('n1', ['bb cc']);
  expect(reportOn(run, [], 2)).toMatch(/from map 1, attempt 1, whose output it never fetched[^]*fetch stage/);
});

describe('a wrong output with a combiner', () => {
  /** The first map task combines these values of "bb", and reduce gets `reduced`. */
  function reportAfter(given: number[], reduced: number[]): string {
    const sum = given.reduce((total, value) => total + value, 0);
    const run = job('combined-word-count').map('n1', ['aa bb bb']);
    run.see('n1', { kind: 'combined', key: 'bb', values: given.join('\n'), result: `${sum}` });
    run.append(
      'n1',
      'm0',
      asJson([
        ['aa', 1],
        ['bb', sum],
      ]),
    );
    run.map('n1', ['bb cc']).append('n1', 'm1', asJson(ones('bb cc')));
    run.fetching('m0', 'm1').reduceCalls(['aa', 1], ['bb', reduced], ['cc', 1]).commit();
    return run.report('output', { lead: { kind: 'output', path: 'out/part-00000', line: 'bb 3' } });
  }

  it.each<[string, number[], number[], RegExp]>([
    ['combine', [1], [1, 1], /^In map 0, attempt 1, map emitted \[1\] for "bb", which neither/],
    ['combine', [1, 1, 1], [3, 1], /^In map 0, attempt 1, combine got \[1\] for "bb", which was merged/],
    ['reduce', [1, 1], [2], /fetched \[2,1\], but called reduce with \[2\]/],
    ['reduce', [1, 1], [2, 1], /reduce got the right values for each key/],
  ])('went wrong at the %s stage if combine got %j and reduce got %j', (stage, given, reduced, summary) => {
    const report = reportAfter(given, reduced);
    expect(report).toMatch(summary);
    expect(report).toContain(`at the ${stage} stage`);
  });
});

it('the text of a value ignores the order of fields, keeps NaN, and never throws', () => {
  expect(textOfValue({ b: 1, a: ['\n'] })).toBe(textOfValue({ a: ['\n'], b: 1 }));
  expect([NaN, undefined, 1n].map(textOfValue)).toEqual(['NaN', 'undefined', 'bigint']);
});
