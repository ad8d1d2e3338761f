import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';

/** Adds `lockstep labs`. */
export function addLabs(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('labs')
    .description('List the labs with their parts, tests and points.')
    .argument('[lab]', 'list only this lab')
    .option('--json', 'print JSON (lockstep-labs/1, see docs/results-schema.md)')
    .action(async (lab: string | undefined, options: { readonly json?: true }) => {
      const { labs } = await import('./labs.ts');
      settle(await labs(io, options, lab));
    });
}
