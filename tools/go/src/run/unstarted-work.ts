import type { Sentence } from '@lockstep/sentences';
import type { EndedRun, UnstartedWork, UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { Lab, Observation } from '@lockstep/test-harness/suite';
import type { SkeletonStub } from '../source/skeleton.ts';
import type { GoRun } from './judging.ts';
import { waitsForLock } from './stacks.ts';
import { say } from './words.ts';

const NEED_SNAPSHOTS = ['bytes of Raft state on disk', 'log size', 'snapshot kept'];

/**
 * Recognizes a log that has outgrown its limit because the code saves no snapshots yet.
 *
 * @param test the lab's first test of snapshots.
 */
export function withoutSnapshots(run: GoRun, { violation }: EndedRun, test: string): UnstartedWork | false {
  const hasSaved = run.hasCompacted ?? run.servers.values().some(({ saved }) => saved.snapshot !== '');
  return (
    NEED_SNAPSHOTS.includes(violation.property) && !hasSaved && { sentence: say('no snapshots', {}), test }
  );
}

/** Makes an adapted lab's reports name an empty function of the skeleton, if the failed test needs it. */
export function withStubHints<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  let stubs: readonly SkeletonStub[] = [];
  const blankFor = (test: string): Sentence | undefined => {
    const stub = stubs.find(({ tests }) => new RegExp(tests).test(test));
    return stub && say('blank', { name: stub.name, place: stub.place });
  };
  const unbegun: UnstartedWorkFinder<never, never> = (world) => {
    const own = lab.traceHints?.unbegun?.(world);
    return {
      ...own,
      find(ended) {
        const sentence = blankFor(`${lab.id}/${ended.test}`);
        // Code that is stuck at a lock may have all that it seems to lack.
        const missing = !waitsForLock(ended.violation) && own?.find(ended);
        return missing || (sentence && { sentence, test: ended.test });
      },
    };
  };
  return {
    ...lab,
    traceHints: { ...lab.traceHints, unbegun },
    // A panic may have another cause, so it stays the headline.
    explainers: [
      ({ test = '', violation }) => (violation.kind === 'crash' ? [{ evidence: [blankFor(test)] }] : []),
      ...(lab.explainers ?? []),
    ],
    boot(context) {
      stubs = (context.exports['blanks'] ?? []) as readonly SkeletonStub[];
      return lab.boot(context);
    },
  };
}
