import * as api from '@lockstep/api';
import { buildReference, discoverLabs, toNodeModule, type Implementation } from '@lockstep/runner';
import { runSimulation } from '@lockstep/simulator/node';
import fc from 'fast-check';
import { runInThisContext } from 'node:vm';
import { beforeAll, expect, test } from 'vitest';
import TOURS from '../src/build/tours.json' with { type: 'json' };
import { checkPassed, playgroundRun, type Scene, type Step } from '../src/playground.ts';

let raft: Implementation;

beforeAll(async () => {
  const lab = (await discoverLabs()).find(({ id }) => id === 'raft');
  const built = lab && (await buildReference(lab));
  if (built?.ok !== true) throw new Error('Raft has no reference');
  const load = runInThisContext(`(module) => { ${toNodeModule(built.bundle)} return module.exports; }`)({});
  raft = { name: 'reference', instantiate: () => load(api), describeStack: () => '' };
});

async function play(steps: readonly Step[]): Promise<Scene[]> {
  const scenes: Scene[] = [];
  checkPassed(await runSimulation(playgroundRun(raft, steps, scenes)));
  return scenes;
}

const node = fc.constantFrom('n1', 'n2', 'n3');
const link = fc.constantFrom(['n1', 'n2'] as const, ['n1', 'n3'] as const, ['n2', 'n3'] as const);
const step = fc.oneof(
  fc.constant({ kind: 'wait' as const }),
  fc.record({ kind: fc.constantFrom('crash', 'restart'), node }),
  fc.record({ kind: fc.constantFrom('cut', 'mend'), link }),
  fc.record({ kind: fc.constant('write' as const), node, value: fc.constantFrom('a', 'b') }),
);

test('going back a step shows exactly what was there before it', () =>
  fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 1, maxLength: 20, size: 'max' }), async (steps) => {
      expect(await play(steps.slice(0, -1))).toEqual((await play(steps)).slice(0, -1));
    }),
    { seed: 1, numRuns: 15 },
  ));

test('a leader that is cut off loses its write, and the majority keeps its own', async () => {
  const [end] = (await play((TOURS[1]?.steps ?? []) as Step[])).slice(-1);
  expect(end?.servers.map(({ log, commitIndex }) => [log.map(([, value]) => value), commitIndex])).toEqual(
    Array(3).fill([['a', 'c'], 2]),
  );
});

test('the recordings for a site without Raft match what our Raft does', async () => {
  for (const { steps, scenes } of TOURS) expect(await play(steps as Step[])).toEqual(scenes);
});
