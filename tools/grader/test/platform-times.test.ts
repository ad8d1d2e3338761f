import { beforeEach, describe, expect, test } from 'vitest';
import { readRoster } from '../src/read/lists/roster.ts';
import { likelyGraderColumns } from '../src/read/lists/unused-columns.ts';
import { readTable } from '../src/formats/tables.ts';
import type { GradingConfig } from '../src/index.ts';
import { rowOf, ToyClass } from './helpers.ts';

const LATE = { due: '2026-10-01 23:59:00', zone: 'UTC', lastDay: 3 };

let toy: ToyClass;
beforeEach(() => {
  toy = new ToyClass();
});

function grade(lists: readonly string[], more: Partial<GradingConfig> = {}) {
  const file = lists.map((list, i) => toy.write(`list${i}.csv`, list));
  return toy.grade({ config: { late: LATE, roster: { file }, ...more } });
}

/** Lists the columns of the first list that would stop the grader. */
function unreadColumns(): string[] {
  const file = toy.in('list0.csv');
  return likelyGraderColumns(readTable(file, { known: [] }), readRoster(file).columns, false);
}

describe('on Blackboard', () => {
  function upload(days: readonly string[], word = 'attempt'): void {
    for (const day of days) {
      toy.write(`class/Lab 2_ann_${word}_2026-10-${day}-10-00-00_toy.ts`);
      toy.write(`class/Lab 2_ann_${word}_2026-10-${day}-10-00-00.txt`, 'Name: Ann Lee (ann)\n');
    }
  }

  test.each(['尝试', 'Versuch', 'lần thử'])('attempts are recognized by the word "%s" too', async (word) => {
    upload(['01', '03'], word);
    const { results } = await toy.grade({ config: { late: LATE } });
    expect(results.submissions).toMatchObject([{ students: [{ id: 'ann', name: 'Ann Lee' }], points: 12 }]);
  });

  test.each([
    ['the punctual one, if the next is after the last day', ['01', '09'], '', '01', 15],
    ['the last one before the last day', ['01', '03', '08', '09'], '', '03', 12],
    ['the last one, if an extension covers it', ['01', '09'], '8', '09', 15],
    ['the last one, if all are too late', ['08', '09'], '', '09', 0],
  ])('the attempt that counts is %s', async (_, days, extension, day, points) => {
    upload(days);
    const row = rowOf(await grade([`id,extra days\nann,${extension}\n`]), 'ann');
    expect(row).toMatchObject({ points, handedInAt: `2026-10-${day}T10:00:00.000Z` });
    expect(row.exportName).toContain(`2026-10-${day}`);
  });

  test("an attempt that only the term's late days save still counts", async () => {
    upload(['01', '03']);
    const more = { late: { ...LATE, penaltyPerDay: 100 }, termLateDays: { days: 2 } };
    expect(rowOf(await grade(['id\nann\n'], more), 'ann')).toMatchObject({
      points: 15,
      late: { termDays: 2 },
    });
  });
});

describe('on Classroom 50', () => {
  const HEADER = 'username,score,max_score,datetime,submission_tag,submitted_by,late,override\n';
  const line = (committed: string, pushed: string): string =>
    `ann,1,1,2026-${committed}T20:00:00Z,submit/2026-${pushed}T20-01-00Z-a1b2c3d,ann,false,\n`;
  const HELD = { status: 'not-graded', holds: [{ reason: 'late-push' }] };

  test.each([
    ['a punctual push is settled', [line('10-01', '10-01')], { status: 'graded', points: 15 }],
    ['a late commit is charged', [line('10-03', '10-03')], { status: 'graded', points: 12 }],
    ['a late push of a punctual commit is held', [line('10-01', '10-03')], HELD],
    [
      'a commit that is dated before the previous one is held',
      [line('09-20', '10-03'), line('10-01', '10-01')],
      HELD,
    ],
  ])('%s', async (_, lines, row) => {
    toy.handIn('class/lab-ann');
    const { results } = await grade([`${HEADER}${lines.join('')}bob,,,,,,,\ncem,,,,,,,\n`]);
    expect(results.submissions.find(({ name }) => name === 'lab-ann')).toMatchObject(row);
    expect(unreadColumns()).toEqual([]);
  });

  test.each([
    ['10-01', 15],
    ['10-03', 12],
  ])("the teacher's time of %s settles a late push", async (day, points) => {
    toy.handIn('class/lab-ann');
    const { results } = await grade([
      HEADER + line('10-01', '10-03'),
      `id,handed in\nann,2026-${day} 20:00\n`,
    ]);
    expect(results.submissions).toMatchObject([{ status: 'graded', points }]);
  });

  test('"Download scores" gives the members of a group, and the time of its push', async () => {
    const url = 'https://example.com/org/lab-ann';
    toy.handIn('class/lab-ann');
    const { results } = await grade([
      'name,first_name,last_name,usernames,score,max_score,submissions,submitted_at,late,commit,review,release\n' +
        `Ann Lee,Ann,Lee,"ann, bob",1,1,2,2026-10-01T20:00:00.000Z,no,${url}/commit/a,${url}/compare/a...b,` +
        `${url}/releases/tag/submit%2F2026-10-03T20-01-00Z-a1b2c3d\nCem Oz,Cem,Oz,cem,0,,0,,,,,\n`,
    ]);
    const group = results.submissions.find(({ name }) => name === 'lab-ann');
    expect(group).toMatchObject({ ...HELD, students: [{ id: 'ann' }, { id: 'bob' }] });
    expect(results.submissions).toHaveLength(2);
    expect(unreadColumns()).toEqual([]);
  });
});

test.each([
  [
    'Portuguese',
    'Identificador,Nome completo,Endereço de email,Status,Nota,Nota máxima,A nota pode ser alterada,' +
      'Última modificação (envio),Última modificação (nota),Comentários',
    'Participante ',
    'Sim',
    (day: number) => `"${day} de outubro de 2026, 10:00"`,
  ],
  [
    'Japanese',
    'ID,フルネーム,メールアドレス,ステータス,評点,最大評点,評定は変更可能です。,最終更新日時 (提出),最終更新日時 (評定),フィードバックコメント',
    '参加者',
    'Yes',
    (day: number) => `2026年 10月 ${day}日(木曜日) 10:00`,
  ],
  [
    'Chinese',
    '标识符,全名,电子邮件地址,状态,成绩,最高成绩,成绩可以被更改,最后修改（作业）,最后修改（成绩）,反馈评语',
    '参与者',
    '是',
    (day: number) => `2026年10月${day}日 星期四 10:00`,
  ],
])(
  "Moodle's worksheet in %s gives each student's time, with no settings",
  async (_, header, word, yes, time) => {
    toy.handIn('class/Ann Lee_101_assignsubmission_file');
    toy.handIn('class/Bo Ek_102_assignsubmission_file');
    const { results } = await grade([
      `${header}\n${word}101,Ann Lee,ann@x.edu,OK,20,100.00,${yes},${time(1)},${time(5)},\n` +
        `${word}102,Bo Ek,bo@x.edu,OK - 1 d 10 h,,100.00,${yes},${time(3)},-,Good\n`,
    ]);
    expect(results.submissions).toMatchObject([
      { status: 'graded', points: 15, students: [{ name: 'Ann Lee', email: 'ann@x.edu' }] },
      { status: 'graded', points: 12, students: [{ name: 'Bo Ek', email: 'bo@x.edu' }] },
    ]);
    expect(unreadColumns()).toEqual([]);
  },
);
