import { expect, test } from 'vitest';
import { firstStep } from '../src/page/first-step.ts';
import { Run } from '../src/page/run.ts';

test.each([
  [2, 2],
  [3, 1],
])('a page opens at the deciding event %i, or else on the path before it', (event, opened) => {
  const trace = [1, 2, 4].map((sequence) => ({
    sequence,
    atUs: sequence * 1000,
    kind: 'timer',
    node: 'n1',
    text: '',
  }));
  const failure = { event, mistake: { atMs: event, node: 'n1' } };
  const run = new Run({ nodes: ['n1'], trace, states: [], why: [trace[0], trace[2]], failure } as never);
  expect(run.steps[firstStep(run)]?.opener.sequence).toBe(opened);
});
