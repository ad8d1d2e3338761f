import { observationsOf, type Finding } from '@lockstep/test-harness/explain';
import type { Run } from './service.ts';
import { say } from './words.ts';

/** A correct loop may run a guest that can't advance, but not this often. */
const SPIN = { runs: 100, share: 0.8, withinMs: 10 };

/** Finds a loop that keeps running a guest that can't advance. */
export function spin(run: Run): Finding[] {
  const recent = observationsOf(run, 'ran').filter(({ atMs }) => atMs > run.endMs - SPIN.withinMs);
  return run.servers.flatMap((node) => {
    const own = recent.filter((one) => one.node === node);
    const empty = own.filter(({ seen }, i) => seen.count === own[i - 1]?.seen.count);
    const at = empty.at(-1);
    if (at === undefined || empty.length < Math.max(SPIN.runs, SPIN.share * own.length)) return [];
    const line = run.waits?.findLast((one) => one.node === node && one.name === 'machine.run')?.lines[0];
    const values = { node, count: at.seen.count };
    return { summary: say('spins', values), evidence: [{ at, line, sentence: say('ran in vain', values) }] };
  });
}
