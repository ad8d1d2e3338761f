/* Draws what really happened in a term. Times are in ms since 1970. */
import { makeRandom } from '@lockstep/host';

export const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];

/** The seeds take turns, so that a small sample has each platform. */
const PLATFORMS = ['Moodle', 'Canvas', 'Canvas with JSON', 'Moodle', 'Gradescope'] as const;
/** Git has fewer turns, because the grader starts several processes for each clone. */
const TURNS_FOR_GIT = 16;
const ZONES = ['America/New_York', 'Europe/Berlin', 'America/Los_Angeles', 'Asia/Tokyo'];
const NAMES = ['Ann', 'Bob', 'Cyd', 'Dev', 'Eli'];

/** The students of the later section have this many more days. */
export const SECTION_DAYS = 2;

/** The rules of a course. */
export interface Rules {
  readonly platform: (typeof PLATFORMS)[number] | 'Git';
  readonly zone: string;
  readonly isHourly: boolean;
  /** `unsaid`: the platform deducts, but the settings don't say so. */
  readonly deductedBy: 'lockstep' | 'platform' | 'unsaid';
  readonly commit: 'before-deadline' | 'tag' | undefined;
  readonly hasSections: boolean;
}

/** A student, and their time in the class. */
export interface Student {
  readonly name: string;
  readonly number: number;
  readonly isInLaterSection: boolean;
  readonly standingDays: number;
  readonly joinsAt: number;
  readonly leavesAt: number;
  readonly returnsAt: number;
}

/** An upload or a commit. Its number is unique in the term. */
export interface Upload {
  readonly number: number;
  readonly at: number;
  readonly quality: 'right' | 'flawed' | 'broken';
}

/** What happened with one student in one assignment. */
export interface Work {
  readonly student: Student;
  readonly uploads: readonly Upload[];
  readonly extension?: { readonly days: number; readonly at: number; readonly isOnPlatform: boolean };
  /** From then until the next upload, Moodle's files lack the earlier attempt. */
  readonly reopenedAt?: number;
  readonly override?: { readonly points: number; readonly at: number };
}

/** The teacher downloads, grades, exports and imports. */
export interface Session {
  readonly at: number;
  readonly downloads: 'both' | 'work' | 'list';
  /** A student whose work the download lacks. */
  readonly lacks: Student | undefined;
  readonly confirmsMissing: boolean;
  /** True if the teacher tries the earlier code in place of a newer upload that earns nothing. */
  readonly putsBack: boolean;
}

/** An assignment, from its uploads to its last regrade. */
export interface Assignment {
  readonly name: string;
  readonly number: number;
  readonly due: Temporal.ZonedDateTime;
  readonly works: readonly Work[];
  readonly sessions: readonly Session[];
}

/** A term's true history. */
export interface Term extends Rules {
  readonly students: readonly Student[];
  readonly assignments: readonly Assignment[];
  /** The zone of the teacher's profile on Moodle, if it isn't the course's. */
  readonly wrongZone: string | undefined;
  /** True if the teacher types extensions into a list, although the platform deducts and never learns of them. */
  readonly typesInVain: boolean;
}

class Dice {
  readonly #seed: string;
  readonly #random: ReturnType<typeof makeRandom>;

  constructor(seed: string) {
    this.#seed = seed;
    this.#random = makeRandom(seed);
  }

  /** Separate dice for one event, so that drawing it changes nothing else in a seed's term. */
  for(event: string): Dice {
    return new Dice(`${this.#seed} ${event}`);
  }

  below(limit: number): number {
    return this.#random.integer(0, limit - 1);
  }

  chance(share: number): boolean {
    return this.below(1000) < share * 1000;
  }

  oneOf<const T>(choices: readonly T[]): T {
    return choices[this.below(choices.length)] as T;
  }
}

/** The same seed always gives the same term. */
export function drawTerm(seed: number): Term {
  const dice = new Dice(String(seed));
  const rules = drawRules(dice, seed);
  // Europe's clocks change on October 25, and America's on November 1.
  const day = Temporal.PlainDate.from('2026-10-15').add({ days: dice.below(18) });
  const plainTime = dice.oneOf(['23:59:00', '23:59:59']);
  const firstDue = day.toZonedDateTime({ timeZone: rules.zone, plainTime });
  const students = NAMES.map((name, i) => drawStudent(dice, rules, name, i, firstDue.epochMilliseconds));
  const assignments = Array.from({ length: dice.chance(0.1) ? 3 : 2 }, (_, i) =>
    drawAssignment(dice, rules, students, i + 1, firstDue.add({ weeks: i })),
  );
  const hasWrongZone = rules.platform === 'Moodle' && dice.chance(0.3);
  const wrongZone = hasWrongZone ? dice.oneOf(ZONES.filter((zone) => zone !== rules.zone)) : undefined;
  const typesInVain = rules.deductedBy === 'platform' && dice.chance(0.2);
  return { ...rules, students, assignments, wrongZone, typesInVain };
}

function drawRules(dice: Dice, seed: number): Rules {
  const platform = seed % TURNS_FOR_GIT === 1 ? 'Git' : (PLATFORMS[seed % PLATFORMS.length] ?? 'Moodle');
  const canDeduct = platform !== 'Git' && platform !== 'Gradescope';
  return {
    platform,
    zone: dice.oneOf(ZONES),
    isHourly: dice.chance(0.3),
    deductedBy: canDeduct
      ? dice.oneOf(['lockstep', 'lockstep', 'lockstep', 'platform', 'platform', 'unsaid'])
      : 'lockstep',
    commit: platform === 'Git' ? dice.oneOf(['before-deadline', 'tag']) : undefined,
    hasSections: dice.chance(0.4),
  };
}

/** The first two students stay all term, so that neither a section nor a download is ever empty. */
function drawStudent(dice: Dice, rules: Rules, name: string, number: number, firstDue: number): Student {
  const move = number < 2 ? 'stays' : dice.oneOf(['stays', 'stays', 'stays', 'joins', 'leaves']);
  const movesAt = firstDue + dice.oneOf([4, 11]) * DAY;
  const returns = move === 'leaves' && dice.for(`${name} returns`).chance(0.5);
  return {
    name,
    number,
    isInLaterSection: rules.hasSections && number % 2 === 1,
    standingDays: number > 0 && dice.chance(0.15) ? 1 : 0,
    joinsAt: move === 'joins' ? movesAt : -Infinity,
    leavesAt: move === 'leaves' ? movesAt : Infinity,
    returnsAt: returns ? movesAt + 2 * DAY : Infinity,
  };
}

function drawAssignment(
  dice: Dice,
  rules: Rules,
  students: readonly Student[],
  number: number,
  due: Temporal.ZonedDateTime,
): Assignment {
  // The last regrade follows the next assignment's first grading.
  const days = [dice.oneOf([1.5, 3.5]), ...dice.oneOf([[5.5], [12.5], [12.5], [5.5, 12.5]])];
  const sessions = days.map((day, i): Session => ({
    at: due.epochMilliseconds + day * DAY,
    downloads: i === 0 ? 'both' : dice.oneOf(['both', 'both', 'both', 'work', 'list']),
    lacks: i > 0 && rules.platform !== 'Git' && dice.chance(0.1) ? dice.oneOf(students.slice(2)) : undefined,
    confirmsMissing: dice.chance(0.5),
    putsBack: rules.platform !== 'Git' && dice.for(`put back ${number} ${i}`).chance(0.5),
  }));
  const works = students
    .map((student) => drawWork(dice, rules, student, number, due))
    .map((work) => withLaterAttempt(dice.for(`attempt ${number} ${work.student.name}`), rules, work, due));
  return { name: `lab${number}`, number, due, works, sessions };
}

function drawWork(
  dice: Dice,
  rules: Rules,
  student: Student,
  assignment: number,
  due: Temporal.ZonedDateTime,
): Work {
  const dueAt = due.epochMilliseconds;
  // Most faults show only near the end of a late day.
  const near = (days: readonly number[]): number =>
    due.add({ days: dice.oneOf(days) }).with({ second: dice.below(60) }).epochMilliseconds +
    dice.oneOf([-5 * HOUR, -2 * HOUR, -HOUR / 2, -MINUTE, 0, MINUTE, HOUR / 2, 2 * HOUR, 5 * HOUR]);
  const isPunctual = student.number === 0;
  // In a real class, a download with just one upload is rare.
  const isReliable = student.number === 1 && dice.chance(0.95);
  const drawn = isPunctual ? dueAt - DAY : near(isReliable ? [-1, 0, 1] : [-1, 0, 0, 1, 2, 3]);
  const first = isPunctual || isReliable || dice.chance(0.8) ? [drawn] : [];
  const second = !isPunctual && dice.chance(0.25) ? [near([4, 5])] : [];
  const uploads = [...first, ...second]
    .filter((at) => isEnrolled(student, at))
    .map((at, i): Upload => ({
      number: 1000 * assignment + 10 * student.number + i,
      at,
      quality: dice.oneOf(['right', 'right', 'right', 'right', 'flawed', 'flawed', 'broken']),
    }));
  // An extension or a complaint needs a student whom the first grading knew.
  if (isPunctual || !isEnrolled(student, dueAt) || !isEnrolled(student, dueAt + 3.5 * DAY))
    return { student, uploads };
  const isOnPlatform = rules.platform !== 'Git' && dice.chance(0.5);
  const isAfterwards = !isOnPlatform && rules.deductedBy === 'lockstep' && dice.chance(0.3);
  const extension = { days: dice.oneOf([1, 2]), at: dueAt + (isAfterwards ? 3.7 : -2) * DAY, isOnPlatform };
  const override = { points: dice.oneOf([7, 12]), at: dueAt + 3.7 * DAY };
  return {
    student,
    uploads,
    ...(dice.chance(0.25) && { extension }),
    ...(dice.chance(0.15) && { override }),
  };
}

/** After Moodle has reopened their attempt, or after a return to the class, a student may upload again. */
function withLaterAttempt(dice: Dice, rules: Rules, work: Work, due: Temporal.ZonedDateTime): Work {
  const { student, uploads, override } = work;
  const [first, second] = uploads;
  if (first === undefined || second !== undefined || student.number < 2) return work;
  const dueAt = due.epochMilliseconds;
  const [reopenedAt, at] = [dueAt + 3.75 * DAY, dueAt + 6.5 * DAY];
  const reopens = rules.platform === 'Moodle' && override === undefined && dice.chance(0.25);
  const hasReturned = dueAt < student.returnsAt && student.returnsAt < at;
  const uploadsAgain = (reopens || hasReturned) && isEnrolled(student, at) && dice.chance(0.7);
  const later: Upload = { number: first.number + 1, at, quality: dice.oneOf(['right', 'broken']) };
  return { ...work, ...(reopens && { reopenedAt }), uploads: uploadsAgain ? [first, later] : uploads };
}

/** True if the student is in the class at that time. */
export function isEnrolled(student: Student, at: number): boolean {
  return student.joinsAt <= at && !isAway(student, at);
}

/** True if the student has left the class, and hasn't returned. */
export function isAway({ leavesAt, returnsAt }: Student, at: number): boolean {
  return leavesAt <= at && at < returnsAt;
}

/** True if the student's attempt was reopened, and has no upload yet. */
export function isReopened(work: Work, at: number): boolean {
  const { reopenedAt = Infinity } = work;
  return reopenedAt <= at && (uploadAt(work, at)?.at ?? 0) < reopenedAt;
}

/** Returns a student's last upload until that time. */
export function uploadAt({ uploads }: Pick<Work, 'uploads'>, at: number): Upload | undefined {
  return uploads.findLast((upload) => upload.at <= at);
}

/** Lists a student's commits. One repository has those of all assignments. */
export function commitsOf({ assignments }: Term, student: Student): Upload[] {
  const own = assignments.flatMap(({ works }) => works.filter((work) => work.student === student));
  return own.flatMap(({ uploads }) => uploads).toSorted((a, b) => a.at - b.at);
}
