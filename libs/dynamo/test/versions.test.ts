import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Dot } from '../src/clock.ts';
import { isSame, merge, NOTHING, put, removal } from '../src/versions.ts';
import type { Versions } from '../src/versions.ts';

const valuesOf = ({ versions }: Versions): string[] => versions.map(({ value }) => String(value));

/** Three servers that write, remove and exchange state in any order. */
const histories = fc
  .array(fc.record({ kind: fc.constantFrom('put', 'remove', 'tell'), at: fc.nat(2), seenAt: fc.nat(2) }), {
    maxLength: 20,
  })
  .map((steps) => {
    const servers: Versions[] = [NOTHING, NOTHING, NOTHING];
    for (const [i, { kind, at, seenAt }] of steps.entries()) {
      const known = servers[at] ?? NOTHING;
      const seen = servers[seenAt] ?? NOTHING;
      if (kind === 'put') servers[at] = put(known, seen.clock, { actor: `n${at}`, count: i + 1 }, `v${i}`);
      else servers[at] = kind === 'remove' ? merge(known, removal(seen.clock)) : merge(known, seen);
    }
    return servers as [Versions, Versions, Versions];
  });

describe('versions', () => {
  test('merge to the same state in any order and any number of times', async () => {
    await fc.assert(
      fc.property(histories, ([a, b, c]) => {
        const merged = merge(merge(a, b), c);
        expect(merge(c, merge(b, a))).toEqual(merged);
        expect(merge(merged, b)).toEqual(merged);
        expect(isSame(merged, merge(b, merge(a, c)))).toBe(true);
      }),
    );
  });

  test('coexist if they are concurrent, and are replaced by a write that saw both', () => {
    const event = (actor: string, count: number): Dot => ({ actor, count });
    const first = put(NOTHING, {}, event('n1', 1), 'first');
    const second = put(first, first.clock, event('n1', 2), 'second');
    const both = put(second, first.clock, event('n1', 3), 'third');
    expect(valuesOf(both)).toEqual(['second', 'third']);
    expect(valuesOf(merge(both, first))).toEqual(['second', 'third']);
    expect(valuesOf(put(both, both.clock, event('n2', 1), 'merged'))).toEqual(['merged']);
  });

  test('list individual events until the gaps are filled', () => {
    const write = (count: number): Versions => put(NOTHING, {}, { actor: 'n1', count }, `v${count}`);
    const some = merge(write(3), write(1));
    expect(some.clock).toEqual({ n1: [1, 3] });
    expect(valuesOf(merge(some, write(2)))).toEqual(['v1', 'v2', 'v3']);
    expect(merge(some, write(2)).clock).toEqual({ n1: [3] });
  });
});
