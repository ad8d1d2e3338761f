import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { collect, forceOption } from '../../terminal/options.ts';
import type { SubmitOptions } from './submit.ts';

/** Adds `lockstep submit`. */
export function addSubmit(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('submit')
    .description('Check that the grader will accept your work, and create the archive to hand in.')
    .argument('[lab]', "the lab or assignment, e.g. raft (default: the current folder's)")
    .argument('[folder]', 'the folder with your work (default: the solution that you are in, or work/<lab>)')
    .option(
      '--with <layer=folder>',
      'hand in this lower layer too (default: as your course demands)',
      collect,
    )
    .option('--out <file>', 'the archive to write (default: <lab>-submission.zip)')
    .addOption(forceOption())
    .action(async (lab: string | undefined, folder: string | undefined, options: SubmitOptions) => {
      const { submit } = await import('./submit.ts');
      settle(await submit(io, lab, folder, options));
    });
}
