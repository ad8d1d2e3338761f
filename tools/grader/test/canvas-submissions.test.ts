import { beforeEach, expect, test } from 'vitest';
import { listDigests } from '../src/reconcile/list-digests.ts';
import { readCanvasSubmissions } from '../src/platforms/canvas/submissions.ts';
import { config, grade, remove, roster, set, times, toy, useNewClass } from './held-class.ts';
import { makeToyGrading, rowOf, TOY } from './helpers.ts';

useNewClass();

/** 23:59:59 on October 1 in New York. */
const DUE = '2026-10-02T03:59:59Z';
const TWO_DAYS_LATE = { submitted_at: '2026-10-03T15:59:59Z', seconds_late: 129_600 };
const NO_WORK = { submitted_at: null, attachments: undefined, attempt: null, seconds_late: 500_000 };

function submission(id: number, name: string, more: object = {}): object {
  const [first = '', last] = name.split(' ');
  return {
    id: 9000 + id,
    assignment_id: 55,
    user_id: id,
    workflow_state: 'submitted',
    attempt: 1,
    submitted_at: '2026-10-01T20:00:00Z',
    cached_due_date: DUE,
    seconds_late: 0,
    late_policy_status: null,
    excused: null,
    body: 'see a[1] [2] and "b"][',
    attachments: [{ id: id + 600 }, { id: id + 700 }],
    user: { id, name, sortable_name: `${last}, ${first}`, sis_user_id: null, login_id: first.toLowerCase() },
    ...more,
  };
}

const ANN = submission(101, 'Ann Ames');

/** Writes Canvas's list, and Bo's file unless `file` is empty. */
function onCanvas(bo: object, file = 'bergbo_102_802_toy.ts'): void {
  toy.write('canvas.json', JSON.stringify([ANN, submission(102, 'Bo Berg', bo)]));
  if (file !== '') toy.write(`class/${file}`);
}

/** Bo's points, or the reasons why his grade is held. */
async function gradeOfBo(): Promise<unknown> {
  const { submissions } = (await grade()).results;
  const row = submissions.find(({ students }) => students?.some(({ name }) => name?.includes('Berg')));
  return row?.holds?.map(({ reason }) => reason) ?? row?.points;
}

beforeEach(() => {
  remove('class/ann');
  toy.write('class/amesann_101_701_toy.ts');
  const late = { due: '2026-10-01 23:59:59', zone: 'America/New_York' };
  set({ late, roster: { file: ['canvas.json', 'times.csv'] } });
});

const [MARKED, UNMARKED] = ['bergbo_LATE_102_802_toy.ts', 'bergbo_102_802_toy.ts'];

test.each<[string, object, string, unknown]>([
  ['punctual work', {}, UNMARKED, 15],
  ['late work', TWO_DAYS_LATE, MARKED, 12],
  [
    'work that is late despite an extension',
    { ...TWO_DAYS_LATE, cached_due_date: '2026-10-03T03:59:59Z', seconds_late: 43_200 },
    MARKED,
    13.5,
  ],
  [
    'late work without a due date on Canvas',
    { ...TWO_DAYS_LATE, cached_due_date: null, seconds_late: 0 },
    UNMARKED,
    12,
  ],
  ['a waived penalty', { ...TWO_DAYS_LATE, late_policy_status: 'extended' }, UNMARKED, ['disputed-lateness']],
  [
    'another lateness, set by hand',
    { ...TWO_DAYS_LATE, late_policy_status: 'late', seconds_late: 86_400 },
    MARKED,
    ['disputed-lateness'],
  ],
  ['an upload that is newer than the list', TWO_DAYS_LATE, 'bergbo_LATE_102_999_toy.ts', ['class-list']],
  ['work that the download lacks', {}, '', ['missing']],
  ['an excused student', { ...NO_WORK, excused: true, workflow_state: 'graded' }, '', ['excused']],
  ['a running extension', { ...NO_WORK, cached_due_date: '2026-10-25T03:59:59Z' }, '', ['not-due']],
])("Canvas's list decides about %s", async (_, bo, file, expected) => {
  onCanvas(bo, file);
  expect(await gradeOfBo()).toEqual(expected);
});

test('missing work that Canvas has given a 0 can be accepted as missing', async () => {
  onCanvas({ ...NO_WORK, workflow_state: 'graded' }, '');
  set({ accept: { missing: ['bo'] } });
  expect(await gradeOfBo()).toBe(0);
});

test("the list adds to the class list, and the teacher's time corrects it", async () => {
  roster('id,name', 'ann,Ann Ames', 'bo,Bo Berg');
  set({ roster: { file: ['roster.csv', 'canvas.json', 'times.csv'] } });
  onCanvas({ ...TWO_DAYS_LATE, late_policy_status: 'late', seconds_late: 86_400 }, MARKED);
  times('bo,2026-10-02 12:00');
  expect(await gradeOfBo()).toBe(13.5);
});

test("a section's due date counts once, although Canvas has it too", async () => {
  roster('id,name,section', 'ann,Ann Ames,Mon', 'bo,Bo Berg,Tue');
  toy.write('sections.csv', 'section,extra days\nTue,1');
  set({ roster: { file: ['roster.csv', 'sections.csv', 'canvas.json'] } });
  onCanvas({ ...TWO_DAYS_LATE, cached_due_date: '2026-10-03T03:59:59Z', seconds_late: 43_200 }, MARKED);
  expect(await gradeOfBo()).toBe(13.5);
});

test('an export notices a status that was set on Canvas after the grading', async () => {
  onCanvas(TWO_DAYS_LATE, MARKED);
  const row = rowOf(await grade(), '102');
  const digests = async (): Promise<object> =>
    listDigests(row, await makeToyGrading([TOY], config, toy.folder));
  const before = await digests();
  onCanvas({ ...TWO_DAYS_LATE, late_policy_status: 'none' }, MARKED);
  expect(await digests()).not.toEqual(before);
});

test("pages may follow each other, long ids keep their digits, and the class's due date is no extension", () => {
  const pages = [[ANN], [submission(102, 'Bo Berg'), submission(103, 'Test Student')], []];
  const text = pages.map((page) => JSON.stringify(page, null, 1)).join('\r\n');
  const file = toy.write('canvas.json', text.replace('"user_id": 102', '"user_id": 170000000000000103'));
  expect(readCanvasSubmissions(file).map(({ id, extendedTo }) => [id, extendedTo])).toEqual([
    ['101', undefined],
    ['170000000000000103', undefined],
  ]);
});

test.each([
  ['{"errors":[{"message":"user authorization required"}]}', "isn't Canvas's list of submissions"],
  ['[]', "isn't Canvas's list of submissions"],
  [JSON.stringify([ANN]).slice(0, -20), "isn't complete JSON"],
  [JSON.stringify([ANN, { ...ANN, assignment_id: 56 }]), 'several assignments (55, 56)'],
])('a wrong file is refused (%#)', (text, message) => {
  expect(() => readCanvasSubmissions(toy.write('canvas.json', text))).toThrow(message);
});
