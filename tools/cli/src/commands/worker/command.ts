import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { parseCount } from '../../terminal/options.ts';
import { queueOption, queuePasswordOption } from '../../terminal/queue-options.ts';
import type { WorkerOptions } from './worker.ts';

/** Adds `lockstep worker`. */
export function addWorker(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('worker')
    .description(
      'Run tests for "lockstep grade --queue" until you press Ctrl-C. Start workers on as many machines as ' +
        'you like.',
    )
    .addOption(
      queueOption(
        'the same Redis address as in "lockstep grade --queue" (see docs/queue.md)',
      ).makeOptionMandatory(),
    )
    .addOption(queuePasswordOption())
    .option(
      '--jobs <n>',
      'number of submissions to run in parallel (default: one per core, as memory allows)',
      parseCount,
    )
    .action(async (options: WorkerOptions) => {
      const { worker } = await import('./worker.ts');
      settle(await worker(io, options));
    });
}
