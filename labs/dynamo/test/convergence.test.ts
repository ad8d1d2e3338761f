import type { Violation } from '@lockstep/test-harness/suite';
import { expect, it } from 'vitest';
import { convergence } from '../judges/convergence.ts';
import { History } from '../judges/history.ts';
import type { DynamoObservation } from '../src/seen.ts';

/** Returns the violation for two reads that differ, some time after a write. */
function differAt(readMs: number): Violation | undefined {
  const judge = convergence(new History());
  const observe = (seen: DynamoObservation, atMs: number): Violation | undefined =>
    judge.observe(seen, { node: 'n1', boot: 1, atMs, sequence: 0 });
  const read = { kind: 'read', text: '', key: 'k', contextBytes: 0, settled: 1 } as const;
  observe({ kind: 'writing', text: '', id: 'v', key: 'k', seen: [], isRemoval: false }, 0);
  observe({ kind: 'written', text: '', id: 'v' }, 0);
  observe({ ...read, values: ['v'] }, readMs);
  return observe({ ...read, values: [] }, readMs);
}

it.each([
  [50, 'every read quorum includes one'],
  [6_000, 'should have converged'],
])('the report on reads that differ %d ms after a write says: %s', (readMs, sentence) => {
  expect(differAt(readMs)?.message).toContain(sentence);
});

it('the test has waited for nothing if reads differ right after a write', () => {
  expect(differAt(50)).toMatchObject({ kind: 'liveness', lead: { kind: 'lost', sinceMs: 50 } });
  expect(differAt(6_000)?.lead).not.toHaveProperty('sinceMs');
});

it.each([
  [['new'], ['old'], { kind: 'lost', text: 'new', missingOn: 'n2' }],
  [['old'], ['new'], { kind: 'lost', text: 'new', missingOn: 'n1' }],
  [['new'], ['old', 'new'], { kind: 'stale', text: 'old' }],
])('the report on n1 returning %j and n2 returning %j follows %j', (first, second, lead) => {
  const history = new History();
  const write = { kind: 'writing', text: '', key: 'k', isRemoval: false } as const;
  history.add({ ...write, id: 'old', seen: [] }, { node: 'n1', atMs: 0 });
  history.add({ ...write, id: 'new', seen: ['old'] }, { node: 'n1', atMs: 1 });
  const judge = convergence(history);
  const read = { kind: 'read', text: '', key: 'k', contextBytes: 0, settled: 1 } as const;
  const moment = { boot: 1, atMs: 6_000, sequence: 0 };
  judge.observe({ ...read, values: first }, { ...moment, node: 'n1' });
  expect(judge.observe({ ...read, values: second }, { ...moment, node: 'n2' })?.lead).toMatchObject(lead);
});
