import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { grade, LATE, ofBo, remove, roster, set, times, toy, useNewClass } from './held-class.ts';
import { rowOf } from './helpers.ts';

useNewClass();

const [BEFORE, AFTER] = ['2026-10-01 22:00', '2026-10-02 01:00'];
const SUBMITTED = 'Submitted for grading';

/** Ann is late, and Moodle says so in her status. */
function onMoodle(status: string, time: string, annsStatus = `${SUBMITTED} - 1 hour 1 min late`): void {
  rmSync(toy.in('class/ann'), { recursive: true, force: true });
  toy.handIn('class/Ann Ames_11_assignsubmission_file');
  toy.handIn('class/Bo Berg_12_assignsubmission_file');
  const worksheet = [
    'Identifier,Full name,Status,Last modified (submission)',
    `Participant 11,Ann Ames,${annsStatus},${AFTER}`,
    `Participant 12,Bo Berg,${status},${time}`,
  ];
  toy.write('worksheet.csv', worksheet.join('\n'));
  set({ late: LATE, roster: { file: ['roster.csv', 'worksheet.csv', 'times.csv'] } });
}

test.each([
  [`${SUBMITTED} - 2 hours 30 mins late`, BEFORE, ['marked-late']],
  ['Zur Bewertung abgegeben - 2 Stunden zu spät', BEFORE, ['marked-late']],
  [SUBMITTED, AFTER, ['disputed-lateness']],
  [`${SUBMITTED} - 1 hour 1 min late`, AFTER, 13.5],
  [`${SUBMITTED} - Graded`, BEFORE, 15],
])('Moodle\'s status "%s" with the time %s gives %j', async (status, time, expected) => {
  onMoodle(status, time);
  expect(ofBo(await grade())).toEqual(expected);
});

test('Moodle may be in another zone even if it marks nobody as late', async () => {
  onMoodle(SUBMITTED, AFTER, SUBMITTED);
  expect(ofBo(await grade())).toEqual(['disputed-lateness']);
});

test.each(['21 hours 31 mins late', '21 Stunden 31 Minuten zu spät'])(
  'a worksheet from another zone that says "%s" is held until it is downloaded in the right one',
  async (remark) => {
    onMoodle(`${SUBMITTED} - ${remark}`, '2026-10-03 03:30');
    const { holds } = rowOf(await grade(), '12');
    expect(holds).toMatchObject([
      { reason: 'disputed-lateness', advice: expect.stringContaining('profile') },
    ]);
    onMoodle(`${SUBMITTED} - ${remark}`, '2026-10-02 21:30');
    expect(ofBo(await grade())).toBe(13.5);
  },
);

test('another zone holds nothing if both readings cost the same', async () => {
  onMoodle(`${SUBMITTED} - 2 hours 1 min late`, '2026-10-02 08:00');
  expect(ofBo(await grade())).toBe(13.5);
});

test.each([
  ['23:59:59', 15],
  ['23:59:00', ['marked-late']],
])("work that is 40 seconds after Moodle's 23:59 gives, if it's due at %s, %j", async (due, expected) => {
  onMoodle(`${SUBMITTED} - 40 secs late`, '2026-10-01 23:59');
  set({ late: { ...LATE, due: `2026-10-01 ${due}` } });
  expect(ofBo(await grade())).toEqual(expected);
});

test("a reopened attempt without an upload isn't described as work that was handed in", async () => {
  onMoodle('Reopened', AFTER);
  remove('class/Bo Berg_12_assignsubmission_file');
  const graded = await grade();
  expect(rowOf(graded, 'bo').holds).toMatchObject([
    { reason: 'missing', text: 'The attempt was reopened, and has no new upload.' },
  ]);
  onMoodle(SUBMITTED, BEFORE);
  expect(ofBo(await grade())).toBe(15);
});

test("a time that the teacher has corrected isn't contradicted by Moodle's status", async () => {
  onMoodle(`${SUBMITTED} - 1 hour 1 min late`, AFTER);
  times(`bo,${BEFORE}`);
  expect(ofBo(await grade())).toBe(15);
});

test("late work that Canvas hasn't marked is held until its extension is listed", async () => {
  remove('class/ann');
  roster('id,name,Canvas User ID', 'ann,Ann Ames,101', 'bo,Bo Berg,102');
  toy.write('class/amesann_LATE_101_6_toy.ts');
  toy.write('class/bergbo_102_7_toy.ts');
  set({ late: LATE });
  times(`ann,${AFTER}`, `bo,${AFTER}`);
  expect(ofBo(await grade())).toEqual(['disputed-lateness']);
  times(`ann,${AFTER}`, `bo,${AFTER},2026-10-03 23:59`);
  expect(ofBo(await grade())).toBe(15);
});
