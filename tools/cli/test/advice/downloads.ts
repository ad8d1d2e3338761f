/* The stops for the wrong submissions, and for a results folder that can't be written. */
import { globSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CANVAS_FILES, inFolder, onMoodle, withCanvasIds, worksheet } from './platforms.ts';
import {
  bytes,
  codeOf,
  flags,
  from,
  GRADE,
  GRADE_B,
  move,
  namesakes,
  remove,
  runs,
  scripted,
  set,
  wants,
  zipOf,
  type Step,
  type Stop,
} from './steps.ts';

const ON_CANVAS = [withCanvasIds, remove('class'), inFolder('class', CANVAS_FILES)];
const UNNUMBERED = [
  remove('class'),
  inFolder('class', { 'Ann Ames/raft.ts': codeOf('ann'), 'Bo Berg/raft.ts': codeOf('bob') }),
];
const ZIP = bytes('lab3a.zip', zipOf(CANVAS_FILES));
const AS_ZIP = [withCanvasIds, ZIP, from('lab3a.zip')];

/** A download whose last file claims to unpack to more than the limit. */
function hugeZip(): Buffer {
  const zip = zipOf({ ...CANVAS_FILES, 'bergbo_102_3_raft.log': 'a long log' });
  const SIZE_IN_ENTRY = 24;
  zip.writeUInt32LE(2001 * 2 ** 20, zip.lastIndexOf('PK\x01\x02') + SIZE_IN_ENTRY);
  return zip;
}

/** Changes the lock file of the results while the grading is under way. */
function duringGrading(change: (lock: string) => void): Step {
  return (teacher) => {
    teacher.script = () => {
      for (const lock of globSync(teacher.in('results/lab3a/{.,}*lock*'))) change(lock);
      return undefined;
    };
  };
}

const undisturbed = scripted(() => undefined);
const garbled = (folder: string): Buffer =>
  Buffer.concat([Buffer.from(folder), Buffer.from('/\xff.txt', 'latin1')]);

/** Paths that aren't this assignment's class. */
export const IN_DOWNLOADS: readonly Stop[] = [
  ['There is no folder or archive clas.', from('clas'), from('class')],
  ["isn't a folder, a TypeScript file", from('roster.csv'), from('class')],
  ['There is no submission in empty', [{ 'empty/.keep': '' }, from('empty')], from('class')],
  [
    'Grade that zip instead of its folder',
    [withCanvasIds, ZIP, remove('class'), move('lab3a.zip', 'class/all.zip')],
    from(/(\S+) is a whole class/),
  ],
  [
    'contains a single folder with several',
    [move('class', 'download/all'), from('download')],
    from(/grade (\S+)\. /),
  ],
  [
    'has a folder for each assignment',
    [move('class', 'all/lab3a'), { 'all/lab3b/ann/raft.ts': codeOf('ann') }, from('all')],
    from(/Grade (\S+)\./),
  ],
  [
    'seems to hold the work for lab3b',
    [move('class', 'Lab_3B'), from('Lab_3B')],
    [wants(GRADE_B), from('Lab_3B')],
  ],
  [
    "Grade the platform's zip itself",
    [ON_CANVAS, (teacher) => writeFileSync(garbled(teacher.in('class')), '')],
    AS_ZIP,
  ],
  [
    'into a folder that you can write to',
    [AS_ZIP, { 'lab3a.zip.unpacked': '' }],
    [move('lab3a.zip', 'new/lab3a.zip'), from('new/lab3a.zip')],
  ],
  [
    'leads out of its folder',
    [AS_ZIP, bytes('lab3a.zip', zipOf({ ...CANVAS_FILES, '../notes.txt': '' }))],
    ZIP,
  ],
  ['Remove its largest files, such as "bergbo_102_3_raft.log"', [AS_ZIP, bytes('lab3a.zip', hugeZip())], ZIP],
  [
    'were already graded for lab3a',
    [ON_CANVAS, runs(GRADE), wants(GRADE_B)],
    set(/add "(.*?)"/, 'assignments', 'lab3b'),
  ],
  [
    "Moodle's worksheet was already used for lab3a",
    [onMoodle(), UNNUMBERED, runs(GRADE), { 'b.csv': worksheet() }, wants(GRADE_B)],
    { 'b.csv': worksheet({ first: 21 }) },
  ],
  [
    'The names or times of these submissions fit lab3a',
    [namesakes, move('a.csv', 'b.csv'), { 'a.csv': 'id,handed in\n' }, wants(GRADE_B)],
    set(/add "(.*?)"/, 'assignments', 'lab3b'),
  ],
];

/** Trouble with the results folder. */
export const IN_RESULTS: readonly Stop[] = [
  ['The results cannot be written to', [{ taken: '' }, flags('--out taken/results')], flags('--out free')],
  ['is a folder', { 'results/lab3a/report.html/mine.txt': '' }, remove('results/lab3a/report.html')],
  [
    'The results cannot be written to',
    duringGrading((lock) => mkdirSync(join(dirname(lock), 'report.html'), { recursive: true })),
    [undisturbed, remove('results/lab3a/report.html')],
  ],
  ['Another grading took over', duringGrading(rmSync), undisturbed],
  [
    'The results cannot be written to',
    duringGrading((lock) => {
      rmSync(lock);
      symlinkSync('.', lock);
    }),
    undisturbed,
  ],
];
