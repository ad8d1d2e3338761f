import { expect, it } from 'vitest';
import { convergence } from '../judges/convergence.ts';
import { History } from '../judges/history.ts';
import type { DynamoSeen } from '../src/seen.ts';

it.each([
  [50, 'every read quorum includes one'],
  [6_000, 'should have converged'],
])('the report on reads that differ %d ms after a write says: %s', (readMs, sentence) => {
  const judge = convergence(new History());
  const observe = (seen: DynamoSeen, atMs: number): string | undefined =>
    judge.observe(seen, { node: 'n1', boot: 1, atMs, sequence: 0 })?.message;
  const read = { kind: 'read', text: '', key: 'k', contextBytes: 0, settled: 1 } as const;
  observe({ kind: 'writing', text: '', id: 'v', key: 'k', seen: [], isRemoval: false }, 0);
  observe({ kind: 'written', text: '', id: 'v' }, 0);
  observe({ ...read, values: ['v'] }, readMs);
  expect(observe({ ...read, values: [] }, readMs)).toContain(sentence);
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
