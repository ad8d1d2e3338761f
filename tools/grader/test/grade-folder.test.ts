import { existsSync, readdirSync, rmSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import type { FolderGrade, Results } from '../src/index.ts';
import { ToyClass, type How, type Script } from './helpers.ts';

const ROSTER = 'id,name,email\n1,Ann Lee,ann@x.edu\n2,Bob Ray,bob@x.edu\n3,Eve Fox,eve@x.edu\n';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann lee_1_assignsubmission_file', 'bob ray_2_assignsubmission_file');
  toy.write('roster.csv', ROSTER);
});

const grade = (paths: readonly string[], how: How = {}): Promise<FolderGrade> =>
  toy.grade({ paths, isFresh: true, ...how, config: { roster: { file: 'roster.csv' }, ...how.config } });

const stored = (): Results => JSON.parse(toy.read('out/results.json')) as Results;
const points = (): Record<string, number> =>
  Object.fromEntries(stored().submissions.map(({ name, points: own }) => [name, own]));
const fails: Script = () => 'fail';

describe('a class that was graded', () => {
  const bob = 'class/bob ray_2_assignsubmission_file';

  test.each<[string, readonly string[], How]>([
    ['a submission that is named alone', [bob], {}],
    ['a student of the class', ['class'], { students: ['bob@x.edu'] }],
    ['a file from elsewhere that is a student’s', ['fixed'], { students: ['Bob Ray'] }],
    ['the one folder in another one', ['mail'], { students: ['Bob Ray'] }],
  ])('keeps the results of all others when %s is graded again', async (_, paths, how) => {
    toy.handIn('fixed');
    toy.handIn('mail/attached');
    await grade(['class'], { script: fails });
    const before = stored().submissions;
    const { updated } = await grade(paths, how);
    expect([...updated]).toEqual(['2']);
    expect(points()).toEqual({ '1': 0, '2': 15, '3': 0 });
    expect(stored().submissions.filter(({ name }) => name !== '2')).toEqual(
      before.filter(({ name }) => name !== '2'),
    );
    // The other students' failure files stay too.
    const artefact = before[0]?.labs[0]?.tests[0]?.failure?.artefact ?? '';
    expect(existsSync(toy.in(`out/${artefact}`))).toBe(true);
    expect(existsSync(toy.in('out/failures/2'))).toBe(false);
    expect(toy.said).toEqual([]);
  });

  test("replaces a missing student's row when their work arrives late", async () => {
    await grade(['class']);
    toy.handIn('late/eve fox_3_assignsubmission_file');
    await grade(['late/eve fox_3_assignsubmission_file']);
    expect(points()).toEqual({ '1': 15, '2': 15, '3': 15 });
  });

  test('keeps a corrected file in force when it is graded again, until that is undone', async () => {
    const script: Script = ({ name }) => (name.startsWith('bob') ? 'fail' : 'pass');
    toy.handIn('mail/fixed');
    toy.handIn('late/eve');
    await grade(['class'], { script });
    await grade(['mail/fixed'], { script, students: ['2'] });
    await grade(['late/eve'], { script, students: ['3'] });
    rmSync(toy.in('mail'), { recursive: true });
    const rows = (): unknown =>
      stored().submissions.map((row) => [row.name, row.points, row.notes?.join().slice(0, 28)]);
    const corrected = [
      ['1', 15, undefined],
      ['2', 15, '"fixed" was graded in place '],
      ['3', 15, '"eve" was graded in place of'],
    ];
    expect(rows()).toEqual(corrected);
    await grade(['class'], { script });
    expect([rows(), toy.said]).toEqual([corrected, []]);
    // Naming the original submission undoes the correction.
    await grade([bob], { script });
    rmSync(toy.in('out/replacements/3'), { recursive: true });
    await grade(['class'], { script });
    expect(rows()).toEqual([
      ['1', 15, undefined],
      ['2', 0, undefined],
      ['3', 0, undefined],
    ]);
    toy.handIn('work/mine');
    await grade(['work/mine'], { script });
    expect(readdirSync(toy.in('out/replacements'))).toEqual([]);
  });

  test('gives the same results if the output folder is among the submissions', async () => {
    for (const name of ['ann', 'bob']) toy.handIn(`own/${name}`);
    for (let time = 0; time < 2; time++) {
      const { results } = await toy.grade({ paths: ['own'], out: 'own/results', script: fails });
      expect(results.submissions.map(({ name }) => name)).toEqual(['ann', 'bob']);
    }
  });

  test("never gives a student another student's work, or two rows", async () => {
    await grade(['class']);
    toy.handIn('mail/Ann Lee');
    await expect(grade(['mail'], { students: ['2'] })).rejects.toThrow(
      'There is no submission for 2 here, so the existing result stays',
    );
    expect(points()).toEqual({ '1': 15, '2': 15, '3': 0 });
  });

  test('refuses an unknown student, and a regrade with other settings', async () => {
    await grade(['class']);
    await expect(grade(['class'], { students: ['bbo'] })).rejects.toThrow('There is no student "bbo"');
    const config = { labs: { toy: { points: { 'toy/A/one': 3 } } } };
    await expect(grade(['class'], { students: ['2'], config })).rejects.toThrow(
      /were graded with other tests, points or seeds \(toy\/A\/one\), so single students cannot be updated/,
    );
    expect(points()).toEqual({ '1': 15, '2': 15, '3': 0 });
  });

  test('warns about students who drop out of the results, and moves the old results aside', async () => {
    await grade(['class']);
    const before = stored();
    toy.handIn('other/bob ray_2_assignsubmission_file');
    await grade(['other']);
    expect(toy.said).toEqual([
      expect.stringMatching(/^1 of the 3 existing results .*\(1\).* moved to .*earlier\/1\.$/),
    ]);
    expect(points()).toEqual({ '1': 0, '2': 15, '3': 0 });
    const aside = toy.read('out/earlier/1/results.json');
    expect(JSON.parse(aside)).toEqual(before);
  });

  test('keeps its results when a regrade is interrupted', async () => {
    await grade(['class']);
    const stop = new AbortController();
    stop.abort();
    expect((await grade(['class'], { signal: stop.signal })).hasKeptEarlier).toBe(true);
    expect(points()).toEqual({ '1': 15, '2': 15, '3': 0 });
  });
});

describe('the author of a submission', () => {
  const list = (text: string): string => toy.write('roster.csv', text);
  const owners = (): unknown[] =>
    stored().submissions.map(({ students = [], points: own }) => [students.map(({ id }) => id).join(), own]);

  test('is the whole group when one member is named', async () => {
    list('id,name,group\n1,Ann Lee,Team 1\n2,Bob Ray,Team 1\n');
    toy.handIn('teams/Team 1_9_assignsubmission_file');
    toy.handIn('fixed');
    await grade(['teams'], { script: fails });
    await grade(['fixed'], { students: ['Bob Ray'] });
    expect(owners()).toEqual([['1,2', 15]]);
  });

  test('is recognised when a student has a folder in two sections', async () => {
    for (const section of ['monday', 'tuesday']) toy.handIn(`${section}/2`);
    await grade(['monday', 'tuesday']);
    expect(owners()).toEqual([
      ['2', 15],
      ['2', 15],
      ['1', 0],
      ['3', 0],
    ]);
    expect(stored().submissions[0]?.holds?.[0]?.text).toContain('matches this student to other submissions');
  });

  test('is matched by the full name before a suffix', async () => {
    list('id,github username\npaul,schmidt\nanna,anna-schmidt\n');
    toy.handIn('folders/anna-schmidt');
    await grade(['folders']);
    expect(owners()).toEqual([
      ['anna', 15],
      ['paul', 0],
    ]);
  });

  test('is matched by platform id, even if a classmate has the same university id', async () => {
    list('Student,ID,SIS User ID,SIS Login ID,Section\n"Doe, Jane",11,70,jdoe,A\n"Roe, Mary",12,11,mroe,A\n');
    toy.write('canvas/doejane_11_811_toy.ts', '');
    await grade(['canvas']);
    expect(owners()).toEqual([
      ['11', 15],
      ['12', 0],
    ]);
  });
});

describe('a single submission', () => {
  test('gets no rows for other students, whatever the lists contain', async () => {
    toy.write('overrides.csv', 'student,test,points,reason\n1,total,4,agreed\n');
    await grade(['class/bob ray_2_assignsubmission_file'], { config: { overrides: 'overrides.csv' } });
    expect(points()).toEqual({ '2': 15 });
  });

  test('replaces the results of another single submission', async () => {
    toy.handIn('first');
    toy.handIn('second');
    await grade(['first'], { config: {} });
    await grade(['second'], { config: {} });
    expect(Object.keys(points())).toEqual(['second']);
    expect(toy.said).toEqual([]);
  });
});
