import { expect, test } from 'vitest';
import { drawEach } from '../../src/services/index.ts';
import { defineGeneralTest, limitTest } from '../../src/suite/index.ts';
import type { Draw, Limits } from '../../src/suite/index.ts';
import { SeedChooser, SITE } from '../../src/world/chooser.ts';
import { makeDraw } from '../../src/world/draw.ts';

const FAULT = { kind: ['split', 'crash', 'pause'], ms: [1, 20, 300] } as const;

function drawPlan(draw: Draw) {
  const drawRound = () => ({ faults: [drawEach(draw, FAULT), drawEach(draw, FAULT)] });
  return { servers: draw.integer(2, 5), rounds: [drawRound(), drawRound(), drawRound()] };
}

type Plan = ReturnType<typeof drawPlan>;

const storm = defineGeneralTest<unknown, Plan>({
  id: 'toy/B/storm',
  title: 'All faults',
  about: '',
  points: 3,
  course: ['TestStorm'],
  servers: 5,
  plan: drawPlan,
  run: async () => undefined,
});

function limited(only: Limits<unknown, Plan>['only']) {
  return limitTest<unknown, Plan>(storm, { id: 'toy/A/early-worlds', title: 'Some faults', about: '', only });
}

/** Returns the whole plan and the limited one for each of many seeds. */
function plansWith(only: Limits<unknown, Plan>['only']): [whole: Plan, limited: Plan][] {
  const draw = (seed: number): Draw => makeDraw(new SeedChooser(`${seed}`), SITE.plan, 0);
  return Array.from({ length: 50 }, (_, seed) => [
    drawPlan(draw(seed)),
    limited(only).plan?.(draw(seed)) as Plan,
  ]);
}

function faultsOf({ rounds }: Plan) {
  return rounds.flatMap(({ faults }) => faults);
}

test('a limited test replaces the values that it rules out, and keeps all others', () => {
  const replacements = new Set<string | undefined>();
  for (const [whole, plan] of plansWith({ rounds: { faults: { kind: ['split', 'pause'] } } })) {
    expect(plan.servers).toBe(whole.servers);
    for (const [i, { kind, ms }] of faultsOf(whole).entries()) {
      const fault = faultsOf(plan)[i];
      expect(fault?.ms).toBe(ms);
      if (kind === 'crash') replacements.add(fault?.kind);
      else expect(fault?.kind).toBe(kind);
    }
  }
  expect(replacements).toEqual(new Set(['split', 'pause']));
});

test('a length keeps the first items of that array only', () => {
  for (const [whole, plan] of plansWith({ rounds: { length: 1 } }))
    expect(plan.rounds).toEqual(whole.rounds.slice(0, 1));
});

test('a list of arrays replaces the whole array', () => {
  const faults = [{ kind: 'split', ms: 1 }] as Plan['rounds'][number]['faults'];
  for (const [, plan] of plansWith({ rounds: { faults: [faults] } }))
    expect(plan.rounds).toEqual([{ faults }, { faults }, { faults }]);
});

test("a limited test has no points, and stands for none of MIT's tests", () => {
  const early = limited({});
  expect(early).toMatchObject({ id: 'toy/A/early-worlds', points: 0, general: true, servers: 5 });
  expect(early.course).toBeUndefined();
});
