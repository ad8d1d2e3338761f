import { engine } from '@lockstep/runs';
import { visibleText } from '@lockstep/test-harness/trace';
import { withQueueErrors, describeSandbox, refuseWildcardCache } from '../../grading/with-queue.ts';
import { usableLabs } from '../../labs/choose.ts';
import { EXIT } from '../../terminal/exit.ts';
import { interruptible } from '../../terminal/interrupt.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { defaultJobs } from '../../terminal/options.ts';
import { withPassword, type QueueOptions } from '../../terminal/queue-options.ts';
import { msg, pluralize, type Text } from '@lockstep/sentences';

/** The options of `lockstep worker`. */
export interface WorkerOptions extends QueueOptions {
  readonly queue: string;
  readonly jobs?: number;
}

/** Runs grading jobs from a queue. */
export async function worker(io: Io, options: WorkerOptions): Promise<number> {
  const { queue, jobs = defaultJobs() } = options;
  refuseWildcardCache();
  const url = withPassword(queue, options);
  const { work } = await import('@lockstep/queue');
  const labs = await usableLabs();
  const print = (sentence: Text): void => io.err(`lockstep: ${visibleText(localize(io, sentence))}`);
  for (const line of describeSandbox()) print(line);
  await interruptible((signal) =>
    withQueueErrors(() =>
      work(engine, {
        url,
        labs,
        jobs,
        signal,
        onNote: print,
        onReady: () =>
          print(
            msg`waiting for work, up to ${pluralize(jobs, 'job')} at a time; Ctrl-C returns unfinished jobs
                to the queue`,
          ),
        onDone: (runs, wallMs) =>
          io.err(localize(io, msg`${pluralize(runs, 'run')} in ${(wallMs / 1000).toFixed(1)} s`)),
      }),
    ),
  );
  return EXIT.ok;
}
