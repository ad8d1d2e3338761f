import { expect, test } from 'vitest';
import { grade, LATE, ofBo, remove, roster, set, times, toy, useNewClass } from './held-class.ts';

useNewClass();

const [BEFORE, AFTER] = ['2026-10-01 22:00', '2026-10-02 01:00'];
const SUBMITTED = 'Submitted for grading';

/** Ann is late, and Moodle says so in her status. */
function onMoodle(status: string, time: string, annsStatus = `${SUBMITTED} - 1 hour 1 min late`): void {
  remove('class/ann');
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

test('a platform that marks nobody as late may have no due date, so the listed time decides', async () => {
  onMoodle(SUBMITTED, AFTER, SUBMITTED);
  expect(ofBo(await grade())).toBe(13.5);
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
