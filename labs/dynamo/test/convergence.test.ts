import { expect, it } from 'vitest';
import { convergence } from '../judges/convergence.ts';
import type { DynamoSeen } from '../src/seen.ts';

it.each([
  [50, 'every read quorum includes one'],
  [6_000, 'should have converged'],
])('the report on reads that differ %d ms after a write says: %s', (readMs, sentence) => {
  const judge = convergence();
  const observe = (seen: DynamoSeen, atMs: number): string | undefined =>
    judge.observe(seen, { node: 'n1', boot: 1, atMs, sequence: 0 })?.message;
  const read = { kind: 'read', text: '', key: 'k', contextBytes: 0, settled: 1 } as const;
  observe({ kind: 'writing', text: '', id: 'v', key: 'k', seen: [], isRemoval: false }, 0);
  observe({ kind: 'written', text: '', id: 'v' }, 0);
  observe({ ...read, values: ['v'] }, readMs);
  expect(observe({ ...read, values: [] }, readMs)).toContain(sentence);
});
