import { Option, type Command } from 'commander';
import { said, type Io } from '../shared/io.ts';
import { envOption, parseCount, parseTime, WINDOW_ROWS } from '../shared/options.ts';
import type { ReplayOptions } from './replay.ts';

/** Adds `lockstep replay`. */
export function addReplay(program: Command, io: Io, settle: (status: number) => void): void {
  const closing = said(
    io,
    "Rows are cut to the terminal's width, up to 160 columns. To get wider rows, set COLUMNS to at most\n" +
      '240, as in COLUMNS=200. Ctrl-C stops --shrink and keeps the smallest run so far.',
  );
  program
    .command('replay')
    .description('Replay a recorded failure on the current code, and show its timeline.')
    .argument('<failure.json>', 'a failure file from test or grade, or a file or link shared from the site')
    .option('--impl <folder>', 'the implementation to run (default: the one that failed)')
    .addOption(
      new Option('--recorded', 'run the version of the code that failed').conflicts([
        'impl',
        'inspectBrk',
        'env',
      ]),
    )
    .option(
      '--last <rows>',
      'show this many rows from the end of the run (default: only the events that led to the failure)',
      parseCount,
    )
    .addOption(
      new Option('--shrink', 'look for a smaller run that violates the same property').conflicts(
        'inspectBrk',
      ),
    )
    .option('--inspect-brk', 'wait for a debugger, and disable all wall-time limits')
    .option('--node <id>', 'with --inspect-brk: stop on this node')
    .option(
      '--from <time>',
      `list up to ${WINDOW_ROWS} rows from this virtual time, e.g. 1.25s; with --inspect-brk, stop there`,
      parseTime,
    )
    .option('--to <time>', 'list events up to this virtual time (from 0, unless --from is given)', parseTime)
    .addHelpText('after', `\n${closing}`)
    .addOption(envOption())
    .action(async (file: string, options: ReplayOptions) => {
      const { replay } = await import('./replay.ts');
      settle(await replay(io, file, options));
    });
}
