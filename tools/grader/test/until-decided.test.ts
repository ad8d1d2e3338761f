import { graderSeed } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { makeLab, makeTest, makeToyGrading, rowOf, TOY, ToyClass } from './helpers.ts';
import type { How, Outcome, Script } from './helpers.ts';

const TESTS = [
  makeTest('toy/A/big', 4),
  makeTest('toy/A/small', 0.25),
  makeTest('toy/A/free', 0),
  { ...makeTest('toy/A/worlds', 0.5), general: true },
  { ...makeTest('toy/A/more-worlds', 2), general: true },
] as const;
const LAB: LabInfo = { ...makeLab(TESTS), costs: [['bytes']] };
const DEFAULT = { untilDecided: undefined };

test.each([
  [{}, true],
  [{ credit: 'share' }, false],
  [{ safetyCeiling: 60 }, false],
  [{ labs: { toy: { raceCeiling: 90 } } }, false],
] as const)(
  'with the settings %j, whether a failed test stops early is %s, without a note',
  async (config, stops) => {
    expect(await makeToyGrading([TOY], config, '/', DEFAULT)).toMatchObject({
      untilDecided: stops,
      notes: [],
    });
  },
);

test("a bound that a failed test's later seed exceeds costs no general test its share", async () => {
  const script: Script = ({ test: id, seed }) => {
    if (id === 'toy/A/big') return seed === graderSeed(0) ? 'late' : 'costly';
    return id === 'toy/A/more-worlds' ? 'costly' : 'pass';
  };
  expect(rowOf(await new ToyClass('ann').grade({ labs: [LAB], script, more: DEFAULT }), 'ann').points).toBe(
    2.75,
  );
});

test('all seeds are planned at first, and a test that stops takes its own back', async () => {
  const planned: number[] = [];
  const progress = { planned: (runs: number) => void planned.push(runs), ran: () => {}, finished: () => {} };
  const script: Script = ({ test: id }) => (id === 'toy/A/one' ? 'late' : 'pass');
  await new ToyClass('ann').grade({ config: { seeds: 20 }, script, progress, more: DEFAULT });
  expect(planned).toEqual([40, -19]);
});

test('a class with failures of every kind gets the same points from fewer runs', async () => {
  const hidden = makeTest('toy/A/hidden', 0.25);
  const failures: Outcome[] = ['fail', 'late', 'costly', 'costly', 'not-implemented'];
  const script: Script = ({ name, test: id, seed }) => {
    const draw = (...key: string[]): number =>
      createHash('sha256').update(key.join()).digest().readUInt32BE();
    const isWeak = name !== 'reference' && draw(name, id) % 5 < 2;
    if (!isWeak || draw(name, id, seed) % 3 > 0) return 'pass';
    const kinds: Outcome[] = id === hidden.id ? [...failures, 'test-throws', 'test-throws'] : failures;
    return kinds[draw(seed, name, id) % kinds.length] ?? 'pass';
  };
  const toy = new ToyClass(...Array.from({ length: 60 }, (_, i) => `student${i}`));
  const more = {
    suites: { toy: [toy.write('hidden.ts')] },
    withSuites: () => Promise.resolve({ ...LAB, parts: makeLab([...TESTS, hidden]).parts }),
  };
  const how: How = { labs: [LAB], script, config: { seeds: 6, secret: { env: 'COURSE_SECRET' } } };
  const short = await toy.grade({ ...how, more: { ...more, ...DEFAULT } });
  const whole = await toy.grade({ ...how, more, out: 'whole' });
  const pointsOf = ({ results }: typeof whole): unknown =>
    results.submissions.map(({ name, points, labs }) => [
      name,
      points,
      labs[0]?.tests.map((one) => one.points),
    ]);
  expect(pointsOf(short)).toEqual(pointsOf(whole));
  expect(short.engine.runs.length).toBeLessThan(whole.engine.runs.length);
});
