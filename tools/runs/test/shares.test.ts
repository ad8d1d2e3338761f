import type { Text } from '@lockstep/sentences';
import { describe, expect, test } from 'vitest';
import { assess } from '../src/points/score.ts';
import { dividePoints, type UndividedScore } from '../src/points/shares.ts';
import type { ScoredRun } from '../src/points/situations.ts';

const COSTS = [['calls per put', 'calls per put in any world'], ['bytes']];
const PASS: ScoredRun = { seed: '1', verdict: { status: 'pass' }, reached: [] };

function failing(kind: 'safety' | 'liveness' | 'budget' | 'crash', property: string): ScoredRun {
  return { ...PASS, verdict: { status: 'fail', kind, property, message: '', atMs: 1 } };
}

const UNSAFE = failing('safety', 'linearizability');
const STUCK = failing('liveness', 'progress');
const COSTLY = failing('budget', 'calls per put in any world');

function general(runs: readonly ScoredRun[], id = 'toy/A/worlds'): UndividedScore {
  return { test: { id, points: 8, general: true, situations: {} }, runs, asked: runs.length, points: 0 };
}

function special(bound: string, points = 2): UndividedScore {
  const runs = [failing('budget', bound)];
  return { test: { id: 'toy/A/messages', points, situations: {} }, runs, asked: 1, points: 0 };
}

function pointsOf(...scores: UndividedScore[]): number[] {
  const divided = dividePoints(scores, COSTS, 'all-seeds');
  return scores.map(({ test: { id }, points }) => divided.get(id)?.points ?? points);
}

describe('a general test of 8 points', () => {
  test.each([
    [6, 'a run exceeds a cost bound', [PASS, COSTLY]],
    [4, 'a run gets stuck', [PASS, STUCK]],
    [4, 'a run never stops sending', [COSTLY, failing('budget', 'bounded traffic')]],
    [0, 'a run violates safety', [PASS, COSTLY, UNSAFE]],
    [0, 'a run crashes', [PASS, failing('crash', 'no crash')]],
    [0, 'a reported figure is wrong', [PASS, failing('budget', 'map tasks')]],
    [0, 'no run makes progress', [STUCK, STUCK]],
  ])('earns %d when %s', (points, _, runs) => {
    expect(pointsOf(general(runs))).toEqual([points]);
  });

  test('earns nothing when its only passing runs are void', () => {
    const score = general([PASS, STUCK]);
    expect(pointsOf({ ...score, test: { ...score.test, situations: { failover: 'always' } } })).toEqual([0]);
  });

  test('applies the credit policy to each share', () => {
    const score = { ...general([PASS, COSTLY, STUCK, UNSAFE]), points: 2 };
    expect(dividePoints([score], COSTS, 'share').get('toy/A/worlds')?.points).toBe(3 + 1 + 0.5);
  });

  test('runs its remaining seeds after a cost bound, and shows the worst failure', () => {
    const evidence = { test: general([]).test, costs: COSTS, asked: 2, credit: 'all-seeds' } as const;
    expect(assess({ ...evidence, runs: [COSTLY] })).toEqual({ next: 'more', count: 1 });
    expect(assess({ ...evidence, runs: [COSTLY, UNSAFE] })).toMatchObject({
      score: { failure: { kind: 'safety' } },
    });
  });
});

describe('a cost bound', () => {
  test('is charged by the special test, under any of its names', () => {
    expect(pointsOf(general([COSTLY]), special('calls per put'))).toEqual([8, 0]);
  });

  test('is charged by the first general test if no special test fails on it', () => {
    expect(pointsOf(special('bytes'), general([COSTLY]), general([COSTLY], 'toy/B/worlds'))).toEqual([
      0, 6, 8,
    ]);
  });

  test('is charged by the general test if the special test has no points', () => {
    expect(pointsOf(special('calls per put', 0), general([COSTLY]))).toEqual([0, 6]);
  });
});

describe('an avoidable situation that is never reached', () => {
  const situations = { 'led again': 'always', split: { atLeast: 1, of: 1 }, served: 'always' } as const;
  const toy = { id: 'toy/A/one', points: 2, situations, avoidable: ['led again', 'split'] };
  const evidence = { test: toy, asked: 1, credit: 'all-seeds' } as const;
  const served = { ...PASS, reached: ['served'] };
  const reference = [{ ...PASS, reached: Object.keys(situations) }];

  test('costs nothing once further seeds have been tried', () => {
    expect(assess({ ...evidence, runs: [served] })).toEqual({ next: 'more', count: 1 });
    expect(assess({ ...evidence, runs: [served, served, served, served] })).toMatchObject({
      score: {
        status: 'pass',
        points: 2,
        passed: 4,
        void: 0,
        note: expect.toSatisfy((note: Text) => String(note).includes('led again')),
      },
    });
  });

  test('does not excuse a required one', () => {
    expect(assess({ ...evidence, runs: [PASS, PASS, PASS, PASS], reference })).toMatchObject({
      score: { points: 0, failure: { kind: 'not-reached', property: 'served' } },
    });
  });

  test('does not excuse a violation', () => {
    expect(assess({ ...evidence, runs: [served, UNSAFE] })).toMatchObject({ score: { points: 0 } });
  });
});
