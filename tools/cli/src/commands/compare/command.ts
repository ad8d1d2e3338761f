import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { forceOption, parseCount } from '../../terminal/options.ts';
import type { CompareOptions } from './compare.ts';

/** Adds `lockstep compare`. */
export function addCompare(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('compare')
    .description(
      'Compare the costs of replicated logs. With "kv dynamo", compare how the two stores behave during a ' +
        'partition.',
    )
    .argument('[lab...]', 'the labs whose reference solutions to compare (default: all replicated logs)')
    .option('--seeds <n>', 'run each lab on the same n seeds, and report medians', parseCount, 5)
    .option('--pages <folder>', 'also write HTML pages that show the results and a sample run of each lab')
    .addOption(forceOption())
    .addOption(
      new Option(
        '--partial-networks',
        'compare the logs on networks that have lost some links, with and without PreVote',
      ).conflicts('pages'),
    )
    .option('--json', 'print JSON (lockstep-compare/1, see docs/results-schema.md)')
    .action(async (labs: string[], options: CompareOptions) => {
      const { compare } = await import('./compare.ts');
      settle(await compare(io, labs, options));
    });
}
