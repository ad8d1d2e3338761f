import { expect, test } from 'vitest';
import { includesStep } from '@lockstep/handouts/steps';
import { solvedAt } from '../src/playground/take.ts';
import { Player } from './player.ts';
import { codeOfFiles, workedStepsOf } from './saved.ts';
import { SOLUTIONS, type Solution } from './solutions.ts';

/** The worked solutions send other messages than the references, so some hints lead to other times. */
const RETIMED: Record<string, Solution> = {
  'kv executed-twice': [1_700, [250, 'c1: Append'], [310, 'Drop n1 → c1'], [1_350, 'c1: Read']],
  'kv lost-reply': [2_000, [250, 'c1: Append'], [390, 'Drop n1 → c1']],
  'zab lost-write': delayed('zab', 'lost-write', 0),
  'dynamo removed-item': delayed('dynamo', 'removed-item', 1),
  'primary-backup lost-reply': delayed('primary-backup', 'lost-reply', 3),
};

/** Waits a second longer before one of a solution's clicks. */
function delayed(lab: string, id: string, click: number): Solution {
  const [untilMs = 0, ...clicks] = SOLUTIONS[lab]?.[id] ?? [];
  return [
    untilMs + 1_000,
    ...clicks.map(([atMs, name], i) => [i < click ? atMs : atMs + 1_000, name] as const),
  ];
}

/** How much longer than the reference a plain design may take. */
const SLACK_MS = 4_000;

for (const lab of Object.keys(SOLUTIONS)) {
  const { guide } = new Player(lab);
  for (const { id: step, after } of workedStepsOf(lab)) {
    for (const challenge of guide.challenges.filter(({ steps }) => includesStep(steps, step))) {
      const { id, bug } = challenge;
      test(`${lab}'s ${id} never fails our step ${step}, and is solved there unless it needs a bug`, async () => {
        const [untilMs = 0, ...clicks] = RETIMED[`${lab} ${id}`] ?? SOLUTIONS[lab]?.[id] ?? [];
        const run = await new Player(lab, id, await codeOfFiles(lab, after)).play(clicks, untilMs + SLACK_MS);
        expect(run.verdict.status === 'fail' && run.verdict.message).toBe(false);
        expect(solvedAt(challenge, run) !== undefined).toBe(bug === undefined);
      });
    }
  }
  for (const { id: step, after } of workedStepsOf(lab).filter(({ id }) => includesStep(guide.steps, id))) {
    test(`${lab}'s free play starts on our step ${step}`, async () => {
      const { verdict } = await new Player(lab, undefined, await codeOfFiles(lab, after)).play([], SLACK_MS);
      expect(verdict.status === 'fail' && verdict.message).toBe(false);
    });
  }
}
