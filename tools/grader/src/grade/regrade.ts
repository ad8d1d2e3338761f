import { msg, type Text } from '@lockstep/sentences';
import type { Engine } from '@lockstep/runs';
import { relative } from 'node:path';
import { matchClass, type MatchedClass } from '../reconcile/match.ts';
import { placeOf, Replacements } from '../read/download/replacements.ts';
import { selectSubmissions, selectStudents } from '../reconcile/select-students.ts';
import type { Submission } from '../formats/submission.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Grading } from '../read/grading.ts';
import { isSearch } from '../settings/search-plan.ts';
import { describeGrading } from '../score/describe-grading.ts';
import {
  differenceOf,
  hasWork,
  isAbsent,
  isSameRow,
  lostRows,
  testIdsOf,
  type ResultsHeader,
  type RowKey,
} from '../formats/merge-rows.ts';
import type { ResultsFolder } from '../publish/folder/results-folder.ts';
import type { Results, SubmissionResult } from '../formats/results.ts';
import { withLeavers } from '../settle/settled-work.ts';
import { refuseShiftedOverrides } from '../settle/override-worth.ts';

/**
 * Decides how a grading treats the results already in its folder. That depends on what the teacher named:
 *
 * | named | other students' rows | earlier corrections |
 * |---|---|---|
 * | a class folder | are removed | still apply |
 * | single submissions, covering most of the class | stay | still apply |
 * | a few submissions, or `--student` | stay | are updated by this grading |
 */
export class Regrade {
  /** The submissions to grade, unless {@link replacement} returns others. */
  readonly submissions: readonly Submission[];
  /** Existing rows that stay unless this grading replaces them. */
  readonly retained: readonly SubmissionResult[];
  /** True if the existing results are for a different class, or for different parts of the same labs. */
  readonly isOfOthers: boolean;
  readonly #folder: ResultsFolder;
  readonly #grading: Grading;
  readonly #students: readonly string[] | undefined;
  /** The submissions as found, before `--student` assigned them to anyone. */
  readonly #found: readonly Submission[];
  readonly #replacements: Replacements;
  readonly #isOfFew: boolean;
  readonly #header: ResultsHeader;
  readonly #hasOtherSecret: boolean;

  /**
   * @throws {@link GradingError} if single students are regraded with settings that differ from the class's,
   *   or if an override would change its meaning.
   */
  constructor(
    found: readonly Submission[],
    grading: Grading,
    folder: ResultsFolder,
    students: readonly string[] | undefined,
  ) {
    this.#folder = folder;
    this.#grading = grading;
    this.#students = students;
    this.#found = found;
    this.#header = describeGrading(grading);
    this.#hasOtherSecret = hasOtherSecret(folder, grading);
    const { plans, roster } = grading;
    const rows = folder.results?.submissions ?? [];
    this.#replacements = new Replacements(folder.replacements, plans);
    const meant = selectSubmissions(found, students, roster, rows);
    const areFew = found.length === 1 || found.length * 2 < rows.length;
    this.#isOfFew = meant !== found || (areFew && areNamedAlone(found));
    const shared = rows.filter((row) => found.some((one) => isOfRow(row, one)));
    // Before the deadline, most of the class has no submission yet.
    const present = rows.filter((row) => !isAbsent(row));
    this.isOfOthers =
      !this.#isOfFew && (shared.length * 2 < present.length || isOtherPart(folder.results, this.#header));
    const names = new Set(rows.map(({ name }) => name));
    this.submissions = this.#isOfFew || this.isOfOthers ? meant : this.#replacements.applyTo(found, names);
    this.retained = this.#rowsToKeep();
    if (folder.results !== undefined && !this.isOfOthers) refuseShiftedOverrides(folder.results, grading);
  }

  #rowsToKeep(): readonly SubmissionResult[] {
    const { results, isUnreadable, path } = this.#folder;
    const where = relative(process.cwd(), path) || '.';
    const areStudents = this.#students !== undefined;
    if (areStudents && isUnreadable)
      throw new GradingError(
        msg`The results in ${where} cannot be read, so single students cannot be updated. Grade the whole
            class again.`,
      );
    if (results === undefined || !(areStudents || (isClass(results) && areNamedAlone(this.#found))))
      return [];
    const difference = differenceOf(results, this.#header);
    if (difference === undefined && !this.#hasOtherSecret) return results.submissions;
    if (difference === undefined && (this.#isOfFew || areStudents))
      throw new GradingError(
        msg`The results in ${where} were graded with another course secret, so the seeds would differ from those of
          the other students. Use the class's secret, grade the whole class again, or name another --out.`,
      );
    if (difference === undefined || !areStudents) return [];
    throw new GradingError(
      msg`The results in ${where} ${difference}, so single students cannot be updated. Use the same settings, grade
        the whole class again, or name another --out.`,
    );
  }

  /** The corrected submissions that replace those in the class folder from now on, if any. */
  async replacement(engine: Engine): Promise<Replacing | undefined> {
    if (!this.#isOfFew && !this.isOfOthers) {
      const graded = await this.#replacements.preferNewer(engine, this.submissions, this.#found);
      return { graded, keep: () => undefined };
    }
    if (!this.#isOfFew || this.retained.length === 0) return undefined;
    const all = await Promise.all(
      this.submissions.map((one, i) => this.#replace(one, this.#found[i], engine)),
    );
    return { graded: all.flatMap(({ graded }) => graded), keep: () => all.forEach(({ keep }) => keep()) };
  }

  async #replace(own: Submission, found: Submission | undefined, engine: Engine): Promise<Replacing> {
    const place = placeOf(own.handin);
    const { results, times } = this.#folder;
    const row = results?.submissions.find(({ name }) => name === own.name);
    const last = times?.submissions.find(({ name }) => name === own.name);
    const isOfClass =
      (last?.place === place && !this.#replacements.isFrom(own.name, place)) ||
      (row?.exportName !== undefined && row.exportName === found?.exportName);
    // If the teacher passes the original submission, drop the correction.
    if (isOfClass) return { graded: [own], keep: () => this.#replacements.drop(own.name) };
    const [identity] = matchClass([own], this.#grading.roster).identities.values();
    const person = { name: own.name, students: [...(identity?.students ?? [])] };
    // A student outside the class has no submission to replace.
    if (!this.retained.some((one) => isSameRow(one, person))) return { graded: [own], keep: () => undefined };
    const { submission, keep } = await this.#replacements.correct(engine, own, row, last);
    return { graded: [submission], keep };
  }

  /** Selects the students that this grading writes rows for. */
  select(everybody: MatchedClass): MatchedClass {
    if (this.#students !== undefined)
      return this.#withWork(selectStudents(everybody, this.#students, this.#grading.roster));
    if (this.#isOfOne) return { ...everybody, absent: [] };
    const isNew = ({ name, identity }: MatchedClass['absent'][number]): boolean =>
      !this.retained.some((row) => isSameRow(row, { name, students: [...identity.students] }));
    return { ...everybody, absent: everybody.absent.filter(isNew) };
  }

  /**
   * Refuses to regrade a student who already has a graded row but has no submission here. They would end up with two
   * rows.
   */
  #withWork(chosen: MatchedClass): MatchedClass {
    const graded = this.retained.filter(hasWork);
    for (const { name, identity } of chosen.absent) {
      const row = graded.find((one) => isSameRow(one, { name, students: [...identity.students] }));
      if (row !== undefined)
        throw new GradingError(
          msg`There is no submission for ${name} here, so the existing result stays. Name the file or folder
              to grade, or grade the whole class again.`,
        );
    }
    return chosen;
  }

  /** Each student's last row, even if they have left the class since. */
  get earlier(): readonly SubmissionResult[] {
    const { submissions = [], leavers = [] } = this.#folder.results ?? {};
    return [...submissions, ...leavers];
  }

  /** Adds the students who have left to the new results, unless the existing ones are for another assignment. */
  withLeavers(results: Results): Results {
    const before = this.#folder.results;
    if (before === undefined || (before.leavers === undefined && !isClass(before))) return results;
    const isSame = labIdsOf(before) === labIdsOf(results) && !isOtherPart(before, results);
    return isSame ? withLeavers(results, before) : results;
  }

  get #isOfOne(): boolean {
    return this.#found.length === 1 && areNamedAlone(this.#found);
  }

  /** True if overrides may name absent students. Without a roster, we don't know the rest of the class. */
  get hasUnknownOthers(): boolean {
    return (this.#students !== undefined || this.#isOfOne) && this.#grading.roster.length === 0;
  }

  /** A message that explains which results will be moved aside, if any. */
  warning(): Text | undefined {
    const { results, isUnreadable } = this.#folder;
    const place = relative(process.cwd(), this.#folder.nextAside());
    if (isUnreadable) return msg`The existing results cannot be read. They will be moved to ${place}.`;
    if (results === undefined || this.retained.length > 0) return undefined;
    const change = results.submissions.some(hasWork) ? this.#changeFrom(results) : undefined;
    if (change !== undefined) return msg`The existing results ${change}. They will be moved to ${place}.`;
    if (!isClass(results)) return undefined;
    const { identities, absent } = matchClass(this.submissions, this.#grading.roster);
    const present = [...identities].map(([{ name }, identity]) => ({ name, identity }));
    // An override gives a student without work a result, and this grading writes that row again.
    const stillAbsent = absent.filter(({ name }) =>
      results.submissions.some((row) => row.name === name && isAbsent(row)),
    );
    const own = [...present, ...stillAbsent].map(({ name, identity }): RowKey => ({
      name,
      students: [...identity.students],
    }));
    const lost = lostRows(results.submissions, own);
    if (lost.length === 0) return undefined;
    const names = lost.slice(0, 3).map(({ name }) => name);
    const more = lost.length > names.length ? ' …' : '';
    return msg`${lost.length} of the ${results.submissions.length} existing results are for submissions that are not
      in this grading (${names.join(', ') + more}). The existing results will be moved to ${place}.`;
  }

  /**
   * Explains why this grading can't just update the existing results. The text completes a sentence that starts with
   * "The existing results".
   */
  #changeFrom(results: Results): Text | undefined {
    const [before, now] = [labIdsOf(results), labIdsOf(this.#header)];
    if (before !== now) return msg`are for ${before}, not for ${now}`;
    if (!isClass(results)) return undefined;
    if (testIdsOf(results).sort().join() !== testIdsOf(this.#header).sort().join())
      return 'are for other tests';
    return this.#hasOtherSecret ? 'were graded with another course secret' : undefined;
  }
}

function labIdsOf({ labs }: ResultsHeader): string {
  return labs
    .map(({ id }) => id)
    .sort()
    .join(', ');
}

/**
 * True if both gradings have the same labs but no test in common. In that case they are different assignments, so the
 * old corrections don't apply.
 */
function isOtherPart(before: Results | undefined, now: ResultsHeader): boolean {
  if (before === undefined || labIdsOf(before) !== labIdsOf(now)) return false;
  const old = new Set(testIdsOf(before));
  return !testIdsOf(now).some((id) => old.has(id) && !isSearch(id));
}

/** True unless this grading would update a class's results for the same assignment. */
export function isOtherWork(
  before: Results,
  now: ResultsHeader,
  submissions: readonly Submission[],
): boolean {
  if (labIdsOf(before) !== labIdsOf(now) || isOtherPart(before, now) || !isClass(before)) return true;
  return !submissions.some((one) => hasRow(before, one));
}

function hasOtherSecret({ results }: ResultsFolder, { secretCheck }: Grading): boolean {
  return secretCheck !== undefined && (results?.secretCheck ?? secretCheck) !== secretCheck;
}

interface Replacing {
  readonly graded: readonly Submission[];
  /** Saves the correction. Called after it has been graded. */
  readonly keep: () => void;
}

/**
 * Returns the existing results if this grading only updates some of their rows. Their settings then serve as the
 * defaults.
 *
 * @param students the students that the teacher named.
 */
export function resultsToUpdate(
  { results }: ResultsFolder,
  submissions: readonly Submission[],
  students: readonly string[] | undefined,
): Results | undefined {
  if (results === undefined || students !== undefined) return results;
  const areUpdates = isClass(results) && areNamedAlone(submissions);
  return areUpdates && submissions.every((one) => hasRow(results, one)) ? results : undefined;
}

/** Returns the folder's results if they belong to a class that includes any of these submissions. */
export function previousClassResults(
  { results }: ResultsFolder,
  submissions: readonly Submission[],
): Results | undefined {
  if (results === undefined || !submissions.some((one) => hasRow(results, one))) return undefined;
  return isGradedForReal(results) ? results : undefined;
}

/** A single submission is only a trial, unless it had secret seeds. Only a teacher has the secret. */
export function isGradedForReal(results: Results): boolean {
  return results.hasSecretSeeds || isClass(results);
}

function areNamedAlone(submissions: readonly Submission[]): boolean {
  return submissions.every(({ isNamedAlone }) => isNamedAlone === true);
}

function hasRow({ submissions }: Results, submission: Submission): boolean {
  return submissions.some((row) => isOfRow(row, submission));
}

function isOfRow(row: SubmissionResult, { name, students }: Submission): boolean {
  return isSameRow(row, { name, students: [...students] });
}

/**
 * True if the results have more than one submission. Results for a single submission are simply overwritten by the
 * next grading.
 */
export function isClass(results: Results | undefined): results is Results {
  return (results?.submissions.length ?? 0) > 1;
}
