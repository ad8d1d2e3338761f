import {
  assess,
  graderSeed,
  localSeed,
  scoreBroken,
  secretSeed,
  wilson95,
  type Assessment,
  type Evidence,
  type ScoredRun,
} from '@lockstep/runs';
import { describe, expect, test } from 'vitest';
import { makeRow, type Outcome as AnyOutcome } from './helpers.ts';
import { inEnglish } from './in-english.ts';

type Outcome = Exclude<AnyOutcome, 'test-throws'>;

const ALWAYS = { 'two leaders met': 'always' } as const;
const SOMETIMES = { 'a split vote': { atLeast: 2, of: 4 } } as const;

function runs(outcomes: readonly Outcome[]): ScoredRun[] {
  return outcomes.map((outcome, i) => makeRow('toy/A/one', String(i + 1), outcome));
}

function scored(evidence: Partial<Evidence> & { readonly runs: readonly ScoredRun[] }): Assessment {
  return assess({
    test: { id: 'toy/A/one', points: 10, situations: {} },
    asked: evidence.runs.length,
    credit: 'all-seeds',
    ...evidence,
  });
}

function settled(assessment: Assessment): Extract<Assessment, { next: 'done' }>['score'] {
  if (assessment.next !== 'done') throw new Error(`not settled: ${assessment.next}`);
  return assessment.score;
}

const reached = (...names: string[]): Outcome => ({ reached: names });

describe('a test', () => {
  test('gives its points when every run passes', () => {
    expect(settled(scored({ runs: runs(['pass', 'pass']) }))).toMatchObject({
      status: 'pass',
      points: 10,
      passed: 2,
    });
  });

  test('gives none when one run fails, and shows the first one that did', () => {
    const score = settled(scored({ runs: runs(['pass', 'fail', 'fail']) }));
    expect(score).toMatchObject({ status: 'fail', points: 0, possible: 10, passed: 1, failed: 2 });
    expect(score.failure).toMatchObject({
      kind: 'safety',
      property: 'a property',
      seed: '2',
      node: 'n1',
      atMs: 4,
    });
  });

  test('counts runs in which it threw as failed, however many seeds were drawn', () => {
    const evidence = {
      test: { id: 'toy/A/one', points: 10, situations: {} },
      asked: 2,
      credit: 'all-seeds' as const,
      runs: runs(['pass', 'pass']),
    };
    const defect = { message: 'no', place: 'a.ts:1' };
    expect(scoreBroken(evidence, defect, 1, false)).toMatchObject({
      status: 'fail',
      points: 0,
      possible: 10,
    });
    expect(scoreBroken({ ...evidence, credit: 'share' }, defect, 2, false)).toMatchObject({ points: 5 });
    expect(scoreBroken(evidence, defect, 1, true)).toMatchObject({ status: 'suite-fault', possible: 0 });
  });

  test('says that it is not implemented rather than that it crashed', () => {
    expect(settled(scored({ runs: runs(['not-implemented']) })).failure?.notImplemented).toBe(true);
  });

  test('fails with the reason when its runs were skipped', () => {
    const score = settled(scored({ runs: runs(['charged', 'charged']) }));
    expect(score).toMatchObject({ status: 'fail', points: 0, runs: 0, skipped: 2 });
    expect(score.failure).toEqual({ kind: 'hang', property: 'yields control', message: 'it broke' });
  });

  test('reports a confidence interval, counting skipped runs as failed', () => {
    const score = settled(scored({ runs: runs(['pass', 'pass', 'pass', 'fail', 'charged']) }));
    expect(score).toMatchObject({ runs: 4, passed: 3, failed: 1, skipped: 1 });
    expect(score.interval).toEqual(wilson95(3, 5));
  });
});

describe('partial credit', () => {
  const outcomes: Outcome[] = [
    'pass',
    'fail',
    'pass',
    'pass',
    'fail',
    'pass',
    'pass',
    'pass',
    'pass',
    'pass',
  ];

  test('with "share" is the pass rate', () => {
    const score = settled(scored({ credit: 'share', runs: runs(outcomes) }));
    expect(score).toMatchObject({ status: 'fail', points: 8, passed: 8, failed: 2 });
    expect(score.failure?.seed).toBe('2');
  });

  test('with "share-confident" is the lower bound, relative to a perfect score', () => {
    const score = settled(scored({ credit: 'share-confident', runs: runs(outcomes) }));
    expect(score.points).toBeCloseTo((10 * wilson95(8, 10).low) / wilson95(10, 10).low, 5);
    expect(score.points).toBeLessThan(8);
    const most = settled(scored({ credit: 'share-confident', runs: runs(['pass', 'pass']) }));
    expect(most).toMatchObject({ status: 'pass', points: 10 });
  });

  test('counts skipped runs as failed', () => {
    const lost: Outcome[] = ['pass', 'hang', 'hang', 'hang', 'charged', 'charged', 'charged', 'charged'];
    expect(settled(scored({ credit: 'share', runs: runs(lost) })).points).toBe(1.25);
  });

  test('replaces void runs even after a run has failed', () => {
    const test1 = { id: 'toy/A/one', points: 10, situations: ALWAYS };
    const all = runs([reached('two leaders met'), 'pass', 'fail']);
    expect(scored({ test: test1, credit: 'share', runs: all })).toEqual({ next: 'more', count: 1 });
  });

  test('counts void runs against a submission only if the reference avoids them', () => {
    const test1 = { id: 'toy/A/one', points: 10, situations: ALWAYS };
    const mine = runs([reached('two leaders met'), ...Array.from({ length: 7 }, (): Outcome => 'pass')]);
    const base = { test: test1, asked: 2, credit: 'share' as const, runs: mine };
    const reference = runs(Array.from({ length: 8 }, () => reached('two leaders met')));
    expect(settled(scored({ ...base, reference }))).toMatchObject({
      status: 'fail',
      points: 5,
      possible: 10,
    });
    expect(settled(scored({ ...base, reference: mine }))).toMatchObject({
      status: 'suite-fault',
      possible: 0,
    });
  });

  test('is zero when no run reaches the situation', () => {
    const test1 = { id: 'toy/A/one', points: 10, situations: SOMETIMES };
    const all = runs(Array.from({ length: 16 }, () => 'pass'));
    const reference = runs(Array.from({ length: 16 }, () => reached('a split vote')));
    const score = settled(scored({ test: test1, asked: 4, credit: 'share', runs: all, reference }));
    expect(score).toMatchObject({ status: 'fail', points: 0, failure: { kind: 'not-reached' } });
  });
});

describe('a situation that every run must reach', () => {
  const test1 = { id: 'toy/A/one', points: 10, situations: ALWAYS };

  test('voids a passing run that misses it, and another seed is drawn', () => {
    const assessment = scored({ test: test1, runs: runs([reached('two leaders met'), 'pass']) });
    expect(assessment).toEqual({ next: 'more', count: 1 });
  });

  test('is satisfied once enough runs reach it, and void runs do not count', () => {
    const all = runs([reached('two leaders met'), 'pass', reached('two leaders met')]);
    expect(settled(scored({ test: test1, asked: 2, runs: all }))).toMatchObject({
      points: 10,
      passed: 2,
      void: 1,
    });
  });

  test('does not save a failing run', () => {
    expect(settled(scored({ test: test1, runs: runs(['fail']) }))).toMatchObject({ status: 'fail', void: 0 });
  });

  test('is checked on the reference after four times as many seeds', () => {
    const all = runs(Array.from({ length: 8 }, () => 'pass'));
    expect(scored({ test: test1, asked: 2, runs: all })).toMatchObject({ next: 'reference' });
    expect(scored({ test: test1, asked: 2, runs: all.slice(0, 7) })).toEqual({ next: 'more', count: 1 });
  });
});

describe('a situation that some runs must reach', () => {
  const test1 = { id: 'toy/A/one', points: 10, situations: SOMETIMES };

  test('voids nothing', () => {
    const all = runs([reached('a split vote'), reached('a split vote'), 'pass', 'pass']);
    expect(settled(scored({ test: test1, runs: all }))).toMatchObject({ status: 'pass', passed: 4, void: 0 });
  });

  test('causes more seeds to be drawn if too few runs reach it', () => {
    const all = runs([reached('a split vote'), 'pass', 'pass', 'pass']);
    expect(scored({ test: test1, runs: all })).toEqual({ next: 'more', count: 4 });
  });

  test('is checked on the reference with the same seeds, after four times as many', () => {
    const all = runs(Array.from({ length: 16 }, () => 'pass'));
    const seeds = all.map(({ seed }) => seed);
    expect(scored({ test: test1, asked: 4, runs: all })).toEqual({ next: 'reference', seeds });
  });

  test('fails the submission if the reference reaches it', () => {
    const all = runs(Array.from({ length: 16 }, () => 'pass'));
    const reference = runs(Array.from({ length: 16 }, (_, i) => (i < 5 ? reached('a split vote') : 'pass')));
    const score = settled(scored({ test: test1, asked: 4, runs: all, reference }));
    expect(score).toMatchObject({ status: 'fail', points: 0, possible: 10 });
    expect(score.failure?.message).toBe(
      'never reached "a split vote" in 16 runs; the reference reaches it in 5 of them',
    );
  });

  test("removes the test from everyone's total if the reference misses it too", () => {
    const all = runs(Array.from({ length: 16 }, () => 'pass'));
    const score = settled(scored({ test: test1, asked: 4, runs: all, reference: all }));
    expect(score).toMatchObject({ status: 'suite-fault', points: 0, possible: 0 });
    expect(inEnglish(score.note)).toContain('The suite is at fault');
  });

  test('draws no more seeds once a run has failed', () => {
    expect(settled(scored({ test: test1, runs: runs(['pass', 'fail']) }))).toMatchObject({ status: 'fail' });
  });
});

describe('seeds', () => {
  test('of the grader are the same for everyone, and differ from those that students run', () => {
    expect([0, 1, 2].map(graderSeed)).toMatchInlineSnapshot(`
      [
        "cc8453acbb0dfda9",
        "f7974650b3874874",
        "fdf0d31b97bb4048",
      ]
    `);
    expect([0, 1, 2].map(localSeed)).toEqual(['1', '2', '3']);
  });

  test('derived from a secret are 64 bits long, repeatable, and different for each test and secret', () => {
    const seeds = (secret: string, id: string): string[] => [0, 1, 2].map((i) => secretSeed(secret, id, i));
    const all = ['one', 'two'].flatMap((secret) => ['toy/A/one', 'toy/A/two'].map((id) => seeds(secret, id)));
    expect(all.flat().every((seed) => /^[0-9a-f]{16}$/.test(seed))).toBe(true);
    expect(new Set(all.flat()).size).toBe(12);
    expect(seeds('one', 'toy/A/one')).toEqual(all[0]);
  });
});
