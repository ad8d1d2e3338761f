import { Option, type Command } from 'commander';
import { said, type Io } from '../shared/io.ts';
import { collect, GRADER_SEEDS, parseCount, join } from '../shared/options.ts';
import type { MutantsOptions } from './mutants.ts';

/** Adds `lockstep mutants`. */
export function addMutants(program: Command, io: Io, settle: (status: number) => void): void {
  const closing = said(
    io,
    "The command exits with 1 if a mutant survives and labs/<lab>/mutants.json doesn't explain it.\n" +
      "Mutants listed in that file are tested with only the first seed. Mutants that don't compile\n" +
      "aren't counted.",
  );
  program
    .command('mutants')
    .description('Make small changes to the reference, one at a time, and show which ones the suite misses.')
    .argument('<lab>', 'the lab, e.g. raft')
    .addOption(new Option('--seeds <n>', 'seeds per test').default(GRADER_SEEDS).argParser(parseCount))
    .option('--sample <n>', 'test a sample of n mutants, the same ones each time', parseCount)
    .option(
      '--file <path>',
      'mutate only this file in the src folder, or a library file such as @lockstep/rsm/rsm.ts; may be repeated',
      collect,
    )
    .option('--operator <name>', 'make only this kind of change, e.g. "left out"; may be repeated', collect)
    .option(
      '--again <file>',
      'read the --json file of an earlier run, and retest only its unexplained survivors',
    )
    .option('--part <letter>', 'run only the tests of this part', join)
    .option('--general', "run only the general tests, which aren't written for a specific bug")
    .option('--jobs <n>', 'number of parallel processes (default: one per core)', parseCount)
    .option('--json <file>', 'write the outcomes as JSON (lockstep-mutants/1, see docs/results-schema.md)')
    .addHelpText('after', `\n${closing}`)
    .action(async (lab: string, options: MutantsOptions) => {
      const { mutants } = await import('./mutants.ts');
      settle(await mutants(io, lab, options));
    });
}
