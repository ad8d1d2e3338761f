import { InvalidArgumentError, Option, type Command } from 'commander';
import type { Io } from '../../terminal/io.ts';
import { collect, forceOption, parseCount } from '../../terminal/options.ts';
import type { AnswerOptions } from './answer.ts';
import type { ExportOptions } from './export.ts';
import type { OralOptions } from './oral.ts';

/** The default budget of `results oral`. */
const ORAL_RUNS = 400;

function parseMaximum(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text) && Number(text) > 0) return Number(text);
  throw new InvalidArgumentError('It must be a number of points above 0.');
}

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
    .addOption(forceOption())
    .option('--student <id>', 'export only this student (name, id or email); repeatable', collect)
    .option('--roster <file>', 'the gradebook you downloaded from the platform')
    .option('--column <name>', 'the gradebook column to fill in')
    .option('--out-of <points>', "the column's maximum, if the gradebook doesn't have it", parseMaximum)
    .option('--lab <lab>', 'export only this lab\'s points, or "all" for the total; repeatable', collect)
    .option(
      '--overwrite <id>',
      'replace this student\'s points even if Lockstep didn\'t write them, or "all", or late "zeros"; repeatable',
      collect,
    )
    .option('--as-graded', 'export the stored points, with any late penalty, whatever the settings say today')
    .addOption(
      new Option('--deducted-by <who>', "confirm that the platform's own late penalty is off").choices([
        'lockstep',
      ]),
    )
    .option('--encoding <name>', "the gradebook's encoding, if it isn't UTF-8")
    .action(async (format: string | undefined, options: ExportOptions) => {
      const { exportCommand } = await import('./export.ts');
      settle(await exportCommand(io, format, options));
    });
  results
    .command('answer')
    .description(
      "Answer a student's complaint with one failing run: its page, and a command that replays it.",
    )
    .argument('[submissions...]', "the class's folder; needed only if the results have no file for the run")
    .option('--from <folder>', 'the --out folder of `lockstep grade`', '.lockstep/grade')
    .requiredOption('--student <id>', 'the student (name, id or email)')
    .option('--test <id>', 'the failed test (default: the public test that cost the most points)')
    .option('--config <file>', "the class's grading.yaml; needed only with the submissions")
    .action(async (paths: string[], options: AnswerOptions) => {
      const { answer } = await import('./answer.ts');
      settle(await answer(io, paths, options));
    });
  results
    .command('oral')
    .description(
      "Write questions about each student's own code for an oral check, and their answers for you.",
    )
    .option('--from <folder>', 'the --out folder of `lockstep grade`', '.lockstep/grade')
    .option('--student <id>', 'only this student (name, id or email); repeatable', collect)
    .option(
      '--runs <n>',
      'the most runs for each student and lab; the first question may take up to 150 anyway',
      parseCount,
      ORAL_RUNS,
    )
    .option(
      '--jobs <n>',
      'how many students to work on at once; otherwise one per core, as memory allows',
      parseCount,
    )
    .action(async (options: OralOptions) => {
      const { oral } = await import('./oral.ts');
      settle(await oral(io, options));
    });
}
