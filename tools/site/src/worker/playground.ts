import { onConnect } from './platform.ts';
import * as api from '@lockstep/api';
import { runUnexplained } from '@lockstep/simulator/browser';
import type { Implementation } from '@lockstep/simulator/suite';
import { serve } from '../channel.ts';
import type { Code } from '../formats.ts';
import { checkPassed, playgroundRun, type Scene, type Step } from '../playground.ts';

/** The methods of the playground's worker. */
export interface PlaygroundWorker {
  /** Runs the script from its seed. @returns the cluster at the start and after each step. */
  play(raft: Code, steps: readonly Step[]): readonly Scene[];
}

/**
 * Loads our own Raft directly. It doesn't need the replaced globals, stack traces or the watchdog, and leaving them
 * out keeps the home page small.
 */
function referenceOf({ name, entry, modules }: Code): Implementation {
  const module = { exports: {} };
  // oxlint-disable-next-line typescript/no-implied-eval -- this worker exists to evaluate code
  new Function('module', 'require', modules[entry]?.js ?? '')(module, () => api);
  return { name, instantiate: () => module.exports, describeStack: () => '' };
}

onConnect(([calls]) => {
  if (calls === undefined) return;
  serve<PlaygroundWorker>(calls, {
    play: (raft, steps) => {
      const scenes: Scene[] = [];
      checkPassed(runUnexplained(playgroundRun(referenceOf(raft), steps, scenes)));
      return scenes;
    },
  });
});
