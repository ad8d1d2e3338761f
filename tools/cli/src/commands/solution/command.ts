import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import type { SolutionOptions } from './solution.ts';

/** Adds `lockstep solution`. */
export function addSolution(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('solution')
    .description('Show our solution to one step of a lab, as a diff.')
    .argument('[lab]', "the lab, e.g. raft (default: the current folder's)")
    .option('--step <number>', "the step's number in the handout, e.g. 6 (default: the step that you're at)")
    .option('--yes', 'skip the warning, and print the diff')
    .action(async (lab: string | undefined, options: SolutionOptions) => {
      const { showSolution } = await import('./solution.ts');
      settle(await showSolution(io, lab, options));
    });
}
