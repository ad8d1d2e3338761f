import type { Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { collect } from '../shared/options.ts';
import type { ExportOptions } from './export.ts';

/** Adds `lockstep results`. */
export function addResults(program: Command, io: Io, settle: (status: number) => void): void {
  const results = program.command('results').description('Work with the results of `lockstep grade`.');
  results
    .command('export')
    .description('Export results in another tool’s format. Without <format>, list the formats.')
    .argument(
      '[format]',
      'csv, canvas, moodle, blackboard, brightspace, gradescope, classroom50, junit, ctrf or pages',
    )
    .option('--from <folder>', 'the --out folder of `lockstep grade`', '.lockstep/grade')
    .option('--to <file>', 'the file to write (default: the terminal)')
    .option('--student <id>', 'export only this student (name, id or email); repeatable', collect)
    .option('--roster <file>', 'the gradebook you downloaded from the platform')
    .option('--column <name>', 'the gradebook column to fill in')
    .option('--lab <lab>', 'export only this lab\'s points, or "all" for the total; repeatable', collect)
    .option('--encoding <name>', "the gradebook's encoding, if it isn't Unicode")
    .action(async (format: string | undefined, options: ExportOptions) => {
      const { exportCommand } = await import('./export.ts');
      settle(exportCommand(io, format, options));
    });
}
