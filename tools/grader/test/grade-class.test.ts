import { graderSeed } from '@lockstep/runs';
import { mkdirSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { findSubmissions, NothingToGrade, resultsSchema, ResultsFolder } from '../src/index.ts';
import {
  makeLab,
  makeTest,
  ScriptedEngine,
  ToyClass,
  type How,
  type Script,
  type ToyGrade,
} from './helpers.ts';

const LAB = makeLab([
  makeTest('toy/A/one', 10),
  makeTest('toy/A/two', 5, { split: { atLeast: 1, of: 2 } }),
  makeTest('toy/A/three', 1),
]);
const OTHER = makeLab([makeTest('other/A/one', 3)], 'other');

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

function handIn(name: string, ...entries: string[]): void {
  mkdirSync(toy.in(`class/${name}`), { recursive: true });
  for (const entry of entries) toy.write(`class/${name}/${entry}`);
}

/** Passes every test and reaches every situation. */
const perfect: Script = () => ({ reached: ['split'] });

const grade = (script: Script, how: How = {}): Promise<ToyGrade> =>
  toy.grade({ labs: [LAB, OTHER], script, ...how });

describe('finding submissions', () => {
  const engine = new ScriptedEngine([LAB, OTHER], perfect);
  const find = async (...paths: string[]): Promise<string[]> => {
    const { submissions } = await findSubmissions(engine, paths, [LAB, OTHER], undefined);
    return submissions.map(({ name }) => name);
  };

  test('takes a folder with an entry file as one submission', async () => {
    handIn('ann', 'toy.ts');
    expect(await find(toy.in('class/ann'))).toEqual(['ann']);
  });

  test('otherwise takes its subfolders in sorted order, even those without an entry file', async () => {
    handIn('zoe', 'toy.ts');
    handIn('ann', 'toy.ts');
    handIn('bob');
    handIn('.git');
    expect(await find(toy.in('class'))).toEqual(['ann', 'bob', 'zoe']);
  });

  test('grades every lab that someone handed in, unless the labs are given', async () => {
    handIn('ann', 'toy.ts');
    handIn('bob', 'other.ts');
    const labs = async (chosen?: (typeof LAB)[]): Promise<string[]> =>
      (await findSubmissions(engine, [toy.in('class')], [LAB, OTHER], chosen)).labs.map(({ id }) => id);
    expect(await labs()).toEqual(['toy', 'other']);
    expect(await labs([OTHER])).toEqual(['other']);
  });

  test('tells folders of the same name apart', async () => {
    handIn('monday/ann', 'toy.ts');
    handIn('friday/ann', 'toy.ts');
    const names = await find(toy.in('class/monday'), toy.in('class/friday'));
    expect(names.map((name) => name.split('/').slice(-2))).toEqual([
      ['friday', 'ann'],
      ['monday', 'ann'],
    ]);
  });

  test('says what it was looking for if it finds nothing', async () => {
    await expect(find(toy.in('class'))).rejects.toThrow(NothingToGrade);
    await expect(find(toy.in('class'))).rejects.toThrow(
      'no folder or archive there contains toy.ts or other.ts',
    );
    await expect(find(toy.in('class/nowhere'))).rejects.toThrow('There is no folder');
  });
});

describe('grading a class', () => {
  test('scores passing submissions, and writes results that match the schema', async () => {
    handIn('ann', 'toy.ts');
    const { results } = await grade(perfect);
    expect(resultsSchema.parse(results).submissions[0]).toMatchObject({
      name: 'ann',
      points: 16,
      possible: 16,
    });
    const { times } = new ResultsFolder(toy.in('out'));
    expect(times?.submissions).toMatchObject([{ name: 'ann', runs: 9 }]);
  });

  test("adds up the points of the tests to exactly the lab's total", async () => {
    handIn('ann', 'toy.ts');
    const lab = makeLab([makeTest('toy/A/one', 4), makeTest('toy/A/two', 5), makeTest('toy/A/three', 5)]);
    const config = { labs: { toy: { parts: { A: 100 } } } };
    const { results } = await grade(perfect, { labs: [lab], config });
    expect(results.submissions[0]).toMatchObject({ points: 100, possible: 100, labs: [{ points: 100 }] });
    expect(results.submissions[0]?.labs[0]?.tests.map(({ points }) => points)).toEqual([
      28.571429, 35.714286, 35.714286,
    ]);
  });

  test('gives a bad submission a row with the reason, and grades the others', async () => {
    handIn('ann', 'toy.ts');
    handIn('bob');
    handIn('broken', 'toy.ts');
    const { results } = await grade(perfect);
    expect(results.submissions.map(({ labs: [lab] }) => [lab?.status, lab?.points, lab?.reason])).toEqual([
      ['graded', 16, undefined],
      ['missing', 0, 'There is no toy.ts or any other TypeScript file.'],
      ['refused', 0, 'toy.ts:1:3: Expected ";".'],
    ]);
  });

  test('gives the same bytes in whatever order submissions finish', async () => {
    for (const name of ['ann', 'bob', 'eve']) handIn(name, 'toy.ts');
    const script: Script = ({ name, seed }) =>
      name === 'bob' && seed > '8' ? 'fail' : { reached: ['split'] };
    for (const jobs of [1, 3]) await grade(script, { out: `out${jobs}`, jobs });
    expect(toy.read('out3/results.json')).toBe(toy.read('out1/results.json'));
    expect(toy.contents('out3/failures')).toEqual(toy.contents('out1/failures'));
  });

  test('records the first failing seed of each failing test, and names the file', async () => {
    handIn('ann', 'toy.ts');
    const { results, engine } = await grade(({ test: id }) =>
      id === 'toy/A/one' ? 'fail' : { reached: ['split'] },
    );
    const [one] = results.submissions[0]?.labs[0]?.tests ?? [];
    expect(one?.failure?.artefact).toBe(`failures/ann/toy-A-one-${graderSeed(0)}.json`);
    const failure = JSON.parse(toy.read(`out/${one?.failure?.artefact}`)) as unknown;
    expect(failure).toMatchObject({ seed: graderSeed(0), lab: 'toy' });
    expect(engine.jobs.filter(({ record }) => record === true)).toHaveLength(1);
  });

  test('records all failures of a submission in one child, and never shares it with another', async () => {
    for (const name of ['ann', 'bob']) handIn(name, 'toy.ts');
    const lab = makeLab(Array.from({ length: 9 }, (_, i) => makeTest(`toy/A/test-${i}`, 1)));
    const engine = new ScriptedEngine([lab], () => 'fail');
    const { runJob } = engine;
    const users = new Map<unknown, string[]>();
    engine.runJob = (job, onRow, options) => {
      const { keeper } = options;
      if (job.record === true) users.getOrInsert(keeper, []).push(job.implementation.name);
      return runJob(job, onRow, options);
    };
    await toy.grade({ labs: [lab], engine });
    expect([...users.values()].map(String).sort()).toEqual(['ann,ann,ann', 'bob,bob,bob']);
  });

  test('draws more seeds for a rare situation, and checks the reference before it blames the student', async () => {
    handIn('ann', 'toy.ts');
    const { results } = await grade(({ name }) => (name === 'reference' ? { reached: ['split'] } : 'pass'));
    const two = results.submissions[0]?.labs[0]?.tests[1];
    expect(two).toMatchObject({ status: 'fail', runs: 8, failure: { kind: 'not-reached' } });
    expect(results.submissions[0]).toMatchObject({ points: 11, possible: 16 });
  });

  test("runs all of a submission's rounds in one child, which nobody else uses", async () => {
    for (const name of ['ann', 'bob']) handIn(name, 'toy.ts');
    const engine = new ScriptedEngine([LAB], () => 'pass');
    const { runJob } = engine;
    const users = new Map<unknown, Set<string>>();
    engine.runJob = (job, onRow, options) => {
      users.set(options.keeper, new Set(users.get(options.keeper)).add(job.implementation.name));
      return runJob(job, onRow, options);
    };
    await toy.grade({ labs: [LAB], engine });
    expect(engine.jobs.filter(({ implementation }) => implementation.name === 'ann').length).toBeGreaterThan(
      1,
    );
    expect([...users.values()].map((names) => [...names].join()).sort()).toEqual(['ann', 'bob', 'reference']);
  });

  test('limits the total time of all rounds', async () => {
    handIn('ann', 'toy.ts');
    const { engine } = await grade(({ name }) => (name === 'reference' ? { reached: ['split'] } : 'pass'));
    const rounds = engine.jobs.filter(({ implementation: { name } }) => name === 'ann');
    expect(rounds[0]?.spentMs).toBe(0);
    expect(rounds.at(-1)?.spentMs).toBeGreaterThan(0);
  });

  test('deducts nothing for a situation that the reference misses too', async () => {
    handIn('ann', 'toy.ts');
    const { results } = await grade(() => 'pass');
    expect(results.submissions[0]).toMatchObject({ points: 11, possible: 11 });
  });

  test('never counts an internal error against a submission', async () => {
    handIn('ann', 'toy.ts');
    const engine = new ScriptedEngine([LAB], perfect);
    engine.runJob = () => Promise.resolve({ rows: [], internalError: 'the child would not start' });
    const { results } = await toy.grade({ labs: [LAB], engine });
    expect(results.submissions[0]).toMatchObject({
      status: 'not-graded',
      labs: [{ status: 'not-graded', reason: 'the child would not start' }],
    });
  });

  test('detects a run that differs when it is repeated', async () => {
    handIn('ann', 'toy.ts');
    const engine = new ScriptedEngine([LAB], () => 'fail');
    const { runJob } = engine;
    engine.runJob = (job, onRow, options) =>
      runJob(job, (row) => onRow(job.record === true ? { ...row, traceHash: 'other' } : row), options);
    const { results } = await toy.grade({ labs: [LAB], engine });
    expect(results.submissions[0]?.labs[0]?.reason).toContain('gave two different runs of the same code');
  });

  test('accepts a run that differs only under inspect(), and says so', async () => {
    handIn('ann', 'toy.ts');
    const engine = new ScriptedEngine([LAB], () => 'fail');
    const { runJob } = engine;
    engine.runJob = (job, onRow, options) =>
      runJob(job, (row) => onRow(job.inspect === true ? { ...row, traceHash: 'other' } : row), options);
    const { results } = await toy.grade({ labs: [LAB], engine });
    const [lab] = results.submissions[0]?.labs ?? [];
    expect(lab?.status).toBe('graded');
    expect(lab?.tests.map(({ status }) => status)).not.toContain('pass');
  });

  test('leaves unfinished submissions ungraded after an interrupt', async () => {
    for (const name of ['ann', 'bob']) handIn(name, 'toy.ts');
    const interruption = new AbortController();
    const { results } = await grade(perfect, {
      jobs: 1,
      signal: interruption.signal,
      progress: { planned: () => undefined, ran: () => undefined, finished: () => interruption.abort() },
    });
    expect(results.submissions.map(({ status }) => status)).toEqual(['graded', 'not-graded']);
  });
});
