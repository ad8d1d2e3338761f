import { expect, test } from 'vitest';
import type { LabContent, Outcome, Part } from '../src/formats.ts';
import { isAbout, isClean, partsPassedOn, resultsOf, testedOf, withResults } from '../src/page/lab/scores.ts';
import type { TestRun } from '../src/page/testing.ts';

const PART: Part = {
  id: 'A',
  title: '',
  tests: [{ id: 'a', title: '', about: '', points: 1, avoidable: [] }],
};
const PASS: Outcome = { verdict: { status: 'pass' }, traceHash: '', unreached: [] };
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
  expect(runs.map((outcomes) => resultsOf(runOf(outcomes))['a'])).toMatchObject([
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
  expect(runs.map((outcomes) => resultsOf(runOf(outcomes, [part]))['a'])).toMatchObject(
    [undefined, 'x', undefined].map((unreached) => ({ status: 'pass', unreached })),
  );
});

test('a result is stale once the code or its own lower layer has changed', () => {
  const run = runOf(passes(5));
  const changes = [
    {},
    { files: { 'kv.ts': '2' } },
    { layers: { raft: { 'raft.ts': '2' } } },
    { layers: undefined },
  ];
  const isCurrent = changes.map((one) => isAbout(resultsOf(run)['a'], testedOf({ ...run.subject, ...one })));
  expect(isCurrent).toEqual([true, false, false, false]);
});

test('a violation in a test without points costs a point, until the test passes', () => {
  const parts = [
    {
      ...PART,
      tests: PART.tests.flatMap((one) => [
        { ...one, points: 0 },
        { ...one, id: 'b', points: 5 },
      ]),
    },
  ];
  const verdict = { status: 'fail', kind: 'safety', property: 'durability', message: '', atMs: 0 } as const;
  const unsafe = resultsOf(runOf([PASS, { ...PASS, verdict }], parts));
  const content = { parts, pages: [], starter: {}, linked: {} };
  const before = { tests: ['b'], steps: [], parts: [], points: 5 };
  const after = withResults(before, content, unsafe, before);
  expect([after.points, unsafe['a']?.violation?.seed]).toEqual([4, '2']);
  expect(withResults(after, content, resultsOf(runOf(passes(5), parts)), before).points).toBe(5);
});

test('a part without tests never passes', () => {
  const run = runOf(passes(5));
  const content = { parts: [PART, { id: 'B', title: '', tests: [] }] } as unknown as LabContent;
  expect(partsPassedOn(testedOf(run.subject), content, resultsOf(run), 5)).toEqual(['A']);
});
