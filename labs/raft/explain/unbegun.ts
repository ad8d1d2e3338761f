/* Code without persistence fails a crash test in some arbitrary way, so we only say what is missing. */
import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import { say } from './words.ts';

/** Recognizes code that doesn't persist yet. */
export const unbegun: UnstartedWorkFinder = ({ settings }) => ({
  find({ counters }) {
    // A server that calls an election already has something to save.
    const mustHaveWritten = settings['isDurable'] === true && counters.calls > 0;
    if (!mustHaveWritten || counters.diskWrites !== 0) return false;
    return { sentence: say('no disk', {}), test: 'C/persist-1' };
  },
});
