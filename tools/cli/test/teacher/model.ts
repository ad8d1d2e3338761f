/* What a teacher has decided, and the grades that follow from it. It shares no code with the grader. */
import { LABS, STUDENTS, type Lab, type Student } from './world.ts';

export interface LabSettings {
  /** The day of the month. */
  readonly due: number;
  /** The points of each part. */
  readonly points: number;
  readonly penalty: number;
  readonly ceiling: number;
  /** What the teacher has done about the test of part B. */
  readonly remedy?: 'drop' | 'award' | undefined;
}

/** What a course tells students about a lab. */
export interface Told extends LabSettings {
  readonly days: number;
}

/** Everything that a student's grade in one assignment depends on, besides the term's late days. */
export interface Facts extends LabSettings {
  readonly handedIn: number;
  readonly extension: number;
  readonly override:
    | { readonly of: 'total' | 'lab'; readonly points: number; readonly outOf?: number | undefined }
    | undefined;
  /** False if the grading was interrupted before the code ran. */
  readonly hasRun?: boolean;
  /** The share of the tests that the code passes. */
  readonly share: number;
}

export interface Grade {
  readonly points: number;
  readonly used: number;
  readonly left: number;
}

const LAST_DAY = 5;

export class Model {
  days = 3;
  /** A teacher may rewrite the settings in the other form at any time. That changes no grade. */
  hasAssignments = false;
  readonly extra = new Map<Student, number>();
  readonly labs = new Map<Lab, LabSettings>(
    LABS.map((lab) => [lab, { due: 10, points: 10, penalty: 10, ceiling: 100 }]),
  );
  /** These two are keyed by lab and student. */
  readonly extensions = new Map<string, number>();
  readonly overrides = new Map<string, Facts['override']>();
  /** The facts that each listed folder was last graded with. */
  readonly graded = new Map<Lab, Map<Student, Facts>>();
  /** The released labs, with the settings that the course was last given. */
  readonly released = new Map<Lab, Told | undefined>();

  settingsOf(lab: Lab): LabSettings {
    return this.labs.get(lab) as LabSettings;
  }

  toldOf(lab: Lab): Told {
    return { remedy: undefined, ...this.settingsOf(lab), days: this.days };
  }

  factsOf(lab: Lab, student: Student): Facts {
    return {
      ...this.settingsOf(lab),
      handedIn: 11 + ((LABS.indexOf(lab) + STUDENTS.indexOf(student) + 1) % 3),
      extension: this.extensions.get(`${lab} ${student}`) ?? 0,
      override: this.overrides.get(`${lab} ${student}`),
      share: student === 'cyd' ? 0.5 : student === 'bob' && lab === 'two' ? 0 : 1,
    };
  }

  allowanceOf(student: Student): number {
    return this.days + (this.extra.get(student) ?? 0);
  }

  /** Goes through the term up to a lab, and spends the fewest days that give the most points. */
  gradeOf(lab: Lab, student: Student, facts: Facts, allowance = this.allowanceOf(student)): Grade {
    let left = allowance;
    for (const earlier of LABS.slice(0, LABS.indexOf(lab))) {
      const then = this.graded.get(earlier)?.get(student);
      if (then !== undefined) left = best(then, left).left;
    }
    return best(facts, left);
  }

  /** The same file serves the whole term. */
  get settings(): string {
    const labs = [...this.labs].map(([id, { due, points, penalty, ceiling, remedy }]) => {
      const late = { due: `${dateOf(id, due)}T12:00:00Z`, penaltyPerDay: penalty, lastDay: LAST_DAY };
      return [
        id,
        {
          parts: { A: points, B: points },
          safetyCeiling: ceiling,
          late,
          ...(remedy && { [remedy]: [`${id}/B/test`] }),
        },
      ] as const;
    });
    const shared = { version: 'lockstep-grading/1', seeds: 1 };
    const termLateDays = { days: this.days, extra: Object.fromEntries(this.extra) };
    if (this.hasAssignments) {
      const all = labs.map(
        ([
          lab,
          {
            late: { due, ...late },
            ...own
          },
        ]) => [lab, { lab, due, late, ...own, ...this.listsOf(lab) }],
      );
      return JSON.stringify({ ...shared, termLateDays, assignments: Object.fromEntries(all) });
    }
    return JSON.stringify({
      ...shared,
      labs: Object.fromEntries(labs),
      ...this.listsOf('one'),
      termLateDays: {
        ...termLateDays,
        results: LABS.map((lab) => `results/${lab}`),
      },
    });
  }

  /** Each assignment has its own lists. Without assignments, the teacher rewrites one pair of lists for each lab. */
  listsOf(lab: Lab): { roster: { file: string }; overrides: string } {
    const folder = this.hasAssignments ? `lists-${lab}` : 'lists';
    return { roster: { file: `${folder}/roster.csv` }, overrides: `${folder}/overrides.csv` };
  }

  /** Without assignments, an override of a total would count for every lab. */
  hasDoubtfulTotal(lab: Lab): boolean {
    return !this.hasAssignments && STUDENTS.some((name) => this.factsOf(lab, name).override?.of === 'total');
  }

  /** An earlier assignment's late days are unknown if its date or penalty has changed since its grading. */
  followsOutdatedLateness(lab: Lab): boolean {
    const isOutdated = (earlier: Lab): boolean => {
      const now = this.settingsOf(earlier);
      const graded = [...(this.graded.get(earlier)?.values() ?? [])];
      return graded.some(({ due, penalty }) => due !== now.due || penalty !== now.penalty);
    };
    return this.hasAssignments && LABS.slice(0, LABS.indexOf(lab)).some(isOutdated);
  }

  rosterOf(lab: Lab): string {
    const lines = STUDENTS.map((student) => {
      const { handedIn, extension } = this.factsOf(lab, student);
      return `${student},${dateOf(lab, handedIn)} 11:00,${extension}\n`;
    });
    return `id,handed in,extra days\n${lines.join('')}`;
  }

  /** Without assignments, the file keeps the overrides of other labs, except those of a total, which names no lab. */
  overridesOf(graded: Lab): string {
    const lines = [...this.overrides].flatMap(([key, override]) => {
      const [lab, student] = key.split(' ');
      if (override === undefined || ((override.of === 'total' || this.hasAssignments) && lab !== graded))
        return [];
      const points = [override.points, override.outOf ?? []].flat().join(' of ');
      return `${student},${override.of === 'total' ? 'total' : lab},${points},ill\n`;
    });
    return `student,test,points,reason\n${lines.join('')}`;
  }
}

export function dateOf(lab: Lab, day: number): string {
  return `2026-0${LABS.indexOf(lab) + 1}-${String(day).padStart(2, '0')}`;
}

function best(facts: Facts, left: number): Grade {
  const choices = Array.from({ length: left + 1 }, (_, used) => ({
    points: pointsOf(facts, used),
    used,
    left: left - used,
  }));
  return choices.reduce((one, other) => (other.points > one.points ? other : one));
}

export function maximumOf({ points, remedy }: LabSettings): number {
  return remedy === 'drop' ? points : 2 * points;
}

/** The points that an override gives. */
export function givenBy(facts: Facts): number | undefined {
  const { override } = facts;
  return override?.outOf === undefined
    ? override?.points
    : (override.points * maximumOf(facts)) / override.outOf;
}

function earnedBy({ points, ceiling, share, remedy, hasRun = true }: Facts): number {
  if (remedy === undefined) return 2 * points * (share === 0.5 ? Math.min(share, ceiling / 100) : share);
  return (share > 0 ? points : 0) + (remedy === 'award' && hasRun ? points : 0);
}

function pointsOf(facts: Facts, free: number): number {
  const { due, penalty, handedIn, extension, override } = facts;
  const earned = givenBy(facts) ?? earnedBy(facts);
  if (override?.of === 'total') return earned;
  const late = handedIn - due - extension;
  const kept = late > LAST_DAY ? 0 : Math.max(0, 100 - penalty * Math.max(0, late - free));
  return Math.round(earned * kept) / 100;
}
