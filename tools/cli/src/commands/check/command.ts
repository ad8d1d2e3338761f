import type { Command } from 'commander';
import type { CheckOptions } from '../../histories/check.ts';
import type { Io } from '../../terminal/io.ts';
import { forceOption, parseCount } from '../../terminal/options.ts';

/** Adds `lockstep check`. */
export function addCheck(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('check')
    .description('Check whether a recorded history is linearizable.')
    .argument('<history>', 'JSON lines or a Jepsen history (see docs/histories.md), or - for standard input')
    .option(
      '--model <name>',
      'the data type to check the history against (default: kv, or the one that fits a Jepsen history)',
    )
    .option('--initial <value>', 'the value that each register starts with (default: null)')
    .option('--encoding <name>', "the file's encoding, if it isn't UTF-8, e.g. windows-1252")
    .option('--limit-ms <n>', 'give up after this many milliseconds and report "unknown"', parseCount)
    .option('--html <file>', 'draw the history in a self-contained HTML file')
    .addOption(forceOption())
    .option('--json', 'print JSON (lockstep-check/1, see docs/results-schema.md)')
    .action(async (file: string, { force, ...options }: CheckOptions & { readonly force?: true }) => {
      const { checkPictureFile } = await import('./picture-file.ts');
      if (options.html !== undefined) checkPictureFile(options.html, file, force);
      const { checkHistory } = await import('../../histories/check.ts');
      settle(await checkHistory(io, file, options));
    });
}
