import { graderSeed } from '@lockstep/runs';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lockstepVersion } from '../src/terms.ts';
import {
  makeLab,
  makeTest,
  rowOf,
  ScriptedEngine,
  TOY,
  ToyClass,
  type How,
  type Script,
  type ToyGrade,
} from './helpers.ts';

const [ONE, TWO] = ['toy/A/one', 'toy/A/two'];
const passes: Script = () => 'pass';
const fails: Script = () => 'late';
const bobFailsTwo: Script = ({ name, test: id }) => (name === 'bob' && id === TWO ? 'late' : 'pass');

/** A class whose stored runs can be made to look like those of an earlier version. */
class UpgradedClass extends ToyClass {
  #version = 0;

  upgrade(): void {
    const older = `"version":"0.${++this.#version}.0"`;
    for (const [name, text] of Object.entries(this.contents('out/runs')))
      this.write(`out/runs${name}`, String(text).replaceAll(`"version":"${lockstepVersion()}"`, older));
  }

  /** Grades with the programs of the current version. */
  gradeBy(script: Script, how: How = {}): Promise<ToyGrade> {
    const engine = how.engine ?? new ScriptedEngine(how.labs ?? [TOY], script);
    engine.identity = `version ${this.#version}`;
    return this.grade({ config: { seeds: 2 }, ...how, engine });
  }
}

async function upgraded(script: Script, how: How = {}): Promise<UpgradedClass> {
  const toy = new UpgradedClass('ann', 'bob');
  await toy.gradeBy(script, how);
  toy.upgrade();
  return toy;
}

const testsRun = ({ engine }: ToyGrade): string[] => engine.runs.map(({ test: id }) => id);
const pointsOf = ({ results }: ToyGrade): number[] => results.submissions.map(({ points }) => points);

describe('after an upgrade', () => {
  test('only the failures are repeated, so a corrected test helps by itself', async () => {
    const graded = await (await upgraded(bobFailsTwo)).gradeBy(passes);
    expect([testsRun(graded), pointsOf(graded)]).toEqual([
      [TWO, TWO],
      [15, 15],
    ]);
    expect(graded.former?.results.submissions.map(({ points }) => points)).toEqual([15, 10]);
  });

  test('no grade falls because a seed now gives another run, however many upgrades follow', async () => {
    const toy = await upgraded(bobFailsTwo);
    expect(pointsOf(await toy.gradeBy(fails))).toEqual([15, 10]);
    toy.upgrade();
    expect(pointsOf(await toy.gradeBy(fails))).toEqual([15, 10]);
  });

  test("the passes in a teacher's own lab are repeated if its sources have changed too", async () => {
    const toy = new UpgradedClass('ann');
    toy.write('lab/lab.ts', "import './suite.ts';");
    toy.write('lab/suite.ts', 'export const limit = 2;');
    const how: How = { labs: [{ ...TOY, folder: toy.in('lab') }] };
    await toy.gradeBy(passes, how);
    toy.upgrade();
    expect(pointsOf(await toy.gradeBy(fails, how))).toEqual([15]);
    toy.upgrade();
    toy.write('lab/suite.ts', 'export const limit = 1;');
    expect(pointsOf(await toy.gradeBy(fails, how))).toEqual([0]);
  });

  test('the next regrade repeats nothing', async () => {
    const toy = await upgraded(bobFailsTwo);
    await toy.gradeBy(bobFailsTwo);
    expect(testsRun(await toy.gradeBy(passes))).toEqual([]);
  });

  test('a fresh grading repeats the passes too', async () => {
    expect(pointsOf(await (await upgraded(passes)).gradeBy(fails, { isFresh: true }))).toEqual([0, 0]);
  });

  test('a pass counts only for its own seed', async () => {
    const graded = await (await upgraded(passes)).gradeBy(passes, { config: { seeds: 3 } });
    expect(graded.engine.runs.map(({ seed }) => seed)).toEqual(Array(4).fill(graderSeed(2)));
  });

  test("a pass counts only for the student's same code", async () => {
    const toy = await upgraded(passes);
    const engine = new ScriptedEngine([TOY], fails);
    engine.buildSources = ({ name }) =>
      Promise.resolve({
        ok: true,
        bundle: { name, hash: name === 'bob' ? 'new' : `hash of ${name}`, js: '', map: '' },
      });
    expect(pointsOf(await toy.gradeBy(fails, { engine }))).toEqual([15, 0]);
  });

  test("a later change to the lab's sources repeats the passes that were kept", async () => {
    const toy = await upgraded(passes);
    await toy.gradeBy(passes);
    const engine = new ScriptedEngine([TOY], fails);
    engine.identity = "the teacher's stricter lab";
    expect(pointsOf(await toy.grade({ config: { seeds: 2 }, engine }))).toEqual([0, 0]);
  });

  test('a search that found nothing stays, and one that found something is repeated', async () => {
    const labs = [{ ...TOY, searched: [makeTest('toy/search/worlds', 0)] }] as const;
    const how = { labs, config: { seeds: 1, labs: { toy: { search: { runs: 2, points: 1 } } } } };
    const finds =
      (who: string): Script =>
      ({ name, test: id }) =>
        name === who && id.includes('search') ? 'late' : 'pass';
    const toy = await upgraded(finds('bob'), how);
    expect(pointsOf(await toy.gradeBy(finds('ann'), how))).toEqual([16, 16]);
  });
});

describe('after an upgrade, a lab with a lower layer', () => {
  const labs: [LabInfo, LabInfo] = [{ ...TOY, layers: ['base'] }, makeLab([], 'base')];
  const on = (layers: 'own' | 'reference') => ({ labs, config: { seeds: 1, labs: { toy: { layers } } } });

  test('keeps its passes on a changed reference', async () => {
    const toy = await upgraded(passes, on('reference'));
    const bundle = { name: 'reference', hash: 'fixed', js: '', map: '' };
    const engine = Object.assign(new ScriptedEngine(labs, fails), {
      buildReference: () => Promise.resolve({ ok: true, bundle } as const),
    });
    expect(pointsOf(await toy.gradeBy(fails, { ...on('reference'), engine }))).toEqual([15, 15]);
  });

  test("repeats them on the student's own layer", async () => {
    const toy = await upgraded(passes, on('reference'));
    for (const name of ['ann', 'bob']) toy.write(`class/${name}/base.ts`);
    const graded = await toy.gradeBy(fails, on('own'));
    expect([testsRun(graded).length, pointsOf(graded)]).toEqual([4, [0, 0]]);
  });
});

describe('after an upgrade, a hidden test', () => {
  const HIDDEN = 'toy/A/hidden';
  const whole = makeLab([...(TOY.parts[0]?.tests ?? []), makeTest(HIDDEN, 1)]);
  const how: How = {
    config: { seeds: 1, labs: { toy: { suites: ['hidden/mine.suite.ts'] } } },
    more: { withSuites: () => Promise.resolve(whole) },
  };

  test.each([
    ['keeps its passes if its sources are the same', 'export const limit = 1;', []],
    ['is repeated if the teacher has edited a file that it imports', 'export const limit = 2;', [HIDDEN]],
  ])('%s', async (_, helper, repeated) => {
    const toy = new UpgradedClass('ann');
    toy.write(
      'hidden/mine.suite.ts',
      "import '@lockstep/test-harness';\nexport { limit } from '../limit.ts';",
    );
    toy.write('limit.ts', 'export const limit = 1;');
    await toy.gradeBy(passes, how);
    toy.upgrade();
    toy.write('limit.ts', helper);
    expect([...new Set(testsRun(await toy.gradeBy(passes, how)))]).toEqual(repeated);
  });
});

describe('after an upgrade, passes that missed a situation', () => {
  const needing = (situation: string): How => ({
    labs: [makeLab([makeTest(ONE, 10, { [situation]: 'always' })])],
  });
  const reaches: Script = () => ({ reached: ['it'] });

  test('are repeated if they cost points', async () => {
    const toy = await upgraded((run) => (run.name === 'bob' ? 'pass' : reaches(run)), needing('it'));
    const graded = await toy.gradeBy(reaches, needing('it'));
    expect([graded.former?.results.submissions[1]?.points, pointsOf(graded)]).toEqual([0, [10, 10]]);
  });

  test('stay if other seeds made up for them', async () => {
    const toy = await upgraded((run) => (run.seed === graderSeed(0) ? 'pass' : reaches(run)), needing('it'));
    expect(testsRun(await toy.gradeBy(fails, needing('it')))).toEqual([]);
  });

  test('stay if the situation is new', async () => {
    const toy = await upgraded(reaches, needing('it'));
    expect(pointsOf(await toy.gradeBy(fails, needing('more')))).toEqual([10, 10]);
  });
});

test('a stored run keeps the advice that excused its situation', async () => {
  const labs = [makeLab([makeTest(ONE, 10, { it: 'always' })])] as const;
  const engine = new ScriptedEngine(labs, passes);
  const { runJob } = engine;
  const advised = (row: Row): Row => ({ ...row, bounds: [{ name: 'advice: speed', value: 1 }] });
  engine.runJob = async (job, onRow, how) => ({
    rows: (await runJob(job, (row) => onRow(advised(row)), how)).rows.map(advised),
  });
  const toy = new ToyClass('ann');
  const first = await toy.grade({ labs, engine });
  const again = await toy.grade({ labs });
  expect([again.results, testsRun(again)]).toEqual([first.results, []]);
});

describe('a regrade', () => {
  const override = (toy: ToyClass): How['config'] => ({
    overrides: toy.write('overrides.csv', 'student,test,points,reason\nbob,total,12,viva\n'),
  });

  test.each([{}, { students: ['bob'] }])('that changes points keeps the former results: %j', async (how) => {
    const toy = new ToyClass('ann', 'bob');
    await toy.grade({ script: fails });
    const before = toy.read('out/results.json');
    const graded = await toy.grade({ script: fails, config: override(toy), ...how });
    expect([graded.former?.path, rowOf(graded, 'bob').points]).toEqual([toy.in('out/earlier/1'), 12]);
    expect(toy.read('out/earlier/1/results.json')).toBe(before);
    expect(readdirSync(toy.in('out/earlier/1/failures'))).toEqual(['bob']);
    expect(readdirSync(toy.in('out/failures'))).toEqual(['ann', 'bob']);
  });

  test("keeps a single submission's former result too", async () => {
    const toy = new ToyClass('bob');
    await toy.grade();
    expect((await toy.grade({ config: override(toy) })).former?.results.submissions[0]?.points).toBe(15);
  });

  test('that finishes an interrupted grading changes no points', async () => {
    const toy = new ToyClass('ann', 'bob');
    await toy.grade({ signal: AbortSignal.abort() });
    const graded = await toy.grade();
    expect([graded.former, pointsOf(graded)]).toEqual([undefined, [15, 15]]);
  });

  test('that only adds a student keeps no copy', async () => {
    const toy = new ToyClass('ann', 'bob');
    await toy.grade();
    toy.handIn('class/cem');
    expect([(await toy.grade()).former, existsSync(toy.in('out/earlier'))]).toEqual([undefined, false]);
  });
});
