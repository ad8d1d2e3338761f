import { describe, expect, test } from 'vitest';
import { dataOf, update } from '../src/types.ts';
import { merge, NOTHING } from '../src/versions.ts';
import type { Versions } from '../src/versions.ts';

const add = (known: Versions, count: number, amount: number): Versions =>
  update(known, { actor: 'n1', count }, { kind: 'add', amount });

describe('a counter', () => {
  const first = add(NOTHING, 1, 5);
  const second = add(first, 2, 2);

  test('counts each addition once if a stand-in returns an old subtotal to its writer', () => {
    expect(dataOf(merge(second, add(first, 3, 10))).count).toBe(17);
  });

  test('keeps one subtotal for a writer that has handed its earlier ones off', () => {
    const alone = add(add(NOTHING, 3, 10), 4, 100);
    expect(alone.versions).toHaveLength(1);
    expect(dataOf(add(merge(second, alone), 5, 1000)).count).toBe(1117);
  });
});
