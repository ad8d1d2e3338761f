import { strFromU8, unzipSync } from 'fflate';
import { execFileSync } from 'node:child_process';
import { beforeEach, describe, expect, test } from 'vitest';
import {
  comparePoints,
  exportResults,
  findSubmissions,
  notesOnOutdatedTerm,
  readGradingConfig,
  type Results,
} from '../src/index.ts';
import { checkTermDays } from '../src/read/lists/term-days.ts';
import {
  makeLab,
  makeTest,
  makeToyGrading,
  rowOf,
  ScriptedEngine,
  TOY,
  ToyClass,
  type How,
} from './helpers.ts';

const LATE = { due: '2026-10-01T12:00:00Z', penaltyPerDay: 20 };
const TEAM = 'class/Team 1_9_assignsubmission_file';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass('ann');
});

/** Grades Ann, and a team of Cyd, Dan and Eve. */
async function grade(overrides: string, how: How = {}, handedIn = ''): Promise<Results> {
  toy.handIn(TEAM);
  const members = ['cyd', 'dan', 'eve'].map((id) => `${id},Team 1,${handedIn}\n`).join('');
  toy.write('roster.csv', `id,group,handed in\nann,,${handedIn}\n${members}`);
  toy.write('overrides.csv', `student,test,points,reason,scope,bonus\n${overrides}`);
  const config = { roster: { file: 'roster.csv' }, overrides: 'overrides.csv', ...how.config };
  return (await toy.grade({ ...how, config })).results;
}

function gradebook(results: Results): Record<string, number> {
  const [, ...lines] = String(exportResults('csv', { results, env: {} }).content)
    .trim()
    .split('\n');
  return Object.fromEntries(
    lines.map((line) => line.split(',')).map(([id, , , , points]) => [id, Number(points)]),
  );
}

describe('the members of a group', () => {
  test.each([
    ['cyd,total,3,did little,student\n', { cyd: 3, dan: 15, eve: 15 }],
    ['cyd,total,3,did little,\ndan,total,14,did more,\n', { cyd: 3, dan: 14, eve: 15 }],
    ['cyd,toy/A/one,0,did little,student\ndan,toy/A/two,1,all of them,group\n', { cyd: 1, dan: 11, eve: 11 }],
    ['cyd,total,3,did little,student\ndan,total,9,all of them,group\n', { cyd: 3, dan: 9, eve: 9 }],
  ])('get their own points with the overrides %j', async (overrides, points) => {
    expect(gradebook(await grade(overrides))).toEqual({ ann: 15, ...points });
  });

  test("get them in a platform's gradebook, and a regrade names the member", async () => {
    const before = await grade('');
    const results = await grade('cyd,total,3,did little,student\n');
    const roster = toy.write(
      'canvas.csv',
      'Student,ID,Section,Lab (7)\nPoints Possible,,,15\nC,cyd,A,\nD,dan,A,\n',
    );
    expect(exportResults('canvas', { results, roster, env: {} }).changes?.map(({ after }) => after)).toEqual([
      '3',
      '15',
    ]);
    expect(comparePoints(before, results)).toMatchObject([{ name: 'cyd', before: 15, after: 3 }]);
  });

  test("don't read the reason for an override", async () => {
    const results = await grade('cyd,total,3,did little,student\n');
    const pages = Object.entries(
      unzipSync(exportResults('pages', { results, env: {} }).content as Uint8Array),
    );
    const telling = pages.flatMap(([name, page]) => (strFromU8(page).includes('did little') ? name : []));
    expect(pages.map(([name]) => name)).toContain('by-hand/member-cyd.html');
    expect(telling).toEqual([]);
  });
});

describe("the term's late days", () => {
  const termLateDays = { days: 3, results: ['first', 'second'] };
  const config = { late: LATE, termLateDays };
  const first = (): Promise<Results> => grade('', { out: 'first', config }, '2026-10-03 11:00');
  const second = (): Promise<Results> => grade('', { out: 'second', config }, '2026-10-04 11:00');

  test('are used up across assignments, and a regrade of the first changes nothing', async () => {
    expect(rowOf({ results: await first() }, 'ann')).toMatchObject({ points: 15, late: { termDays: 2 } });
    const late = { days: 3, charged: 2, termDays: 1, termDaysLeft: 0 };
    expect(rowOf({ results: await second() }, 'ann')).toMatchObject({ points: 9, late });
    expect(gradebook(await first())['ann']).toBe(15);
  });

  test('get a warning while one assignment is in two of the folders', async () => {
    const read = { config: { version: 'lockstep-grading/1', ...config }, folder: toy.folder } as const;
    const notes = (): string => notesOnOutdatedTerm(read, { days: 3, used: [] }).join('\n');
    await grade('', { out: 'first', config }, '2026-10-04 11:00');
    const results = await second();
    expect(notes()).toMatch(/first and .*second have the same late work/);
    expect(() => checkTermDays(results, toy.in('second'))).toThrow('uses late days twice');
    await first();
    expect(notes()).not.toContain('twice');
  });

  test("get a warning once an earlier lab's date has changed", async () => {
    const dueOn = (due: string) => ({ ...config, labs: { toy: { late: { ...LATE, due } } } });
    await grade('', { out: 'first', config: dueOn(LATE.due) }, '2026-10-03 11:00');
    const notes = (due: string): string[] =>
      notesOnOutdatedTerm(
        { config: { version: 'lockstep-grading/1', ...dueOn(due) }, folder: toy.folder },
        { days: 3, used: [] },
      ).map(String);
    expect(notes(LATE.due)).toEqual([]);
    expect(notes('2026-10-08T12:00:00Z')).toEqual([expect.stringContaining('first has another due date')]);
  });

  test('belong to each member of a group', async () => {
    toy.handIn('earlier/cyd');
    toy.write('times.csv', 'id,handed in\ncyd,2026-10-03 11:00\n');
    await toy.grade({
      paths: ['earlier'],
      out: 'first',
      config: { ...config, roster: { file: 'times.csv' } },
    });
    expect(gradebook(await second())).toEqual({ ann: 15, cyd: 9, dan: 15, eve: 15 });
  });

  test('go to the earlier due date first, if one grading has several', async () => {
    const other = makeLab([makeTest('other/A/one', 10)], 'other');
    toy.write('class/ann/other.ts');
    const labs = { other: { late: { ...LATE, due: '2026-09-30T12:00:00Z' } } };
    const how = { labs: [TOY, other], gradesAll: true, out: 'first', config: { ...config, labs } } as const;
    const row = rowOf({ results: await grade('', how, '2026-10-02 11:00') }, 'ann');
    expect([row.points, row.late?.termDays]).toEqual([25, 3]);
    expect(gradebook(await grade('', how, '2026-10-03 11:00'))['ann']).toBe(10 + 9);
  });

  test("aren't used on work that earns nothing anyway", async () => {
    const tooLate = { ...config, late: { ...LATE, lastDay: 1 } };
    const results = await grade('', { out: 'first', config: tooLate }, '2026-10-03 11:00');
    expect(rowOf({ results }, 'ann').late).toEqual({ days: 2, charged: 2, factor: 0, before: 15 });
  });

  test('are shown to each student, with the extra days that one of them has', async () => {
    const more = { ...config, termLateDays: { ...termLateDays, extra: { ANN: 2 } } };
    const results = await grade('', { out: 'first', config: more }, '2026-10-01 11:00');
    const content = (format: 'csv' | 'pages'): string | Uint8Array =>
      exportResults(format, { results, env: {} }).content;
    expect(String(content('csv')).match(/[^,\n]+(?=\n)/g)).toEqual(['late days left', '3', '3', '3', '5']);
    const pages = Object.values(unzipSync(content('pages') as Uint8Array)).map((page) => strFromU8(page));
    expect(pages.map((page) => /left for the term: (\d)/.exec(page)?.[1] ?? '').sort()).toEqual(['3', '5']);
  });

  test('cover two labs with one due date, although one of them has free days', async () => {
    const other = makeLab([makeTest('other/A/one', 10)], 'other');
    toy.write('class/ann/other.ts');
    const labs = { toy: { late: { ...LATE, freeDays: 2 } } };
    const how = { labs: [TOY, other], gradesAll: true, out: 'first', config: { ...config, labs } } as const;
    const row = rowOf({ results: await grade('', how, '2026-10-03 11:00') }, 'ann');
    expect([row.points, row.late?.termDays]).toEqual([25, 2]);
  });

  test("can't be counted without the earlier results", async () => {
    await expect(second()).rejects.toThrow(/can't read the results in .*first/);
  });
});

test.each([
  [{ due: LATE.due }, ['penaltyPerDay, lastDay']],
  [{ ...LATE, lastDay: 2 }, []],
])("a lab's own late policy %j names the class's settings that it drops", async (own, dropped) => {
  const config = { late: { ...LATE, freeDays: 0, lastDay: 7 }, labs: { toy: { late: own } } };
  const { doubts } = await makeToyGrading([TOY], config, toy.folder);
  expect(doubts.flatMap((doubt) => /don't apply to it: (.*?)\./.exec(String(doubt))?.[1] ?? [])).toEqual(
    dropped,
  );
});

test.each([
  ['2026-09-30T10:00:00Z', false],
  ['2026-10-09T10:00:00Z', true],
])('a commit from %s is held only if it is late and the listed time is not', async (time, isHeld) => {
  const env = { PATH: process.env['PATH'], GIT_AUTHOR_DATE: time, GIT_COMMITTER_DATE: time };
  const identity = ['-c', 'user.name=Ann', '-c', 'user.email=ann@example.org'];
  for (const command of ['init -q', 'add -A', 'commit -qm work', 'gc -q'])
    execFileSync('git', [...identity, ...command.split(' ')], { cwd: toy.in('class/ann'), env });
  const results = await grade('', { config: { late: LATE } }, '2026-09-30 10:00');
  const { points, holds = [] } = rowOf({ results }, 'ann');
  expect([points, holds.some(({ text }) => text.includes('commit is from 2026-10-09 10:00'))]).toEqual([
    15,
    isHeld,
  ]);
});

test("Moodle's export leaves out and names a student whose points are above the maximum", async () => {
  const results = await grade('ann,total,16,extra work,,yes\n');
  const roster = toy.write(
    'moodle.csv',
    'Identifier,Full name,Grade,Maximum Grade\nann,Ann,,15\ncyd,Cyd,,15\n',
  );
  const { content, notes } = exportResults('moodle', { results, roster, env: {} });
  expect(notes.join('\n')).toContain('no points above the maximum: Ann (ann: –, Lockstep: 16).');
  expect(content).not.toContain('Ann');
});

test('a class may consist of one repository in Go that has no src folder', async () => {
  for (const file of ['go.mod', 'raft1/raft.go', 'kvraft1/raft.go'])
    toy.write(`go/ann/${file}`, 'package raft');
  const { submissions } = await findSubmissions(
    new ScriptedEngine([TOY], () => 'pass'),
    [toy.in('go')],
    [TOY],
    [TOY],
  );
  expect(submissions.map(({ name }) => name)).toEqual(['ann']);
});

const CLEAN =
  'version: lockstep-grading/1\nseeds: 20\ncredit: share\nlabs:\n  raft: { weight: 2.5, layers: own }\n';

test.each([
  CLEAN.replace('share', 'Share').replace('own', 'OWN'),
  CLEAN.replace('20', '"20"').replace('2.5', "'2.5'"),
  CLEAN.replaceAll(' ', '\u00a0'),
  `\`\`\`yaml\n${CLEAN}\`\`\`\n`,
])('grading.yaml means the same as %j', (text) => {
  expect(readGradingConfig(toy.write('a.yaml', text)).config).toEqual(
    readGradingConfig(toy.write('b.yaml', CLEAN)).config,
  );
});
