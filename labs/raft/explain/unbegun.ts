import type { UnbegunFinder } from '@lockstep/test-harness/explain';
import { say } from './words.ts';

/** Recognizes code that doesn't persist yet. A server that calls an election already has something to save. */
export const unbegun: UnbegunFinder = ({ settings }) => ({
  find: ({ counters: { calls, diskWrites } }) =>
    settings['isDurable'] === true &&
    calls > 0 &&
    diskWrites === 0 && { sentence: say('no disk', {}), test: 'C/persist-1' },
});
