import { engine, recordFailures } from '@lockstep/runs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { firstMistake, LineIndex } from '@lockstep/test-harness/trace';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { findLab } from '../../cli/src/labs/choose.ts';
import { culpritOf } from '../../cli/src/failures/code-frame.ts';
import { isNotImplemented } from '../../cli/src/testing/report/pick-failure.ts';
import { DEFAULT_SEEDS } from '../../cli/src/terminal/seed-option.ts';
import {
  checkMistakes,
  checkPasses,
  checkPoints,
  checkPointsToStep,
  checkPrevious,
  testsSoFar,
  type Claim,
} from '../src/solutions/check.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { checkStyle } from '../src/solutions/style.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await discoverLabs();
const FULL = { tags: 'full' };
/** A marked line counts as a step's own if the step changes something within this many lines of it. */
const NEAR = 8;
const SEEDS = Number(process.env['LOCKSTEP_SEEDS'] || DEFAULT_SEEDS);

const broken = (claims: readonly Claim[]): string[] =>
  claims.flatMap(({ holds, text }) => (holds ? [] : text));

test('all worked solutions have the right types, lint and format', () => {
  expect(checkStyle(labs.map(({ folder }) => folder))).toEqual([]);
});

describe.each(labs)('the worked solution of $id', (lab) => {
  const { lessons } = readLessons(lab);
  const trials = new Trials(engine, labs, lab);
  const repeated = inThisTurn(lessons.flatMap(({ tests }) => tests));
  afterAll(() => trials.close());

  describe.each(lessons)('step $id', (lesson) => {
    test('passes its own tests, and is needed for that unless it says otherwise', async () => {
      expect(broken(await checkPrevious(trials, lesson))).toEqual([]);
      expect(broken(await checkPasses(trials, lesson, lesson.tests, 1))).toEqual([]);
    });

    test('is the step that the report names if the code lacks it', async () => {
      expect(broken(await checkPointsToStep(trials, lab, lesson))).toEqual([]);
    });

    test("isn't blamed on code that was finished before it", FULL, async () => {
      const { kind, before, after, tests } = lesson;
      const failed =
        kind === 'required' ? await trials.firstFailure(before, tests, DEFAULT_SEEDS) : undefined;
      if (failed === undefined || isNotImplemented(failed.row)) return;
      const [failure] = (await recordFailures(engine, await trials.load(before), tests, [failed.row]))
        .failures;
      expect(failure?.trace).toBeTruthy();
      // A judge marks the very call that broke the contract, and an exception its line. Only explainers can be wrong.
      const culprit = failure && firstMistake(failure.verdict) && culpritOf(failure);
      if (culprit === undefined) return;
      const { file, line } = new LineIndex(failure?.lines).placeOf(culprit.line);
      const around = before[file]?.split('\n').slice(Math.max(0, line - NEAR), line + NEAR);
      expect(after[file], `the step changes nothing near ${file}:${line}`).not.toContain(around?.join('\n'));
    });

    test(`passes this turn's share of its ${SEEDS} seeds and of the earlier tests`, FULL, async () => {
      const own = lesson.tests.filter((one) => repeated.includes(one));
      expect(broken(await checkPasses(trials, lesson, own, SEEDS))).toEqual([]);
      const earlier = inThisTurn(testsSoFar(lessons, lesson), lessons.indexOf(lesson));
      expect(broken(await checkPasses(trials, lesson, earlier, 1))).toEqual([]);
    });
  });

  for (const { id } of inThisTurn(lab.parts.slice(0, -1), labs.indexOf(lab)))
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
