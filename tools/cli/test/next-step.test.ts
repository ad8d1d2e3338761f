import type { TestInfo } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { nextStep, stepOfFailure } from '../src/testing/steps/next-step.ts';

const STEPS = [['a'], ['b', 'c'], ['d']].map((tests, i) => ({
  id: String(i + 1),
  title: '',
  part: 'A',
  line: 1,
  text: '',
  tests,
}));

test.each([
  [{ a: 'pass', c: 'fail', d: 'fail' }, '2'],
  [{ a: 'void', b: 'pass' }, '1'],
  [{ a: 'not-run', b: 'void', d: 'fail' }, '3'],
  [{ a: 'pass', b: 'not-run', d: 'not-run' }, undefined],
  [{ a: 'not-run', hidden: 'fail' }, undefined],
  [{ b: 'pass' }, undefined],
  [{ d: 'pass' }, undefined],
  [{ hidden: 'fail' }, undefined],
] as const)('after the results %j, the next step is %s', (results, step) => {
  const list = Object.entries(results).map(([id, status]) => ({ id, status }));
  expect(nextStep(STEPS, list)?.id).toBe(step);
});

describe('the step of a failure', () => {
  const info = (id: string): TestInfo => ({
    id,
    title: '',
    about: '',
    points: 1,
    servers: 3,
    course: [],
    situations: {},
    ...(id.endsWith('worlds') && { general: true }),
  });
  const steps = [['idle'], ['sync', 'sync-worlds'], ['join'], ['hard', 'worlds']].map((tests, i) => ({
    id: String(i + 1),
    title: '',
    part: 'A',
    line: 1,
    tests,
    text: i === 3 ? '<!-- harder faults -->' : '',
  }));
  const all = steps.flatMap(({ tests }) => tests);
  const lab = {
    parts: [{ id: 'A', title: '', tests: all.map(info) }],
    costs: [['idle bytes', 'idle bytes later']],
  };
  const SAFETY = { status: 'fail', kind: 'safety', property: 'agreement', message: '', atMs: 1 } as const;
  const LIMIT = { ...SAFETY, kind: 'budget', property: 'idle bytes later' } as const;
  const phrase = { id: '', values: { firstTest: 'sync' } };
  const UNBEGUN = { ...SAFETY, explanation: { ...SAFETY, phrase } };

  test.each([
    ['a scripted test is its own', 'join', SAFETY, all, '3'],
    ['a step without code is none', 'hard', SAFETY, all, undefined],
    ['a limit in a general test is the one that introduces it', 'worlds', LIMIT, all, '1'],
    ["such a limit is none if the earlier steps weren't run", 'worlds', LIMIT, ['join', 'worlds'], undefined],
    ['a general test is none if later steps pass', 'sync-worlds', SAFETY, all, undefined],
    ['a general test alone is none', 'sync-worlds', SAFETY, ['sync-worlds'], undefined],
    [
      'a general test is its own if the student has got no further',
      'sync-worlds',
      SAFETY,
      all.slice(0, 3),
      '2',
    ],
    ["work that isn't begun is that work's first", 'worlds', UNBEGUN, ['worlds'], '2'],
  ])('for %s', (_, failed, verdict, ran, step) => {
    const results = ran.map((id) => {
      const bounds = ['idle', 'join'].includes(id) ? [{ name: 'idle bytes', value: 1 }] : [];
      return { id, runs: [{ bounds, verdict: id === failed ? verdict : ({ status: 'pass' } as const) }] };
    });
    expect(stepOfFailure(lab, steps, results, { test: failed, verdict })?.id).toBe(step);
  });
});
