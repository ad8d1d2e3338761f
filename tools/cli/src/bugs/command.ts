import { Option, type Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { collect, parseCount } from '../shared/options.ts';
import type { BugsOptions } from './bugs.ts';

/** Adds `lockstep bugs`. */
export function addBugs(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('bugs')
    .description("Run the suite on the lab's catalogue of bugs, and show which tests catch each bug.")
    .argument('<lab>', 'the lab, e.g. raft')
    .option('--bug <id>', 'test only this bug; may be repeated', collect)
    .addOption(new Option('--seeds <n>', 'run every test with seeds 1 to n').default(3).argParser(parseCount))
    .option(
      '--rate <n>',
      'estimate from n seeds how likely grading is to catch each bug; each extra seed runs until a test ' +
        'fails',
      parseCount,
    )
    .option('--general', 'run only the general tests, which target no particular bug')
    .option('--jobs <n>', 'number of parallel processes (default: one per core)', parseCount)
    .option('--json', 'print JSON (lockstep-bugs/2, see docs/results-schema.md)')
    .option(
      '--refresh',
      'update bug files that no longer apply to the reference, with a three-way merge; runs no tests',
    )
    .action(async (lab: string, options: BugsOptions) => {
      const { bugs } = await import('./bugs.ts');
      settle(await bugs(io, lab, options));
    });
}
