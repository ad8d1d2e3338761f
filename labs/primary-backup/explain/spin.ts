/* Explains a busy loop, such as a backup that calls `machine.run` again at once while it waits for the log. */
import { observationsOf, type Finding } from '@lockstep/test-harness/explain';
import type { Run } from './service.ts';
import { say } from './words.ts';

/** A correct loop may run a guest that can't advance, but not this often. */
const SPIN = { runs: 100, share: 0.8, withinMs: 10 };

/** Finds a loop that keeps running a guest that can't advance. */
export function spin(run: Run): Finding[] {
  const recent = observationsOf(run, 'ran').filter(({ atMs }) => atMs > run.endMs - SPIN.withinMs);
  const findings: Finding[] = [];
  for (const node of run.servers) {
    const runs = recent.filter((ran) => ran.node === node);
    const idleRuns = runs.filter(({ seen }, i) => seen.count === runs[i - 1]?.seen.count);
    const last = idleRuns.at(-1);
    if (last === undefined) continue;
    if (idleRuns.length < SPIN.runs || idleRuns.length < SPIN.share * runs.length) continue;

    const wait = run.waits?.findLast((call) => call.node === node && call.name === 'machine.run');
    const values = { node, count: last.seen.count };
    findings.push({
      summary: say('spins', values),
      evidence: [{ at: last, line: wait?.lines[0], sentence: say('ran in vain', values) }],
    });
  }
  return findings;
}
