import { msg, type Text } from '@lockstep/sentences';
import type { Row, TestInfo } from '@lockstep/test-harness/runner';

/** The parts of a run that are needed for scoring. */
export type ScoredRun = Pick<Row, 'seed' | 'verdict' | 'reached' | 'notRun'> & Partial<Pick<Row, 'bounds'>>;

type Situations = Pick<TestInfo, 'situations' | 'avoidable'>;

/** True if a correct design may never reach this situation of the test. */
export function isAvoidable({ avoidable = [] }: Situations, name: string): boolean {
  return avoidable.includes(name);
}

/** A lab that is adapted to another language records a missed demand that costs no points as a measurement. */
const ADVICE = 'advice: ';

/** Returns the property that a passing run missed without losing points, if there is one. */
export function adviceOf({ bounds = [] }: Pick<ScoredRun, 'bounds'>): string | undefined {
  return bounds.find(({ name }) => name.startsWith(ADVICE))?.name.slice(ADVICE.length);
}

/** A remark is advice that never ends a script, so it excuses no situation. */
const REMARK = 'remark: ';

/** Lists all that a passing run missed without losing points. */
export function demandsMissedBy(run: Pick<ScoredRun, 'bounds'>): string[] {
  const remarks = run.bounds?.flatMap(({ name }) =>
    name.startsWith(REMARK) ? name.slice(REMARK.length) : [],
  );
  return [adviceOf(run) ?? [], remarks ?? []].flat();
}

/** Advice may end a script early. The adapted lab has then checked in another way that the code does the work. */
export function countsFor(run: ScoredRun, situation: string): boolean {
  return run.reached.includes(situation) || adviceOf(run) !== undefined;
}

/** Lists the `always` situations that this run missed, if it passed. */
export function missedSituations({ situations }: Situations, run: ScoredRun): string[] {
  if (run.verdict.status === 'fail') return [];
  return Object.keys(situations).filter((name) => situations[name] === 'always' && !countsFor(run, name));
}

/** True if a run passed without reaching a situation that every correct design reaches. Such a run proves nothing. */
export function isVoid(test: Situations, run: ScoredRun): boolean {
  return missedSituations(test, run).some((name) => !isAvoidable(test, name));
}

/** Explains why a test passes although its runs didn't reach these situations. */
export function avoidedNote(names: readonly string[]): Text {
  return msg`Some runs never reached "${names.join('", "')}". A correct design can avoid that, so it costs no points.`;
}

/** Extra seeds are drawn up to this multiple of the requested number. */
export const MAX_SEED_MULTIPLE = 4;

/** How many more seeds a test needs, after `made` runs of which `voided` don't count. */
export function seedsLeft(asked: number, made: number, voided: number): number {
  return Math.max(0, Math.min(asked + voided, asked * MAX_SEED_MULTIPLE) - made);
}
