import { Option, type Command } from 'commander';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { GradeOptions } from '../../grading/prepare.ts';
import type { Io } from '../../terminal/io.ts';
import { collect, forceOption, GRADER_SEEDS, parseCount } from '../../terminal/options.ts';
import { queueOption, queuePasswordOption } from '../../terminal/queue-options.ts';

interface GradeFlags extends GradeOptions {
  readonly examples?: string;
}

/** Adds `lockstep grade`. */
export function addGrade(program: Command, io: Io, settle: (status: number) => void): void {
  const command = program
    .command('grade')
    .description(
      'Grade submissions. Each submission is a folder or an archive (.zip, .tgz, .tar.gz) that contains an ' +
        'entry file such as raft.ts.',
    )
    .argument(
      '<path...>',
      'individual submissions, a folder with a whole class, or the zip that you downloaded from ' +
        'Canvas, Moodle, Blackboard, Brightspace or Gradescope',
    )
    .option(
      '--config <file>',
      'the grading.yaml file that sets the points, late policy, secret and roster (see docs/grading.md)',
    )
    .addOption(
      new Option(
        '--assignment <name>',
        'grade this assignment of --config, by default into results/<name>',
      ).conflicts('lab'),
    )
    .option(
      '--lab <lab>',
      'grade this lab (default: those in --config, or all that were handed in); repeatable',
      collect,
    )
    .option('--seeds <n>', `seeds per test (default: ${GRADER_SEEDS}, or the value in --config)`, parseCount)
    .option(
      '--suite <[lab=]path>',
      'add hidden tests from a suite file or a folder of them; repeatable',
      collect,
    )
    .option(
      '--jobs <n>',
      'how many submissions to grade at once (default: one per core, as memory allows)',
      parseCount,
    )
    .addOption(
      queueOption('send the runs to "lockstep worker" processes on other machines (see docs/queue.md)'),
    )
    .addOption(queuePasswordOption())
    .option(
      '--out <folder>',
      'the folder for results.json, report.html, failure files and stored runs',
      '.lockstep/grade',
    )
    .option(
      '--student <id>',
      'grade only this student (name, id or email) and keep the other results; repeatable',
      collect,
    )
    .option(
      '--dry-run',
      "don't grade; list ready, missing, late and refused submissions, and estimate the grading time",
    )
    .option(
      '--sources <folder>',
      'also copy all sources, and our solutions, to this folder, for JPlag or Dolos',
    )
    .addOption(forceOption())
    .option('--fresh', 'run everything again, even if the --out folder has stored runs');
  addResultOptions(addExamplesOption(command)).action(async (given: string[], flags: GradeFlags) => {
    const { paths, options } = orExamples(given, flags);
    const { grade } = await import('./grade.ts');
    settle(await grade(io, paths, options, command.getOptionValueSource('out') === 'default'));
  });
}

/** `nx grade` falls back on a lab's examples. It doesn't know our options, so it can't tell whether it has a path. */
function addExamplesOption(command: Command): Command {
  return command.addOption(new Option('--examples <folder>').hideHelp()).on('option:examples', () => {
    for (const argument of command.registeredArguments) argument.argOptional();
  });
}

/** Uses the examples if there is no path. Their expected scores hold only for a grading without settings. */
function orExamples(
  paths: string[],
  { examples, ...options }: GradeFlags,
): { paths: string[]; options: GradeOptions } {
  if (paths.length > 0 || examples === undefined) return { paths, options };
  const expect = join(examples, 'expected.json');
  const isComparable = existsSync(expect) && options.config === undefined && options.dryRun !== true;
  return { paths: [examples], options: isComparable ? { expect, ...options } : options };
}

function addResultOptions(command: Command): Command {
  return command
    .option(
      '--json',
      'print results.json instead of the table (lockstep-results/2, see docs/results-schema.md)',
    )
    .addOption(
      new Option(
        '--ndjson',
        "print each submission's result as a line of JSON as soon as it's ready",
      ).conflicts('json'),
    )
    .addOption(
      new Option(
        '--stored-only',
        "for an autograder whose time is up: run nothing, and fail the runs that aren't stored",
      ).conflicts(['fresh', 'dryRun']),
    )
    .option(
      '--until-decided',
      'stop a failed test once the score is decided; the default if all seeds must pass',
    )
    .option('--no-until-decided', 'run every seed, to see how often a failed test fails')
    .addOption(
      new Option(
        '--hardest-first <results.json>',
        'after the first seed, try the seeds that failed most often in this results file; implies ' +
          '--until-decided',
      ).implies({ untilDecided: true }),
    )
    .addOption(
      new Option(
        '--below <which>',
        "whose code to use for the labs that a lab builds on, ours or the student's; grading.yaml overrides " +
          'this',
      )
        .choices(['reference', 'own'])
        .default('reference'),
    )
    .option(
      '--confirm-changes',
      'regrade a class with harsher terms, changed overrides, fewer extensions, or other work',
    )
    .option(
      '--compare <results.json>',
      'list the students whose points differ from these earlier results, with the reasons',
    )
    .option('--expect <file>', 'compare with a file of expected scores (lockstep-expected/1)');
}
