import { distinctTexts, joinTexts, msg, type Text } from '@lockstep/sentences';
import { deduct, roundPoints, shortPoints, sum } from '@lockstep/runs';
import { doubtOnDraft, doubtUntil } from '../reconcile/evidence.ts';
import { handedInMs } from '../reconcile/handed-in.ts';
import type { Identity } from '../reconcile/match.ts';
import type { Person, Submission } from '../formats/submission.ts';
import type { Grading } from '../read/grading.ts';
import type { Override } from '../read/lists/overrides.ts';
import { hold, type Hold } from '../formats/holds.ts';
import { isSamePerson } from '../read/lists/term-days.ts';
import type { LabResult, SubmissionResult, TestResult } from '../formats/results.ts';
import type { SettledWork } from '../formats/settled-work.ts';
import { answerDoubts, type Accepted } from './accept.ts';
import { applyCeiling } from './apply-ceiling.ts';
import {
  deadlineOf,
  lateness,
  summedDeadlineOf,
  withClockChange,
  type Lateness,
  type LatePolicy,
} from '../time/late.ts';
import { deductionsOf } from '../score/deductions.ts';
import { hasScore } from '../score/has-score.ts';
import { doubtsOnManualPoints, withManualPoints } from './manual-points.ts';
import { lateDayNeedOf, spendDays, type LateDayNeed } from '../time/term-needs.ts';
import { keysOfRow } from '../formats/row-names.ts';
import { isManual, worthOf } from './override-worth.ts';
import { inapplicableOverrides, outdatedOverrides, unansweredBy } from './override-doubts.ts';
import { doubtOnDownload, doubtOnEarlyDownload, doubtsOnBrokenUpload, hasCode } from './download-doubts.ts';
import { settledWorkOf, withSettledWork, workPutBack } from './settled-work.ts';
import { withMissing } from './missing-work.ts';
import { doubtsOnDeadline } from '../reconcile/deadline-doubts.ts';
import { hasUnknownSection } from '../read/lists/sections.ts';
import { doubtsOnTime } from '../reconcile/time-doubts.ts';
import { overrideSnapshotsOf, overrideStatesOf, type OverrideState } from './situation.ts';
import { doubtOnOthers, isMoot, isOverridden } from './work-doubts.ts';

/** What we know about a submission besides its code. */
export interface SubmissionMetadata extends Pick<
  Submission,
  | 'holds'
  | 'handedInAt'
  | 'handedIn'
  | 'extendedTo'
  | 'classDue'
  | 'isMarkedLate'
  | 'notes'
  | 'routineNotes'
  | 'exportName'
  | 'commit'
  | 'platform'
> {
  /** True if the student has no submission. */
  readonly isAbsent?: true;
  /** True if the download marks anybody's work as late. */
  readonly hasLateMarks?: boolean;
  /** Other submissions by the same students. */
  readonly others?: readonly string[];
  /** The time of a clone's last commit, in ms since 1970. */
  readonly committedMs?: number | undefined;
  /** The class's download is from this time or earlier, in ms since 1970. */
  readonly downloadedMs?: number | undefined;
  /** The upload that the listed time is for. */
  readonly listedUpload?: SubmissionResult['listedUpload'] | undefined;
  /** How far another time zone has moved the platform's times since the last grading, in ms. */
  readonly shiftMs?: number;
  /** When the grading began, in ms since 1970. Every doubt is judged at this time. */
  readonly nowMs: number;
  /** False if one submission is graded by itself, as in an autograder, which the platform runs for each upload. */
  readonly isClass: boolean;
  /** The students' row in the last grading. */
  readonly earlier?: SubmissionResult | undefined;
  /** The doubts that the teacher has settled under `accept`. */
  readonly accepted?: readonly Accepted[];
}

/** What may differ between the members of a group. */
interface Share {
  readonly overrides: readonly Override[];
  /** The term's late days that are left before this assignment. */
  readonly termDays: number;
  readonly students: readonly Person[];
  /** The targets that each member has their own points for, so that the group's row needs none. */
  readonly setApart: readonly string[];
  /** Doubts on whether the group's overrides apply to these students. */
  readonly unscoped: readonly Hold[];
}

/** Settles one row: a student's, a group's, or that of one of its members. */
export class Settlement {
  /** Where the term's late days would save points. */
  readonly needs: LateDayNeed[] = [];
  readonly #identity: Identity;
  readonly #handin: SubmissionMetadata;
  readonly #grading: Grading;
  readonly #share: Share;
  /** The submission time in ms since 1970, if known. */
  readonly #time: number | undefined;

  /** The term's late days that each due date uses. */
  readonly #covered = new Map<number, number>();

  constructor(identity: Identity, handin: SubmissionMetadata, grading: Grading, share: Share) {
    this.#identity = identity;
    this.#handin = handin;
    this.#grading = grading;
    this.#share = share;
    this.#time = handedInMs(identity, handin, grading);
  }

  settle(result: SubmissionResult, remarks: readonly Text[]): SubmissionResult {
    const scored = this.#score(result);
    const targets = this.#share.overrides.map(({ target }) => target);
    const states = overrideStatesOf(targets, scored, this.#earlier, this.#grading);
    const doubts = this.#doubts(scored, result, states);
    const { open, settled, marks } = answerDoubts(doubts, this.#handin.accepted ?? [], scored, this.#earlier);
    const givenFor = overrideSnapshotsOf(states, this.#earlier);
    const { routineNotes = [] } = this.#handin;
    const notes = distinctTexts([
      ...routineNotes,
      ...this.#notes(result),
      ...remarks,
      ...(scored.labs.some((lab) => lab.status === 'graded') ? this.#notesOnTime() : []),
      ...settled.map(({ text }) => msg`Accepted: ${text}`),
    ]);
    const row: SubmissionResult = {
      ...scored,
      ...(open.length > 0 && { status: 'not-graded', holds: [...open] }),
      ...(Object.keys(givenFor).length > 0 && { givenFor }),
      ...(Object.keys(marks).length > 0 && { accepted: marks }),
      ...(notes.length > 0 && { notes }),
      ...(routineNotes.length > 0 && { routineNotes: distinctTexts(routineNotes) }),
      labs: scored.labs.map((lab) => this.#reviewed(lab, result, states, settled)),
    };
    return withSettledWork(row, this.#settledWork);
  }

  /** Returns the row as it would be without any doubt. */
  #score({ name, labs: given }: SubmissionResult): SubmissionResult {
    const { students } = this.#identity;
    const known = keysOfRow({ name, students: [...students] });
    const aliases = [...this.#identity.keys].filter((key) => !known.includes(key)).sort();
    const { exportName, isAbsent, commit, listedUpload } = this.#handin;
    const settled = given.map((lab) => this.#settleLab(lab));
    const used = this.#useTermDays(settled);
    const labs = settled.map((lab) => this.#withLateness(lab));
    const before = roundPoints(sum(labs.map(({ points }) => points)));
    const late = this.#lateness(labs);
    const earned = roundPoints(before * (late?.factor ?? 1));
    const final = this.#overrideOf('total');
    return {
      name,
      ...(students.length === 0 ? {} : { students: [...students] }),
      ...(aliases.length === 0 ? {} : { aliases }),
      status: 'graded',
      ...(isAbsent && { isAbsent }),
      ...(this.#time === undefined ? {} : { handedInAt: new Date(this.#time).toISOString() }),
      ...(listedUpload && { listedUpload }),
      ...(exportName === undefined ? {} : { exportName }),
      ...(commit && { commit }),
      ...(late === undefined || late.days === 0 ? {} : { late: { ...late, ...used, before } }),
      ...(final === undefined ? {} : { override: recordOf(final, earned) }),
      points: shortPoints(final?.points ?? earned),
      possible: roundPoints(
        final === undefined
          ? sum(labs.map(({ possible }) => possible))
          : worthOf(this.#grading.plans, 'total'),
      ),
      labs,
    };
  }

  /** Lists the doubts that could change the row's points, unless an override answers them. */
  #doubts(row: SubmissionResult, result: SubmissionResult, states: readonly OverrideState[]): Hold[] {
    const hasPoints = row.labs.some(({ points }) => points > 0);
    const { isAbsent = false, isClass, nowMs } = this.#handin;
    const total = states.find(({ target }) => target === 'total');
    const ofLabs = [
      ...this.#found(result),
      ...this.#doubtsOnWorkSoFar(row),
      ...(isClass && !isAbsent ? doubtsOnBrokenUpload(row, this.#settledWork) : []),
    ].filter((doubt) => !isMoot(doubt, result) && !isOverridden(doubt, result, states));
    const hasCommitRule = this.#grading.commit !== undefined;
    const ofTime = this.#doubtsOnTime(row);
    // A platform deducts from an override too, so an override can't settle a doubt about its deadline.
    const platformDeducts = this.#policies.some(({ deductedBy }) => deductedBy === 'platform');
    const ofWork = [
      ...(isClass || isAbsent ? withMissing(ofLabs, row, this.#settledWork, hasCommitRule) : ofLabs),
      ...doubtOnOthers(this.#handin.others),
      ...(hasPoints ? doubtOnDraft(this.#identity.entries) : []),
      ...doubtOnDownload(row, this.#earlier, this.#identity.entries, this.#handin.shiftMs),
      ...this.#policies.flatMap((policy) =>
        doubtOnEarlyDownload(row, this.#handin.downloadedMs, this.#ownPolicy(policy), nowMs),
      ),
      ...(platformDeducts ? [] : ofTime),
      ...this.#doubtOnSection(row),
      ...this.#doubtOnTermDays(),
      ...inapplicableOverrides(this.#share.overrides, row.labs, this.#grading.plans),
    ];
    return [
      ...(total === undefined ? ofWork : unansweredBy(total, ofWork)),
      ...(platformDeducts ? ofTime : []),
      ...this.#share.unscoped,
      ...row.labs
        .filter(({ lab }) => total === undefined && this.#overrideOf(lab) === undefined)
        .flatMap((lab) => doubtsOnManualPoints(lab, row.exportName, isClass)),
      ...outdatedOverrides(total === undefined ? states : [total]),
    ];
  }

  /** The doubts of the earlier stages. */
  #found({ holds = [] }: SubmissionResult): Hold[] {
    return [...holds, ...(this.#identity.holds ?? []), ...(this.#handin.holds ?? [])];
  }

  /** Until the deadline, a student who lacks points can still earn them. */
  #doubtsOnWorkSoFar({ labs }: SubmissionResult): Hold[] {
    const { isClass, nowMs } = this.#handin;
    if (!isClass) return [];
    return labs.flatMap((lab) => {
      const policy = this.#policyOf(lab) ?? this.#grading.late;
      if (policy === undefined || !hasScore(lab) || lab.points >= lab.possible) return [];
      const doubt = doubtUntil(this.#ownPolicy(policy).dueMs, policy, nowMs);
      return doubt === undefined ? [] : { ...doubt, lab: lab.lab };
    });
  }

  /** These students' row in the last grading, in which a group's members may have had their own points. */
  get #earlier(): SubmissionResult | undefined {
    const { earlier } = this.#handin;
    const [only, ...others] = this.#share.students;
    const own = earlier?.members?.find(({ students }) => students?.[0]?.id === only?.id);
    return (others.length === 0 ? own : undefined) ?? earlier;
  }

  get #settledWork(): SettledWork | undefined {
    return settledWorkOf(this.#earlier);
  }

  #doubtsOnTime(row: SubmissionResult): Hold[] {
    const policies = this.#policies;
    const last = policies.toSorted((a, b) => a.dueMs - b.dueMs).at(-1);
    if (last === undefined) return [];
    // A platform deducts from the total, even if only an override has given it.
    const isDeducted = last.deductedBy === 'platform' && row.points > 0;
    // A student without work has no time to ask for. But if the platform lists one, it deducts by that.
    const hasListedTime = isDeducted && this.#time !== undefined;
    const earning = row.labs
      .filter(({ status, hash }) => status === 'refused' || hash !== undefined || hasListedTime)
      .filter(({ points }) => points > 0 || isDeducted)
      .flatMap((lab) => this.#policyOf(lab) ?? this.#grading.late ?? []);
    const own = earning.map((policy) => this.#ownPolicy(policy));
    const ownIn = (zone: string): LatePolicy[] => earning.map((one) => this.#ownPolicy({ ...one, zone }));
    const { entries } = this.#identity;
    const lastDueMs = this.#ownPolicy(last).dueMs;
    const summed = earning.map((policy) => this.#ownPolicy(policy, summedDeadlineOf));
    const timing = {
      ...this.#handin,
      timeMs: this.#time,
      putBack: workPutBack(row, this.#settledWork),
      entries,
      own,
      summed,
      ownIn,
      policies,
      last,
      lastDueMs,
    };
    return [...doubtsOnTime(timing), ...doubtsOnDeadline(timing)];
  }

  /** A section's due date may save a penalty, or choose a later commit. */
  #doubtOnSection(row: SubmissionResult): Hold[] {
    const { roster, commit } = this.#grading;
    const isPenalized = [row, ...row.labs].some(({ late }) => late !== undefined && late.factor < 1);
    const matters = hasCode(row) ? isPenalized || commit === 'before-deadline' : row.commit !== undefined;
    if (!matters || row.override !== undefined || !hasUnknownSection(this.#identity.entries, roster))
      return [];
    const text = "The class list doesn't have this student, so their section's due date is unknown.";
    return [hold('class-list', text, 'Put their line back into the class list, or accept the points.')];
  }

  #doubtOnTermDays(): Hold[] {
    const { unsettled = [] } = this.#grading.termDays ?? {};
    const isOpen = this.#share.students.some((one) => unsettled.some((other) => isSamePerson(one, other)));
    if (!isOpen || this.needs.length === 0) return [];
    return [
      hold('term-days', 'The work is late, and a held grade of an earlier assignment may be late too.'),
    ];
  }

  #overrideOf(target: string): Override | undefined {
    return this.#share.overrides.find((one) => one.target === target);
  }

  #settleLab(lab: LabResult): LabResult {
    const exact = lab.tests.map((test) => this.#settleTest(test, lab));
    const tests = exact.map(roundTest);
    const { plans } = this.#grading;
    // If the code couldn't run, there are no test rows, so add the points of overridden tests here.
    const given = this.#share.overrides.filter(
      ({ target }) => tests.length === 0 && target.startsWith(`${lab.lab}/`) && !isManual(plans, target),
    );
    const earned = roundPoints(sum([...exact, ...given].map(({ points }) => points)));
    const leftOut = sum(exact.map((test, i) => test.possible - (lab.tests[i]?.possible ?? 0)));
    const reason = given.map((one) => `${one.target}: ${one.reason}`).join('; ');
    const note = given.flatMap((one) => one.note ?? []).join(' ');
    const plan = plans.find((one) => one.lab.id === lab.lab);
    const deductions = deductionsOf(plan, exact);
    const capped = applyCeiling({
      ...lab,
      tests,
      possible: roundPoints(lab.possible + leftOut),
      points: deduct(earned, deductions),
      ...(deductions.length > 0 && { deductions }),
      ...(given.length === 0
        ? {}
        : { override: { earned: roundPoints(lab.points), reason, ...(note !== '' && { note }) } }),
    });
    const settled = withManualPoints(capped, {
      items: plan?.manual ?? [],
      share: this.#share,
      handin: this.#handin,
      earlier: this.#earlier,
    });
    const whole = this.#overrideOf(lab.lab);
    if (whole === undefined) return settled;
    const { ceiling: _, deductions: __, ...uncapped } = settled;
    const override = recordOf(whole, settled.points);
    return {
      ...uncapped,
      possible: roundPoints(worthOf(plans, lab.lab)),
      points: whole.points,
      override,
    };
  }

  #settleTest(test: TestResult, { ownTests }: LabResult): TestResult {
    const own = this.#overrideOf(test.id);
    if (own === undefined) return test;
    const override = recordOf(own, test.points);
    const worth = ownTests?.find(({ id }) => id === test.id)?.points ?? worthOf(this.#grading.plans, test.id);
    // In another language, a test also has its share of the skipped tests' points.
    return { ...test, points: own.points, possible: Math.max(test.possible, worth), override };
  }

  /** A lab whose doubts are all settled has a score. */
  #reviewed(
    lab: LabResult,
    result: SubmissionResult,
    states: readonly OverrideState[],
    accepted: readonly Hold[],
  ): LabResult {
    const { needsReview, ...rest } = lab;
    const isOpen = (doubt: Hold): boolean =>
      doubt.lab === lab.lab && !isOverridden(doubt, result, states) && !accepted.includes(doubt);
    if (needsReview !== true || result.holds?.some(isOpen) === true) return lab;
    if (lab.status !== 'not-graded') return rest;
    // Students read this reason, and a doubt about who handed in may name others.
    return { ...rest, status: 'missing', reason: 'Your teacher settled this grade.' };
  }

  #useTermDays(labs: readonly LabResult[]): Pick<Lateness, 'termDays' | 'termDaysLeft'> {
    if (this.#overrideOf('total') !== undefined) return {};
    for (const lab of labs.filter(({ points }) => points > 0)) {
      const policy = this.#policyOf(lab) ?? this.#grading.late;
      const late = this.#latenessBy(policy);
      if (policy && late) this.needs.push(...lateDayNeedOf(late, policy, this.#grading.termDays?.unit));
    }
    for (const [due, days] of spendDays(this.needs, this.#share.termDays))
      this.#covered.set(Date.parse(due), days);
    const termDays = sum([...this.#covered.values()]);
    return termDays === 0 ? {} : { termDays, termDaysLeft: this.#share.termDays - termDays };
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
    if (policy === undefined || timeMs === undefined) return undefined;
    const covered = this.#covered.get(policy.dueMs) ?? 0;
    const free = this.#grading.termDays?.unit
      ? { freeHours: covered }
      : { freeDays: policy.freeDays + covered };
    return lateness(timeMs, 0, { ...this.#ownPolicy(policy), ...free });
  }

  /**
   * A student's own deadline applies if it's later than the class's. A group gets the latest deadline of any member.
   */
  #ownPolicy(policy: LatePolicy, dueOf = deadlineOf): LatePolicy {
    const { entries } = this.#identity;
    const local = entries.reduce((own, { handedIn = '' }) => withClockChange(own, handedIn), policy);
    const { extendedTo = '', classDue = '' } = this.#handin;
    // The platform has one date for the assignment, which stands for that of its last lab.
    const isLast = this.#policies.every((other) => other.dueMs <= policy.dueMs);
    const dueMs = Math.max(policy.dueMs, (isLast && Date.parse(classDue)) || 0);
    return { ...local, dueMs: dueOf(entries, { ...local, dueMs }, Date.parse(extendedTo) || 0) };
  }

  get #policies(): LatePolicy[] {
    return this.#grading.plans.flatMap(({ late }) => late ?? this.#grading.late ?? []);
  }

  /** Explains the rules that decided the penalty, where the teacher may not expect them. */
  #notesOnTime(): Text[] {
    const time = this.#time;
    const policies = this.#policies;
    if (time === undefined || policies.length === 0) return [];
    const { entries } = this.#identity;
    const notes: Text[] = [];
    const costs = (policy: LatePolicy, atMs = time): number =>
      1 - (this.#latenessBy(policy, atMs)?.factor ?? 1);
    const extensions = entries.flatMap(({ extendedTo, extraDays, standingDays }) => [
      ...(standingDays === undefined ? [] : [msg`+${standingDays} d`]),
      ...(extendedTo === undefined ? [] : [extendedTo.replace(/^\D*: /, '')]),
      ...(extraDays === undefined ? [] : [msg`+${extraDays} d`]),
    ]);
    const isReduced = (policy: LatePolicy): boolean => {
      const [plain, unit] = [lateness(time, 0, policy), policy.penaltyPerHour ? 'hours' : 'days'] as const;
      return (this.#latenessBy(policy)?.[unit] ?? 0) < (plain[unit] ?? 0) && costs(policy) < 1 - plain.factor;
    };
    if (extensions.length > 0 && policies.some(isReduced))
      notes.push(msg`An extension (${joinTexts(distinctTexts(extensions), ', ')}) reduces the late penalty.`);
    if (policies.some((policy) => costs(policy) > 0 && costs(policy, time - 60_000) === 0))
      notes.push('The work is late by less than a minute. To forgive that, set `graceMinutes`.');
    const classDueMs = Date.parse(this.#handin.classDue ?? '');
    if (policies.every(({ dueMs }) => dueMs < time && dueMs + 60_000 < classDueMs))
      notes.push(
        "The assignment's due date on Gradescope is later than the one in grading.yaml, so it counts.",
      );
    return notes;
  }

  #notes(result: SubmissionResult): Text[] {
    const { entries, notes: found } = this.#identity;
    const moot = this.#found(result).filter((doubt) => isMoot(doubt, result));
    return [
      ...(this.#handin.notes ?? []),
      ...found,
      ...moot.map(({ text }) => text),
      ...(this.#grading.roster.length > 0 && entries.length === 0 ? ['Not on the roster.'] : []),
    ];
  }
}

function recordOf({ reason, note }: Override, earned: number): NonNullable<SubmissionResult['override']> {
  return { earned, reason, ...(note !== undefined && { note }) };
}

/** Round only after adding up, so that three thirds of 100 points still add up to 100. */
function roundTest(test: TestResult): TestResult {
  const { override } = test;
  const before =
    override === undefined ? {} : { override: { ...override, earned: roundPoints(override.earned) } };
  return { ...test, points: roundPoints(test.points), ...before };
}
