import { beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { lostExceptions } from '../src/settle/changes/lost-exceptions.ts';
import { renderStudentPage } from '../src/publish/export/student-pages.tsx';
import { exportResults, gradingSchema, renderReport, type ExportFormat } from '../src/index.ts';
import { parseResults } from '../src/migrations/results.ts';
import { adjustmentsOf, formatArithmetic } from '../src/settle/arithmetic.ts';
import { groupHeld } from '../src/settle/held.ts';
import {
  config,
  configure,
  failsTwo,
  grade,
  inTeam,
  ofBo,
  overrides,
  runAs,
  set,
  toy,
  underPenalty,
  useNewClass,
} from './held-class.ts';
import { makeLab, makeTest, makeToyGrading, rowOf, ScriptedEngine, TOY, type ToyGrade } from './helpers.ts';
import { inEnglish } from './in-english.ts';

useNewClass();
beforeEach(() => {
  set({ labs: { toy: { manual: { style: 5 } } } });
  give();
});

/** Writes the overrides. Ann has her points. */
const give = (...lines: string[]): void => overrides('ann,style,5', ...lines);
const exported = (format: ExportFormat, { results }: ToyGrade, more = {}): string =>
  String(exportResults(format, { results, env: CLASSROOM, ...more }).content);
const onlyBo = (graded: ToyGrade): ToyGrade => ({
  ...graded,
  results: { ...graded.results, submissions: [rowOf(graded, 'bo')] },
});

/** Replaces Bo's code. The scripted engine takes its hash from the name. */
function upload(version: string): void {
  toy.write('class/bo/toy.ts', `// ${version}`);
  const engine = new ScriptedEngine([TOY], () => 'pass');
  const { buildSources } = engine;
  engine.buildSources = (sources, ...rest) =>
    buildSources(sources.name === 'bo' ? { ...sources, name: version } : sources, ...rest);
  runAs({ engine });
}

const CLASSROOM = { CLASSROOM: 'c', ASSIGNMENT: 'a', SUBMISSION_TAG: 't', COMMIT_URL: 'u', RELEASE_URL: 'r' };

test('missing work needs no points, and gets 0 of the whole maximum', async () => {
  set({ accept: { missing: ['bo'] } });
  expect(rowOf(await grade(), 'bo')).toMatchObject({ status: 'graded', points: 0, possible: 20 });
});

describe('with work', () => {
  beforeEach(() => toy.handIn('class/bo'));

  test('a grade is held until it has the line that the hold shows, and nobody can accept it instead', async () => {
    const { results } = await grade();
    const [group] = groupHeld(results.submissions);
    expect([group?.reason, group?.accept]).toEqual(['manual-points', undefined]);
    expect(gradingSchema.shape.accept.safeParse({ 'manual-points': 'all' }).success).toBe(false);
    expect(results.labs[0]).toMatchObject({ possible: 20, terms: { total: 20, manual: { style: 5 } } });
    const [, line = ''] = /`(.*?)`/.exec(String(group?.advice)) ?? [];
    give(line.replace('jdoe', 'bo'));
    expect(ofBo(await grade())).toBe(20);
  });

  test.each([
    ['bo,Style,4', 19],
    ['bo,style,0', 15],
    ['bo,style,8 of 10', 19],
    ['bo,style,7,beautiful,,yes', 22],
    ['bo,style,', ['manual-points']],
    ['bo,toy/A/two,1,slow', ['manual-points']],
    ['bo,toy,9,by hand', 9],
    ['bo,total,0,copied', 0],
  ])('the line %s gives %j', async (line, outcome) => {
    give(line);
    expect(ofBo(await grade())).toEqual(outcome);
  });

  test.each([
    ['bo,style,6', 'the maximum is 5'],
    ['bo,style,4,5', 'decimal comma'],
    ['bo,style,4\nbo,toy/style,3', 'already an override'],
  ])('the line %j stops the grading', async (line, message) => {
    give(line);
    await expect(grade()).rejects.toThrow(message);
  });

  test.each(['total', 'toy', 'A/one', '4'])('an item named %s is refused', async (name) => {
    set({ labs: { toy: { manual: { [name]: 5 } } } });
    await expect(grade()).rejects.toThrow(`"${name}" can't be a name`);
  });

  test('late work loses a share of these points too, and every output has that total', async () => {
    runAs({ script: failsTwo });
    underPenalty('bo,2026-10-02 10:00');
    give('bo,style,4,private remark,,,Shorter handlers.');
    const graded = onlyBo(await grade());
    const row = rowOf(graded, 'bo');
    const arithmetic = '10 + 4 (points for style) − 1.4 (1 day late) = 12.6';
    expect(inEnglish(formatArithmetic(row.points, adjustmentsOf(row)))).toBe(arithmetic);
    expect(renderReport(graded.results)).toContain('12.6 of 20 points');
    expect(exported('csv', graded)).toContain('bo,12.6,20,14,');
    const page = renderStudentPage(graded.results, row);
    for (const text of ['12.6 of 20 points', '4 of 5 points for style', 'Shorter handlers.'])
      expect(page).toContain(text);
    expect(page + exported('gradescope', graded)).not.toContain('private remark');
    expect(JSON.parse(exported('gradescope', graded))).toMatchObject({
      score: 12.6,
      tests: [{ score: 10 }, { score: 0 }, { score: 4, max_score: 5 }],
    });
    expect(JSON.parse(exported('classroom50', graded))).toMatchObject({
      score: 1260,
      'max-score': 2000,
      tests: [{}, {}, { score: 400, 'max-score': 500 }],
    });
  });

  test('a ceiling caps only the tests', async () => {
    set({ safetyCeiling: 20 });
    runAs({ script: ({ test: id }) => (id === 'toy/A/two' ? 'fail' : 'pass') });
    give('bo,style,4');
    const graded = await grade();
    const row = rowOf(graded, 'bo');
    expect(inEnglish(formatArithmetic(row.points, adjustmentsOf(row)))).toBe(
      '10 − 7 (capped at 20 %) + 4 (points for style) = 7',
    );
    expect(renderStudentPage(graded.results, row)).toContain(
      'only to the tests of toy, and lowers them from 10 to 3',
    );
  });

  test('points for an earlier upload are held until the teacher changes them', async () => {
    give('bo,style,4');
    await grade();
    upload('second');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([
      ['outdated-override'],
      ['outdated-override'],
    ]);
    give('bo,style,3');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([18, 18]);
  });

  test('the offered line keeps the points, but only for the upload that the teacher saw', async () => {
    await grade();
    give('bo,style,4');
    upload('second');
    const line = groupHeld((await grade()).results.submissions)[0]?.accept ?? '';
    set({ accept: gradingSchema.shape.accept.parse(parse(line)) });
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([19, 19]);
    upload('third');
    expect(ofBo(await grade())).toEqual(['outdated-override']);
  });

  test("an upload that doesn't build is a doubt while the grade waits for its points", async () => {
    await grade();
    upload('broken');
    expect(ofBo(await grade())).toEqual(['broken-upload', 'manual-points']);
  });

  test('the points stand if the same work earns other points in the tests', async () => {
    runAs({ script: failsTwo });
    give('bo,style,4');
    await grade();
    set({ labs: { toy: { manual: { style: 5 }, award: ['toy/A/two'] } } });
    expect(ofBo(await grade())).toBe(19);
  });

  test('a new maximum stops the grading until the line has its own', async () => {
    overrides('ann,style,0', 'bo,style,4');
    await grade();
    set({ labs: { toy: { manual: { style: 10 } } } });
    await expect(grade()).rejects.toThrow('bo, toy/style: "4 of 5"');
    overrides('ann,style,0', 'bo,style,4 of 5');
    expect(ofBo(await grade())).toBe(23);
  });

  test("one student can't be regraded with other items than the class", async () => {
    await grade();
    set({ labs: { toy: { manual: { style: 5, design: 2 } } } });
    await expect(grade({ students: ['bo'] })).rejects.toThrow('other items under "manual"');
  });

  test("a line for an item doesn't hide that the lab's override is gone", async () => {
    give('bo,style,4', 'bo,toy,9,by hand');
    const rows = (await grade()).results.submissions.map((row) => ({
      ...row,
      lists: { overrides: '', roster: '' },
    }));
    give('bo,style,3');
    const now = await makeToyGrading([TOY], config, toy.folder);
    const lost = lostExceptions(rows, now, now.nowMs);
    expect(lost.map((line) => String(line).split(': ')[1])).toEqual(['9 → none', '4 → 3']);
  });

  test("an autograder states the tests' score, which no gradebook takes", async () => {
    configure({ labs: config.labs ?? {} });
    const graded = await grade({ paths: ['class/bo'] });
    expect(rowOf(graded, 'bo')).toMatchObject({ status: 'graded', points: 15, possible: 15 });
    expect(JSON.parse(exported('gradescope', graded))).toMatchObject({
      score: 15,
      output: expect.stringContaining('Up to 5 points for style come on top') as string,
      tests: [{}, {}],
    });
    expect(exported('csv', graded)).toContain('\nbo,,,bo,,15,,');
  });

  test('a line names the lab if two labs have the item, even if they are graded apart', async () => {
    const other = { ...makeLab([makeTest('other/A/one', 1)]), id: 'other' };
    set({ labs: { toy: { manual: { style: 5 } }, other: { manual: { style: 2 } } } });
    runAs({ labs: [TOY, other] });
    await expect(grade()).rejects.toThrow('Write one of these: toy/style, other/style.');
    overrides('bo,toy/style,4', 'bo,other/style,1');
    expect(ofBo(await grade())).toBe(19);
  });

  test('stored results open with their items', async () => {
    const { results } = await grade();
    expect(parseResults(JSON.parse(JSON.stringify(results)))).toEqual(results);
  });
});

test.each([
  [['team,style,4'], 'graded', [19, 19]],
  [['bo,style,4', 'cy,style,4'], 'graded', [19, 19]],
  [['bo,style,4', 'cy,style,2'], 'graded', [19, 17]],
  [['team,style,4', 'cy,style,2,,student'], 'graded', [19, 17]],
  [['bo,style,4,,student'], 'not-graded', [19, 'manual-points']],
  [['bo,style,4'], 'not-graded', ['override-scope', 'override-scope']],
])('with the lines %j, a group is %s, and its members get %j', async (lines, status, outcomes) => {
  inTeam();
  give(...lines);
  const row = rowOf(await grade(), 'team');
  const members = (row.members ?? [row, row]).map(({ holds, points }) => holds?.[0]?.reason ?? points);
  expect([row.status, members]).toEqual([status, outcomes]);
});
