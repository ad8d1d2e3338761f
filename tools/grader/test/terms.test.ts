import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Grading, GradingConfig, GradingInput, LabConfig } from '../src/index.ts';
import { compareTerms, listDigests, type Terms } from '../src/terms.ts';
import { makeLab, makeTest, makeToyGrading, rowOf, TOY, ToyClass } from './helpers.ts';

describe('comparing terms', () => {
  test('lists each changed field with both values, and no other field', () => {
    const before = { total: 10, credit: 'share', due: 'Monday', award: ['one'] };
    const after = { total: 12, credit: 'share', due: 'Friday', award: ['one', 'two'] };
    expect(compareTerms(before, after)).toEqual([
      { field: 'total', before: 10, after: 12 },
      { field: 'due', before: 'Monday', after: 'Friday' },
      { field: 'award', before: ['one'], after: ['one', 'two'] },
    ]);
  });

  test("skips a field that one side doesn't record", () => {
    const recent = { seeds: 5, testSeeds: { one: 3 } };
    for (const old of [{}, { seeds: undefined, testSeeds: undefined }]) {
      expect(compareTerms(old, recent)).toEqual([]);
      expect(compareTerms(recent, old)).toEqual([]);
    }
  });

  test.each([
    [null, 0],
    [7, null],
  ])('a setting that goes from %j to %j has changed', (before, after) => {
    expect(compareTerms({ lastDay: before }, { lastDay: after })).toEqual([
      { field: 'lastDay', before, after },
    ]);
  });

  test('ignores a rounding error, but not a hundredth of a point', () => {
    const exact = { total: 0.3, points: { one: 0.3 } };
    expect(compareTerms(exact, { total: 0.1 + 0.2, points: { one: 0.1 + 0.2 } })).toEqual([]);
    expect(compareTerms(exact, { total: 0.31, points: { one: 0.31 } })).toHaveLength(2);
  });

  test('lists dropped and added tests before the tests whose points changed', () => {
    const before = { points: { scaled: 1, same: 2, dropped: 0 } };
    const after = { points: { added: 0, same: 2, scaled: 4 } };
    expect(compareTerms(before, after)).toEqual([
      { field: 'points', test: 'dropped', before: 0, after: undefined },
      { field: 'points', test: 'added', before: undefined, after: 0 },
      { field: 'points', test: 'scaled', before: 1, after: 4 },
    ]);
  });

  test('applying the differences to the old terms gives the new ones, and each difference is needed', async () => {
    const byTest = fc.dictionary(fc.constantFrom('one', 'two', 'three'), fc.nat(2));
    const terms = fc.record({
      lastDay: fc.option(fc.nat(2)),
      award: fc.subarray(['one', 'two']),
      points: byTest,
      testSeeds: byTest,
    });
    const property = fc.property(terms, terms, (before, after) => {
      const patched: Record<string, unknown> = structuredClone(before);
      for (const difference of compareTerms(before, after)) {
        const { field, test: id } = difference;
        const holder = id === undefined ? patched : (patched[field] as Record<string, unknown>);
        expect(difference.before).toEqual(holder[id ?? field]);
        expect(difference.after).not.toEqual(difference.before);
        holder[id ?? field] = difference.after;
      }
      expect(patched).toEqual(after);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

describe("a plan's terms", () => {
  async function termsWith(toy: LabConfig, more: Partial<GradingInput> = {}): Promise<Terms> {
    const { terms } = await makeToyGrading([TOY], { labs: { toy } }, '/', more);
    return terms?.['toy'] as Terms;
  }

  test.each([
    ['added', {}, { 'toy/A/one': 2 }, undefined, 2],
    ['changed', { 'toy/A/one': 2 }, { 'toy/A/one': 200 }, 2, 200],
    ['removed', { 'toy/A/one': 2 }, {}, 2, undefined],
    ['overridden by a later pattern', { 'toy/*': 2 }, { 'toy/*': 2, 'toy/A/o*': 5 }, 2, 5],
  ])("differ if a test's seeds are %s", async (_, oldSeeds, newSeeds, before, after) => {
    const differences = compareTerms(
      await termsWith({ seeds: oldSeeds }),
      await termsWith({ seeds: newSeeds }),
    );
    expect(differences).toEqual([{ field: 'testSeeds', test: 'toy/A/one', before, after }]);
  });

  test("don't depend on --seeds, even if it equals a test's own number", async () => {
    const settings = { seeds: { 'toy/A/one': 2 } };
    expect(await termsWith(settings, { seeds: 2 })).toEqual(await termsWith(settings, { seeds: 7 }));
  });

  test("don't name a hidden test that has its own seeds", async () => {
    const whole = makeLab([makeTest('toy/A/one', 10), makeTest('toy/A/two', 5), makeTest('toy/A/secret', 5)]);
    const hidden = { suites: { toy: ['/hidden.ts'] }, withSuites: () => Promise.resolve(whole) };
    const terms = await termsWith({ seeds: { 'toy/*': 2 } }, hidden);
    expect(terms).toMatchObject({ hiddenPoints: 5, testSeeds: { 'toy/A/one': 2 } });
    expect(JSON.stringify(terms)).not.toContain('secret');
  });
});

describe("a row's digest of the lists", () => {
  const CONFIG: Partial<GradingConfig> = {
    late: { due: '2026-10-01T12:00:00Z' },
    roster: { file: 'roster.csv' },
  };

  test.each([
    ['', '2026-10-05 12:00'],
    ['2026-10-05 12:00', '2026-10-06 12:00'],
    ['2026-10-05 12:00', ''],
    ['2', '3'],
  ])('changes if its extension goes from "%s" to "%s", but no other digest does', async (before, after) => {
    const toy = new ToyClass('ann', 'bob');
    const listsWith = (extension: string): Promise<Grading> => {
      toy.write(
        'roster.csv',
        `id,submitted,extension\nann,2026-10-03 12:00,${extension}\nbob,2026-10-03 12:00,\n`,
      );
      return makeToyGrading([TOY], CONFIG, toy.folder);
    };
    const [then, now] = [await listsWith(before), await listsWith(after)];
    const graded = await toy.grade({ config: CONFIG });
    const [ann, bob] = [rowOf(graded, 'ann'), rowOf(graded, 'bob')];
    expect(listDigests(ann, now).roster).not.toBe(listDigests(ann, then).roster);
    expect(listDigests(bob, now)).toEqual(listDigests(bob, then));
  });
});
