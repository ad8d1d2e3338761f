/* The stops of `results export`. */
import { vi } from 'vitest';
import { BLACKBOARD, BRIGHTSPACE, CANVAS, onMoodle, worksheet } from './platforms.ts';
import {
  add,
  asTeam,
  codeOf,
  edit,
  flags,
  from,
  GRADE,
  GRADE_LABS,
  move,
  namesakes,
  once,
  own,
  remove,
  runs,
  scripted,
  set,
  wants,
  withoutAssignments,
  withTwoLabs,
  type Step,
  type Stop,
} from './steps.ts';

const GRADED = runs(GRADE);
const BOOK = 'download/lab3a.csv';
const CLASSROOM = { CLASSROOM: 'c', ASSIGNMENT: 'a', SUBMISSION_TAG: 't', COMMIT_URL: 'u', RELEASE_URL: 'u' };

const exportAs = (format: string, folder = 'results/lab3a'): Step =>
  wants(`results export ${format} --from ${folder}`);
const CSV = [GRADED, exportAs('csv')];
const into = (format: string, book: string): Step => [
  GRADED,
  { [BOOK]: book },
  exportAs(`${format} --roster ${BOOK}`),
];
const ofLabs = (book: string): Step => [
  runs(GRADE_LABS),
  { [BOOK]: book },
  exportAs(`canvas --roster ${BOOK}`, '.lockstep/grade'),
];
const intoMoodle = (sheet = worksheet()): Step => [onMoodle(), into('moodle', sheet)];
const worksheetIn = (file: string): Step => [move(BOOK, file), exportAs(`moodle --roster ${file}`)];
/** Ann has a comment from this time, so the export sends that time back. */
const commentedAt = (time: string): string => worksheet().replace(',-,', `,${time},`);
/** Bo handed in at 11:00, and the work was due at 12:00. */
const BO_SEEMS_LATE = commentedAt('2020-10-02 09:00').replace(/(?<=berg@.*grading)/, ' - 2 hours late');
const inClassroom: Step = (teacher) => (teacher.env = CLASSROOM);
const WITH_LOGINS =
  'Student,ID,SIS Login ID,Section,Raft (1)\nPoints Possible,,,,10\nAnn,ann,,S,\nBo,bob,bberg,S,\n';
const anHourLater: Step = () => vi.useFakeTimers({ toFake: ['Date'] }).advanceTimersByTime(3_600_000);
const SPLIT_TEAM = [asTeam, add('appeals.csv', 'ann,total,9,led', 'bob,total,7,helped')];

/** Canvas's gradebook with these assignments. */
function canvasWith(...titles: string[]): string {
  const cells = (text: string): string => `,${text}`.repeat(titles.length);
  const header = ['Student,ID,Section', ...titles].join();
  return `${header}\nPoints Possible,,${cells('10')}\nAnn Ames,ann,S${cells('')}\nBo Berg,bob,S${cells('')}\n`;
}

/** A stop for a gradebook, which a new download settles. */
function inDownload(says: string, format: string, wrong: string, right: string): Stop {
  return [says, into(format, wrong), { [BOOK]: right }];
}

/** Stops for the options and the results. */
export const IN_EXPORTS: readonly Stop[] = [
  ['There is no format excel', [GRADED, exportAs('excel')], exportAs('csv')],
  ['Choose an output file with --to', [GRADED, exportAs('pages')], flags('--to pages.zip')],
  ['is an input of this command', [CSV, flags('--to roster.csv')], flags('--to points.csv')],
  [
    "isn't an earlier output",
    [CSV, { 'mine.txt': 'notes' }, flags('--to mine.txt')],
    flags('--to mine.txt', /--force/),
  ],
  ["Name one assignment's results", [GRADED, exportAs('csv', 'results')], flags('--from', /--from: (\S+)\./)],
  ['There is no results.json in class', [GRADED, exportAs('csv', 'class')], exportAs('csv')],
  ['to write it again', [CSV, { 'results/lab3a/results.json': '{' }], GRADED],
  ['The results have no lab "kv"', [CSV, flags('--lab kv')], flags('--lab', /They have (\w+)/)],
  ['There is no student "anne"', [CSV, flags('--student anne')], flags('--student ann')],
  ['"Eva Lin" could be', [namesakes, CSV, flags('--student "Eva Lin"')], flags('--student', /\((\w+)\)/)],
  [
    'Use one of these ids',
    [SPLIT_TEAM, edit('roster.csv', 'Bo Berg', 'Ann Ames'), CSV, flags('--student "Ann Ames"')],
    flags('--student', /\((\w+)\)/),
  ],
  ['Choose one with --student', [GRADED, exportAs('gradescope')], flags('--student ann')],
  [
    'has no score to export',
    [edit('a.csv', /bob.*\n/, ''), GRADED, exportAs('gradescope --student bob')],
    [add('a.csv', 'bob,2020-10-01 11:00,'), GRADED],
  ],
  [
    'Choose one of them with --student',
    [SPLIT_TEAM, GRADED, inClassroom, exportAs('classroom50')],
    flags('--student ann'),
  ],
  [
    "doesn't allow extra credit",
    [
      { 'appeals.csv': 'student,test,points,reason,bonus\nann,total,11,extra,yes' },
      GRADED,
      inClassroom,
      exportAs('classroom50 --student ann'),
    ],
    [edit('appeals.csv', '11', '10'), runs(`${GRADE} --confirm-changes`)],
  ],
  ["These aren't set", [GRADED, exportAs('classroom50 --student ann')], inClassroom],
  [
    'There is no page to write',
    [move('a.csv', 'old/a.csv'), { 'a.csv': 'id,handed in\n' }, GRADED, exportAs('pages --to pages.zip')],
    [move('old/a.csv', 'a.csv'), GRADED],
  ],
  ["hasn't finished", [CSV, { 'results/lab3a/unfinished/report.html': '' }], GRADED],
  ['the overrides of Ann Ames', [CSV, add('appeals.csv', 'ann,total,8,appeal')], GRADED],
  [
    'the submission times, extensions or groups of',
    [CSV, edit('a.csv', 'bob,2020-10-01', 'bob,2020-10-02')],
    GRADED,
  ],
  [
    'overrides of students without a result',
    [CSV, add('roster.csv', 'cy,Cy Cruz'), add('appeals.csv', 'cy,total,8,oral exam')],
    GRADED,
  ],
  ['These submissions are new or have changed', [CSV, { 'class/bob/raft.ts': codeOf('new') }], GRADED],
  [
    'The settings have no assignment "lab3a"',
    [CSV, edit('grading.yaml', 'lab3a:', 'week1:')],
    set('results: results/lab3a', 'assignments', 'week1'),
  ],
  [
    'These results were moved from',
    [
      GRADED,
      move('results/lab3a', 'archive/2020/lab3a/results'),
      own('points: 20'),
      exportAs('csv', 'archive/2020/lab3a/results'),
    ],
    flags(/add (--as-graded)/),
  ],
  [
    'lacks the corrections of ann',
    [
      GRADED,
      { 'fixed/raft.ts': codeOf('fixed') },
      from('fixed'),
      flags('--student ann'),
      once,
      runs(`${GRADE} --out trial`),
      exportAs('csv', 'trial'),
    ],
    flags('--from', /Export from (\S+),/),
  ],
];

/** Stops for the platforms' gradebooks. */
export const IN_GRADEBOOKS: readonly Stop[] = [
  ['pass it with --roster', [GRADED, exportAs('canvas')], [{ [BOOK]: CANVAS }, flags(`--roster ${BOOK}`)]],
  [
    'There is no encoding chinese-1',
    [into('canvas', CANVAS), flags('--encoding chinese-1')],
    flags('--encoding gbk'),
  ],
  inDownload("isn't a Canvas gradebook", 'canvas', BLACKBOARD, CANVAS),
  inDownload("isn't a Blackboard gradebook", 'blackboard', CANVAS, BLACKBOARD),
  inDownload("isn't a Brightspace gradebook", 'brightspace', CANVAS, BRIGHTSPACE),
  inDownload('as the points possible of', 'canvas', CANVAS.replace('10', 'ten'), CANVAS),
  inDownload("That isn't a number", 'brightspace', BRIGHTSPACE.replace('10', '1.0.0'), BRIGHTSPACE),
  inDownload('set its display to "Score"', 'blackboard', BLACKBOARD.replace('Score', 'Letter'), BLACKBOARD),
  inDownload(
    "Check that it's the gradebook of this class",
    'canvas',
    CANVAS.replace(/Ann.*/s, 'Cy,cy,S,'),
    CANVAS,
  ),
  inDownload('has no column for lab3a. Create the assignment', 'canvas', canvasWith(), CANVAS),
  ['choose it with --column', into('canvas', canvasWith('Elections (1)')), flags('--column Elections')],
  [
    'has no column "Lab 9"',
    [into('canvas', CANVAS), flags('--column "Lab 9"')],
    flags('--column "Lab 3A (1)"'),
  ],
  [
    'Choose the column for lab3a',
    into('canvas', canvasWith('Lab 3A (1)', 'Lab 3A (2)')),
    flags('--column "Lab 3A (2)"'),
  ],
  [
    'Use the full title',
    [into('canvas', canvasWith('Lab 3A (1)', 'Lab 3A (2)')), flags('--column "Lab 3A"')],
    flags('--column', /such as (".*")/),
  ],
  [
    '"Username" doesn\'t take points',
    [into('brightspace', BRIGHTSPACE), flags('--column Username')],
    flags('--column "Lab 3A"'),
  ],
  [
    'has no assignment column',
    [withoutAssignments(), ofLabs(canvasWith())],
    { [BOOK]: canvasWith('Raft (1)') },
  ],
  [
    'has no column for raft',
    [withoutAssignments(), ofLabs(canvasWith('Quiz (1)'))],
    { [BOOK]: canvasWith('Raft (1)') },
  ],
  [
    'Choose the column for the points',
    [withoutAssignments(), ofLabs(canvasWith('Quiz (1)', 'Lab (2)'))],
    flags('--column Lab'),
  ],
  [
    'may be for just one',
    [withTwoLabs(), ofLabs(canvasWith('Lab (1)')), flags('--column Lab')],
    flags('--column Lab', /--lab \w+/),
  ],
  ['Give it with --out-of', into('canvas', CANVAS.replace('10', '')), flags(/such as (--out-of \d+)/)],
  [
    'is older than your last export',
    [into('canvas', CANVAS), once, anHourLater],
    // The first file was never imported, and Canvas can't show that.
    [{ [BOOK]: CANVAS }, flags('--overwrite ann --overwrite bob')],
  ],
  [
    'belong to the same student',
    [
      withoutAssignments('roster: null'),
      remove('roster.csv'),
      { 'class/bberg/raft.ts': codeOf('old') },
      scripted(({ test }, name) => (name === 'bberg' && test.endsWith('crash') ? 'fail' : undefined)),
      ofLabs(WITH_LOGINS),
    ],
    [remove('class/bberg'), runs(GRADE_LABS)],
  ],
  ['Remove --out-of', [into('canvas', CANVAS), flags('--out-of 20')], flags()],
  [
    'Give --overwrite their id',
    [into('canvas', CANVAS), flags('--overwrite anne')],
    flags('--overwrite ann'),
  ],
  [
    'If you delete it',
    [into('canvas', CANVAS), { 'results/lab3a/exports.json': '{' }],
    remove('results/lab3a/exports.json'),
  ],
  ["isn't a Moodle grading worksheet", intoMoodle(CANVAS), { [BOOK]: worksheet() }],
  ['has no column "Points"', [intoMoodle(), flags('--column Points')], flags('--column Grade')],
  [
    'Moodle imports points only from',
    [intoMoodle(), flags('--column Status')],
    flags('--column', /the column (".*")/),
  ],
  [
    'set the type of the grade to "Point"',
    intoMoodle(worksheet().replaceAll('10.00', '"fail,pass"')),
    { [BOOK]: worksheet() },
  ],
  [
    'set the type of the grade to "Point"',
    intoMoodle(worksheet().replaceAll('10.00', '0')),
    { [BOOK]: worksheet() },
  ],
  [
    'are impossible in UTC. Set your Moodle profile',
    intoMoodle(commentedAt('2999-10-02 09:00')),
    [{ [BOOK]: commentedAt('2020-10-02 09:00') }, GRADED],
  ],
  [
    "doesn't fit the due date in UTC. Set your Moodle profile",
    intoMoodle(BO_SEEMS_LATE),
    [{ [BOOK]: commentedAt('2020-10-02 12:00') }, GRADED],
  ],
  [
    'To use it anyway, add --column',
    [intoMoodle(), worksheetIn('download/lab3b.csv')],
    flags('--column Grade'),
  ],
  [
    'name it "lab3a.csv"',
    [intoMoodle(worksheet({ first: 21 })), worksheetIn('download/grades.csv')],
    [move('download/grades.csv', BOOK), exportAs(`moodle --roster ${BOOK}`)],
  ],
];
