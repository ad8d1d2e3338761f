/* A class on Moodle, for tests that grade it several times. Its files have Moodle 5.1's form. */
import { zipSync, strToU8 } from 'fflate';
import { rmSync } from 'node:fs';
import { findSubmissions, type GradingConfig, type SubmissionResult } from '../src/index.ts';
import { ScriptedEngine, TOY, ToyClass, type How, type ToyGrade } from './helpers.ts';

/** The course's late policy. Each day costs 1.5 of the 15 points. */
export const LATE = { due: '2026-12-10 23:59:59', zone: 'America/New_York' };
/** A time before the deadline. */
export const PUNCTUAL = 'Thursday, 10 December 2026, 3:00 PM';
/** The folder of Bo's upload. */
export const BO = 'Bo Berg_12_assignsubmission_file';

/** A student's line of the worksheet. */
export interface Line {
  readonly status?: string;
  readonly remarks?: string;
  readonly time?: string;
  readonly due?: string;
}

/** Bo's line, if he hands in on the second day after the deadline. */
export const TWO_DAYS_LATE = { remarks: '1 day 10 hours late', time: 'Saturday, 12 December 2026, 10:00 AM' };

/** Ann and Cy are on time. The tests are about Bo. */
export class MoodleClass extends ToyClass {
  config: Partial<GradingConfig> = { seeds: 1, late: LATE, roster: { file: ['sheet.csv', 'typed.csv'] } };

  constructor() {
    super();
    this.download('first');
    this.worksheet({});
    this.type();
  }

  /** Replaces the zip and the class's folder. Without code, they lack Bo. The code `starter` fails every test. */
  download(code: string | undefined): void {
    const files = {
      'Ann Ames_11_assignsubmission_file/toy.ts': 'ann',
      'Cy Cruz_13_assignsubmission_file/toy.ts': 'cy',
      ...(code !== undefined && { [`${BO}/toy.ts`]: code }),
    };
    rmSync(this.in('class'), { recursive: true });
    for (const [path, text] of Object.entries(files)) this.write(`class/${path}`, text);
    const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)] as const);
    this.write('class.zip', Buffer.from(zipSync(Object.fromEntries(entries))));
  }

  /** Replaces the worksheet. Without a line, Bo has left. */
  worksheet(bo: Line | undefined, others: Line = {}): void {
    const hasDates = others.due !== undefined;
    const lineOf = (id: number, name: string, line: Line): string => {
      const { status = 'Submitted for grading', remarks, time = PUNCTUAL, due = others.due } = line;
      const email = `${name.split(' ')[0]?.toLowerCase()}@example.invalid`;
      const whole = `${[status, remarks ?? []].flat().join(' - ')} -  - `;
      return `"Participant ${id}","${name}",${email},"${whole}",${hasDates ? `"${due}",` : ''},100.00,Yes,"${time}",-,`;
    };
    const header =
      `Identifier,"Full name","Email address",Status,${hasDates ? '"Due date",' : ''}Grade,"Maximum grade",` +
      '"Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"';
    const lines = [lineOf(11, 'Ann Ames', others), lineOf(13, 'Cy Cruz', others)];
    this.write('sheet.csv', [header, ...lines, ...(bo ? [lineOf(12, 'Bo Berg', bo)] : [])].join('\n'));
  }

  /** Replaces Bo's line in the teacher's own list. */
  type(handedIn = '', extension = ''): void {
    const line = handedIn + extension === '' ? '' : `bo@example.invalid,${handedIn},${extension}`;
    this.write('typed.csv', `email,handed in,extra days\n${line}`);
  }

  override async grade(how: How = {}): Promise<ToyGrade> {
    const engine = new ScriptedEngine([TOY], ({ name }) => (name === 'starter' ? 'late' : 'pass'));
    engine.buildSources = ({ files }) => {
      const code = [...files.values()].join();
      return Promise.resolve({ ok: true, bundle: { name: code, hash: code, js: '', map: '' } });
    };
    const paths = (how.paths ?? ['class']).map((path) => this.in(path));
    const { submissions } = await findSubmissions(engine, paths, [TOY], [TOY]);
    return super.grade({ config: this.config, engine, more: { submissions }, ...how });
  }

  /** Grades the class, and returns Bo's row. */
  async rowOfBo(how?: How): Promise<SubmissionResult | undefined> {
    const { results } = await this.grade(how);
    return results.submissions.find(({ students }) => students?.[0]?.name === 'Bo Berg');
  }

  /** Grades the class, and returns Bo's points, or the reasons why they are held. */
  async ofBo(how?: How): Promise<number | string[] | undefined> {
    const row = await this.rowOfBo(how);
    return row?.status === 'graded' ? row.points : row?.holds?.map(({ reason }) => reason);
  }
}
