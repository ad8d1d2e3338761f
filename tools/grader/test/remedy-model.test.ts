/* What a teacher takes for granted about `drop`, `award` and overrides, whatever was graded before. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { exportResults, type Results } from '../src/index.ts';
import { makeLab, makeTest, ToyClass, type Script } from './helpers.ts';

const POINTS: Record<string, number> = { 'toy/A/one': 1, 'toy/A/two': 2, 'toy/A/three': 6 };
const TESTS = Object.keys(POINTS);
const LAB = makeLab(Object.entries(POINTS).map(([id, points]) => makeTest(id, points)));
/** Ann's code is unsafe in one test, Bob's is slow in another, and the third doesn't build. */
const STUDENTS = ['ann', 'bob', 'broken'];
const script: Script = ({ name, test: id }) =>
  name === 'ann' && id === TESTS[0] ? 'fail' : name === 'bob' && id === TESTS[1] ? 'late' : 'pass';

class Decisions {
  readonly remedies = new Map<string, 'drop' | 'award' | undefined>();
  /** Points out of 10, by student and target. */
  readonly overrides = new Map<string, number>();

  under(remedy: string): string[] {
    return TESTS.filter((id) => this.remedies.get(id) === remedy);
  }

  /** It knows nothing of the order of the decisions, and shares no code with the grader. */
  pointsOf(name: string): number {
    const whole = this.overrides.get(`${name},total`) ?? this.overrides.get(`${name},toy`);
    if (whole !== undefined) return 10 * whole;
    let [earned, possible, most] = [0, 0, Infinity];
    for (const [id, points] of Object.entries(POINTS)) {
      const remedy = this.remedies.get(id);
      if (remedy === 'drop') continue;
      const outcome = name === 'broken' ? 'none' : script({ name, test: id, seed: '' });
      const own = this.overrides.get(`${name},${id}`) ?? (outcome === 'pass' ? 10 : 0);
      earned += points * Math.max(own, remedy === 'award' && outcome !== 'none' ? 10 : 0);
      possible += points;
      if (outcome === 'fail' && remedy === undefined) most = 50;
    }
    return Math.min(most, (10 * earned) / possible);
  }

  async grade(toy: ToyClass): Promise<Results> {
    const lines = [...this.overrides].map(
      ([key, points]) => `${key},${points} of 10,appeal,${points > 10 ? 'yes' : ''}\n`,
    );
    toy.write('overrides.csv', `student,test,points,reason,bonus\n${lines.join('')}`);
    const labs = { toy: { weight: 100, drop: this.under('drop'), award: this.under('award') } };
    const config = { seeds: 1, safetyCeiling: 50, overrides: 'overrides.csv', labs };
    return (await toy.grade({ labs: [LAB], script, config })).results;
  }
}

const oneOf = fc.constantFrom;
const decision = fc.oneof(
  fc.record({ id: oneOf(...TESTS.slice(0, 2)), remedy: oneOf('drop', 'award', undefined) }),
  fc.record({
    name: oneOf(...STUDENTS),
    id: oneOf(...TESTS, ...TESTS, 'toy', 'total'),
    points: oneOf(0, 4, 10, 12),
  }),
);

test("order doesn't matter, an award costs nobody points, and only a bonus gets a warning", async () => {
  const property = fc.property(fc.array(decision, { minLength: 2, maxLength: 8 }), async (steps) => {
    const [toy, decisions] = [new ToyClass(...STUDENTS), new Decisions()];
    let before = [0, 0, 0];
    for (const step of steps) {
      const isAward =
        'remedy' in step && step.remedy === 'award' && decisions.remedies.get(step.id) !== 'drop';
      if ('remedy' in step) decisions.remedies.set(step.id, step.remedy);
      else decisions.overrides.set(`${step.name},${step.id}`, step.points);
      const results = await decisions.grade(toy);
      const points = results.submissions.map((row) => row.points);
      expect(points.filter((one, i) => isAward && one < (before[i] ?? 0))).toEqual([]);
      expect(points).toEqual(STUDENTS.map((name) => expect.closeTo(decisions.pointsOf(name), 2)));
      const notes = [
        ...results.submissions.map((row) => row.notes),
        exportResults('csv', { results, env: {} }).notes,
      ];
      const hasBonus = [...decisions.overrides.values()].includes(12);
      expect(notes.join()).not.toMatch(hasBonus ? /\.\d{4}/ : /\.\d{4}|maximum/);
      before = points;
    }
  });
  await fc.assert(property, { seed: 1, numRuns: Number(process.env['LOCKSTEP_SEEDS'] ?? 20) });
});
