import { Option, type Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { parseCount, parseTime, WINDOW_ROWS } from '../shared/options.ts';
import type { ReplayOptions } from './replay.ts';

/** The end of the help, beside the options of `replay`. */
const REPLAY_HELP = `
Rows are cut to the width of the terminal, up to 160 columns; COLUMNS=200 before the command makes them
wider, up to 240. Ctrl-C ends --shrink, and keeps the smallest run found so far.`;

/** Adds `lockstep replay`. */
export function addReplay(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('replay')
    .description('Run a recorded failure again, on the code as it is now, and show its timeline.')
    .argument('<failure.json>', 'a failure file from test or grade, or a file or link shared from the site')
    .option('--impl <folder>', 'the implementation (default: where the failure came from)')
    .addOption(
      new Option('--recorded', 'run the code as it was when it failed, not as it is now').conflicts([
        'impl',
        'inspectBrk',
      ]),
    )
    .option(
      '--last <rows>',
      'so many rows, up to the end of the run (default: only what led to the failure)',
      parseCount,
    )
    .addOption(
      new Option('--shrink', 'make the failure smaller while the same property breaks').conflicts(
        'inspectBrk',
      ),
    )
    .option('--inspect-brk', 'wait for a debugger, and lift every limit of real time')
    .option('--node <id>', 'with --inspect-brk: stop on this node')
    .option(
      '--from <time>',
      `list what happens from this virtual time on, e.g. 1.25s, in up to ${WINDOW_ROWS} rows; ` +
        'with --inspect-brk: stop there',
      parseTime,
    )
    .option('--to <time>', 'list up to this virtual time (without --from: from 0 on)', parseTime)
    .addHelpText('after', REPLAY_HELP)
    .action(async (file: string, options: ReplayOptions) => {
      const { replay } = await import('./replay.ts');
      settle(await replay(io, file, options));
    });
}
