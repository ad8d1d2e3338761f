/* The files that a teacher downloads from each platform. */
import { DAY_MS, DUE_MS, timeOn, type Assignment, type Student, type Term, type Work } from './deserved.ts';

export type Files = Record<string, string>;
type Rows = readonly (readonly (string | number)[])[];

/** The state of one assignment on the platform. */
export interface Column {
  readonly term: Term;
  readonly assignment: Assignment;
  readonly maximum: number;
  readonly cells: ReadonlyMap<Student, number>;
  /** The gradebook has a quiz with a similar title, and not yet this assignment. */
  readonly isQuiz?: boolean;
}

export interface Platform {
  readonly hasGroups: boolean;
  /** The format of `results export`. */
  readonly format: string;
  /** True if the gradebook shows when each student last handed in. */
  readonly showsTimes?: true;
  /** What the teacher calls a student in their own lists. */
  readonly idOf: (student: Student) => string;
  /** The submissions, by their paths in the download. */
  submissions(column: Column): Files;
  gradebook(column: Column): string;
  /** The class list, where it isn't the gradebook. */
  list?(column: Column): string;
  groups?(column: Column): string;
  /** True if the platform's files show this team's extension, so the teacher doesn't list it. */
  showsExtension(work: Work | undefined): boolean;
}

export const csv = (rows: Rows) =>
  rows
    .map((row) => `${row.map((cell) => (/[",]/.test(`${cell}`) ? `"${cell}"` : cell)).join(',')}\n`)
    .join('');

const loginOf = ({ login }: Student) => login;
const emailOf = ({ login }: Student) => `${login}@uni.edu`;
const nameOf = ({ first, last }: Student) => `${first} ${last}`;
const titleOf = ({ assignment, isQuiz }: Column) =>
  assignment.replace('lab', 'Lab ') + (isQuiz ? ' quiz' : '');
const columnId = ({ assignment, isQuiz }: Column) => `${isQuiz ? 7 : 8}1${assignment.at(-1)}`;
const cellOf = ({ cells }: Column, student: Student) => cells.get(student)?.toFixed(2) ?? '';
export const isoOf = (ms: number) => new Date(ms).toISOString().replace('.000', '');

const MOODLE_TIME = new Intl.DateTimeFormat('en-GB', {
  timeZone: 'UTC',
  dateStyle: 'full',
  timeStyle: 'short',
});
const inWords = (ms: number) => MOODLE_TIME.format(ms).replace(' at ', ', ');

function handedIn({ term, assignment }: Column) {
  return term.teams.flatMap((team) => {
    const work = term.workOf(team, assignment);
    if (work === undefined) return [];
    const lateMs = Math.max(0, timeOn(work.day) - DUE_MS - team.extraDays[assignment] * DAY_MS);
    const [sender] = team.members as [Student];
    const upload = `${assignment.at(-1)}${1000 + team.number}${work.day + 1}`;
    const code = `export const upload${upload} = [${work.passes.join(', ')}];\n`;
    return [{ team, sender, lateMs, atMs: timeOn(work.day), upload, code }];
  });
}

function canvasGradebook(column: Column): string {
  return csv([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', `${titleOf(column)} (${columnId(column)})`],
    ['    Points Possible', '', '', '', '', column.maximum],
    ...column.term.students.map((one) => [
      `${one.last}, ${one.first}`,
      `7${one.id}`,
      one.id,
      one.login,
      'A',
      cellOf(column, one),
    ]),
  ]);
}

const canvas: Platform = {
  idOf: loginOf,
  hasGroups: true,
  format: 'canvas',
  submissions: (column) =>
    Object.fromEntries(
      handedIn(column).map(({ team, sender, lateMs, upload, code }) => {
        const name = team.members.length > 1 ? `team${team.number}` : `${sender.last}${sender.first}`;
        const mark = lateMs > 0 ? '_LATE' : '';
        return [`${name.toLowerCase()}${mark}_7${sender.id}_${upload}_raft.ts`, code];
      }),
    ),
  gradebook: canvasGradebook,
  groups: ({ term }) =>
    csv([
      ['name', 'canvas_user_id', 'login_id', 'group_name'],
      ...term.teams.flatMap(({ members, number }) =>
        members.map((one) => [
          nameOf(one),
          `7${one.id}`,
          one.login,
          members.length > 1 ? `Team ${number}` : '',
        ]),
      ),
    ]),
  showsExtension: () => false,
};

const moodle: Platform = {
  idOf: emailOf,
  showsTimes: true,
  hasGroups: true,
  format: 'moodle',
  submissions: (column) =>
    Object.fromEntries(
      handedIn(column).map(({ team, sender, code }) => {
        const name = hasPairs(column)
          ? `Team ${team.number}_${300 + team.number}`
          : `${nameOf(sender)}_${participant(column, sender)}`;
        return [`${name}_assignsubmission_file/raft.ts`, code];
      }),
    ),
  gradebook(column) {
    const { term, assignment } = column;
    const rows = term.students.map((one) => {
      const team = term.teamOf(one);
      const [work, days] = [term.workOf(team, assignment), team.extraDays[assignment]];
      const extension = days === 0 ? '' : ` - Extension granted until: ${inWords(DUE_MS + days * DAY_MS)}`;
      const lateDays = (work?.day ?? 0) - days;
      const late = lateDays > 0 ? ` - ${lateDays > 1 ? `${lateDays - 1} days ` : ''}19 hours late` : '';
      const status = (work === undefined ? 'No submission' : `Submitted for grading${late}`) + extension;
      const time = work === undefined ? '-' : inWords(timeOn(work.day));
      const person = [`Participant ${participant(column, one)}`, nameOf(one), emailOf(one), status];
      const group = hasPairs(column) ? [`Team ${team.number}`] : [];
      return [...person, ...group, cellOf(column, one), column.maximum.toFixed(2), 'Yes', time, '-', ''];
    });
    const start = [
      'Identifier',
      'Full name',
      'Email address',
      'Status',
      ...(hasPairs(column) ? ['Group'] : []),
    ];
    const end = ['Last modified (submission)', 'Last modified (grade)', 'Feedback comments'];
    return csv([[...start, 'Grade', 'Maximum grade', 'Grade can be changed', ...end], ...rows]);
  },
  showsExtension: () => true,
};

/** In Moodle, either everyone is in a group or nobody is. */
const hasPairs = ({ term }: Column) => term.teams.some(({ members }) => members.length > 1);
/** Moodle numbers the participants of each assignment anew. */
const participant = ({ assignment }: Column, { id }: Student) => `${assignment.at(-1)}${id}`;

const blackboard: Platform = {
  idOf: loginOf,
  hasGroups: false,
  format: 'blackboard',
  submissions: (column) =>
    Object.fromEntries(
      handedIn(column).flatMap(({ sender, atMs, code }) => {
        const attempt = `${titleOf(column)}_${sender.login}_attempt_${isoOf(atMs).replace(/[T:]/g, '-').slice(0, -1)}`;
        return [
          [`${attempt}_raft.ts`, code],
          [`${attempt}.txt`, `Name: ${nameOf(sender)} (${sender.login})\n`],
        ];
      }),
    ),
  gradebook: (column) =>
    csv([
      [
        'Last Name',
        'First Name',
        'Username',
        'Student ID',
        `${titleOf(column)} [Total Pts: ${column.maximum} Score] |${columnId(column)}`,
      ],
      ...column.term.students.map((one) => [one.last, one.first, one.login, one.id, cellOf(column, one)]),
    ]),
  showsExtension: () => false,
};

/** Brightspace's file names have an id that no list has, followed by the assignment's. */
export const brightspaceId = ({ id }: Student) => `9${id}-`;

const brightspace: Platform = {
  idOf: loginOf,
  hasGroups: false,
  format: 'brightspace',
  submissions: (column) =>
    Object.fromEntries(
      handedIn(column).map(({ sender, atMs, code }) => {
        const day = new Date(atMs).getUTCDate();
        return [
          `${brightspaceId(sender)}${columnId(column)} - ${nameOf(sender)} - Oct ${day}, 2026 700 AM/raft.ts`,
          code,
        ];
      }),
    ),
  gradebook: (column) =>
    csv([
      [
        'OrgDefinedId',
        'Username',
        'Last Name',
        'First Name',
        `${titleOf(column)} Points Grade <Numeric MaxPoints:${column.maximum}>`,
        'End-of-Line Indicator',
      ],
      ...column.term.students.map((one) => [
        `#${one.id}`,
        `#${one.login}`,
        one.last,
        one.first,
        cellOf(column, one),
        '#',
      ]),
    ]),
  showsExtension: () => false,
};

/** Gradescope collects the work, and the points go to Canvas. */
const gradescope: Platform = {
  idOf: ({ id }) => id,
  hasGroups: true,
  format: 'canvas',
  submissions(column) {
    const all = handedIn(column);
    const entries = all.map(({ team, atMs, upload }) => {
      const people = team.members.map(
        (one) => `  - :name: ${nameOf(one)}\n    :sid: '${one.id}'\n    :email: ${emailOf(one)}\n`,
      );
      const time = isoOf(atMs).replace('T', ' ').replace('Z', '.000000000 Z');
      return `submission_${upload}:\n  :submitters:\n${people.join('')}  :created_at: ${time}\n`;
    });
    return {
      ...Object.fromEntries(all.map(({ upload, code }) => [`submission_${upload}/raft.ts`, code])),
      'submission_metadata.yml': `---\n${entries.join('')}`,
    };
  },
  gradebook: canvasGradebook,
  list(column) {
    const all = handedIn(column);
    const rows = column.term.students.map((one) => {
      const own = all.find(({ team }) => team.members.includes(one));
      const person = [one.first, one.last, one.id, emailOf(one)];
      if (own === undefined) return [...person, 'Missing', '', '', ''];
      const time = isoOf(own.atMs).replace('T', ' ').replace('Z', ' +0000');
      return [...person, 'Ungraded', own.upload, time, `${own.lateMs / 3_600_000}:00:00`.padStart(8, '0')];
    });
    return csv([
      [
        'First Name',
        'Last Name',
        'SID',
        'Email',
        'Status',
        'Submission ID',
        'Submission Time',
        'Lateness (H:M:S)',
      ],
      ...rows,
    ]);
  },
  showsExtension: (work) => work !== undefined,
};

/** Classroom 50 collects the work, and the points go to Canvas. Some students backdate their last commit. */
const classroom50: Platform = {
  idOf: loginOf,
  hasGroups: false,
  format: 'canvas',
  submissions: (column) =>
    Object.fromEntries(
      handedIn(column).map(({ sender, code }) => [`${column.assignment}-${sender.login}/raft.ts`, code]),
    ),
  gradebook: canvasGradebook,
  list(column) {
    const all = handedIn(column);
    const rows = column.term.students.map((one) => {
      const own = all.find(({ sender }) => sender === one);
      if (own === undefined) return [one.login, '', '', '', '', ''];
      const committedMs = own.team.number % 2 === 0 ? own.atMs - 10 * DAY_MS : own.atMs;
      const tag = `submit/${isoOf(own.atMs).replaceAll(':', '-')}-a1b${1000 + own.team.number}`;
      return [one.login, 1, 1, isoOf(committedMs), tag, one.login];
    });
    return csv([['username', 'score', 'max_score', 'datetime', 'submission_tag', 'submitted_by'], ...rows]);
  },
  showsExtension: () => false,
};

export const PLATFORMS = { canvas, moodle, blackboard, brightspace, gradescope, classroom50 };
export type PlatformName = keyof typeof PLATFORMS;
