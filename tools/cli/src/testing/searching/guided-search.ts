import { jobBase, weightOf, type LoadedImplementation } from '@lockstep/runs';
import type { SearchState } from '@lockstep/test-harness/explore';
import { runJob, searchCode, type RequestedRun, type Row } from '@lockstep/test-harness/runner';
import { asInternalError } from '../../terminal/internal-error.ts';
import { isNotImplemented } from '../report/pick-failure.ts';

/** Runs the guided search until the signal aborts, or a run fails badly. Returns the number of runs. */
export async function guidedSearch(
  loaded: LoadedImplementation,
  options: { readonly seed: string; readonly jobs: number; readonly signal: AbortSignal },
  onFailure: (row: Row & Pick<RequestedRun, 'overrides'>) => void,
): Promise<number> {
  const seen = new Set<string>();
  const isWanted = ({ verdict }: Row): boolean => verdict.status === 'fail' && !seen.has(verdict.property);
  for (let from: SearchState = { runs: 0, news: 0, kept: [], features: [] }; ;) {
    const search = { ...options, from, isWanted, isOver: () => false };
    const { found, state, defects } = await searchCode(jobBase(loaded), search, runJob);
    const [defect] = defects;
    if (defect !== undefined) throw asInternalError(`${defect.test}, seed ${defect.seed}: ${defect.message}`);
    if (found?.result.verdict.status !== 'fail' || isNotImplemented(found.result)) return state.runs;
    onFailure({ ...found.result, overrides: found.run.overrides });
    if (weightOf({}, found.result.verdict) === 0) return state.runs;
    seen.add(found.result.verdict.property);
    from = state;
  }
}
