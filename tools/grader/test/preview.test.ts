import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { makeLab, makeTest, ScriptedEngine, ToyClass } from './helpers.ts';

test('a preview lists missing, late and refused work without running it', async () => {
  const toy = new ToyClass('ann', 'broken');
  toy.write('roster.csv', 'id,handed in\nann,2026-10-02 10:00\nbroken,\neve,\n');
  const lab = makeLab([makeTest('toy/A/one', 10, { partition: 'always' })]);
  const engine = new ScriptedEngine([lab], () => ({ reached: ['partition'] }));
  const late = { due: '2026-10-01T23:59:00Z' };
  const how = { labs: [lab], engine, config: { seeds: 5, roster: { file: 'roster.csv' }, late } } as const;
  const before = await toy.preview(how);
  expect(before.submissions.map(({ name, labs, late: own }) => [name, labs[0]?.status, own?.days])).toEqual([
    ['ann', 'graded', 1],
    ['broken', 'refused', undefined],
    ['eve', 'missing', undefined],
  ]);
  expect([before.runs, before.known]).toEqual([5, 0]);
  expect(engine.jobs.map(({ implementation }) => implementation.name)).toEqual(['reference']);
  expect(existsSync(toy.in('out'))).toBe(false);
  await toy.grade(how);
  expect(await toy.preview(how)).toMatchObject({ runs: 0, known: 5 });
});

test('a preview assigns a correction to its student', async () => {
  const toy = new ToyClass();
  toy.handIn('fixed');
  toy.write('two.csv', 'id,name\n1,Ann\n2,Bob\n');
  const how = { paths: ['fixed'], config: { roster: { file: 'two.csv' } } };
  const { submissions } = await toy.preview({ ...how, students: ['Bob'] });
  expect(submissions.map(({ name, labs }) => [name, labs[0]?.status])).toEqual([['2', 'graded']]);
  // A submission that is graded alone gets the only row.
  expect((await toy.preview(how)).submissions.map(({ name }) => name)).toEqual(['fixed']);
});
