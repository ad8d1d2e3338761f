/* Small lists and downloads in the shape that the platforms give them. */
import { codeOf, own, remove, set, type Files, type Step } from './steps.ts';

/** Canvas's gradebook. */
export const CANVAS =
  'Student,ID,Section,Lab 3A (1)\nPoints Possible,,,10\nAnn Ames,ann,S,\nBo Berg,bob,S,\n';
/** Blackboard's. */
export const BLACKBOARD =
  'Last Name,First Name,Username,Lab 3A [Total Pts: 10 Score] |1\nAmes,Ann,ann,\nBerg,Bo,bob,\n';
/** Brightspace's. */
export const BRIGHTSPACE =
  'Username,Lab 3A Points Grade <Numeric MaxPoints:10>,End-of-Line Indicator\n#ann,,#\n#bob,,#\n';

/** The files in Canvas's download. */
export const CANVAS_FILES: Files = {
  'amesann_101_1_raft.ts': codeOf('ann'),
  'bergbo_102_2_raft.ts': codeOf('bob'),
};

/** The class list has the students' ids on Canvas. */
export const withCanvasIds: Step = {
  'roster.csv': 'id,name,Canvas User ID\nann,Ann Ames,101\nbob,Bo Berg,102\n',
};

/** Puts files into a folder. */
export function inFolder(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
}

/** Canvas's JSON of submissions, with the id of each student's assignment. */
export function canvasJson(assignments = [7, 7]): string {
  const submissions = ['ann', 'bob'].map((id, i) => ({
    user_id: id,
    assignment_id: assignments[i],
    submitted_at: '2020-10-01T11:00:00Z',
  }));
  return JSON.stringify(submissions);
}

interface Worksheet {
  readonly names?: readonly string[];
  /** The number of the first participant. */
  readonly first?: number;
  /** How many students have handed in. */
  readonly handedIn?: number;
}

const SUBMITTED_AT = '"Thursday, 1 October 2020, 11:00 AM"';
const NAMES = ['Ann Ames', 'Bo Berg'];

/** Moodle's grading worksheet. */
export function worksheet({ names = NAMES, first = 11, handedIn = names.length }: Worksheet = {}): string {
  const lines = names.map((name, i) => {
    const [status, time] = i < handedIn ? ['Submitted for grading', SUBMITTED_AT] : ['No submission', '-'];
    const email = `${name.replace(' ', '.').toLowerCase()}@example.edu`;
    return `Participant ${first + i},${name},${email},${status},,10.00,Yes,${time},-,\n`;
  });
  const header =
    'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,' +
    'Last modified (submission),Last modified (grade),Feedback comments\n';
  return header + lines.join('');
}

/** The class hands in on Moodle, and `a.csv` is its worksheet. */
export function onMoodle(sheet: Worksheet = {}): Step {
  const { names = NAMES, first = 11, handedIn } = sheet;
  const uploads = names
    .slice(0, handedIn)
    .map((name, i) => ({ [`class/${name}_${first + i}_assignsubmission_file/raft.ts`]: codeOf(name) }));
  return [
    remove('class', 'roster.csv'),
    set('roster: null'),
    own('roster: { file: a.csv }'),
    uploads,
    { 'a.csv': worksheet(sheet) },
  ];
}
