/* The reasons to hold a grade. A reason has several rows if its advice depends on the platform or on the cause. */
import type { HoldReason } from '@lockstep/grader';
import { renameSync, statSync, writeFileSync } from 'node:fs';
import { vi } from 'vitest';
import { Clone } from '../../../grader/test/clone.ts';
import { CANVAS_FILES, inFolder, onMoodle, withCanvasIds, worksheet } from './platforms.ts';
import {
  add,
  asTeam,
  codeOf,
  edit,
  flags,
  GRADE,
  GRADE_B,
  inGit,
  isAsked,
  move,
  own,
  PUNCTUAL,
  remove,
  runs,
  scripted,
  set,
  wants,
  type Step,
} from './steps.ts';

/** A reason, a part of the printed advice, what leads to the hold, what the advice asks for, and Bo's points then. */
export type Held = readonly [reason: HoldReason, says: string, trouble: Step, remedy: Step, points: number];

const GRADED = runs(GRADE);
const TEST = 'raft/A/re-election';
const GO_TEST = 'mapreduce/B/late-map';
const ALL_PASS = scripted(() => undefined);
const FAILS_ONE = scripted(({ test }, name) =>
  test === TEST && /bo|102/.test(name) ? 'not-implemented' : undefined,
);
const FULL_DISK = scripted((_, name) => {
  if (name === 'bob') throw new Error('The disk is full.');
  return undefined;
});
const WITHOUT_ONE = 6.43;
const NO_TIME = edit('a.csv', `bob,${PUNCTUAL},\n`, '');
const NO_WORK = [NO_TIME, move('class/bob', 'mail/bob')];
const WORK_ARRIVES = [move('mail/bob', 'class/bob'), add('a.csv', `bob,${PUNCTUAL},`)];
const A_DAY_LATE = '2020-10-02 11:00';
const ACCEPT = set(/Or accept these points: (.*)/, 'assignments', 'lab3a', 'accept');

const override = (points: number): Step => add('appeals.csv', `bob,total,${points},by hand`);
const typed = (time: string, extension = ''): Step =>
  edit('a.csv', /(bob,.*\n)?$/, `bob,${time},${extension}\n`);
const withStatus = (status: string): Step => ({
  'roster.csv': `id,name,status\nann,Ann Ames,\nbob,Bo Berg,${status}\n`,
});
const now =
  (time: string): Step =>
  () =>
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse(time) });
const commit =
  (at: string): Step =>
  (teacher) =>
    new Clone(teacher.in('class/bob')).commit(at, { 'raft.ts': codeOf(at) });

const ON_CANVAS = [withCanvasIds, remove('class'), inFolder('class', CANVAS_FILES)];
const LATE_ON_CANVAS = [ON_CANVAS, move('class/bergbo_102_2_raft.ts', 'class/bergbo_LATE_102_2_raft.ts')];
const IN_GIT = [inGit, remove('a.csv'), own('roster: null, commit: before-deadline')];
const MANUAL = [own('manual: { style: 5 }'), add('appeals.csv', 'ann,style,5')];

/** Moodle's worksheet has these times, and says that Bo is an hour late. */
const lateOnMoodle = (ann: string, bo: string): Step => [
  { 'a.csv': worksheet() },
  edit('a.csv', /(?<=Ames.*)11:00 AM/, ann),
  edit('a.csv', /(?<=Berg.*)11:00 AM/, bo),
  edit('a.csv', /(?<=Berg.*grading)/, ' - 1 hour late'),
];

/** Canvas's JSON says that Bo handed in a day late, and counts this many seconds. */
function onCanvasLateBy(seconds: number): Step {
  const times = { submitted_at: '2020-10-02T11:00:00Z', cached_due_date: '2020-10-01T12:00:00Z' };
  const list = JSON.stringify([{ user_id: 'bob', ...times, seconds_late: seconds }]);
  return [NO_TIME, { 'a.json': list }, own('roster: { file: [a.json, a.csv] }')];
}

/** Bo is two days late. Moodle has granted him one day, and so has the teacher's list. */
const TWO_EXTENSIONS = [
  edit('a.csv', /(?<=Berg.*)Thursday, 1/, 'Saturday, 3'),
  edit(
    'a.csv',
    /(?<=Berg.*)Submitted for grading/,
    '"Submitted for grading - 23 hours late - Extension granted until: 2 October 2020, 12:00 PM"',
  ),
  { 'c.csv': 'email,extra days\nbo.berg@example.edu,1' },
  own('roster: { file: [a.csv, c.csv] }'),
];

const garbledIn = (folder: string): Buffer =>
  Buffer.concat([Buffer.from(folder), Buffer.from('/class/bob/r\xe4ft.ts', 'latin1')]);
const garbledUpload: Step = [
  { 'class/bob/notes.txt': '' },
  (teacher) => writeFileSync(garbledIn(teacher.folder), codeOf('bob')),
];

const METADATA = `submission_1:\n  :submitters:\n  - :sid: bob\n  :created_at: ${A_DAY_LATE}:00.000000000 Z\n`;

/** Bo hands in a day late on Gradescope. */
const ON_GRADESCOPE = [
  NO_TIME,
  move('class/bob', 'class/submission_1'),
  { 'class/submission_metadata.yml': METADATA },
];

/** Gradescope's scores, with Bo's lateness and the number of his submission. */
const scores = (lateness: string, id = 1): Step => [
  {
    'scores.csv':
      'SID,Name,Status,Submission ID,Submission Time,Lateness (H:M:S)\n' +
      `bob,Bo Berg,Graded,${id},${A_DAY_LATE}:00 +0000,${lateness}\n`,
  },
  own('roster: { file: [scores.csv, a.csv] }'),
];

/** Classroom 50's scores, with Bo's time and tag. */
const reported = (time: string, tag = 'submit/a'): Step => [
  { 'scores.csv': `id,datetime,submission_tag\nbob,${time},${tag}\n` },
  own('roster: { file: [scores.csv, a.csv] }'),
];

/** The deadline is a moment after the download was unpacked, and the teacher grades an hour later. */
const dueAfterDownload: Step = (teacher) => {
  const dueMs = Math.ceil(statSync(teacher.in('class/bergbo_102_2_raft.ts')).ctimeMs) + 1;
  vi.useFakeTimers({ toFake: ['Date'], now: dueMs + 3_600_000 });
  return teacher.does([remove('a.csv'), own(`roster: null, due: "${new Date(dueMs).toISOString()}"`)]);
};

/** Writes a row as an earlier version did, which had notes in place of holds. */
const byEarlierVersion: Step = (teacher) => {
  const file = 'results/lab3a/results.json';
  const withoutHolds = (key: string, value: unknown): unknown => (key === 'holds' ? undefined : value);
  teacher.write({ [file]: JSON.stringify(JSON.parse(teacher.read(file)), withoutHolds) });
};

const inMapReduce = (tests: string): Step => [
  own(`lab: mapreduce, parts: null, tests: ${tests}`),
  ['ann', 'bob'].map((id) => move(`class/${id}/raft.ts`, `class/${id}/mapreduce.ts`)),
];

/** Each row holds Bo's grade. */
export const HOLDS: readonly Held[] = [
  ['internal-error', 'Grade again', FULL_DISK, ALL_PASS, 10],
  [
    'interrupted',
    'Grade again',
    (teacher) => (teacher.interruptsAt = 'Ann Ames'),
    (teacher) => (teacher.interruptsAt = undefined),
    10,
  ],
  [
    'class-list',
    'Correct the class list',
    [
      { 'a.csv': 'id,handed in\n' },
      own('late: { penaltyPerDay: 0 }'),
      move('class/ann', 'class/x1'),
      move('class/bob', 'class/x2'),
    ],
    { 'roster.csv': 'id,login\nann,x1\nbob,x2\n' },
    10,
  ],
  ['class-list', 'both from this assignment', [ON_GRADESCOPE, scores('23:00:00', 2)], scores('23:00:00'), 9],
  [
    'unclear-owner',
    'in its name',
    [NO_TIME, move('class/bob', 'class/owl')],
    [move('class/owl', 'class/bob'), typed(PUNCTUAL)],
    10,
  ],
  [
    'unclear-owner',
    'Export the submissions again',
    [ON_GRADESCOPE, { 'class/submission_metadata.yml': 'submission_1: [' }],
    [{ 'class/submission_metadata.yml': METADATA }, scores('23:00:00')],
    9,
  ],
  [
    'several-submissions',
    "out of the class's folder",
    { 'class/bob_final/raft.ts': codeOf('final') },
    move('class/bob', 'old/bob'),
    10,
  ],
  ['missing', 'Download the submissions again', NO_WORK, WORK_ARRIVES, 10],
  ['missing', 'Or accept these points', NO_WORK, ACCEPT, 0],
  ['missing', 'Put the work back', [GRADED, NO_WORK], WORK_ARRIVES, 10],
  [
    'missing',
    "with the student's id in its name",
    move('class/bob', 'mail/bob'),
    move('mail/bob', 'class/bob'),
    10,
  ],
  [
    'missing',
    'To grade a commit from after the deadline, give an extension',
    [
      inGit,
      remove('class/bob'),
      commit('2020-10-02T10:00Z'),
      { 'a.csv': 'id,extra days\n' },
      own('commit: before-deadline'),
    ],
    add('a.csv', 'bob,1'),
    10,
  ],
  ['missing', 'copy it from the earlier download', [NO_WORK, withStatus('Reopened')], WORK_ARRIVES, 10],
  [
    'broken-upload',
    'put it back',
    [
      GRADED,
      { 'class/bob/raft.ts': codeOf('new') },
      scripted((_, name) => (name === 'bob' ? 'not-implemented' : undefined)),
    ],
    { 'class/bob/raft.ts': codeOf('bob') },
    10,
  ],
  [
    'outdated-download',
    'Download the submissions again',
    [NO_TIME, reported(PUNCTUAL), GRADED, reported(A_DAY_LATE)],
    { 'class/bob/raft.ts': codeOf('new') },
    9,
  ],
  [
    'early-download',
    'Download the submissions again',
    [ON_CANVAS, FAILS_ONE, dueAfterDownload],
    ON_CANVAS,
    WITHOUT_ONE,
  ],
  [
    'unreadable',
    'Replace the submission',
    [move('class/bob', 'mail/bob'), { 'class/bob.rar': 'packed' }],
    [remove('class/bob.rar'), move('mail/bob', 'class/bob')],
    10,
  ],
  [
    'unreadable',
    'or rename it',
    [move('class/bob', 'mail/bob'), garbledUpload],
    (teacher) => renameSync(garbledIn(teacher.folder), teacher.in('class/bob/raft.ts')),
    10,
  ],
  [
    'unclear-files',
    'Leave only the files that count',
    [FAILS_ONE, { 'class/bob/raft_v2.ts': codeOf('v2') }],
    remove('class/bob/raft_v2.ts'),
    WITHOUT_ONE,
  ],
  [
    'no-tests',
    'override the total',
    [inMapReduce(`[${GO_TEST}]`), add('appeals.csv', 'ann,total,9,by hand')],
    override(8),
    8,
  ],
  [
    'out-of-time',
    'Raise `seconds`',
    scripted((_, name) => (name === 'bob' ? 'out-of-time' : undefined)),
    [set('limits: { seconds: 9000 }'), ALL_PASS],
    10,
  ],
  [
    'unfair-test',
    'under `award`',
    scripted(({ test }, name) => (test === TEST && name !== 'ann' ? 'late' : undefined)),
    own(`award: [${TEST}]`),
    10,
  ],
  [
    'unlike-go',
    'Otherwise, override the total',
    scripted(({ test }, name) => (test === TEST && name === 'bob' ? 'doubtful' : undefined)),
    override(10),
    10,
  ],
  ['draft', 'override the total with 0', withStatus('Draft (not submitted)'), override(0), 0],
  [
    'draft',
    'Download the class list again',
    withStatus('No submission'),
    withStatus('Submitted for grading'),
    10,
  ],
  [
    'marked-late',
    'If that time counts, list it',
    [
      GRADED,
      { 'class/bob/raft.ts': codeOf('new') },
      typed(A_DAY_LATE),
      scripted((_, name) => (name === 'bob' ? 'not-implemented' : undefined)),
      GRADED,
      { 'class/bob/raft.ts': codeOf('bob') },
    ],
    typed(PUNCTUAL),
    10,
  ],
  ['marked-late', 'List the time in a column "handed in"', [LATE_ON_CANVAS, NO_TIME], typed(A_DAY_LATE), 9],
  ['marked-late', 'Check the time in the column', LATE_ON_CANVAS, typed(A_DAY_LATE), 9],
  [
    'marked-late',
    'Set the time zone in your Moodle profile',
    [onMoodle(), lateOnMoodle('8:00 AM', '11:00 AM')],
    lateOnMoodle('10:00 AM', '1:00 PM'),
    9,
  ],
  ['no-time', 'List any other times in a column "handed in"', NO_TIME, typed(PUNCTUAL), 10],
  [
    'disputed-lateness',
    'due date on Gradescope in a column "extension"',
    [ON_GRADESCOPE, scores('00:00:00')],
    [edit('a.csv', 'extra days', 'extension'), typed('', '2020-10-02 12:00')],
    10,
  ],
  [
    'disputed-lateness',
    "to Gradescope's due date",
    [ON_GRADESCOPE, scores('23:00:00'), own('due: 2020-10-03 12:00')],
    [own('due: 2020-10-01 12:00'), isAsked('was graded with other settings'), flags('--confirm-changes')],
    9,
  ],
  [
    'disputed-lateness',
    'If the student has their own due date',
    onCanvasLateBy(0),
    [edit('a.csv', 'extra days', 'extension'), typed('', '2020-10-02 12:00')],
    10,
  ],
  [
    'disputed-lateness',
    'Grant the extension on the platform',
    [LATE_ON_CANVAS, set('deductedBy: platform', 'late'), typed(A_DAY_LATE, '1')],
    ON_CANVAS,
    10,
  ],
  ['disputed-lateness', 'of a later list', onCanvasLateBy(3 * 86_400), typed('2020-10-04 12:00'), 7],
  [
    'disputed-lateness',
    'replace the days in your list with the new deadline',
    [onMoodle(), TWO_EXTENSIONS],
    edit('c.csv', ',1', ',2020-10-03 12:00'),
    10,
  ],
  ['unknown-extensions', '"Download Grades"', ON_GRADESCOPE, scores('23:00:00'), 9],
  [
    'late-push',
    'If that time counts, list it',
    [NO_TIME, reported('2020-10-01T11:00:00Z', 'submit/2020-10-02T11-00-00Z-b1b2c3d')],
    typed(`${A_DAY_LATE}:00 UTC`),
    9,
  ],
  [
    'late-push',
    'If the new commit counts, accept the points',
    [IN_GIT, GRADED, commit('2020-10-01T11:00Z')],
    ACCEPT,
    10,
  ],
  ['odd-date', 'Correct the date', typed('2019-10-02 11:00'), typed(A_DAY_LATE), 9],
  ['odd-date', 'Correct the year', typed('2021-10-02 11:00'), typed(A_DAY_LATE), 9],
  [
    'clock-change',
    'Set `zone`',
    [
      set('zone: null', 'late'),
      own('due: 2020-10-03T20:00:00+10:00'),
      set('due: 2020-10-08T20:00:00+10:00', 'assignments', 'lab3b'),
      typed('2020-10-04T09:30:00Z'),
    ],
    set('zone: Australia/Sydney', 'late'),
    8,
  ],
  [
    'term-days',
    'in the earlier assignment first',
    [
      set('termLateDays: { days: 2 }'),
      NO_TIME,
      GRADED,
      edit('b.csv', 'bob,2020-10-08', 'bob,2020-10-09'),
      wants(GRADE_B),
    ],
    [typed(PUNCTUAL), GRADED],
    10,
  ],
  [
    'override-scope',
    'in a column "scope"',
    [asTeam, override(3)],
    [edit('appeals.csv', 'reason', 'reason,scope'), edit('appeals.csv', 'hand', 'hand,student')],
    3,
  ],
  [
    'unused-override',
    'Remove the override',
    [inMapReduce('[mapreduce/*]'), add('appeals.csv', `bob,${GO_TEST},0,copied`)],
    edit('appeals.csv', /bob.*/, ''),
    10,
  ],
  [
    'excessive-override',
    'Correct the points',
    add('appeals.csv', `bob,${TEST},7,appeal`),
    edit('appeals.csv', '7', '0'),
    WITHOUT_ONE,
  ],
  [
    'outdated-override',
    'Remove the override',
    [FAILS_ONE, override(8), GRADED, own(`award: [${TEST}]`)],
    edit('appeals.csv', /bob.*/, ''),
    10,
  ],
  [
    'outdated-override',
    'Look at the new upload',
    [MANUAL, add('appeals.csv', 'bob,style,4'), GRADED, { 'class/bob/raft.ts': codeOf('new') }],
    ACCEPT,
    14,
  ],
  [
    'manual-points',
    'for each student',
    MANUAL,
    [
      add('appeals.csv', 'LINE'),
      edit('appeals.csv', 'LINE', /such as `(.*?)`/),
      edit('appeals.csv', 'jdoe', 'bob'),
    ],
    15,
  ],
  [
    'not-due',
    'after the deadline',
    [now('2020-10-01T11:30Z'), FAILS_ONE],
    now('2020-10-01T13:00Z'),
    WITHOUT_ONE,
  ],
  ['excused', 'override the total', [NO_WORK, withStatus('Excused')], override(8), 8],
  [
    'needs-review',
    'Grade again',
    [
      move('class/bob', 'mail/bob'),
      { 'class/bob.rar': 'packed' },
      GRADED,
      byEarlierVersion,
      wants('results export csv --from results/lab3a'),
    ],
    [remove('class/bob.rar'), move('mail/bob', 'class/bob'), GRADED],
    10,
  ],
];
