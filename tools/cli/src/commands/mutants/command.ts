import { Option, type Command } from 'commander';
import { localize, type Io } from '../../terminal/io.ts';
import {
  collect,
  forceOption,
  GRADER_SEEDS,
  join,
  joinPatterns,
  parseCount,
} from '../../terminal/options.ts';
import type { MutantsOptions } from './mutants.ts';

const EXIT_HELP =
  'The command exits with 1 if a mutant survives without an explanation. Explained mutants are\n' +
  "tested with only the first seed, and mutants that don't compile aren't counted. After an\n" +
  'interruption, the same command continues where it stopped.';

const OPERATORS_HELP =
  'These operators imitate bugs of progress, which a later request often hides:\n' +
  "  dropped wake-up  one of a function's callers, or a callback, doesn't wake a loop\n" +
  '  retry waits      a loop stops after one round, until something starts it again\n' +
  "  timer not set    a periodic task runs once, or one caller doesn't set a timer again";

/** Adds `lockstep mutants`. */
export function addMutants(program: Command, io: Io, settle: (status: number) => void): void {
  const closing = localize(io, EXIT_HELP);
  const progress = localize(io, OPERATORS_HELP);
  program
    .command('mutants')
    .description('Make small changes to a solution, one at a time, and show which ones the suite misses.')
    .argument('<lab>', 'the lab, e.g. raft')
    .option('--impl <folder>', 'mutate this TypeScript solution, which must pass (default: the reference)')
    .addOption(new Option('--seeds <n>', 'seeds per test').default(GRADER_SEEDS).argParser(parseCount))
    .option('--sample <n>', 'test a sample of n mutants, the same ones each time', parseCount)
    .option('--skip <n>', 'leave out the mutants that --sample n picks, to test others', parseCount)
    .option(
      '--file <path>',
      'mutate only this file, or a library file such as @lockstep/rsm/rsm.ts; may be repeated',
      collect,
    )
    .option('--operator <name>', 'make only this kind of change, e.g. "left out"; may be repeated', collect)
    .option(
      '--again <file>',
      'read the --json file of an earlier run, and retest only its unexplained survivors',
    )
    .option(
      '--explained <file>',
      "the list of mutants that may survive (default for the reference: the lab's mutants.json)",
    )
    .option('--part <letter>', 'run only the tests of this part', join)
    .option('--test <id>', 'run only the tests with this text in their id', joinPatterns)
    .option('--general', "run only the general tests, which aren't written for a specific bug")
    .option(
      '--jobs <n>',
      'number of parallel processes (default: one per core, as memory allows)',
      parseCount,
    )
    .option('--json <file>', 'write the outcomes as JSON (lockstep-mutants/1, see docs/results-schema.md)')
    .addOption(forceOption())
    .addHelpText('after', `\n${progress}\n\n${closing}`)
    .action(async (lab: string, options: MutantsOptions) => {
      const { mutants } = await import('./mutants.ts');
      settle(await mutants(io, lab, options));
    });
}
