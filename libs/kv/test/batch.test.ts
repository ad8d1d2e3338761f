import { Store } from '@lockstep/rsm';
import { describe, expect, it } from 'vitest';
import { answerQuery, applyBatch } from '../src/batch.ts';

function storeOf(values: Record<string, string>): Store {
  const store = new Store();
  for (const [key, value] of Object.entries(values)) store.write({ op: 'put', key, value });
  return store;
}

describe('a batch', () => {
  it('writes nothing if any version differs, even that of a key that it only read', () => {
    const store = storeOf({ read: 'a' });
    const puts = [['written', 'b']] as const;
    expect(applyBatch(store, { op: 'put-all', puts, expected: [['read', 0]] })).toBeUndefined();
    expect(store.get('written').value).toBe('');
    expect(applyBatch(store, { op: 'put-all', puts, expected: [['read', 1]] })).toBe(1);
    expect(store.get('written').value).toBe('b');
  });

  it('clears each key once, and leaves no tombstone for a missing key', () => {
    const store = storeOf({ x: 'a' });
    expect(applyBatch(store, { op: 'clear', keys: ['x', 'missing', 'x'] })).toBe(1);
    expect(store.save()).toEqual([['x', '', 2]]);
  });
});

describe('a query', () => {
  it('counts values that are too long to send together', () => {
    const store = storeOf({ x: 'a'.repeat(600_000), y: 'b'.repeat(600_000) });
    const keys = ['x', 'y', 'missing'];
    expect(answerQuery(store, { op: 'get-all', keys })).toEqual({ kind: 'too-long' });
    expect(answerQuery(store, { op: 'count', keys })).toEqual({ kind: 'count', count: 2 });
  });
});
