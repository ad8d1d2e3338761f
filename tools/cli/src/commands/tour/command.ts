import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';

/** Adds `lockstep tour`, which `npm start` runs. */
export function addTour(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('tour')
    .description('Run a few tests, show an explained failure, and say what to do next.')
    .action(async () => {
      const { tour } = await import('./tour.ts');
      settle(await tour(io));
    });
}
