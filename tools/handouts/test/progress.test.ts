import { expect, test } from 'vitest';
import type { CourseTerms } from '@lockstep/runner';
import { fingerprint } from '../src/files.ts';
import {
  progressOf,
  runOfTicks,
  runsToRenew,
  testsToCheck,
  type Plan,
  type Progress,
  type StoredRun,
} from '../src/progress.ts';
import { PLAN, ran, T1, T2A, T2B, T3, T5, T6 } from './plans.ts';

const FAILS = { status: 'fail' } as const;
const UNWRITTEN = { ...FAILS, isUnbegun: true };
const UNSAFE = { ...FAILS, seed: '2', violation: { property: 'durability', seed: '2' } };
const ONE_SEED = { seeds: 1 };
const ALL = [T1, T2A, T2B, T3, T5, T6];

function on(code: string, ...runs: StoredRun[][]): Progress {
  return progressOf(PLAN, runs.flat(), { code });
}

function states({ steps }: Progress): string[] {
  return [...steps.values()].map(({ state }) => state);
}

test('a step has its points at once, and its tick when the steps before it have run on the same code', () => {
  const own = [...ran('old', [T1]), ...ran('a', [T2A, T2B])];
  const waiting = on('a', own);
  expect([states(waiting)[1], waiting.points]).toEqual(['unchecked', 1]);
  expect(testsToCheck(PLAN, waiting, ['2'])).toEqual([T1]);
  expect(on('a', own, ran('a', [T1], ONE_SEED)).done.steps).toEqual(['1', '2']);
});

test('an optional step that fails waits until the end, once a later step has passed', () => {
  const plan = { ...PLAN, steps: PLAN.steps.map((step) => ({ ...step, isOptional: step.id === '3' })) };
  const nextAfter = (tests: readonly string[]): string | undefined =>
    progressOf(plan, [...ran('a', [T1, T2A, T2B, ...tests]), ...ran('a', [T3], FAILS)], { code: 'a' }).next;
  expect([nextAfter([]), nextAfter([T5]), nextAfter([T5, T6])]).toEqual(['3', '6', '3']);
});

test('a step that the learner has moved past waits until the end, unless it passes and then breaks', () => {
  const moved = [{ ...runOfTicks({ tests: [], steps: [], parts: [] }, 0), skipped: ['3'] }];
  const before = [...ran('a', [T1, T2A, T2B]), ...ran('a', [T3], FAILS), ...moved];
  expect(on('a', before).next).toBe('4');
  expect(on('a', before, ran('a', [T5, T6])).next).toBe('3');
  expect(on('c', before, ran('b', [T1, T2A, T2B, T3]), ran('c', [T3], FAILS)).next).toBe('3');
});

test('one seed, a void run and a stopped run earn nothing', () => {
  for (const change of [ONE_SEED, { status: 'void' }, { status: 'unfinished' }] as const)
    expect(on('a', ran('a', ALL, change)).passed).toEqual({ tests: [], steps: [], parts: [] });
});

test('a pass is about its own code and layers, also when that code comes back', () => {
  const runs = ran('a', [T1]);
  const currents = [{ code: 'a' }, { code: 'b' }, { code: 'a', layers: 'own' }];
  expect(currents.map((current) => states(progressOf(PLAN, runs, current))[0])).toEqual([
    'passed',
    'passed-earlier',
    'passed-earlier',
  ]);
  const broken = ran('b', [T1], FAILS);
  expect(['a', 'b', 'c'].map((code) => states(on(code, runs, broken))[0])).toEqual([
    'passed',
    'failing',
    'failing',
  ]);
});

test('every earlier step that fails loses its tick, and holds back the steps that build on it', () => {
  const progress = on('b', ran('a', ALL), ran('b', [T6]), ran('b', [T1, T2B], { ...FAILS, ...ONE_SEED }));
  expect(states(progress)).toEqual(['failing', 'failing', 'held', 'held', 'held', 'held']);
  expect(progress.steps.get('6')?.setbacks).toEqual([
    { earlier: '1', test: T1 },
    { earlier: '2', test: T2B },
  ]);
  expect(progress).toMatchObject({ done: { steps: [], parts: [] }, points: 10, next: '1' });
});

test('a setback outlasts a run of one test, a stopped run and an edit, and ends when its test passes', () => {
  const broken = [...ran('a', ALL), ...ran('b', [T1], FAILS)];
  const later = [...ran('b', [T6], ONE_SEED), ...ran('b', [T1], { status: 'unfinished' })];
  expect(['b', 'c'].map((code) => states(on(code, broken, later))[5])).toEqual(['held', 'held']);
  expect(states(on('c', broken, later, ran('c', [T1], ONE_SEED)))[5]).toBe('passed-earlier');
});

test('on the same code, only a pass with the seed that failed ends a failure', () => {
  const failure = ran('a', [T1], { ...FAILS, seeds: 20, seed: '17' });
  const passes = [{}, { seeds: 1, seed: '3' }, { seeds: 20 }].map((change) => ran('a', [T1], change));
  expect(passes.map((pass) => states(on('a', failure, pass))[0])).toEqual(['failing', 'failing', 'passed']);
});

test("a step that later ones don't build on, and a test that the course doesn't grade, hold nothing back", () => {
  expect(states(on('a', ran('a', ALL), ran('a', [T3], FAILS))).slice(4)).toEqual(['passed', 'passed']);
  const course = { ungraded: [T1], deductions: false } as unknown as CourseTerms;
  const runs = [...ran('a', [T1], FAILS), ...ran('a', [T2A, T2B])];
  expect(progressOf({ ...PLAN, course }, runs, { code: 'a' }).done.steps).toEqual(['2']);
});

test('an unwritten step holds others back only if it has passed before, or came with the code', () => {
  const runs = [...ran('b', [T1], UNWRITTEN), ...ran('b', [T2A, T2B])];
  const stop: Plan = { ...PLAN, given: [{ id: '1', tests: [T1] }] };
  const all = [on('b', runs), on('b', ran('a', [T1]), runs), progressOf(stop, runs, { code: 'b' })];
  expect(all.map((progress) => states(progress)[1])).toEqual(['passed', 'held', 'held']);
});

test('a step without tests passes when the earlier tests pass for it, or with the step that it prepares', () => {
  const earlier = [T1, T2A, T2B, T3];
  const runs = [ran('a', earlier), ran('a', earlier, { forStep: '4' }), ran('a', [T1, T2A, T2B, T5])];
  expect(runs.map((one) => on('a', one).done.steps.includes('4'))).toEqual([false, true, true]);
});

test('a part is finished once its tests pass on the same code, and a part without tests never is', () => {
  const apart = [...ran('a', [T3]), ...ran('b', [T1, T2A, T2B])];
  expect(on('b', apart).done.parts).toEqual(['0']);
  const plan = { ...PLAN, parts: [...PLAN.parts, { id: 'C', tests: [] }] };
  expect(progressOf(plan, [...apart, ...ran('b', [T3])], { code: 'b' }).done.parts).toEqual(['0', 'A']);
});

test("a violation takes nothing from a newcomer, who doesn't have the part's other points yet", () => {
  expect(on('a', ran('a', [T2A]), ran('a', [T2B], UNSAFE))).toMatchObject({ points: 1, deductions: [] });
});

test('a violation costs a point in a part that has all others, until the test passes', () => {
  const unsafe = [...ran('a', [T2A, T3]), ...ran('a', [T2B], UNSAFE)];
  expect(on('a', unsafe)).toMatchObject({ points: 4, deductions: [{ part: 'A', test: T2B, seed: '2' }] });
  expect(on('a', unsafe, ran('a', [T2B], { ...FAILS, ...ONE_SEED })).points).toBe(4);
  expect(on('b', unsafe, ran('b', [T2B])).points).toBe(5);
});

test("thirds of a point add up to the teacher's total", () => {
  const parts = PLAN.parts.map((part) => ({
    ...part,
    tests: part.tests.map(({ id }) => ({ id, points: 100 / 6 })),
  }));
  const { points, maxPoints } = progressOf({ ...PLAN, parts }, ran('a', ALL), { code: 'a' });
  expect(points).toBe(maxPoints);
  expect(maxPoints).toBeCloseTo(100, 9);
});

test('the step to continue with follows the done ones, unless an earlier one fails', () => {
  const skipped = ran('a', [T1, T2A, T2B, T5]);
  const runs = [
    [],
    skipped,
    [...skipped, ...ran('a', [T3], FAILS)],
    [...skipped, ...ran('a', [T6])],
    ran('a', ALL),
  ];
  expect(runs.map((one) => on('a', one).next)).toEqual(['1', '6', '3', '3', undefined]);
});

test('ticks without their runs count for whole parts and split steps, until a test fails', () => {
  const ticks = ran('', [''], { ticks: { tests: [T5], steps: ['5'], parts: ['A'] } });
  const steps = PLAN.steps.map((step) => (step.id === '5' ? { ...step, id: '5a' } : step));
  expect(progressOf({ ...PLAN, steps }, ticks, { code: 'a' })).toMatchObject({
    done: { steps: ['2', '3', '4', '5a'], parts: ['A'] },
    points: 7,
  });
  expect(on('a', ticks, ran('a', [T2A], FAILS)).done.steps).toEqual([]);
});

test("a test of the student's own doesn't make the solution other code", () => {
  const passing = { 'x.ts': 'right' };
  const runs = [...ran(fingerprint(passing), [T1]), ...ran('broken', [T1], FAILS)];
  const others = [{ 'tests/mine.lockstep.ts': '' }, { 'tests/helper.ts': '' }, { 'helper.ts': '' }];
  const codes = others.map((other) => fingerprint({ ...passing, ...other }));
  expect(codes.map((code) => states(on(code, runs))[0])).toEqual(['passed', 'passed', 'failing']);
  expect(new Set([...codes, fingerprint(passing)]).size).toBe(4);
});

test("after going back to earlier code, an edit doesn't bring back the abandoned code's results", () => {
  const runs = [...ran('a', [T1, T2A]), ...ran('b', [T1], { ...FAILS, at: 9 })];
  const renewed = runsToRenew(runs, { code: 'a' }, 5);
  expect(renewed).toEqual(ran('a', [T1], { at: 10 }));
  expect(states(on('a, edited', runs, renewed))[0]).toBe('passed-earlier');
  expect(runsToRenew([...runs, ...renewed], { code: 'a' }, 5)).toEqual([]);
});

test('a student who has skipped steps continues with the step that has broken', () => {
  expect(on('b', ran('a', [T1, T2A, T2B, T5]), ran('b', [T5], FAILS)).next).toBe('5');
});

test('points are outdated while a test that has earned some is known to fail', () => {
  const later = [ran('b', [T2A], FAILS), ran('b', [T2B, T5], FAILS), ran('b', [T2A])];
  expect(later.map((runs) => on('b', ran('a', [T2A, T2B]), runs).hasOutdatedPoints)).toEqual([
    true,
    false,
    false,
  ]);
});

test('a learner who has passed all other parts is sent to a first step only if it fails', () => {
  const plan = { ...PLAN, steps: PLAN.steps.map((step) => ({ ...step, isRequired: step.part !== '0' })) };
  const after = (...runs: StoredRun[][]): Progress => progressOf(plan, runs.flat(), { code: 'a' });
  const whole = ran('a', ALL.slice(1));
  expect(after(whole).next).toBeUndefined();
  expect(after(whole, ran('a', [T1], FAILS)).next).toBe('1');
});
