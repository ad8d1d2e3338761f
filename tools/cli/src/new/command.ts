import type { Command } from 'commander';
import type { Io } from '../shared/io.ts';

/** Adds `lockstep new`. */
export function addNew(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('new')
    .description("Create a folder with a lab's starter code. Existing files are never overwritten.")
    .argument('<lab>', 'the lab, e.g. raft')
    .argument('[folder]', 'the folder to create (default: work/<lab>)')
    .option(
      '--suite',
      'create a folder for your own tests instead, to use with "test --suite" and "grade --suite"',
    )
    .action(async (lab: string, folder: string | undefined, { suite }: { readonly suite?: true }) => {
      const { makeSuite, makeWork } = await import('./new.ts');
      settle(await (suite === true ? makeSuite : makeWork)(io, lab, folder));
    });
}
