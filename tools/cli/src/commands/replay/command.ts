import { Option, type Command } from 'commander';
import { localize, type Io } from '../../terminal/io.ts';
import {
  collect,
  envOption,
  parseCount,
  parseMinutesOrNone,
  parseTime,
  referenceOption,
  trustOption,
  whatIfOption,
  WINDOW_ROWS,
} from '../../terminal/options.ts';
import type { ReplayOptions } from './request.ts';

/** The options that build the code again. */
const OTHER_CODE = ['impl', 'with', 'inspectBrk', 'env', 'race'];

const CLOSING =
  "Rows are cut to the terminal's width, up to 160 columns. To get wider rows, set COLUMNS to at most\n" +
  '240, as in COLUMNS=200. Ctrl-C stops --shrink and keeps the smallest run so far.';

/** Adds `lockstep replay`. */
export function addReplay(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('replay')
    .description('Replay a failure on the current code, or run a test with one seed, and show its timeline.')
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
    .addOption(whatIfOption().conflicts('graded'))
    .addOption(trustOption())
    .option('--with <layer=folder>', 'use this for a lower layer', collect)
    .option('--graded <id>', "with a test id: check that this is the run from your teacher's answer")
    .option('--suite <file>', 'with a test id: the file that defines the test', collect)
    .addOption(new Option('--recorded', 'run the version of the code that failed').conflicts(OTHER_CODE))
    .option('--rerun', 'show the new run, even if another version of Lockstep has stored a different one')
    .addOption(
      new Option(
        '--field <name>',
        "list a field's changes, each with its old and new value and its line",
      ).conflicts(['logs', 'raw', 'shrink', 'inspectBrk']),
    )
    .option(
      '--last <rows>',
      'show this many rows from the end of the run (default: only the events that led to the failure)',
      parseCount,
    )
    .addOption(
      new Option('--logs', 'list only what your code prints, and all of it').conflicts(['last', 'shrink']),
    )
    .addOption(
      new Option('--raw', 'like --logs, but print the lines unchanged, for your own scripts').conflicts([
        'last',
        'shrink',
      ]),
    )
    .addOption(
      new Option('--shrink', 'look for a smaller run that violates the same property').conflicts(
        'inspectBrk',
      ),
    )
    .option(
      '--minutes <n>',
      'if it passes now, check the fix for this long (default: 20 s)',
      parseMinutesOrNone,
    )
    .option('--inspect-brk', 'wait for a debugger, and disable all wall-time limits')
    .option('--node <id>', 'list only this node; with --inspect-brk, stop on it')
    .option(
      '--from <time>',
      `list up to ${WINDOW_ROWS} events from this virtual time, e.g. 1.25s; with --inspect-brk, stop there`,
      parseTime,
    )
    .option('--to <time>', 'list events up to this virtual time (from 0, unless --from is given)', parseTime)
    .addHelpText('after', `\n${localize(io, CLOSING)}`)
    .option('--race', 'for Go: fail the run at its first data race')
    .addOption(envOption())
    .action(async (file: string, options: ReplayOptions) => {
      const { replay } = await import('./replay.ts');
      settle(await replay(io, file, options));
    });
}
