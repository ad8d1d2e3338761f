import { deduct, roundPoints, shortPoints, sum } from '@lockstep/runs';
import { show } from '@lockstep/test-harness/load';
import { noteOnDraft } from '../class/evidence.ts';
import type { Identity } from '../class/match.ts';
import type { Person, Submission } from '../class/submissions.ts';
import type { Grading } from '../config/grading.ts';
import type { Override } from '../config/overrides.ts';
import type { Hold } from '../formats/holds.ts';
import { plainKey } from '../formats/tables.ts';
import { daysLeft } from '../config/term-days.ts';
import type { LabResult, SubmissionResult, TestResult } from '../formats/results.ts';
import { applyCeiling } from './apply-ceiling.ts';
import { adjustmentsOf, formatArithmetic } from './arithmetic.ts';
import { anyPolicy, overridesOf } from './check-lists.ts';
import {
  deadlineOf,
  endsBeforeDue,
  lateness,
  withClockChange,
  type Lateness,
  type LatePolicy,
} from '../time/late.ts';
import { deductionsOf } from './deductions.ts';
import { noteOnGradescopeLateness } from './gradescope-lateness.ts';
import { divideOverrides } from './members.ts';
import { parseMoment } from '../time/moments.ts';
import { needOf, spendDays, type Need } from '../time/term-needs.ts';
import { DAY_MS } from '../time/zones.ts';
import { keysOfRow } from '../class/row-names.ts';
import { inPoints, isSuperseded, worthOf } from './override-worth.ts';
import { noteOnRemedy, supersededNote } from './remedies.ts';

/** What we know about a submission besides its code. */
export interface HandedIn extends Pick<
  Submission,
  | 'holds'
  | 'pushedAt'
  | 'handedInAt'
  | 'handedIn'
  | 'extendedTo'
  | 'classDue'
  | 'isMarkedLate'
  | 'notes'
  | 'exportName'
  | 'platform'
> {
  /** Other submissions by the same students. */
  readonly others?: readonly string[];
  /** The time of a clone's last commit, in ms since 1970. */
  readonly committedMs?: number | undefined;
}

/** The note on work that is late by an unknown amount. */
export const MARKED_LATE = 'The platform marked this as late but gave no time, so no penalty was applied.';

/**
 * Adjusts the suite's points in this order: test overrides, deductions, the ceiling, lab overrides, lateness, and
 * an override of the total. The result depends only on the runs and the lists.
 */
export function settle(
  result: SubmissionResult,
  identity: Identity,
  handin: HandedIn,
  grading: Grading,
): SubmissionResult {
  const given = overridesOf(identity, grading).map((override) => inPoints(override, result, grading.plans));
  const applies = (override: Override): boolean => !isSuperseded(override, result, grading.plans);
  const remarks = given.flatMap((one) =>
    applies(one) ? noteOnRemedy(grading.plans, one) : supersededNote(one),
  );
  const { shared, own } = divideOverrides(identity, given);
  const leftTo = (student: Person): number => (grading.termDays ? daysLeft(grading.termDays, student) : 0);
  const people = identity.students.length > 0 ? identity.students : [{ id: result.name }];
  const settleWith = (overrides: readonly Override[], students: readonly Person[]): SubmissionResult => {
    const termDays = Math.min(...students.map(leftTo));
    const settlement = new Settlement(identity, handin, grading, {
      overrides: overrides.filter(applies),
      termDays,
    });
    const row = settlement.settle(result, remarks);
    if (grading.termDays === undefined) return row;
    const { needs } = settlement;
    const { unit } = grading.termDays;
    const left = Object.fromEntries(
      students.map((one) => [one.id, leftTo(one) - sum([...spendDays(needs, leftTo(one)).values()])]),
    );
    return { ...row, termLateDays: { left, ...(needs.length > 0 && { needs }), ...(unit && { unit }) } };
  };
  const least = Math.min(...people.map(leftTo));
  const group = settleWith(shared, people);
  const isApart = ([student, overrides]: readonly [Person, readonly Override[]]): boolean =>
    overrides.some(applies) || (group.late !== undefined && leftTo(student) !== least);
  if (![...own].some(isApart)) return group;
  const members = [...own].map(([student, overrides]) => {
    const { notes: _, ...row } = settleWith([...overrides, ...besides(overrides, shared)], [student]);
    return { ...row, students: [student] };
  });
  return { ...group, notes: [...(group.notes ?? []), ...members.map(noteOnMember)], members };
}

/** Returns the submission time, if known. The roster's comes before the export's, because teachers correct it there. */
export function handedInMs({ entries }: Identity, handin: HandedIn, grading: Grading): number | undefined {
  const zone = anyPolicy(grading)?.zone ?? 'Z';
  const times = entries.flatMap(({ handedIn = '' }) => parseMoment(handedIn, zone) ?? []);
  if (times.length > 0) return Math.max(...times);
  return handin.handedInAt === undefined
    ? parseMoment(handin.handedIn ?? '', zone)
    : Date.parse(handin.handedInAt);
}

function besides(own: readonly Override[], shared: readonly Override[]): Override[] {
  return shared.filter(({ target }) => own.every((one) => one.target !== target));
}

function noteOnMember(row: SubmissionResult): string {
  const who = row.students?.[0]?.name ?? row.students?.[0]?.id ?? row.name;
  if (row.status !== 'graded') return `${who} is not graded.`;
  const points = formatArithmetic(row.points, adjustmentsOf(row)) || shortPoints(row.points);
  return `${who} gets ${points} points.`;
}

/** What may differ between the members of a group. */
interface Allowance {
  readonly overrides: readonly Override[];
  /** The term's late days that are left before this assignment. */
  readonly termDays: number;
}

class Settlement {
  /** Where the term's late days would save points. */
  readonly needs: Need[] = [];
  readonly #identity: Identity;
  readonly #handin: HandedIn;
  readonly #grading: Grading;
  readonly #overrides: readonly Override[];
  /** The submission time in ms since 1970, if known. */
  readonly #time: number | undefined;

  readonly #termDays: number;
  /** The term's late days that each due date uses. */
  readonly #covered = new Map<number, number>();

  constructor(identity: Identity, handin: HandedIn, grading: Grading, { overrides, termDays }: Allowance) {
    this.#identity = identity;
    this.#handin = handin;
    this.#grading = grading;
    this.#overrides = overrides;
    this.#termDays = termDays;
    this.#time = handedInMs(identity, handin, grading);
  }

  settle(
    { name, labs: given, holds: ofLabs = [] }: SubmissionResult,
    remarks: readonly string[],
  ): SubmissionResult {
    const { students } = this.#identity;
    const known = keysOfRow({ name, students: [...students] });
    const aliases = [...this.#identity.keys].filter((key) => !known.includes(key)).sort();
    const { exportName } = this.#handin;
    const settled = given.map((lab) => this.#reviewed(this.#settleLab(lab)));
    const used = this.#useTermDays(settled);
    const labs = settled.map((lab) => this.#withLateness(lab));
    const before = roundPoints(sum(labs.map(({ points }) => points)));
    const late = this.#lateness(labs);
    const earned = roundPoints(before * (late?.factor ?? 1));
    const final = this.#overrideOf('total');
    const isGraded = labs.some((lab) => lab.status === 'graded');
    const isOpen = ({ lab: id }: Hold): boolean => labs.some((lab) => lab.lab === id && !hasScore(lab));
    const doubts = [...ofLabs.filter(isOpen), ...(this.#identity.holds ?? []), ...(this.#handin.holds ?? [])];
    const holds = final === undefined ? doubts : [];
    const notes = [
      ...this.#notes(isGraded),
      ...this.#overrides.flatMap((override) => this.#noteOnOverride(override, labs)),
      ...remarks,
      ...(isGraded ? [...this.#notesOnTime(), ...this.#noteOnCommit()] : []),
      ...labs.flatMap(noteOnTimeLimit),
      ...this.#noteOnGradescope(),
    ];
    return {
      name,
      ...(students.length === 0 ? {} : { students: [...students] }),
      ...(aliases.length === 0 ? {} : { aliases }),
      ...(holds.length === 0 ? { status: 'graded' } : { status: 'not-graded', holds }),
      ...(this.#time === undefined ? {} : { handedInAt: new Date(this.#time).toISOString() }),
      ...(exportName === undefined ? {} : { exportName }),
      ...(late === undefined || late.days === 0 ? {} : { late: { ...late, ...used, before } }),
      ...(final === undefined ? {} : { override: { earned, reason: final.reason } }),
      ...(notes.length === 0 ? {} : { notes }),
      points: final?.points ?? earned,
      possible: roundPoints(
        final === undefined
          ? sum(labs.map(({ possible }) => possible))
          : worthOf(this.#grading.plans, 'total'),
      ),
      labs,
    };
  }

  #overrideOf(target: string): Override | undefined {
    return this.#overrides.find((one) => one.target === target);
  }

  #settleLab(lab: LabResult): LabResult {
    const exact = lab.tests.map((test) => this.#settleTest(test, lab));
    const tests = exact.map(roundTest);
    // If the code couldn't run, there are no test rows, so add the points of overridden tests here.
    const given = this.#overrides.filter(
      ({ target }) => tests.length === 0 && target.startsWith(`${lab.lab}/`),
    );
    const earned = roundPoints(sum([...exact, ...given].map(({ points }) => points)));
    const leftOut = sum(exact.map((test, i) => test.possible - (lab.tests[i]?.possible ?? 0)));
    const reason = given.map((one) => `${one.target}: ${one.reason}`).join('; ');
    const plan = this.#grading.plans.find((one) => one.lab.id === lab.lab);
    const deductions = deductionsOf(plan, exact);
    const settled = applyCeiling({
      ...lab,
      tests,
      possible: roundPoints(lab.possible + leftOut),
      points: deduct(earned, deductions),
      ...(deductions.length > 0 && { deductions }),
      ...(given.length === 0 ? {} : { override: { earned: roundPoints(lab.points), reason } }),
    });
    const whole = this.#overrideOf(lab.lab);
    if (whole === undefined) return settled;
    const { ceiling: _, deductions: __, ...uncapped } = settled;
    const override = { earned: settled.points, reason: whole.reason };
    return {
      ...uncapped,
      possible: roundPoints(worthOf(this.#grading.plans, lab.lab)),
      points: whole.points,
      override,
    };
  }

  #settleTest(test: TestResult, { ownTests }: LabResult): TestResult {
    const own = this.#overrideOf(test.id);
    if (own === undefined) return test;
    const override = { earned: test.points, reason: own.reason };
    const worth = ownTests?.find(({ id }) => id === test.id)?.points ?? worthOf(this.#grading.plans, test.id);
    // In another language, a test also has its share of the skipped tests' points.
    return { ...test, points: own.points, possible: Math.max(test.possible, worth), override };
  }

  /** An override of the lab settles a review. An override of one test says nothing about the other tests. */
  #reviewed(lab: LabResult): LabResult {
    const { needsReview, ...rest } = lab;
    if (needsReview !== true || this.#overrideOf(lab.lab) === undefined) return lab;
    return { ...rest, status: lab.status === 'not-graded' ? 'missing' : lab.status };
  }

  #useTermDays(labs: readonly LabResult[]): Pick<Lateness, 'termDays' | 'termDaysLeft'> {
    if (this.#overrideOf('total') !== undefined) return {};
    for (const lab of labs.filter(({ points }) => points > 0)) {
      const policy = this.#policyOf(lab) ?? this.#grading.late;
      const late = this.#latenessBy(policy);
      if (policy && late) this.needs.push(...needOf(late, policy, this.#grading.termDays?.unit));
    }
    for (const [due, days] of spendDays(this.needs, this.#termDays)) this.#covered.set(Date.parse(due), days);
    const termDays = sum([...this.#covered.values()]);
    return termDays === 0 ? {} : { termDays, termDaysLeft: this.#termDays - termDays };
  }

  /** If the labs have different due dates, each lab records its own lateness. */
  #withLateness(lab: LabResult): LabResult {
    if (this.#grading.plans.every(({ late }) => late === undefined)) return lab;
    const late = this.#latenessBy(this.#policyOf(lab) ?? this.#grading.late);
    return late === undefined || late.days === 0 ? lab : { ...lab, late: { ...late, before: lab.points } };
  }

  #policyOf({ lab: id }: LabResult): LatePolicy | undefined {
    return this.#grading.plans.find(({ lab }) => lab.id === id)?.late;
  }

  /** The combined lateness of all labs. */
  #lateness(labs: readonly LabResult[]): Lateness | undefined {
    const common = this.#latenessBy(this.#grading.late);
    if (this.#grading.plans.every(({ late }) => late === undefined)) return common;
    const parts = labs.map((lab) => ({
      points: lab.points,
      late: this.#policyOf(lab) === undefined ? common : lab.late,
    }));
    const before = sum(parts.map(({ points }) => points));
    const after = sum(parts.map(({ points, late }) => points * (late?.factor ?? 1)));
    const most = (key: keyof Lateness): number => Math.max(0, ...parts.map(({ late }) => late?.[key] ?? 0));
    return {
      days: most('days'),
      charged: most('charged'),
      ...(most('hours') > 0 && { hours: most('hours'), chargedHours: most('chargedHours') }),
      factor: before === 0 ? 1 : after / before,
    };
  }

  #latenessBy(policy: LatePolicy | undefined, timeMs = this.#time): Lateness | undefined {
    return policy === undefined || timeMs === undefined
      ? undefined
      : lateness(timeMs, 0, this.#ownPolicy(policy));
  }

  /**
   * A student's own deadline applies if it's later than the class's. A group gets the latest deadline of any member.
   */
  #ownPolicy(policy: LatePolicy): LatePolicy {
    const { entries } = this.#identity;
    const local = entries.reduce((own, { handedIn = '' }) => withClockChange(own, handedIn), policy);
    const { extendedTo = '', classDue = '' } = this.#handin;
    // The platform has one date for the assignment, which stands for that of its last lab.
    const isLast = this.#policies.every((other) => other.dueMs <= policy.dueMs);
    const dueMs = Math.max(policy.dueMs, Date.parse(extendedTo) || 0, (isLast && Date.parse(classDue)) || 0);
    const covered = this.#covered.get(policy.dueMs) ?? 0;
    const free = this.#grading.termDays?.unit
      ? { freeHours: covered }
      : { freeDays: policy.freeDays + covered };
    return { ...local, ...free, dueMs: deadlineOf(entries, { ...local, dueMs }) };
  }

  get #policies(): LatePolicy[] {
    return this.#grading.plans.flatMap(({ late }) => late ?? this.#grading.late ?? []);
  }

  /** Gradescope has one due date, which stands for that of the last lab. */
  #noteOnGradescope(): string[] {
    const last = this.#policies.toSorted((a, b) => a.dueMs - b.dueMs).at(-1);
    if (last === undefined || this.#time === undefined || this.#latenessBy(last)?.days === 0) return [];
    const lateMs = this.#time - this.#ownPolicy(last).dueMs;
    return noteOnGradescopeLateness(this.#identity.entries, lateMs, this.#handin.platform === 'Gradescope');
  }

  /** A clone may be newer than the list of times. Students can set a commit's time, so it changes no points. */
  #noteOnCommit(): string[] {
    const { committedMs } = this.#handin;
    if (committedMs === undefined) return [];
    const daysAt = (policy: LatePolicy, atMs?: number): number => this.#latenessBy(policy, atMs)?.days ?? 0;
    if (this.#policies.every((policy) => daysAt(policy, committedMs) <= daysAt(policy))) return [];
    const time = new Date(committedMs).toISOString().slice(0, 16).replace('T', ' ');
    return [
      `The graded commit is from ${time} UTC, which is late, but that time wasn't used for the penalty. Check out ` +
        'the commit that was handed in, or correct the time in the roster.',
    ];
  }

  /** Names an extension that changed the points, and times that are probably mistyped. */
  #notesOnTime(): string[] {
    const time = this.#time;
    const policies = this.#policies;
    if (time === undefined || policies.length === 0) return [];
    const { entries } = this.#identity;
    const notes: string[] = [];
    const costs = (policy: LatePolicy, atMs = time): number =>
      1 - (this.#latenessBy(policy, atMs)?.factor ?? 1);
    const extensions = entries.flatMap(({ extendedTo, extraDays }) => [
      ...(extendedTo === undefined ? [] : [extendedTo.replace(/^\D*: /, '')]),
      ...(extraDays === undefined ? [] : [`+${extraDays} d`]),
    ]);
    const isReduced = (policy: LatePolicy): boolean => {
      const [plain, unit] = [lateness(time, 0, policy), policy.penaltyPerHour ? 'hours' : 'days'] as const;
      return (this.#latenessBy(policy)?.[unit] ?? 0) < (plain[unit] ?? 0) && costs(policy) < 1 - plain.factor;
    };
    if (extensions.length > 0 && policies.some(isReduced))
      notes.push(`An extension (${[...new Set(extensions)].join(', ')}) reduces the late penalty.`);
    const early = entries.find((entry) => endsBeforeDue(entry, policies));
    if (early !== undefined && policies.some((policy) => costs(policy) > 0))
      notes.push(`The extension (${early.extendedTo}) ends before the due date, so it has no effect.`);
    if (policies.some((policy) => costs(policy) > 0 && costs(policy, time - 60_000) === 0))
      notes.push('The work is late by less than a minute. To forgive that, set `graceMinutes`.');
    const classDueMs = Date.parse(this.#handin.classDue ?? '');
    if (policies.every(({ dueMs }) => dueMs < time && dueMs + 60_000 < classDueMs))
      notes.push(
        "The assignment's due date on Gradescope is later than the one in grading.yaml, so it counts.",
      );
    if (policies.every(({ dueMs }) => time < dueMs - TOO_EARLY_MS))
      notes.push('The submission time is many months before the due date. Check the year of both.');
    return notes;
  }

  /** @param isGraded true if any lab was graded. A penalty is possible only then. */
  #notes(isGraded: boolean): string[] {
    const { entries, notes: found } = this.#identity;
    const { isMarkedLate, others = [], notes: read = [], platform } = this.#handin;
    const notes = [...read, ...found, ...(isGraded ? noteOnDraft(entries) : [])];
    const ofOne = this.#overrides.find(
      ({ student }) => entries.filter(({ keys }) => keys.has(plainKey(student))).length === 1,
    );
    if (entries.length > 1 && ofOne !== undefined && ofOne.isPersonal === undefined)
      notes.push(
        `The override for ${ofOne.student} applies to the whole group.`,
        'To override the points of one member, write "student" in a column "scope".',
      );
    if (this.#grading.roster.length > 0 && entries.length === 0) notes.push('Not on the roster.');
    if (others.length > 0)
      notes.push(`The roster matches this student to other submissions too: ${others.map(show).join(', ')}.`);
    const hasNoTime = isGraded && this.#time === undefined;
    if (isMarkedLate === true && this.#time === undefined) notes.push(MARKED_LATE);
    // Canvas marks late work, so unmarked work was on time.
    else if (anyPolicy(this.#grading) !== undefined && hasNoTime && platform !== 'Canvas')
      notes.push('The submission time is unknown, so no late penalty was applied.');
    return notes;
  }

  #noteOnOverride({ target, points }: Override, labs: readonly LabResult[]): string[] {
    const tests = labs.find(({ lab }) => target.startsWith(`${lab}/`))?.tests ?? [];
    const test = tests.find(({ id }) => id === target);
    if (tests.length > 0 && test === undefined)
      return [`The override of ${target} has no effect, because that test doesn't apply to this submission.`];
    // This may be a bonus or a typo.
    const most = shortPoints(test?.possible ?? worthOf(this.#grading.plans, target));
    return shortPoints(points) > most
      ? [`The override of ${target} gives ${shortPoints(points)} points, but the maximum is ${most}.`]
      : [];
  }
}

/** True if the lab's points may go into a gradebook. */
export function hasScore({ status, needsReview }: LabResult): boolean {
  return status !== 'not-graded' && needsReview !== true;
}

/** Seeds that didn't run for lack of time count as failed, although a slow machine may be the cause. */
function noteOnTimeLimit({ lab, tests }: LabResult): string[] {
  if (!tests.some(({ skipped, failure }) => skipped > 0 && failure?.property === 'bounded time')) return [];
  return [
    `${lab} reached its time limit, so its remaining seeds count as failed. If the machine was slow, raise ` +
      '`seconds` under `limits` and grade again.',
  ];
}

/** No assignment is open for this long, so a time that early probably has the wrong year. */
const TOO_EARLY_MS = 200 * DAY_MS;

/** Round only after adding up, so that three thirds of 100 points still add up to 100. */
function roundTest(test: TestResult): TestResult {
  const { override } = test;
  const before =
    override === undefined ? {} : { override: { ...override, earned: roundPoints(override.earned) } };
  return { ...test, points: roundPoints(test.points), ...before };
}
