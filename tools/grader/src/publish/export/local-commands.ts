/* The commands that show a graded failure on the student's own machine. */
import { runId } from '@lockstep/runs';
import { isSearch } from '../../settings/search-plan.ts';
import type { LabResult, SubmissionResult } from '../../formats/results.ts';
import type { ReportedTest } from './one-row.ts';

/** A failure may be much rarer than it was in grading, so the limit is generous. */
const TIME_LIMIT = '--minutes 10';

/** Says why a test may pass locally. */
export const OTHER_SEEDS =
  'The grader used other seeds than "lockstep test" does, so a rare bug may show up only here.';

/** The options that name a student's code, in their course's folder or their repository in Go. */
export function localOptions({ lab, dialect, below = {}, standIns }: LabResult): string {
  if (dialect !== undefined) return '--impl .';
  const layers = Object.keys(below).map((id) => `--with ${id}=work/${standIns?.[id] ?? id}`);
  return [`--impl work/${lab}`, ...layers].join(' ');
}

/** Returns the command that repeats a graded run, or else says what differs from it. */
export function gradedReplay(lab: LabResult, test: string, seed: string, traceHash = ''): string {
  const { hash = '', below = {} } = lab;
  const layers = Object.entries(below).map(([id, own]) => [id, { hash: own, path: id }]);
  const id = runId({ traceHash, implementation: { hash }, layers: Object.fromEntries(layers) });
  return `npx lockstep replay ${test} --seed ${seed} ${localOptions(lab)} --graded ${id}`;
}

/** Returns a command that repeats a test's failure or is likely to find it, if the student has that test. */
export function localCommand(
  row: SubmissionResult,
  { lab, assignment = lab, id, result, isHidden }: ReportedTest,
): { readonly purpose: string; readonly command: string } | undefined {
  const own = row.labs.find((one) => one.lab === lab);
  if (own === undefined || result?.failure === undefined || result.runs === 0 || isHidden) return undefined;
  const { seed, traceHash } = result.failure;
  if (seed !== undefined && !isSearch(id))
    return { purpose: 'To repeat this run', command: gradedReplay(own, id, seed, traceHash) };
  // Only a whole lab or assignment gets the guided search.
  const [name, choice] = isSearch(id) ? [assignment, ''] : [lab, ` --test ${id}`];
  return {
    purpose: 'To look for this failure at home',
    command: `npx lockstep test ${name} ${localOptions(own)}${choice} ${TIME_LIMIT} --bail`,
  };
}
