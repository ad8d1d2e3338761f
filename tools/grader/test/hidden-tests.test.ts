import { graderSeed } from '@lockstep/runs';
import { beforeEach, describe, expect, test } from 'vitest';
import { exportResults, type Results } from '../src/index.ts';
import { makeLab, makeTest, ScriptedEngine, ToyClass, type Script } from './helpers.ts';

const OWN = [makeTest('toy/A/one', 9), makeTest('toy/A/two', 5)];
const LAB = makeLab(OWN);
const WHOLE = makeLab([...OWN, makeTest('toy/H/mine', 10)]);

/** The hidden test throws on its second seed for any code. Bob's code fails before that point. */
const script: Script = ({ name, test: id, seed }) => {
  if (name === 'bob') return id === 'toy/A/one' ? 'pass' : 'fail';
  return id === 'toy/H/mine' && seed === graderSeed(1) ? 'test-throws' : 'pass';
};

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob', 'cem');
});

async function grade(overrides = ''): Promise<Results> {
  toy.write('overrides.csv', `student,test,points,reason\n${overrides}`);
  const more = { suites: { toy: [toy.write('mine.ts')] }, withSuites: () => Promise.resolve(WHOLE) };
  const { results } = await toy.grade({
    labs: [LAB],
    script,
    config: { overrides: 'overrides.csv' },
    more,
    jobs: 3,
  });
  return results;
}

test('a hidden test that the reference fails stops the grading and the dry run, before any student runs', async () => {
  const more = { suites: { toy: [toy.write('mine.ts')] }, withSuites: () => Promise.resolve(WHOLE) };
  const engine = new ScriptedEngine([LAB], ({ test: id }) => (id === 'toy/H/mine' ? 'fail' : 'pass'));
  const message = 'The reference fails the hidden test toy/H/mine';
  await expect(toy.preview({ labs: [LAB], engine, more })).rejects.toThrow(message);
  await expect(toy.grade({ labs: [LAB], engine, more })).rejects.toThrow(message);
  expect(new Set(engine.jobs.map(({ implementation }) => implementation.name))).toEqual(
    new Set(['reference']),
  );
});

describe('a hidden test that throws on the reference', () => {
  test('counts for no one, even students whose code fails before it throws', async () => {
    const { submissions } = await grade();
    expect(submissions.map(({ name, points, possible }) => [name, points, possible])).toEqual([
      ['ann', 14, 14],
      ['bob', 9, 14],
      ['cem', 14, 14],
    ]);
  });

  test('leaves overridden points unchanged, including in the gradebook', async () => {
    const results = await grade('ann,total,10,agreed\nbob,toy,7,agreed\ncem,toy/H/mine,4,agreed\n');
    expect(results.submissions.map(({ points, possible }) => [points, possible])).toEqual([
      [10, 24],
      [7, 24],
      [18, 24],
    ]);
    const students = ['ann', 'bob', 'cem'].map((name) => `${name},${name},A,\n`).join('');
    const roster = toy.write(
      'gradebook.csv',
      `Student,ID,Section,Lab (7)\nPoints Possible,,,24\n${students}`,
    );
    const { content } = exportResults('canvas', { results, roster, env: {} });
    expect(String(content).match(/[\d.]+$/gm)).toEqual(['24', '10', '7', '18']);
  });
});
