import { beforeEach, describe, expect, test } from 'vitest';
import { ownerOfName } from '../src/reconcile/typed-names.ts';
import { readRoster } from '../src/read/lists/roster.ts';
import { exportResults, gradeClass, matchClass, type Submission } from '../src/index.ts';
import { makeToyGrading, ScriptedEngine, ToyClass, TOY } from './helpers.ts';

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

/** A student's folder or archive. With `person`, it is named as in a Canvas export. */
function submission(name: string, person?: string): Submission {
  const own = { name, handin: { name, path: toy.in(name) } };
  if (person === undefined) return { ...own, students: [] };
  return {
    ...own,
    students: [{ id: name, name: person }],
    platform: 'Canvas',
    exportName: `${person}_${name}_1_toy.ts`,
  };
}

interface Matched {
  /** Ids of the students of each submission. */
  readonly students: readonly string[];
  readonly absent: readonly string[];
  readonly doubt: string | undefined;
}

function match(list: string, ...submissions: Submission[]): Matched {
  const { roster } = readRoster(toy.write('list.csv', list));
  const { identities, absent, doubt } = matchClass(submissions, roster);
  return {
    students: [...identities.values()].map(({ entries }) => entries.map(({ id }) => id).join('+')),
    absent: absent.map(({ name }) => name),
    doubt: doubt?.toString(),
  };
}

describe("a submission's owner", () => {
  const LIST =
    '学号,姓名,邮箱\n2100012345,张三,zhang_san@x.edu.cn\n2100012346,李四,li.si@x.edu.cn\n12,王五,w5@x.edu.cn\n';

  test.each([
    ['2100012345_张三_实验二', '2100012345'],
    ['2100012345张三', '2100012345'],
    ['张三-2100012345', '2100012345'],
    ['zhang_san@x.edu.cn_lab', '2100012345'],
    ['li.si@x.edu.cn-lab', '2100012346'],
    ['12_lab', '12'],
    ['12th_attempt', ''],
    ['lab_12', ''],
    ['21000123456_lab', ''],
  ])('%s', (name, id) => {
    expect(match(LIST, submission(name)).students).toEqual([id]);
  });

  test('is a whole group if its members share a Classroom 50 tag', () => {
    const scores =
      'username,first_name,last_name,score,submission_tag\nann,Ann,A,5,submit/2026-10-01T10-00-00Z-abc\n' +
      'bob,Bob,B,5,submit/2026-10-01T10-00-00Z-abc\ncem,Cem,C,5,submit/2026-10-01T11-00-00Z-def\n' +
      'dan,Dan,D,,\neve,Eve,E,,\n';
    const matched = match(scores, submission('cs-lab-ann'), submission('cs-lab-cem'));
    expect(matched).toEqual({ students: ['ann+bob', 'cem'], absent: ['dan', 'eve'], doubt: undefined });
  });
});

describe("a roster that doesn't fit the submissions", () => {
  const GRADEBOOK = 'Student,ID,Section\n"Doe, Jane",1,A\n"Roe, Bob",2,A\n"Ås, Øystein",3,A\n';

  test("raises a doubt if no list has the groups' members", () => {
    const own = match(GRADEBOOK, submission('1', 'doejane'), submission('3', 'åsøystein'));
    expect(own.doubt).toBeUndefined();
    expect(match(GRADEBOOK, submission('1', 'teamred')).doubt).toMatch(
      /come from groups \("teamred_1_1_toy.ts"\)/,
    );
  });

  test('raises a doubt if most submissions match nobody, and gives nobody 0', async () => {
    const anonymous = [submission('aB3', 'anon'), submission('cD4', 'anon')];
    expect(match(GRADEBOOK, ...anonymous).doubt).toMatch(/^2 of 2 submissions match nobody on the roster/);
    for (const { name } of anonymous) toy.handIn(name);
    const grading = await makeToyGrading([TOY], { roster: { file: 'list.csv' } }, toy.folder);
    const engine = new ScriptedEngine([TOY], () => 'pass');
    const { results } = await gradeClass(engine, [TOY], anonymous, grading, { jobs: 1 });
    expect(results.submissions.map(({ name, status }) => `${name}: ${status}`)).toEqual([
      '1: not-graded',
      '2: not-graded',
      '3: not-graded',
      'aB3: graded',
      'cD4: graded',
    ]);
    const roster = toy.in('list.csv');
    expect(() => exportResults('canvas', { results, roster, column: 'Section', env: {} })).toThrow(
      /^No submission belongs to a student in .*list.csv/,
    );
  });
});

test.each([
  ['Adler, Ann(aa1)', 'aa1'],
  ['Adler, Ann (AA1)', 'aa1'],
  ['Ann Marie Adler aa1 lab2', 'aa1'],
  ['Berg, Bo(be)', 'be'],
  ['Cruz, Cy(cc)', 'cc'],
  ['Berg, Bo(aa1)', undefined],
  ['Berg, Bo (2)', undefined],
])('the folder %j belongs to %s', (name, id) => {
  const { roster } = readRoster(
    toy.write('list.csv', 'id,name\naa1,Ann Marie Adler\nbe,Bo Berg\ncc,\n2,Di Berg\n'),
  );
  expect(ownerOfName(name, roster)?.id).toBe(id);
});
