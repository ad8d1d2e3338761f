import { describe, expect, test } from 'vitest';
import { check, counter, explain } from '../src/index.ts';
import { easyAt, endless, odd } from './endless.ts';

describe('no partition blocks another', () => {
  test("a violation is found even if an earlier partition's search would never end", () => {
    const history = [...endless, odd, ...easyAt(2)];
    expect(check(counter, history)).toMatchObject({ verdict: 'violated', partition: 'easy' });
    expect(explain(counter, history)).toMatchObject({ partition: 'easy', failing: 43, isEarliest: true });
  });

  test('a partition too large for memory ends only its own search', () => {
    const limit = { configurations: 10_000 };
    expect(check(counter, [...endless, odd], { limit })).toMatchObject({
      verdict: 'unknown',
      reached: 'configurations',
    });
    expect(check(counter, [...endless, odd, ...easyAt(2)], { limit })).toMatchObject({ verdict: 'violated' });
  });
});
