import type { Command } from 'commander';
import type { Io } from '../shared/io.ts';
import type { ViewOptions } from './view.ts';

const VIEW_HELP = `
With a test in the place of the file, e.g. raft/C/figure-8, the page shows its run with --seed, pass or fail.
With --serve, the page can also change single things of the run (lose a message, delay it, crash a node, let a
timer fire now) and shows where the runs part. It is served on this machine alone, until Ctrl-C.`;

/** Adds `lockstep view`. */
export function addView(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('view')
    .description('Replay a failure and show it as a web page that explains what happened and why.')
    .argument('<failure.json>', 'a failure file written by test or grade, or a test id')
    .option('--impl <folder>', 'the code to run (default: the folder that the failure came from)')
    .option('--seed <seed>', 'the seed to use with a test id (default: 1)')
    .option('--out <page.html>', 'write the page to this file instead of opening it')
    .option('--serve', 'serve the page, so that you can try "what if" changes in it')
    .option('--recorded', 'run the code as it was when it failed, instead of the current code')
    .addHelpText('after', VIEW_HELP)
    .action(async (file: string, options: ViewOptions) => {
      const { view } = await import('./view.ts');
      settle(await view(io, file, options));
    });
}
