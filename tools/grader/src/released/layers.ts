import { locateEntry } from '@lockstep/runs';
import type { Sources } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';

const FIRST_RELEASE_WITH_STAND_INS = 12;

/** Earlier releases asked for a Raft even in a term of Paxos. A student who handed one in is still graded on it. */
export function layersAsReleased<Plan extends { readonly lab: LabInfo; readonly edition: number }>(
  plan: Plan,
  sources: Sources,
  labs: readonly LabInfo[],
): Plan {
  const { standIns = {}, ...lab } = plan.lab;
  const hasLayer = labs.some((one) => one.id in standIns && locateEntry(one, sources).sources !== undefined);
  return hasLayer && plan.edition < FIRST_RELEASE_WITH_STAND_INS ? { ...plan, lab } : plan;
}
