/* Derives each platform's files from the history. */
import { createHash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { commitsOf, DAY, HOUR, isEnrolled, isReopened, MINUTE, SECOND, uploadAt } from './history.ts';
import type { Assignment, Student, Term, Upload } from './history.ts';
import { canvasColumn, canvasId, emailOf, loginOf, moodleId, type Site } from './site.ts';
import { POSSIBLE, type Case } from './truth.ts';

/** Contents by path. */
export type Files = Record<string, string | Uint8Array>;

/** A student with an upload. */
export interface HandedIn extends Case {
  readonly upload: Upload;
}

/** What a teacher can download from a platform. */
export interface Downloads {
  /** The whole class. */
  readonly classList: (site: Site, at: number) => string;
  /** The platform's list for one assignment, which shows each student's last upload. */
  readonly list?: {
    readonly type: 'csv' | 'json';
    readonly text: (site: Site, assignment: Assignment, at: number) => string;
  };
  /** The contents of the zip. Git has clones instead. */
  readonly work?: (site: Site, uploads: readonly HandedIn[]) => Files;
}

/** The scripted engine reads a run's outcome from this text. */
export const codeOf = ({ quality, number }: Upload): string => `export const ${quality} = ${number};\n`;

/** Joins a table's lines. */
export const table = (header: string, lines: readonly string[]): string => [header, ...lines, ''].join('\n');

const fullName = ({ name }: Student): string => `${name} Example`;
const sectionOf = ({ isInLaterSection }: Student): string => (isInLaterSection ? 'Thursday' : 'Tuesday');
const inUtc = (at: number): string => new Date(at).toISOString().replace('.000', '');

/** Formats a time as `2026-10-01 23:59:59`. */
export function localTime(at: number, zone: string): string {
  const time = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone);
  return time.toPlainDateTime().toString().replace('T', ' ');
}

function registrarsList({ term }: Site, at: number): string {
  const students = term.students.filter((student) => isEnrolled(student, at));
  const lineOf = (one: Student): string =>
    [loginOf(one), fullName(one), emailOf(one), sectionOf(one), 2 + (one.number % 2), 'Enrolled'].join();
  return table('id,name,email,section,Year,Status', students.map(lineOf));
}

/** Canvas shows the points after its own penalty. */
function canvasGradebook(site: Site, at: number): string {
  const { assignments, students } = site.term;
  const lineOf = (student: Student): string => {
    const cases = assignments.flatMap((one) => site.casesAt(one, at));
    const own = cases.filter(({ work }) => work.student === student);
    const cells = own.map((one) => site.gradeOf(one, at)?.toFixed(2));
    const who = [`"Example, ${student.name}"`, canvasId(student), '', emailOf(student), sectionOf(student)];
    return [...who, ...cells].join();
  };
  return table(`Student,ID,SIS User ID,SIS Login ID,Section,${assignments.map(canvasColumn).join()}`, [
    `    Points Possible,,,,,${assignments.map(() => POSSIBLE.toFixed(2)).join()}`,
    ...students.filter((student) => isEnrolled(student, at)).map(lineOf),
  ]);
}

function canvasSubmissions(site: Site, assignment: Assignment, at: number): string {
  const submissions = site.casesAt(assignment, at).map((one) => {
    const [{ student }, upload] = [one.work, uploadAt(one.work, at)];
    return {
      user_id: Number(canvasId(student)),
      assignment_id: 70 + assignment.number,
      submitted_at: upload === undefined ? null : inUtc(upload.at),
      cached_due_date: inUtc(site.deadlineOf(one).epochMilliseconds),
      seconds_late: site.lateBy(one, upload) / SECOND,
      late_policy_status: null,
      ...(upload && { attachments: [{ id: upload.number }] }),
      user: {
        name: fullName(student),
        sortable_name: `Example, ${student.name}`,
        login_id: emailOf(student),
      },
    };
  });
  return JSON.stringify(submissions);
}

function canvasWork(site: Site, uploads: readonly HandedIn[]): Files {
  const nameOf = (one: HandedIn): string => {
    const [{ student }, mark] = [one.work, site.lateBy(one, one.upload) > 0 ? '_LATE' : ''];
    return `example${loginOf(student)}${mark}_${canvasId(student)}_${one.upload.number}_toy.ts`;
  };
  return Object.fromEntries(uploads.map((one) => [nameOf(one), codeOf(one.upload)]));
}

const MOODLE_DAY = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone: 'UTC' });

/** Formats a time as `Friday, 11 December 2026, 5:59 AM`. */
function moodleTime(at: number | undefined, zone: string): string {
  if (at === undefined) return '-';
  const clock = new Date(`${localTime(at, zone)}Z`);
  const day = MOODLE_DAY.format(clock).replace(/^(\w+),? /, '$1, ');
  const [hour, minute] = [clock.getUTCHours(), String(clock.getUTCMinutes()).padStart(2, '0')];
  return `${day}, ${hour % 12 || 12}:${minute} ${hour < 12 ? 'AM' : 'PM'}`;
}

/** Moodle writes the largest unit, and the next one. */
function moodleDuration(ms: number): string {
  const amounts = [ms / DAY, (ms / HOUR) % 24, (ms / MINUTE) % 60, (ms / SECOND) % 60].map(Math.floor);
  const words = ['day', 'hour', 'min', 'sec'].map((unit, i) =>
    amounts[i] === 0 ? '' : `${amounts[i]} ${unit}${amounts[i] === 1 ? '' : 's'}`,
  );
  const largest = words.findIndex((word) => word !== '');
  return `${words[largest]} ${words[largest + 1] ?? ''}`.trim();
}

function moodleWorksheet(site: Site, assignment: Assignment, at: number): string {
  const timeOf = (time: number | undefined): string => moodleTime(time, site.profileZone);
  const lineOf = (one: Case): string => {
    const [{ student }, entry] = [one.work, site.entryOf(one, at)];
    const reopenedAt = isReopened(one.work, at) ? one.work.reopenedAt : undefined;
    const upload = reopenedAt === undefined ? uploadAt(one.work, at) : undefined;
    const withoutUpload = reopenedAt === undefined ? 'No submission' : 'Reopened';
    const lateBy = site.lateBy(one, upload);
    const status = [
      upload === undefined ? withoutUpload : 'Submitted for grading',
      ...(lateBy > 0 ? [`${moodleDuration(lateBy)} late`] : []),
      ...(entry === undefined ? [] : ['Graded']),
      ...(site.isExtended(one)
        ? [`Extension granted until: ${timeOf(site.deadlineOf(one).epochMilliseconds)}`]
        : []),
    ];
    const who = [`Participant ${moodleId(one)}`, fullName(student), emailOf(student), status.join(' - ')];
    const grade = [entry?.points.toFixed(2) ?? '', POSSIBLE.toFixed(2), 'Yes'];
    return [...who, ...grade, timeOf(upload?.at ?? reopenedAt), timeOf(entry?.at), '']
      .map((cell) => `"${cell}"`)
      .join();
  };
  return table(
    'Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,' +
      'Last modified (submission),Last modified (grade),Feedback comments',
    site.casesAt(assignment, at).map(lineOf),
  );
}

function moodleWork(_: Site, uploads: readonly HandedIn[]): Files {
  const nameOf = (one: Case): string =>
    `${fullName(one.work.student)}_${moodleId(one)}_assignsubmission_file`;
  return Object.fromEntries(uploads.map((one) => [`${nameOf(one)}/toy.ts`, codeOf(one.upload)]));
}

function gradescopeScores(site: Site, assignment: Assignment, at: number): string {
  const lineOf = (one: Case): string => {
    const [{ student }, upload] = [one.work, uploadAt(one.work, at)];
    const who = [fullName(student), loginOf(student), emailOf(student)];
    if (upload === undefined) return [...who, 'Missing', '', '', ''].join();
    const lateBy = site.lateBy(one, upload);
    const lateness = `${String(Math.floor(lateBy / HOUR)).padStart(2, '0')}${inUtc(lateBy).slice(13, 19)}`;
    return [...who, 'Ungraded', upload.number, `${localTime(upload.at, '-07:00')} -0700`, lateness].join();
  };
  return table(
    'Name,SID,Email,Status,Submission ID,Submission Time,Lateness (H:M:S)',
    site.casesAt(assignment, at).map(lineOf),
  );
}

function gradescopeWork(_: Site, uploads: readonly HandedIn[]): Files {
  const describe = ({ work: { student }, upload }: HandedIn): string => `submission_${upload.number}:
  :submitters:
  - :name: ${fullName(student)}
    :sid: ${loginOf(student)}
    :email: ${emailOf(student)}
  :created_at: ${localTime(upload.at, 'UTC')}.000000000 Z
`;
  return {
    ...Object.fromEntries(
      uploads.map(({ upload }) => [`submission_${upload.number}/toy.ts`, codeOf(upload)]),
    ),
    'submission_metadata.yml': uploads.map(describe).join(''),
  };
}

/** Returns a student's clone after a pull. Writing Git's objects is far quicker than running Git for each commit. */
export function cloneOf(term: Term, student: Student, at: number): Files {
  const files: Files = {};
  const store = (type: string, content: Buffer): string => {
    const object = Buffer.concat([Buffer.from(`${type} ${content.length}\0`), content]);
    const id = createHash('sha1').update(object).digest('hex');
    files[`.git/objects/${id.slice(0, 2)}/${id.slice(2)}`] = deflateSync(object);
    return id;
  };
  let parent = '';
  for (const upload of commitsOf(term, student).filter((commit) => commit.at <= at)) {
    const blob = store('blob', Buffer.from(codeOf(upload)));
    const tree = store('tree', Buffer.concat([Buffer.from('100644 toy.ts\0'), Buffer.from(blob, 'hex')]));
    const who = `${fullName(student)} <${emailOf(student)}> ${upload.at / SECOND} +0000`;
    const id = store(
      'commit',
      Buffer.from(`tree ${tree}\n${parent}author ${who}\ncommitter ${who}\n\nWork\n`),
    );
    parent = `parent ${id}\n`;
    const owner = term.assignments.find(({ works }) => works.some(({ uploads }) => uploads.includes(upload)));
    files[`.git/refs/tags/${owner?.name}`] = `${id}\n`;
    files['.git/refs/heads/main'] = `${id}\n`;
    files['.git/HEAD'] = 'ref: refs/heads/main\n';
    files['toy.ts'] = codeOf(upload);
  }
  return files;
}

/** Each platform's downloads. */
export const DOWNLOADS: Readonly<Record<Term['platform'], Downloads>> = {
  Canvas: { classList: canvasGradebook, work: canvasWork },
  'Canvas with JSON': {
    classList: canvasGradebook,
    list: { type: 'json', text: canvasSubmissions },
    work: canvasWork,
  },
  Moodle: { classList: registrarsList, list: { type: 'csv', text: moodleWorksheet }, work: moodleWork },
  Gradescope: {
    classList: registrarsList,
    list: { type: 'csv', text: gradescopeScores },
    work: gradescopeWork,
  },
  Git: { classList: registrarsList },
};
