import { sentences, type Value } from '@lockstep/sentences';
import { describe, expect, test } from 'vitest';
import { copyValue } from '../../src/world/copy.ts';

const hashOf = (value: unknown): number => copyValue(value, 'the value').hash;
const { say } = sentences('lab', { saw: 'saw {what, }', missed: 'saw {what, }' });
const saw = (what: Value): number => hashOf(say('saw', { what }));

describe("a sentence's hash", () => {
  test('stays the same when the sentence is reworded, also inside another one', () => {
    const reworded = sentences('lab', { saw: 'has seen {what}' }).say('saw', { what: 1 });
    expect(hashOf(reworded)).toBe(saw(1));
    expect(saw([reworded, 2])).toBe(saw([say('saw', { what: 1 }), 2]));
  });

  test('depends on its id, even if the wording is the same', () => {
    expect(hashOf(say('missed', { what: 1 }))).not.toBe(saw(1));
  });

  test('depends on each value, at any depth', () => {
    const inner = [say('saw', { what: 1 }), say('saw', { what: 2 })];
    const values: Value[] = [1, 2, 'a', 'b', ['a', 'b'], ['b', 'a'], ['ab'], ...inner];
    expect(new Set(values.map(saw)).size).toBe(values.length);
  });

  test("accepts any value from a suite that wasn't type-checked", () => {
    const [first, second] = [new Error('a'), new Error('b')] as unknown as [Value, Value];
    expect(saw(first)).not.toBe(saw(second));
  });
});
