import type { Command } from 'commander';
import type { Io } from '../shared/io.ts';
import type { SubmitOptions } from './submit.ts';

/** Adds `lockstep submit`. */
export function addSubmit(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('submit')
    .description('Check that the grader will accept your work, and create the archive to hand in.')
    .argument('<lab>', 'the lab, e.g. raft')
    .argument(
      '[folder]',
      'the folder with your work (default: the current folder, work/<lab> or src, whichever has the entry ' +
        'file)',
    )
    .option('--out <file>', 'the archive to write (default: <lab>-submission.zip)')
    .action(async (lab: string, folder: string | undefined, options: SubmitOptions) => {
      const { submit } = await import('./submit.ts');
      settle(await submit(io, lab, folder, options));
    });
}
