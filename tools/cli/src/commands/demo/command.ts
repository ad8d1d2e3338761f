import type { Command } from 'commander';
import type { Io } from '../../terminal/io.ts';

/** Adds `lockstep demo`. */
export function addDemo(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('demo')
    .description('Show a classic distributed-systems failure, using one of our systems with a small bug.')
    .argument('[name]', 'the demo to run, e.g. split-brain; omit it to list them all')
    .action(async (name: string | undefined) => {
      const { demo } = await import('../../failures/demo.ts');
      settle(await demo(io, name));
    });
}
