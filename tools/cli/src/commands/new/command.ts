import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';

interface NewOptions {
  readonly suite?: true;
  readonly test?: true;
  readonly step?: string;
}

/** Adds `lockstep new`. */
export function addNew(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('new')
    .description("Create a folder with a lab's starter code. It never overwrites your work.")
    .argument('<lab>', 'the lab, e.g. raft')
    .argument('[folder]', 'the folder to create (default: work/<lab>)')
    .addOption(
      new Option('--step <number>', 'start at this step, with our solution to the steps before it').conflicts(
        'suite',
      ),
    )
    .addOption(
      new Option('--test', 'add a sample for your own tests to the folder').conflicts(['step', 'suite']),
    )
    .option(
      '--suite',
      'create a folder for hidden tests instead, to use with "test --suite" and "grade --suite"',
    )
    .action(async (lab: string, folder: string | undefined, { suite, step, test }: NewOptions) => {
      const { addOwnTest, makeSuite, makeWork, startAtStep } = await import('./new.ts');
      if (step !== undefined) settle(await startAtStep(io, lab, step, folder));
      else if (test === true) settle(await addOwnTest(io, lab, folder));
      else settle(await (suite === true ? makeSuite : makeWork)(io, lab, folder));
    });
}
