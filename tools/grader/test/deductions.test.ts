import { firstViolation, graderSeed } from '@lockstep/runs';
import { expect, test } from 'vitest';
import { comparePoints, exportResults, renderReport, type GradingConfig } from '../src/index.ts';
import { makeLab, makeTest, rowOf, ToyClass, type How, type Script } from './helpers.ts';
import { inEnglish } from './in-english.ts';

const TESTS = [makeTest('toy/A/big', 9.75), makeTest('toy/A/small', 0.25), makeTest('toy/A/free', 0)];
const B = { id: 'B', title: '', tests: [makeTest('toy/B/only', 10)] };
const LAB = { ...makeLab([]), parts: [{ id: 'A', title: '', tests: TESTS }, B] };

type Failures = Record<string, 'fail' | 'late'>;

/** Grades one student. The named tests fail with the second seed: `fail` is a violation, and `late` isn't. */
async function grade(
  failures: Failures,
  own: NonNullable<GradingConfig['labs']>[string] = {},
  how: How = {},
  override = '',
) {
  const toy = new ToyClass('ann');
  toy.write('overrides.csv', `student,test,points,reason,bonus\n${override && `ann,${override},x,yes\n`}`);
  const script: Script = ({ name, test: id, seed }) =>
    (name === 'ann' && seed === graderSeed(1) && failures[id.slice(6)]) || 'pass';
  const config = { overrides: 'overrides.csv', labs: { toy: own }, ...how.config };
  const graded = await toy.grade({ labs: [LAB], script, ...how, config });
  return { ...graded, points: rowOf(graded, 'ann').points };
}

test.each<[string, number, ...Parameters<typeof grade>]>([
  ['a test without points costs one', 19, { free: 'fail' }],
  ['a missed deadline there costs none', 20, { free: 'late' }],
  ['two violations in a part cost one together', 19, { free: 'fail', small: 'fail' }],
  ['a smaller loss counts toward the point', 19, { free: 'fail', small: 'late' }],
  ['a larger loss is enough', 10.25, { free: 'fail', big: 'late' }],
  ["another part's loss isn't", 9, { free: 'fail', only: 'late' }],
  ['a small part loses all that it has', 10, { free: 'fail' }, { parts: { A: 0.5 } }],
  ["a weight doesn't scale the point", 199, { free: 'fail' }, { weight: 200 }],
  ['a dropped test costs nothing', 20, { free: 'fail' }, { drop: ['toy/A/free'] }],
  ['an awarded test costs nothing', 20, { small: 'fail' }, { award: ['toy/A/small'] }],
  ['a class of 1.6.0 loses nothing', 20, { free: 'fail' }, { testsFrom: '1.6.0' }],
  ['a ceiling applies afterwards', 12, { free: 'fail' }, { safetyCeiling: 60 }],
  ['an override of the test waives it', 20, { free: 'fail' }, {}, {}, 'toy/A/free,0'],
  ['an override of another test does not', 19, { free: 'fail', big: 'late' }, {}, {}, 'toy/A/big,9.75'],
  ['a bonus stays', 21, { free: 'fail' }, {}, {}, 'toy/A/small,2.25'],
])('with a violation, %s', async (_, points, ...input) => {
  expect((await grade(...input)).points).toBe(points);
});

test.each([
  ['primary-backup/no packet twice/repeated', {}, true],
  ['own/no packet twice/wasteful', { isLimit: 1 }, false],
])('one sentence of a property may be a limit while another is not: %s', (id, values, counts) => {
  const failure = {
    kind: 'safety',
    property: 'no packet twice',
    message: '',
    phrase: { id, values },
  } as const;
  const verdict = { status: 'fail', atMs: 0, ...failure } as const;
  expect(firstViolation(undefined, [{ verdict }]) !== undefined).toBe(counts);
});

test('the report, the exports and a comparison explain a deduction', async () => {
  const { results } = await grade({ free: 'fail' });
  const exported = (['gradescope', 'junit', 'ctrf'] as const).map(
    (to) => exportResults(to, { results, env: {} }).content,
  );
  for (const text of [renderReport(results), ...exported])
    expect(text).toContain(
      `Part A loses at least 1 point, because seed ${graderSeed(1)} of toy/A/free violated`,
    );
  expect(renderReport(results)).toContain('20 − 1 (safety violation in toy/A/free) = 19');
  expect(inEnglish(comparePoints((await grade({})).results, results)[0]?.causes)).toContain(
    'safety deductions in toy: 0 → 1',
  );
});

test("a deduction reveals neither a hidden test's seed, nor its result before the due date", async () => {
  const hidden = [makeTest('toy/A/secret', 0), makeTest('toy/A/heavy', 5)];
  const more = {
    suites: { toy: [new ToyClass().write('mine.ts')] },
    withSuites: () => Promise.resolve({ ...LAB, parts: [...makeLab([...TESTS, ...hidden]).parts, B] }),
  };
  const seen = async (failures: Failures) => {
    const { results } = await grade(failures, {}, { more });
    const { output, tests } = JSON.parse(String(exportResults('gradescope', { results, env: {} }).content));
    return [output, tests.slice(0, TESTS.length)];
  };
  expect(await seen({ secret: 'fail' })).toEqual(await seen({}));
  expect(await seen({ free: 'fail', heavy: 'late' })).toEqual(await seen({ free: 'fail' }));
  const { points, results } = await grade({ secret: 'fail' }, {}, { more });
  expect(points).toBe(24);
  expect(JSON.stringify(results.submissions)).not.toContain(graderSeed(1));
});

test('--until-decided looks for a violation only while one would cost more', async () => {
  const how = (slow: RegExp): How => ({
    more: { untilDecided: true },
    script: ({ test: id, seed }) => (!slow.test(id) ? 'pass' : seed === graderSeed(2) ? 'fail' : 'late'),
  });
  expect((await grade({}, {}, how(/small/))).points).toBe(19);
  expect((await grade({}, {}, how(/toy/))).engine.runs).toHaveLength(4);
});
