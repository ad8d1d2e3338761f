import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/*
 * Builds a class of forty for each platform, following that platform's rules for names, groups, repeated file names,
 * typed text and absent students. Each student comes with their expected result.
 */

/** The expected result of a student. */
export interface Expected {
  readonly id: string;
  readonly status: 'graded' | 'missing' | 'refused';
  /** The names of the files that are graded. */
  readonly files?: readonly string[];
  /** Text that the row must contain. */
  readonly says?: RegExp;
  readonly daysLate?: number;
}

/** An export on disk. */
export interface PlatformClass {
  readonly submissions: string;
  readonly roster: { readonly file: string; readonly groups?: string };
  readonly students: readonly Expected[];
}

interface Student {
  readonly i: number;
  readonly first: string;
  readonly last: string;
}

const FIRST = ['Jane', 'François', 'Seán', 'Kasia', 'Anh', 'Xiǎo Míng', 'Ana', 'Øystein'];
const LAST = ['Doe', 'Müller', "O'Connor", 'Żółta', 'Nguyễn', 'Li', 'García López', 'Ås'];
const STUDENTS: readonly Student[] = Array.from({ length: 40 }, (_, i) => ({
  i,
  first: FIRST[i % FIRST.length] ?? '',
  last: `${LAST[Math.floor(i / FIRST.length)] ?? ''}${i % 7 === 0 ? '-Smith' : ''}`,
}));

const CODE = "import './log';\n";

class Folder {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  put(path: string, content = CODE): void {
    const file = join(this.#root, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }

  csv(path: string, rows: readonly (readonly (string | number)[])[]): string {
    const quote = (cell: string | number): string =>
      /[",\n]/.test(String(cell)) ? `"${String(cell).replaceAll('"', '""')}"` : String(cell);
    this.put(path, rows.map((row) => `${row.map(quote).join(',')}\n`).join(''));
    return join(this.#root, path);
  }
}

/** Canvas lowercases a name and keeps only letters, marks, digits and underscores. */
function canvasName(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\p{M}\p{N}\p{Pc}]/gu, '');
}

/** Canvas: a group of three hands in once, under the group's name and its first member's id. */
export function canvasClass(root: string): PlatformClass {
  const folder = new Folder(root);
  let file = 70_000;
  const students = STUDENTS.map((student): Expected => {
    const id = String(5000 + student.i);
    const own = canvasName(`${student.last}, ${student.first}`);
    const put = (name: string, text?: string): void => folder.put(`submissions/${name}`, text);
    const both = ['log.ts', 'toy.ts'];
    if (student.i < 9) {
      const team = `Team ${String.fromCharCode(65 + Math.floor(student.i / 3))}`;
      if (student.i % 3 === 0) {
        put(`${canvasName(team)}_${id}_${file++}_toy.ts`);
        put(`${canvasName(team)}_${id}_${file++}_log.ts`, '');
      }
      return { id, status: 'graded', files: both };
    }
    if (student.i < 12) return { id, status: 'missing', says: /Nothing was handed in/ };
    if (student.i === 12) {
      put(`${own}_${id}_text.html`, '<h1>My code</h1>');
      return { id, status: 'refused', says: /typed in/ };
    }
    if (student.i === 13) {
      put(`${own}_LATE_${id}_link.html`, '<a href="https://example.edu">');
      return { id, status: 'refused', says: /typed in/ };
    }
    // On the third and ninth upload, Canvas has renamed the files.
    const again = student.i === 15 ? '-9b2d5c1e-0f3a-4b6c-8d7e-112233445566' : student.i === 14 ? '-2' : '';
    const late = student.i % 10 === 8 ? '_LATE' : '';
    put(`${own}${late}_${id}_${file++}_toy${again}.ts`);
    put(`${own}${late}_${id}_${file++}_log${again}.ts`, '');
    const renamed = again === '' ? {} : { says: /was graded as "toy.ts"/ };
    return {
      id,
      status: 'graded',
      files: both,
      ...renamed,
      ...(late === '' ? {} : { says: /marked this as late/ }),
    };
  });
  // This student chose a file name that ends in a number.
  folder.put(`submissions/doejane_4999_${file++}_toy.ts`, "import './log-2';\n");
  folder.put(`submissions/doejane_4999_${file++}_log-2.ts`, '');
  const own = { id: '4999', status: 'graded', files: ['log-2.ts', 'toy.ts'] } as const;
  return {
    submissions: join(root, 'submissions'),
    roster: canvasLists(folder),
    students: [own, ...students],
  };
}

function canvasLists(folder: Folder): PlatformClass['roster'] {
  const people = STUDENTS.map(({ i, first, last }) => [`${last}, ${first}`, 5000 + i, `u${i}`, 'A']);
  const roster = folder.csv('gradebook.csv', [
    ['Student', 'ID', 'SIS Login ID', 'Section', 'Lab 2 (811)', 'Final Score'],
    ['', '', '', '', 'Manual Posting', ''],
    ['    Points Possible', '', '', '', 10, '(read only)'],
    ['Doe, Jane', 4999, 'jdoe', 'A', '', ''],
    ...people.map((row) => [...row, '', '']),
    ['Student, Test', 9999, 'c0ffee'.repeat(6) + 'abcd', 'A', '', ''],
  ]);
  const groups = folder.csv('groups.csv', [
    [
      'name',
      'canvas_user_id',
      'user_id',
      'login_id',
      'sections',
      'group_name',
      'canvas_group_id',
      'group_id',
    ],
    ...STUDENTS.slice(0, 9).map(({ i, first, last }) => {
      const group = Math.floor(i / 3);
      return [
        `${first} ${last}`,
        5000 + i,
        '',
        `u${i}`,
        'A',
        `Team ${String.fromCharCode(65 + group)}`,
        group,
        '',
      ];
    }),
  ]);
  return { file: roster, groups };
}

/** Moodle: everyone works in teams, and team ids overlap with student ids. */
export function moodleTeams(root: string): PlatformClass {
  const folder = new Folder(root);
  const team = ({ i }: Student): number => Math.floor(i / 4);
  const students = STUDENTS.map((student): Expected => {
    const id = `Participant ${100 + student.i}`;
    const number = team(student);
    // The last team has no group in Moodle, so it hands in as "Default group", without an id.
    const name = number === 9 ? 'Default group' : `Team ${number}_${100 + number}`;
    if (number === 8) return { id, status: 'missing', says: /Nothing was handed in/ };
    if (student.i % 4 === 0) {
      folder.put(`submissions/${name}_assignsubmission_file/toy.ts`);
      folder.put(`submissions/${name}_assignsubmission_file/log.ts`, '');
      folder.put(`submissions/${name}_assignsubmission_onlinetext/onlinetext.html`, '');
    }
    if (number === 9) return { id, status: 'graded', says: /without a group share this upload/ };
    return { id, status: 'graded', files: ['log.ts', 'toy.ts'], ...(number === 3 ? { daysLate: 2 } : {}) };
  });
  const roster = moodleWorksheet(folder, (student) =>
    team(student) === 9 ? ['Default group'] : [`Team_${team(student)}`],
  );
  return { submissions: join(root, 'submissions'), roster: { file: roster }, students };
}

/** Moodle: each student hands in alone. Files and typed text each get a folder. */
export function moodleClass(root: string): PlatformClass {
  const folder = new Folder(root);
  const students = STUDENTS.map((student): Expected => {
    const id = `Participant ${100 + student.i}`;
    const person = `${student.first} ${student.last.replaceAll("'", '')}`;
    const name = `submissions/${person}_${100 + student.i}_assignsubmission_`;
    if (student.i > 35) return { id, status: 'missing', says: /Nothing was handed in/ };
    const typed = student.i === 4 || student.i === 5 ? '<p>See my file</p>' : '';
    folder.put(`${name}onlinetext/onlinetext.html`, typed);
    if (student.i === 5) return { id, status: 'refused', says: /typed in/ };
    folder.put(`${name}file/toy.ts`);
    folder.put(`${name}file/log.ts`, '');
    const late = student.i >= 12 && student.i < 16 ? { daysLate: 2 } : {};
    return {
      id,
      status: 'graded',
      files: ['log.ts', 'toy.ts'],
      ...late,
      ...(student.i === 4 ? { says: /Typed text was ignored/ } : {}),
    };
  });
  const roster = moodleWorksheet(folder, undefined);
  return { submissions: join(root, 'submissions'), roster: { file: roster }, students };
}

function moodleWorksheet(folder: Folder, team: ((student: Student) => string[]) | undefined): string {
  const group = team === undefined ? [] : ['Group'];
  return folder.csv('worksheet.csv', [
    ['Identifier', 'Full name', 'Email address', 'Status', ...group, 'Grade', 'Maximum grade'].concat(
      'Grade can be changed',
      'Last modified (submission)',
      'Last modified (grade)',
      'Feedback comments',
    ),
    ...STUDENTS.map((student) => {
      const { i, first, last } = student;
      const isLate = Math.floor(i / 4) === 3;
      const time = isLate ? 'Saturday, 3 October 2026, 9:15 AM' : 'Thursday, 1 October 2026, 8:30 PM';
      const absent = team === undefined ? i > 35 : Math.floor(i / 4) === 8;
      const status = absent
        ? 'No submission'
        : `Submitted for grading${isLate ? ' - 1 day 9 hours late' : ''}`;
      const person = [`Participant ${100 + i}`, `${first} ${last}`, `s${i}@uni.edu`, status];
      return [...person, ...(team?.(student) ?? []), '', '10.00', 'Yes', absent ? '-' : time, '-', ''];
    }),
  ]);
}

/** Gradescope: one folder per submission, plus a metadata file. Some students have no id, only a name and email. */
export function gradescopeClass(root: string): PlatformClass {
  const folder = new Folder(root);
  const inner = 'export/assignment_811_export';
  const entries: string[] = [];
  const students = STUDENTS.map((student): Expected => {
    const { i } = student;
    const id = i % 5 === 1 ? `s${i}@uni.edu` : `00${700 + i}`;
    if (i > 36) return { id, status: 'missing', says: /Nothing was handed in/ };
    const isPair = i < 8;
    if (!isPair || i % 2 === 0) {
      folder.put(`${inner}/submission_${3000 + i}/toy.ts`);
      folder.put(`${inner}/submission_${3000 + i}/log.ts`, '');
      entries.push(gradescopeEntry(student, isPair ? [student, STUDENTS[i + 1] ?? student] : [student]));
    }
    return {
      id,
      status: 'graded',
      files: ['log.ts', 'toy.ts'],
      ...(i === 20 ? { daysLate: 1, says: /download has no extensions/ } : {}),
    };
  });
  folder.put(`${inner}/submission_metadata.yml`, `---\n${entries.join('...\n')}`);
  const roster = folder.csv('roster.csv', [
    ['First Name', 'Last Name', 'SID', 'Email', 'Role', 'Sections'],
    ...STUDENTS.map(({ i, first, last }) => [first, last, sidOf(i), `s${i}@uni.edu`, 'Student', '']),
    ['Ada', 'Byron', '', 'ada@uni.edu', 'Instructor', ''],
  ]);
  return { submissions: join(root, 'export'), roster: { file: roster }, students };
}

function sidOf(i: number): string {
  return i % 5 === 1 ? '' : `00${700 + i}`;
}

function gradescopeEntry({ i }: Student, submitters: readonly Student[]): string {
  const people = submitters.map(
    (one) =>
      `  - :name: ${one.first} ${one.last}\n    :sid: '${sidOf(one.i)}'\n    :email: s${one.i}@uni.edu\n`,
  );
  const time = i === 20 ? '2026-10-02 10:00:00.123456789 Z' : '2026-10-01 12:00:00.000000000 Z';
  return (
    `submission_${3000 + i}:\n  :submitters:\n${people.join('')}  :created_at: &${i + 1} ${time}\n` +
    `  :score: 0.0\n  :history:\n  - :id: 1\n    :created_at: *${i + 1}\n`
  );
}

/** GitHub Classroom and Classroom 50: clones are named after the assignment and account. A team shares one clone. */
export function githubClass(root: string): PlatformClass {
  const folder = new Folder(root);
  const account = (i: number): string => (i % 3 === 0 ? `user-${i}` : `Dev${i}`);
  const owner = (i: number): number => (i < 10 ? i - (i % 2) : i);
  const students = STUDENTS.map(({ i }): Expected => {
    const id = `s${i}@uni.edu`;
    if (i > 36) return { id, status: 'missing', says: /Nothing was handed in/ };
    const clone = `submissions/lab-2-${account(owner(i)).toLowerCase()}`;
    if (owner(i) === i) {
      // Some students work in a clone of the course, others in the repository root.
      const place = i % 4 === 0 ? 'work/toy/' : '';
      folder.put(`${clone}/${place}toy.ts`);
      folder.put(`${clone}/${place}log.ts`, '');
      folder.put(`${clone}/package.json`, '{}');
      folder.put(`${clone}/.git/HEAD`, 'ref: refs/heads/main');
    }
    const late = i === 30 ? { daysLate: 1 } : {};
    if (owner(i) % 4 !== 0)
      return { id, status: 'graded', files: ['log.ts', 'package.json', 'toy.ts'], ...late };
    return { id, status: 'graded', files: ['log.ts', 'toy.ts'], says: /was found in "work\/toy"/, ...late };
  });
  const roster = folder.csv('grades.csv', [
    [
      'assignment_name',
      'github_username',
      'roster_identifier',
      'student_repository_name',
      'submission_timestamp',
    ],
    ...STUDENTS.map(({ i }) => [
      'Lab 2',
      account(i),
      `s${i}@uni.edu`,
      i > 36 ? '' : `lab-2-${account(owner(i)).toLowerCase()}`,
      i > 36 ? '' : i === 30 ? '2026-10-02 08:00:00 UTC' : '2026-10-01 08:00:00 UTC',
    ]),
  ]);
  return { submissions: join(root, 'submissions'), roster: { file: roster }, students };
}
