import type { Row, TestInfo } from '@lockstep/test-harness/runner';

/** The parts of a run that are needed for scoring. */
export type ScoredRun = Pick<Row, 'seed' | 'verdict' | 'reached' | 'notRun'>;

type Situations = Pick<TestInfo, 'situations' | 'avoidable'>;

/** True if a correct design may never reach this situation of the test. */
export function isAvoidable({ avoidable = [] }: Situations, name: string): boolean {
  return avoidable.includes(name);
}

/** Lists the `always` situations that this run missed, if it passed. */
export function missedSituations({ situations }: Situations, { verdict, reached }: ScoredRun): string[] {
  if (verdict.status === 'fail') return [];
  return Object.keys(situations).filter((name) => situations[name] === 'always' && !reached.includes(name));
}

/** True if a run passed without reaching a situation that every correct design reaches. Such a run proves nothing. */
export function isVoid(test: Situations, run: ScoredRun): boolean {
  return missedSituations(test, run).some((name) => !isAvoidable(test, name));
}

/** Explains why a test passes although its runs didn't reach these situations. */
export function avoidedNote(names: readonly string[]): string {
  return `Some runs never reached "${names.join('", "')}". A correct design can avoid that, so it costs no points.`;
}
