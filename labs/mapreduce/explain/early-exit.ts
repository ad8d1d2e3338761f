import { describeCall, factsOf, groupBy, paragraph, restartOf } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding } from '@lockstep/test-harness/explain';

/** Shows the last call of each kind that a worker made before it exited too early. */
export function earlyExit(run: FailedRun): Finding[] {
  const { node, phrase } = run.violation;
  if (node === undefined || phrase?.id !== 'mapreduce/completion/early exit') return [];
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  const own = factsOf(run, 'sent').filter((call) => call.node === node && call.atMs >= bootMs);
  const last = groupBy(own.toReversed(), ({ method }) => method)
    .slice(0, 2)
    .map(([call]) => call)
    .reverse();
  return paragraph(last.map(describeCall), last);
}
