import { engine } from '@lockstep/runs';
import { diffOf, readStops } from '@lockstep/site';
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findLab } from '../../cli/src/labs/choose.ts';
import { changedBy } from '../../site/src/functions.ts';
import { checkPasses, checkPrevious } from '../src/solutions/check.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await discoverLabs();
const stops = readStops(join(REPO_ROOT, 'docs/short-course.md'));

test('the short course visits six systems, at the same places in both languages', () => {
  expect(new Set(stops.map(({ lab }) => lab)).size).toBe(6);
  expect(readStops(join(REPO_ROOT, 'docs/zh-CN/short-course.md'))).toMatchObject(
    stops.map(({ lab, step, path, name }) => ({ lab, step, path, name })),
  );
});

describe.each(stops)('the stop at step $step of $lab', ({ lab: id, step, text, path, name }) => {
  const lab = findLab(labs, id);
  const lesson = readLessons(lab).lessons.find((one) => one.id === step && one.kind === 'required');
  if (lesson === undefined) throw new Error(`${id} has no required step ${step}`);

  test('changes at most two files', () => {
    const diff = diffOf(lesson.before, lesson.after);
    expect(diff.match(/^\+\+\+ /gm)?.length).toBeLessThanOrEqual(2);
  });

  test('opens at a function that our step changes, and names only code that is given', () => {
    expect(changedBy(lesson)).toContainEqual({ path, name, nth: 0 });
    const given = Object.entries(lesson.before).flat().join('\n');
    expect(text.split('`').filter((code, i) => i % 2 === 1 && !given.includes(code))).toEqual([]);
  });

  test('fails as given, and passes with our step', { tags: 'ci' }, async () => {
    const trials = new Trials(engine, labs, lab);
    onTestFinished(() => trials.close());
    const claims = [await checkPrevious(trials, lesson), await checkPasses(trials, lesson, lesson.tests, 1)];
    expect(claims.flat().filter(({ holds }) => !holds)).toEqual([]);
  });
});
