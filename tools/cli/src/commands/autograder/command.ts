import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { forceOption, parseCount } from '../../terminal/options.ts';
import type { AutograderOptions } from './autograder.ts';

/** Adds `lockstep autograder`. */
export function addAutograder(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('autograder')
    .description('Build the zip of a Gradescope autograder from your settings.')
    .requiredOption('--config <file>', 'the grading.yaml file to grade by')
    .option('--assignment <name>', 'the assignment of --config to grade')
    .option('--go <release>', 'also accept Go, with this release, e.g. go1.26.3')
    .option('--minutes <n>', "the autograder's time limit on Gradescope", parseCount, 10)
    .option('--to <file>', 'the zip to write', 'autograder.zip')
    .addOption(forceOption())
    .action(async (options: AutograderOptions) => {
      const { buildAutograder } = await import('./autograder.ts');
      settle(await buildAutograder(io, options));
    });
}
