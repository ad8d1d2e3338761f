import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';

/** Adds `lockstep mistakes`. */
export function addMistakes(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('mistakes')
    .description('List common mistakes in one step of a lab.')
    .argument('[lab]', "the lab, e.g. raft (default: the current folder's)")
    .option('--step <number>', "the step's number in the handout, e.g. 6 (default: the step that you're at)")
    .action(async (lab: string | undefined, { step }: { readonly step?: string }) => {
      const { showMistakes } = await import('./mistakes.ts');
      settle(await showMistakes(io, lab, step));
    });
}
