import type { EndedRun, Unbegun } from '@lockstep/test-harness/explain';
import type { GoRun } from './judging.ts';
import { say } from './words.ts';

const NEED_SNAPSHOTS = ['bytes of Raft state on disk', 'log size', 'snapshot kept'];

/**
 * Recognizes a log that has outgrown its limit because the code saves no snapshots yet.
 *
 * @param test the lab's first test of snapshots.
 */
export function withoutSnapshots(run: GoRun, { violation }: EndedRun, test: string): Unbegun | false {
  const hasSaved = run.hasCompacted ?? [...run.servers.values()].some(({ saved }) => saved.snapshot !== '');
  return (
    NEED_SNAPSHOTS.includes(violation.property) && !hasSaved && { sentence: say('no snapshots', {}), test }
  );
}
