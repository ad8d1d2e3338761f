import { graderSeed } from '@lockstep/runs';
import { cpSync, existsSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { gradeIntoFolder, ResultsFolder, type SubmissionResult } from '../src/index.ts';
import {
  makeLab,
  makeTest,
  makeToyGrading,
  ScriptedEngine,
  ToyClass,
  TOY,
  type How,
  type Script,
} from './helpers.ts';

/** Everyone fails one seed of the second test. */
const oneFails: Script = ({ test, seed }) =>
  test === 'toy/A/two' && seed === graderSeed(1) ? 'fail' : 'pass';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob');
});

/**
 * @param onJob called just before a submission's runs start.
 * @returns the bundle names and the runs that the engine was asked for.
 */
async function grade(
  how: How = {},
  onJob?: (name: string) => void,
): Promise<{ readonly bundled: readonly string[]; readonly engine: ScriptedEngine }> {
  const engine = new ScriptedEngine(how.labs ?? [TOY], how.script ?? oneFails);
  const bundled: string[] = [];
  const { buildSources, runJob } = engine;
  engine.buildSources = (sources, lab) => {
    bundled.push(sources.name);
    return buildSources(sources, lab);
  };
  engine.runJob = (job, ...rest) => {
    onJob?.(job.implementation.name);
    return runJob(job, ...rest);
  };
  await toy.grade({ ...how, engine });
  return { bundled, engine };
}

const rows = (out = 'out'): SubmissionResult[] =>
  (JSON.parse(toy.read(`${out}/results.json`)) as { submissions: SubmissionResult[] }).submissions;

describe('while a class is graded', () => {
  test('a partial report is written, and each row is emitted when it is ready', async () => {
    const messages: string[] = [];
    const seen: string[] = [];
    const onJob = (name: string): void => {
      if (name !== 'bob' || seen.length > 0) return;
      seen.push(toy.read('out/unfinished/report.html'), ...messages);
    };
    toy.write('roster.csv', 'id\nann\nbob\neve\n');
    const config = { roster: { file: 'roster.csv' } };
    await grade({ config, onResult: (row) => messages.push(JSON.stringify(row)) }, onJob);
    const [page, ...before] = seen;
    expect(page).toContain('1 of 2 submissions are graded so far');
    expect(before).toEqual([JSON.stringify(rows()[0])]);
    expect(messages).toEqual(rows().map((row) => JSON.stringify(row)));
    expect(existsSync(toy.in('out/unfinished'))).toBe(false);
  });

  test('it can be killed and resumed without repeating runs or changing the results', async () => {
    const onJob = (name: string): void => {
      if (name === 'bob') cpSync(toy.in('out'), toy.in('killed'), { recursive: true, force: true });
    };
    await grade({}, onJob);
    const { bundled, engine } = await grade({ out: 'killed' });
    expect(bundled).not.toContain('ann');
    expect(engine.jobs.map(({ implementation }) => implementation.name)).not.toContain('ann');
    expect(toy.read('killed/results.json')).toBe(toy.read('out/results.json'));
    expect(toy.contents('killed/failures')).toEqual(toy.contents('out/failures'));
  });
});

test('a class whose results would not fit into a file is refused before anything is run', async () => {
  const tests = Array.from({ length: 1000 }, (_, i) => makeTest(`toy/A/${i}`, 1));
  const grading = await makeToyGrading([makeLab(tests), makeLab(tests, 'other')]);
  const engine = new ScriptedEngine([TOY], oneFails);
  const handin = { name: '', path: '' };
  const submissions = Array.from({ length: 400 }, (_, i) => ({ name: `s${i}`, handin, students: [] }));
  const results = new ResultsFolder(toy.in('out'));
  await expect(gradeIntoFolder(engine, [TOY], submissions, grading, results, { jobs: 1 })).rejects.toThrow(
    'grade one lab at a time',
  );
});

test('when a class grows, only the new submissions are run', async () => {
  await grade();
  toy.handIn('class/cem');
  const { bundled, engine } = await grade();
  expect(bundled).toEqual(['cem']);
  expect(new Set(engine.jobs.map(({ implementation }) => implementation.name))).toEqual(new Set(['cem']));
  expect(rows().map(({ name }) => name)).toEqual(['ann', 'bob', 'cem']);
});

test.each([
  ['not-implemented', ['toy/A/one']],
  ['fail', ['toy/A/one', 'toy/A/two']],
] as const)('if two tests end as %s, both get a file, and %j get a timeline', async (outcome, recorded) => {
  const { engine } = await grade({ script: ({ name }) => (name === 'ann' ? outcome : 'pass') });
  expect(engine.jobs.flatMap(({ record, runs }) => (record ? runs.map((run) => run.test) : []))).toEqual(
    recorded,
  );
  const files = rows()[0]?.labs[0]?.tests.map(({ failure }) => toy.in(`out/${failure?.artefact}`));
  expect(files?.map((file) => existsSync(file))).toEqual([true, true]);
});

test('with untilDecided, a test stops once its points are decided', async () => {
  const config = { seeds: 20 };
  await grade({ config });
  const { engine } = await grade({ config, out: 'short', more: { untilDecided: true } });
  const counts = (out: string): unknown =>
    rows(out)[0]?.labs[0]?.tests.map(({ points, runs, failed }) => [points, runs, failed]);
  expect(counts('out')).toEqual([
    [10, 20, 0],
    [0, 20, 1],
  ]);
  expect(counts('short')).toEqual([
    [10, 20, 0],
    [0, 4, 1],
  ]);
  expect(engine.runs.length).toBe(2 * 24);
});

test('the seed that failed most often runs right after the first', async () => {
  const script: Script = ({ test: id, seed }) =>
    id === 'toy/A/two' && seed === graderSeed(15) ? 'fail' : 'pass';
  const how: How = { config: { seeds: 20 }, script, more: { untilDecided: true } };
  const runs = (out: string): unknown => rows(out)[0]?.labs[0]?.tests.map((one) => one.runs);
  await grade(how);
  expect(runs('out')).toEqual([20, 16]);
  await grade({
    ...how,
    out: 'second',
    more: { untilDecided: true, hardestFirst: new ResultsFolder(toy.in('out')).results },
  });
  expect(runs('second')).toEqual([20, 4]);
});

test('stopping a test early never adds a run', async () => {
  const lab = makeLab([makeTest('toy/A/rare', 10, { split: { atLeast: 8, of: 10 } })]);
  const script: Script = ({ seed }) => (seed === graderSeed(12) ? 'fail' : { reached: ['split'] });
  await grade({ labs: [lab], script, config: { seeds: 10 }, more: { untilDecided: true } });
  expect(rows()[0]?.points).toBe(10);
});
