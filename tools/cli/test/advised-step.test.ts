import { isRequired } from '@lockstep/handouts/steps';
import { discoverLabs, type Row } from '@lockstep/test-harness/runner';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { allTests } from '../src/labs/choose.ts';
import { readSteps } from '../src/labs/handout-order.ts';
import { learnerOf, partsAround, type Code } from './learner.ts';

const FAILED = { status: 'fail', kind: 'safety', property: '', message: '', atMs: 0 };

function failing(tests: readonly string[], seed = '1'): Code {
  return async (id) => {
    const verdict = tests.includes(id) ? FAILED : { status: 'pass' };
    return [{ test: id, seed, verdict, bounds: [], faults: {}, traceHash: '' } as unknown as Row];
  };
}

describe.each(await discoverLabs())('in $id', (lab) => {
  const steps = readSteps(lab);
  const required = steps.filter(isRequired);
  const isScripted = (id: string): boolean => allTests(lab).some((one) => one.id === id && !one.general);

  test('correct work is never blamed and gets its next step, whichever later tests pass by accident', async () => {
    const property = fc.property(fc.iterator(fc.noBias(fc.nat())), async (numbers) => {
      const draw = (count: number): number => Number(numbers.next().value) % count;
      const advise = learnerOf(lab, steps);
      for (const step of required) {
        const ahead = steps.slice(steps.indexOf(step));
        const open = ahead.flatMap(({ tests }) => tests).filter(() => step.part === '0' || draw(3) === 0);
        const failed = [...open, step.tests[draw(step.tests.length)] ?? ''];
        const code = failing(failed);
        const failsScript = step.tests.some((id) => failed.includes(id) && isScripted(id));
        const later = ahead[draw(ahead.length)] ?? step;
        for (const tests of [later.tests, partsAround(steps, later)])
          expect((await advise(code, tests)).setback?.kind).not.toBe('regression');
        for (const tests of [partsAround(steps, step), step.tests].filter(() => draw(2) === 0)) {
          const advice = await advise(code, tests, tests === step.tests);
          // A general test can fail because of any earlier step, so a whole part's results may not name one.
          const named = failsScript || tests === step.tests ? advice.step : (advice.step ?? step);
          expect([named?.id, advice.setback?.kind === 'regression']).toEqual([step.id, false]);
        }
        await advise(failing([]), step.tests, true);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 3, endOnFailure: true });
  });

  test('a learner who skips a step is sent to it if its test fails along with the chosen step', async () => {
    const skippable = required.filter(
      ({ part, text, tests }) => part !== '0' && !/\bpaste\b/i.test(text) && tests.some(isScripted),
    );
    expect(skippable.length).toBeGreaterThan(1);
    for (const skipped of skippable) {
      const chosen = required[required.indexOf(skipped) + 1]?.tests;
      if (chosen === undefined) continue;
      const advice = await learnerOf(lab, steps)(failing([...skipped.tests, ...chosen]), chosen, true);
      expect([advice.step?.id, advice.isFirst]).toEqual([skipped.id, true]);
    }
  });

  test('breaking a finished step is a regression until it is fixed, but only with the seed that passed', async () => {
    const inOrder = learnerOf(lab, steps);
    for (const { tests } of steps)
      for (const advise of [inOrder, learnerOf(lab, steps)]) {
        await advise(failing([]), tests, true);
        for (const id of tests.slice(-1)) {
          expect((await advise(failing([id]), tests)).setback).toMatchObject({
            kind: 'regression',
            run: { test: id },
          });
          expect((await advise(failing([id], '2'), tests)).setback).toBeUndefined();
        }
      }
  });
});
