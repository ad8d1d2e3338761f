import { beforeEach, describe, expect, test } from 'vitest';
import {
  doubtOnOtherList,
  doubtOnSameUploads,
  findSubmissions,
  forAssignment,
  matchClass,
  readGradingConfig,
  ResultsFolder,
  type GradingConfig,
} from '../src/index.ts';
import { makeToyGrading, ScriptedEngine, TOY, ToyClass } from './helpers.ts';

const engine = new ScriptedEngine([TOY], () => 'pass');
const CONFIG: Partial<GradingConfig> = {
  roster: { file: ['roster.csv', 'list.csv'] },
  late: { due: '2020-10-01 23:59:00', zone: 'UTC' },
};
const NAMES = ['Ann Ames', 'Bo Berg', 'Cy Cruz'];

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
  toy.write(
    'roster.csv',
    ['id,name,email', ...NAMES.map((name, i) => `s${i},${name},s${i}@x.edu`)].join('\n'),
  );
});

/** Each row's points, or the reasons why it's held. */
async function grades(config = CONFIG): Promise<unknown[]> {
  const { results } = await toy.grade({ config });
  return results.submissions.map(({ holds, points }) => holds?.map(({ reason }) => reason) ?? points);
}

async function doubtsOnList(): Promise<string[]> {
  const { submissions } = await findSubmissions(engine, [toy.in('class')], [TOY], [TOY]);
  const { roster } = await makeToyGrading([TOY], CONFIG, toy.folder);
  return doubtOnOtherList(matchClass(submissions, roster).identities.values()).map(String);
}

describe("Moodle's worksheet", () => {
  function worksheet(first: number, group = ''): void {
    const lines = NAMES.map(
      (name, i) => `Participant ${first + i},${name},s${i}@x.edu,${group},2020-10-01 10:00`,
    );
    toy.write(
      'list.csv',
      ['Identifier,Full name,Email address,Group,Last modified (submission)', ...lines].join('\n'),
    );
  }

  test("stops the class if it's another assignment's, and the right one settles that", async () => {
    for (const [i, name] of NAMES.entries()) toy.handIn(`class/${name}_${21 + i}_assignsubmission_file`);
    worksheet(11);
    expect(await doubtsOnList()).toEqual([
      expect.stringMatching(/^3 of 3 .*line 2 has 11, not 21.* Download/),
    ]);
    expect(await grades()).toEqual([['class-list'], ['class-list'], ['class-list']]);
    worksheet(21);
    expect(await doubtsOnList()).toEqual([]);
    expect(await grades()).toEqual([15, 15, 15]);
  });

  test("isn't contradicted by a group's own number", async () => {
    toy.handIn('class/Red_7_assignsubmission_file');
    worksheet(11, 'Red');
    expect(await grades()).toEqual([15]);
  });
});

describe("Gradescope's scores", () => {
  beforeEach(() => {
    const entries = NAMES.map((_, i) => `submission_${i + 1}:\n  :submitters:\n  - :sid: s${i}\n`);
    toy.write('class/submission_metadata.yml', entries.join(''));
    for (const id of [1, 2, 3]) toy.handIn(`class/submission_${id}`);
  });

  function scores(...ids: number[]): void {
    const lines = ids.map((id, i) => `s${i},Graded,${id},2020-10-01 10:00:00 +0000`);
    toy.write('list.csv', ['SID,Status,Submission ID,Submission Time', ...lines].join('\n'));
  }

  test('hold only the student whose line names another upload, even if that is graded alone', async () => {
    scores(1, 2, 9);
    expect(await doubtsOnList()).toEqual([]);
    expect(await grades()).toEqual([15, 15, ['class-list']]);
    const { results } = await toy.grade({ config: CONFIG, paths: ['class/submission_3'] });
    expect(results.submissions[2]?.holds?.[0]?.text).toMatch(
      /submission 9, but the download has submission 3/,
    );
  });

  test('stop the class if most lines name other uploads', async () => {
    scores(1, 8, 9);
    expect(await doubtsOnList()).toEqual([expect.stringMatching(/^2 of 3 /)]);
  });
});

test("another assignment's list of repositories stops a class of clones", async () => {
  const list = (prefix: string): void => {
    const lines = [0, 1, 2].map((i) => `s${i},git${i},${prefix}-git${i},2020-10-01 10:00`);
    toy.write(
      'list.csv',
      ['id,github_username,student_repository_name,submission_timestamp', ...lines].join('\n'),
    );
  };
  for (const i of [0, 1, 2]) toy.handIn(`class/lab2-git${i}`);
  list('lab1');
  expect(await doubtsOnList()).toEqual([expect.stringContaining('lab1-git0, not lab2-git0')]);
  list('lab2');
  expect(await grades()).toEqual([15, 15, 15]);
});

describe("Blackboard's gradebook", () => {
  const config = { roster: { file: 'roster.csv' }, accept: { missing: ['bo', 'cy'] } };
  beforeEach(() => {
    toy.write('class/Lab 1_ann_attempt_2020-10-01-10-00-00_toy.ts');
    const header = 'Username,Lab 1 Report [Total Pts: 5 Score] |1,Lab 1 [Total Pts: 15 Score] |2';
    toy.write('roster.csv', `${header}\nann,,Needs Grading\nbo,,Needs Grading(3.00)\ncy,Needs Grading,\n`);
  });

  test("holds missing work that needs grading in this assignment's column, until it's downloaded", async () => {
    expect(await grades(config)).toEqual([15, ['missing'], 0]);
    toy.write('class/Lab 1_bo_attempt_2020-10-01-10-00-00_toy.ts');
    expect(await grades(config)).toEqual([15, 15, 0]);
  });
});

describe("last week's download", () => {
  type Layout = (student: number, week: number) => string;
  const canvas: Layout = (student, week) => `x_10${student}_${week}${student}_toy.ts`;
  const folders: Layout = (student) => `s${student}/toy.ts`;
  const moodleGroups: Layout = (student) => `Team ${student}_${student}_assignsubmission_file/toy.ts`;

  /** @param versions each student's version of their code. */
  function download(folder: string, layout: Layout, week: number, versions = [1, 1, 1]): void {
    for (const [i, version] of versions.entries())
      toy.write(`${folder}/${layout(i, week)}`, `export const n = ${i}.${version};`);
  }

  async function doubts(week: 1 | 2, setting = ''): Promise<string[]> {
    const file = toy.write(
      'grading.yaml',
      'version: lockstep-grading/1\nlate: { zone: UTC }\nassignments:\n' +
        `  week1: { lab: toy, due: 2020-10-01 10:00 }\n  week2: { lab: toy, due: 2020-10-08 10:00, ${setting} }\n`,
    );
    const term = readGradingConfig(file);
    const assignment = term.assignments?.[week - 1];
    if (assignment === undefined) throw new Error('The term lacks this week.');
    const read = forAssignment(term, assignment);
    const grading = await makeToyGrading([TOY], read.config, toy.folder);
    const { submissions } = await findSubmissions(engine, [toy.in(assignment.name)], [TOY], [TOY]);
    const incoming = {
      read,
      grading,
      matched: matchClass(submissions, grading.roster),
      out: assignment.results,
    };
    return (await doubtOnSameUploads(engine, incoming, (path) => new ResultsFolder(path))).map(String);
  }

  async function gradeFirstWeek(layout: Layout): Promise<void> {
    download('week1', layout, 1);
    await toy.grade({ paths: ['week1'], out: 'results/week1' });
  }

  test.each([
    ['Canvas', canvas],
    ['plain folders', folders],
    ["Moodle's groups", moodleGroups],
  ])('from %s stops the class, unless the teacher adds the line that is offered', async (_, layout) => {
    await gradeFirstWeek(layout);
    download('week2', layout, 1);
    const [doubt = ''] = await doubts(2);
    expect(doubt).toContain('already graded for week1');
    expect(await doubts(2, /"(accept: .*)"/.exec(doubt)?.[1])).toEqual([]);
    await toy.grade({ paths: ['week2'], out: 'results/week2' });
    expect(await doubts(1)).toEqual([]);
  });

  const blackboard =
    (title: string, day: string): Layout =>
    (student) =>
      `${title}_s${student}_attempt_2020-${day}-09-00-00_toy.ts`;

  test.each([
    ["next week's title", 1, blackboard('Week 2', '10-01')],
    ["next week's times", 1, blackboard('Toy', '10-08')],
    ["last week's times", 2, blackboard('Toy', '10-01')],
  ] as const)('stops the class before any grading if it has %s', async (_, week, layout) => {
    download(`week${week}`, layout, week);
    expect(await doubts(week)).toEqual([expect.stringContaining(`fit week${3 - week}`)]);
  });

  test.each([
    ['the class is two days late', blackboard('Toy', '10-03')],
    ["the title is this week's", blackboard('Week 1', '10-08')],
  ])("isn't suspected before any grading if %s", async (_, layout) => {
    download('week1', layout, 1);
    expect(await doubts(1)).toEqual([]);
  });

  test("of Moodle's worksheet stops a class of groups", async () => {
    const worksheet = (first: number, day = '01'): void => {
      const lines = [0, 1, 2].map((i) => `Participant ${first + i},Team ${i},2020-10-${day} 09:00`);
      toy.write('list.csv', ['Identifier,Group,Last modified (submission)', ...lines].join('\n'));
    };
    worksheet(11);
    download('week1', moodleGroups, 1);
    await toy.grade({ paths: ['week1'], out: 'results/week1', config: { roster: { file: 'list.csv' } } });
    download('week2', moodleGroups, 2, [2, 2, 2]);
    expect(await doubts(2, 'roster: { file: list.csv }')).toEqual([
      expect.stringContaining('used for week1'),
    ]);
    worksheet(21, '08');
    expect(await doubts(2, 'roster: { file: list.csv }')).toEqual([]);
  });

  test("is recognized by the platform's id of a single upload", async () => {
    await gradeFirstWeek(canvas);
    download('week2', canvas, 1, [1]);
    expect(await doubts(2)).toEqual([expect.stringContaining('already graded for week1')]);
  });

  test.each([
    ['everybody uploads unchanged code to Canvas again', canvas, [1, 1, 1]],
    ['a few folders are unchanged', folders, [1, 2, 2]],
    ["Moodle's groups keep their numbers", moodleGroups, [2, 2, 2]],
  ])("isn't suspected if %s", async (_, layout, versions) => {
    await gradeFirstWeek(layout);
    download('week2', layout, 2, versions);
    expect(await doubts(2)).toEqual([]);
  });
});
