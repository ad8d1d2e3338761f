import { expect, test } from 'vitest';
import type { Outcome, Part } from '../src/formats.ts';
import { isClean, resultsOf } from '../src/page/lab/scores.ts';
import type { TestRun } from '../src/page/testing.ts';

const PART: Part = {
  id: 'A',
  title: '',
  tests: [{ id: 'a', title: '', about: '', points: 1, avoidable: [] }],
};
const PASS: Outcome = { verdict: { status: 'pass' }, traceHash: '', unreached: [] };
const ORIGIN = { code: '1', at: 0 };
const passes = (count: number): Outcome[] => Array.from({ length: count }, () => PASS);

function runOf(outcomes: readonly Outcome[], parts = [PART]): TestRun {
  const subject = { lab: 'kv', files: { 'kv.ts': '1' }, layers: { raft: { 'raft.ts': '1' } } };
  return {
    subject,
    parts,
    seeds: 5,
    outcomes: new Map([['a', outcomes]]),
    explanations: new Map(),
    isRunning: false,
  };
}

test('a run earns no tick if it was stopped, was void, or had no tests', () => {
  const voided = [...passes(4), { ...PASS, unreached: ['a crash'] }];
  const runs = [runOf(passes(5)), runOf(passes(4)), runOf(voided), runOf([], [])];
  expect(runs.map(isClean)).toEqual([true, false, false, false]);
});

test('further seeds replace void runs, up to four times as many', () => {
  const voids = (count: number): Outcome[] =>
    passes(count).map((one) => ({ ...one, unreached: ['a crash'] }));
  const runs = [
    [...voids(1), ...passes(4)],
    [...voids(1), ...passes(5)],
    [...passes(4), ...voids(16)],
  ];
  expect(runs.map((outcomes) => resultsOf(runOf(outcomes), ORIGIN)[0])).toMatchObject([
    { status: 'unfinished' },
    { status: 'pass', passes: 5, unreached: undefined },
    { status: 'void', seed: '5' },
  ]);
});

test('a pass names an avoidable situation only if no run reached it', () => {
  const part = { ...PART, tests: PART.tests.map((one) => ({ ...one, avoidable: ['x', 'y'] })) };
  const runs = [['y'], ['x'], []].map((last) => [
    ...passes(4).map((one) => ({ ...one, unreached: ['x'] })),
    { ...PASS, unreached: last },
  ]);
  expect(runs.map((outcomes) => resultsOf(runOf(outcomes, [part]), ORIGIN)[0])).toMatchObject(
    [undefined, 'x', undefined].map((unreached) => ({ status: 'pass', unreached })),
  );
});

test('a failure says which seed violated safety, and whether its code is written', () => {
  const verdict = { status: 'fail', kind: 'safety', property: 'durability', message: '', atMs: 0 } as const;
  const runs = [verdict, { ...verdict, notImplemented: true } as const].map((one) =>
    runOf([PASS, { ...PASS, verdict: one }]),
  );
  expect(runs.flatMap((run) => resultsOf(run, ORIGIN))).toMatchObject([
    { test: 'a', code: '1', status: 'fail', seed: '2', violation: { seed: '2' }, isUnbegun: false },
    { isUnbegun: true },
  ]);
});
