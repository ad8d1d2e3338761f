import { expect, test } from 'vitest';
import { focusOf } from '../../src/explain/focus.ts';
import { say } from '../../src/explain/words.ts';
import type { FailedRun } from '../../src/suite/explainer.ts';

/** Every millisecond, each node makes a call that it hasn't made before, unless they are heartbeats. */
function runOf(areHeartbeats = false): FailedRun<unknown> {
  const facts = Array.from({ length: 1000 }, (_, atMs) =>
    ['c1', 'n1', 'n2'].map((node) => {
      return { kind: 'sent', node, to: 'n3', atMs, method: areHeartbeats ? 'beat' : `m${atMs}` };
    }),
  );
  return { facts: facts.flat(), servers: ['n1', 'n2'], endMs: 999, violation: { kind: 'liveness' } } as never;
}

const about = (node: string) => say('last action/none', { node });
const rowOn = (node: string, atMs: number) => ({ sentence: about(node), at: { node, atMs } });

test('a focus lies around the wrong step, and mostly before it', () => {
  const story = { opening: about('n2'), step: { node: 'n1', atMs: 500 }, evidence: [] };
  expect(focusOf(runOf(), story)).toEqual({ node: 'n1', fromMs: 461, toMs: 508 });
});

test('a focus reaches further back through heartbeats, because a range folds them', () => {
  const story = { opening: undefined, step: { node: 'n1', atMs: 500 }, evidence: [] };
  expect(focusOf(runOf(true), story)?.fromMs).toBeLessThan(200);
});

test("without a wrong step, it's on the server that the first sentence names", () => {
  const story = { opening: about('n2'), step: undefined, evidence: [rowOn('n1', 100), rowOn('n2', 300)] };
  expect(focusOf(runOf(), story)).toMatchObject({ node: 'n2', toMs: 308 });
});

test('a server in the evidence goes before a client, and a client before a server that nothing names', () => {
  const story = { opening: about('c1'), step: undefined, evidence: [rowOn('c1', 100)] };
  expect(focusOf(runOf(), story)?.node).toBe('c1');
  expect(focusOf(runOf(), { ...story, evidence: [rowOn('c1', 100), rowOn('n1', 50)] })?.node).toBe('n1');
});

test('a report that names no node gets the end of the run', () => {
  expect(focusOf(runOf(), { opening: undefined, step: undefined, evidence: [] })).toMatchObject({
    toMs: 999,
  });
});

test("a client's wrong step gives way to the server that the first sentence names", () => {
  const story = { opening: about('n2'), step: { node: 'c1', atMs: 500 }, evidence: [] };
  expect(focusOf(runOf(), story)).toMatchObject({ node: 'n2', toMs: 508 });
});

test('an unanswered call leads to the step in which its server received it', () => {
  const at = { kind: 'sent', node: 'c1', atMs: 100, received: { node: 'n1', atMs: 101 } };
  const story = { opening: about('c1'), step: undefined, evidence: [{ sentence: about('c1'), at }] };
  expect(focusOf(runOf(), story)).toMatchObject({ node: 'n1', toMs: 109 });
});

test("after a quiet period, it's on the node that should have acted", () => {
  const violation = { kind: 'liveness', lead: { kind: 'stall', sinceMs: 0, actors: ['n1'] } };
  const story = { opening: about('n2'), step: undefined, evidence: [rowOn('n1', 100), rowOn('n2', 300)] };
  expect(focusOf({ ...runOf(), violation } as never, story)).toMatchObject({ node: 'n1', toMs: 108 });
});
