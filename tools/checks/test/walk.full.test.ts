import { engine } from '@lockstep/runs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, test } from 'vitest';
import { readSteps } from '../../cli/src/labs/handout-order.ts';
import { DEFAULT_SEEDS } from '../../cli/src/terminal/seed-option.ts';
import { learnerOf, partsAround, type Code } from '../../cli/test/learner.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await discoverLabs();

describe.each(labs)('a walk through the worked steps of $id', (lab) => {
  const [{ lessons }, steps] = [readLessons(lab), readSteps(lab)];
  const trials = new Trials(engine, labs, lab);
  const advise = learnerOf(lab, steps);
  afterAll(() => trials.close());

  test.each(lessons.filter(({ kind }) => kind === 'required'))(
    'is sent to step $id, and not blamed',
    async (lesson) => {
      const at = lessons.indexOf(lesson);
      const [step, needed] = [
        steps[at],
        await trials.firstFailure(lesson.before, lesson.tests, DEFAULT_SEEDS),
      ];
      if (step === undefined || needed === undefined) throw new Error('the step is not needed');
      const open = lessons.slice(at).flatMap(({ tests }) => tests);
      // solutions.ci.test.ts shows that the written steps pass.
      const written: Code = async (id) => [
        { ...needed.row, test: id, seed: '1', verdict: { status: 'pass' }, bounds: [] },
      ];
      const code: Code = async (id) => {
        const info = open.find((one) => one.id === id);
        if (info === undefined) return written(id);
        const runs = [];
        for (let i = 0; i < (id === needed.row.test ? Number(needed.row.seed) : 1); i++)
          runs.push(await trials.run(lesson.before, info, i));
        return runs;
      };
      // These general tests would take most of the time.
      const isQuick = (id: string): boolean =>
        id === needed.row.test || !open.some((one) => one.id === id && one.general === true);
      for (const chosen of [step.tests, partsAround(steps, step)]) {
        const isGeneral = open.some(({ id, general }) => id === needed.row.test && general === true);
        const tests = chosen.filter((id) => isQuick(id) || (isGeneral && step.tests.includes(id)));
        const { step: next, setback } = await advise(code, tests, chosen === step.tests);
        expect.soft(next?.id, setback?.kind).toBe(step.id);
        expect.soft(setback?.kind).not.toBe('regression');
      }
      await advise(written, step.tests, true);
    },
  );
});
