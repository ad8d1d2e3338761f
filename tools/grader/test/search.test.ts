import { beforeEach, describe, expect, test } from 'vitest';
import { renderStudentPage } from '../src/publish/export/student-pages.tsx';
import { GradingError, renderReport } from '../src/index.ts';
import type { FolderGrade, GradingConfig, TestResult } from '../src/index.ts';
import { makeLab, makeTest, makeToyGrading, rowOf, ScriptedEngine, ToyClass } from './helpers.ts';

const LAB = { ...makeLab([makeTest('toy/A/one', 10)]), searched: [makeTest('toy/search/worlds', 0)] };

/** Everyone passes all tests. One search run in sixteen finds a bug in Bob's code. */
const engine = new ScriptedEngine([LAB], ({ name, test: id, seed }) =>
  name === 'bob' && id === 'toy/search/worlds' && seed.startsWith('0') ? 'fail' : 'pass',
);

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann', 'bob');
});

const SEARCH = { toy: { search: { runs: 200, points: 5 } } };

const grade = (out: string, config: Partial<GradingConfig> = {}): Promise<FolderGrade> =>
  toy.grade({ out, labs: [LAB], engine, config: { labs: SEARCH, ...config } });

const searchOf = (graded: FolderGrade, name: string): TestResult | undefined =>
  rowOf(graded, name).labs[0]?.tests.find(({ id }) => id === 'toy/search');

describe('a search in a grading', () => {
  test('gets its own row, with its finding and the configured points', async () => {
    const graded = await grade('plain');
    expect(graded.results.submissions.map(({ points, possible }) => [points, possible])).toEqual([
      [15, 15],
      [10, 15],
    ]);
    expect(searchOf(graded, 'ann')).toMatchObject({ status: 'pass', runs: 200, failed: 0 });
    const found = searchOf(graded, 'bob');
    expect(found).toMatchObject({ status: 'fail', failed: 1, failure: { property: 'a property' } });
    const artefact = toy.read(`plain/${found?.failure?.artefact}`);
    expect(JSON.parse(artefact)).toMatchObject({
      test: { id: 'toy/search/worlds' },
      seed: found?.failure?.seed,
    });
    expect(renderReport(graded.results)).toContain('>found</a>');
    expect(renderStudentPage(graded.results, rowOf(graded, 'bob'))).toContain(
      'lockstep test toy --impl work/toy --minutes 10 --bail',
    );
    const week = { ...graded.results, assignment: 'week1' };
    expect(renderStudentPage(week, rowOf(graded, 'bob'))).toContain('lockstep test week1 --impl work/toy');
  });

  test('is scaled by the weight of the lab, so that all students have the same total', async () => {
    toy.write('roster.csv', 'id\nann\nbob\ncyd\n');
    const { results } = await grade('weighted', {
      labs: { toy: { ...SEARCH.toy, weight: 30 } },
      roster: { file: 'roster.csv' },
    });
    expect(results.submissions.map(({ points, possible }) => `${points} of ${possible}`)).toEqual([
      '30 of 30',
      '20 of 30',
      '0 of 30',
    ]);
  });

  test('costs nothing unless the teacher says so', async () => {
    const graded = await grade('free', { labs: { toy: { search: { runs: 200 } } } });
    expect(graded.results.submissions.map(({ points, possible }) => [points, possible])).toEqual([
      [10, 10],
      [10, 10],
    ]);
    expect(searchOf(graded, 'bob')?.status).toBe('fail');
  });

  test('is not repeated for the same code, and gives the same bytes', async () => {
    const first = JSON.stringify((await grade('again')).results);
    const made = engine.jobs.length;
    expect(JSON.stringify((await grade('again')).results)).toBe(first);
    expect(engine.jobs.length).toBe(made);
    expect(JSON.stringify((await grade('elsewhere')).results)).toBe(first);
  });

  test('names no seed that comes from a secret', async () => {
    const secret = { env: 'COURSE_SECRET' };
    const hidden = searchOf(await grade('secret', { secret }), 'bob')?.failure;
    expect([hidden?.property, hidden?.seed, hidden?.artefact]).toEqual(['a property', undefined, undefined]);
    const shown = searchOf(await grade('secret', { secret, hiddenFailures: 'shown' }), 'bob')?.failure;
    expect(shown?.seed).toMatch(/^0[0-9a-f]{15}$/);
  });

  test('is counted by a preview until its result is stored', async () => {
    const preview = async (out: string): Promise<number[]> => {
      const { runs, known } = await toy.preview({ out, labs: [LAB], engine, config: { labs: SEARCH } });
      return [runs, known];
    };
    expect(await preview('nowhere')).toEqual([2 * 203, 0]);
    await grade('previewed');
    expect(await preview('previewed')).toEqual([0, 2 * 203]);
  });

  test("skips what needs a later part, and doesn't reuse the finding of a wider search", async () => {
    const lab = {
      ...LAB,
      parts: [...LAB.parts, { id: 'B', title: 'Second', tests: [makeTest('toy/B/two', 10)] }],
      searched: [...LAB.searched, makeTest('toy/search/early', 0)],
      neededParts: { 'search/early': 'A' },
    };
    const statusWith = async (tests: string[]): Promise<string | undefined> => {
      const config = { labs: { toy: { ...SEARCH.toy, tests } } };
      return searchOf(await toy.grade({ out: 'parts', labs: [lab], engine, config }), 'bob')?.status;
    };
    expect([await statusWith(['toy/*']), await statusWith(['toy/A/*'])]).toEqual(['fail', 'pass']);
  });

  test('is refused for a lab without random scenarios', async () => {
    const { searched: _, ...plain } = LAB;
    await expect(makeToyGrading([plain], { labs: SEARCH })).rejects.toThrow(GradingError);
  });
});
