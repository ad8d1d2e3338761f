import { onConnect } from './platform.ts';
import { runUnexplained } from '@lockstep/simulator/browser';
import type { Implementation, RunResult } from '@lockstep/simulator/suite';
import { serve } from '../channel.ts';
import type { Outcome } from '../formats.ts';
import type { Script } from '../playground/recording.ts';
import { Simulation } from '../playground/simulation.ts';
import { implementationOf } from './implementation.ts';
import type { LabWorker } from './run.ts';
import { Watchdog } from './watchdog.ts';

/* The playground's worker has the methods of a lab's worker. The plan of a run is its script. */

onConnect(([calls, beats]) => {
  if (calls === undefined || beats === undefined) return;
  let raft: Implementation | undefined;
  let simulation: Simulation | undefined;
  const outcomeOf = (row: RunResult): Outcome => ({
    verdict: row.verdict,
    traceHash: row.traceHash,
    unreached: [],
    playground: simulation?.recording(row),
  });
  const watchdog = new Watchdog(
    (row) => answerNow({ ...outcomeOf(row), isFatal: true }),
    beats.postMessage.bind(beats, undefined, {}),
  );
  const answerNow = serve<LabWorker>(calls, {
    load: (stack) => void (raft = implementationOf(stack.implementation, 'submission', watchdog)),
    run: (asked) => {
      if (raft === undefined) throw new Error('no code is loaded');
      simulation = new Simulation(raft, asked.plan as Script);
      return outcomeOf(runUnexplained({ ...simulation.options, ...watchdog.begin(asked) }));
    },
  });
});
