import { Option, type Command } from 'commander';
import { UsageError } from '../../terminal/exit.ts';
import type { Io } from '../../terminal/io.ts';
import { parseCount } from '../../terminal/options.ts';
import type { StepOptions } from './step.ts';

type LabsOptions = Partial<StepOptions> & { readonly json?: true; readonly tests?: true };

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
    .option('--hint <n>', "with --step: print only the step's nth hint", parseCount)
    .option('--stop', "with --step: begin with the text of the short course's stop")
    .action(async (lab: string | undefined, { step, ...options }: LabsOptions) => {
      if (step !== undefined)
        return settle(await (await import('./step.ts')).readStep(io, lab, { ...options, step }));
      if ((options.hint ?? options.stop) !== undefined)
        throw new UsageError('--hint and --stop need --step.');
      const { labs } = await import('./labs.ts');
      settle(await labs(io, options, lab));
    });
}
