import type { Command } from 'commander';
import type { Io } from '../shared/io.ts';
import { collect } from '../shared/options.ts';
import type { ExportOptions } from './export.ts';

/** Adds `lockstep results`. */
export function addResults(program: Command, io: Io, settle: (status: number) => void): void {
  const results = program.command('results').description('What to do with the results of `lockstep grade`.');
  results
    .command('export')
    .description('Write results in another tool’s format; without <format>, list the formats.')
    .argument('[format]', 'csv, canvas, moodle, gradescope, classroom50, junit, ctrf or pages')
    .option('--from <folder>', 'the --out folder of `lockstep grade`', '.lockstep/grade')
    .option('--to <file>', 'the file to write (default: the terminal)')
    .option('--student <id>', 'only this student’s, by any name, number or address; may be repeated', collect)
    .option('--roster <file>', 'the gradebook that the platform gave out, which takes the points back')
    .option('--column <name>', 'the column of the gradebook that the points go into')
    .option('--lab <lab>', 'export only this lab\'s points, or "all" for the total; repeatable', collect)
    .option('--encoding <name>', 'the encoding of the gradebook, where it is not in Unicode')
    .action(async (format: string | undefined, options: ExportOptions) => {
      const { exportCommand } = await import('./export.ts');
      settle(exportCommand(io, format, options));
    });
}
