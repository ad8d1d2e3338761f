import type { Command } from 'commander';
import { localize, type Io } from '../../terminal/io.ts';
import { forceOption, referenceOption, trustOption, whatIfOption } from '../../terminal/options.ts';
import type { ViewOptions } from './view.ts';

const TEST_ID_HELP =
  "If you pass a test id such as raft/C/figure-8, the page shows that test's run for the given --seed,\n" +
  'even if it passes. With --serve, you can drop or delay a message, crash a node or fire a timer early,\n' +
  'and see where the runs diverge. The page is served only on this machine, until you press Ctrl-C.';

/** Adds `lockstep view`. */
export function addView(program: Command, io: Io, settle: (status: number) => void): void {
  const closing = localize(io, TEST_ID_HELP);
  program
    .command('view')
    .description('Replay a failure and show it as a web page that explains what happened and why.')
    .argument(
      '<failure.json>',
      'a failure file from test or grade, a test id, or a file or link shared from the site',
    )
    .option(
      '--impl <folder>',
      'the code to run (default: the solution that you are in, or the code that failed)',
    )
    .addOption(referenceOption().conflicts('recorded'))
    .option('--seed <seed>', 'the seed to use with a test id (default: 1)')
    .addOption(whatIfOption())
    .addOption(trustOption())
    .option('--out <page.html>', 'write the page to this file instead of opening it')
    .addOption(forceOption())
    .option('--serve', 'serve the page, so that you can experiment with "what if" changes')
    .option('--recorded', 'run the version of the code that failed, instead of the current code')
    .option('--rerun', 'show the new run, even if another version of Lockstep has stored a different one')
    .addHelpText('after', `\n${closing}`)
    .action(async (file: string, options: ViewOptions) => {
      const { view } = await import('./view.ts');
      settle(await view(io, file, options));
    });
}
