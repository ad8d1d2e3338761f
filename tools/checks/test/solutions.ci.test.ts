import { discoverLabs } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { findLab } from '../../cli/src/shared/choose.ts';
import { engine } from '../../cli/src/shared/harness.ts';
import { DEFAULT_SEEDS } from '../../cli/src/test/seed-option.ts';
import {
  checkMistakes,
  checkPasses,
  checkPoints,
  checkPrevious,
  testsSoFar,
  type Claim,
} from '../src/solutions/check.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { checkStyle } from '../src/solutions/style.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await discoverLabs();
const FULL = { tags: 'full' };
const SEEDS = Math.min(20, Number(process.env['LOCKSTEP_SEEDS'] || 20));

const broken = (claims: readonly Claim[]): string[] =>
  claims.flatMap(({ holds, text }) => (holds ? [] : text));

test('all worked solutions have the right types, lint and format', () => {
  expect(checkStyle(labs.map(({ folder }) => folder))).toEqual([]);
});

describe.each(labs)('the worked solution of $id', (lab) => {
  const { lessons } = readLessons(lab);
  const trials = new Trials(engine, labs, lab);
  afterAll(() => trials.close());

  describe.each(lessons)('step $id', (lesson) => {
    test('passes its own tests, and is needed for that unless it says otherwise', async () => {
      expect(broken(await checkPrevious(trials, lesson))).toEqual([]);
      expect(broken(await checkPasses(trials, lesson, lesson.tests, 1))).toEqual([]);
    });

    test(
      `passes its tests with ${SEEDS} seeds and all earlier tests, and its mistakes fail`,
      FULL,
      async () => {
        expect(broken(await checkMistakes(trials, lesson))).toEqual([]);
        expect(broken(await checkPasses(trials, lesson, lesson.tests, SEEDS))).toEqual([]);
        expect(broken(await checkPasses(trials, lesson, testsSoFar(lessons, lesson), 1))).toEqual([]);
      },
    );
  });

  for (const { id } of lab.parts.slice(0, -1))
    test(`earns at most a quarter of each later part at the end of part ${id}`, FULL, async () => {
      expect(broken(await checkPoints(trials, lab, lessons, id, DEFAULT_SEEDS))).toEqual([]);
    });
});

test('the check rejects a failing solution, a needless step, a harmless mistake and unearned points', async () => {
  const lab = findLab(labs, 'mapreduce');
  const trials = new Trials(engine, labs, lab);
  onTestFinished(() => trials.close());
  const lesson = readLessons(lab).lessons.find(({ id }) => id === '9');
  if (lesson === undefined) throw new Error('MapReduce has no step 9');
  const { before, after, tests } = lesson;
  const changes = [{ file: lab.entry, find: 'export default', replace: 'export  default' }];
  const mistakes = [{ id: 'harmless', title: '', why: '', breaks: [], changes }];
  const parts = ['B', 'C'].map((id) => ({ id, title: '', tests }));
  const claims = [
    ...(await checkPasses(trials, { ...lesson, after: before }, tests, 1)),
    ...(await checkPrevious(trials, { ...lesson, before: after })),
    ...(await checkMistakes(trials, { ...lesson, mistakes })),
    ...(await checkPoints(trials, { ...lab, parts }, [{ ...lesson, part: 'B' }, lesson], 'B', 1)),
  ];
  expect(claims.map(({ holds }) => holds)).toEqual([false, false, false, false]);
});
