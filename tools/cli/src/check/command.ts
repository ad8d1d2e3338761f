import { Option, type Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { parseCount } from '../shared/options.ts';
import type { CheckOptions } from './check.ts';

/** Adds `lockstep check`. */
export function addCheck(program: Command, io: Io, settle: (status: number) => void): void {
  program
    .command('check')
    .description('Check whether a recorded history is linearizable.')
    .argument(
      '<history.jsonl>',
      'a file with one JSON object per line (see docs/histories.md), or - for standard input',
    )
    .addOption(
      new Option(
        '--model <name>',
        'the data type to check the history against; see docs/histories.md',
      ).default('kv'),
    )
    .option('--limit-ms <n>', 'give up after this many milliseconds and report "unknown"', parseCount)
    .option('--html <file>', 'draw the history in a self-contained HTML file')
    .option('--json', 'print JSON (lockstep-check/1, see docs/histories.md)')
    .action(async (file: string, options: CheckOptions) => {
      const { checkHistory } = await import('./check.ts');
      settle(await checkHistory(io, file, options));
    });
}
