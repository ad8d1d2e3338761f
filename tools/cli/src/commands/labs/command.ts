import { Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { parseCount } from '../../terminal/options.ts';
import type { StepOptions } from './step.ts';

type LabsOptions = StepOptions & { readonly json?: true; readonly tests?: true };

/** Adds `lockstep labs`. */
export function addLabs(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('labs')
    .description("Show your progress in the labs, list a lab's steps or tests, or print one step.")
    .argument('[lab]', "list this lab's steps, with your progress")
    .addOption(new Option('--tests', 'list the tests and their points').conflicts('step'))
    .option('--json', 'print JSON (lockstep-labs/1, see docs/results-schema.md)')
    .addOption(
      new Option('--step <number>', 'print this step of the handout, without its answer').conflicts('json'),
    )
    .addOption(
      new Option('--hint <n>', 'print only the nth hint of your step, or of --step')
        .argParser(parseCount)
        .conflicts(['json', 'tests']),
    )
    .addOption(
      new Option('--stop', "begin the step with the text of the short course's stop").conflicts([
        'json',
        'tests',
      ]),
    )
    .action(async (lab: string | undefined, options: LabsOptions) => {
      if ((options.step ?? options.hint ?? options.stop) !== undefined)
        return settle(await (await import('./step.ts')).readStep(io, lab, options));
      const { labs } = await import('./labs.ts');
      settle(await labs(io, options, lab));
    });
}
