import { msg, textOfError } from '@lockstep/sentences';
import { firstError, messageOf, SizeLimitError, RefusedOutput } from '@lockstep/files';
import { visibleText } from '@lockstep/test-harness/text';
import { CommanderError } from 'commander';
import { resolve, sep } from 'node:path';
import { withGoFlags } from './commands/test/go-flags.ts';
import { brokenLabs } from './labs/broken-labs.ts';
import { languageIn, languageOf, type Language } from './language/language.ts';
import { makeProgram } from './program.ts';
import { comesFromFullDisk, FULL_DISK } from './system/full-disk.ts';
import { isStudentEdition, outdatedInstallation } from './system/installation.ts';
import { EXIT, UsageError, UsageErrors } from './terminal/exit.ts';
import { fitted } from './terminal/fitted.ts';
import { InternalError, writeErrorDetails } from './terminal/internal-error.ts';
import { localize, type Io } from './terminal/io.ts';
import { listHint } from './terminal/list-hint.ts';
import { InvalidOption, linesOfError } from './terminal/commander-texts.ts';

/** Runs one command and returns its exit status. Never rejects, and never prints a stack trace of Lockstep. */
export async function run(args: readonly string[], given: Io): Promise<number> {
  const ofTerminal = languageOf(process.env);
  const language = languageIn(args) ?? ofTerminal;
  const languageOption = language === ofTerminal ? '' : ` --lang ${language}`;
  const io = await withLanguage({ ...given, languageOption }, language);
  const status = await runProgram(args, io);
  for (const [id, { message }] of brokenLabs) {
    const [reason = ''] = message.split('\n');
    io.err(
      io.errColors.yellow(
        visibleText(localize(io, msg`The lab ${id} was left out, because it can't be loaded: ${reason}`)),
      ),
    );
  }
  brokenLabs.clear();
  // A test that ran has said this in place of the due date. A teacher runs other commands in the course's folder.
  const isReported = args.includes('test') && status !== EXIT.usage;
  const outdated = isStudentEdition() || args.includes('submit') ? outdatedInstallation() : undefined;
  if (outdated !== undefined && !isReported) io.err(io.errColors.yellow(localize(io, outdated)));
  return status;
}

async function runProgram(args: readonly string[], io: Io): Promise<number> {
  let status: number = EXIT.ok;
  try {
    const program = makeProgram(io, (result) => {
      status = result;
    });
    await program.parseAsync(withGoFlags(args), { from: 'user' });
    return status;
  } catch (thrown) {
    const error = firstError(thrown);
    const failed = statusFor(unusablePath(error, args) ?? error, io);
    const hint = failed === EXIT.usage ? listHint(args) : undefined;
    if (hint !== undefined) io.err(localize(io, msg`To name several, use commas without spaces: ${hint}`));
    return failed;
  }
}

/** Sets the language before the arguments are parsed, so that help and usage errors are translated too. */
async function withLanguage(io: Io, language: Language): Promise<Io> {
  if (language === 'en') return io;
  const { localizerFor } = await import('./language/translate.ts');
  return { ...io, ...localizerFor(language) };
}

/** If the system refuses a path that the user named, that isn't an internal error. */
function unusablePath(error: unknown, args: readonly string[]): UsageError | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code = '', path }: NodeJS.ErrnoException = error;
  if (path === undefined || !['EACCES', 'EPERM', 'EROFS', 'ENOTDIR'].includes(code)) return undefined;
  const values = args.map((arg) => arg.replace(/^--[\w-]+=/, ''));
  const named = values.find((value) => (resolve(path) + sep).startsWith(resolve(value) + sep));
  return named === undefined ? undefined : new UsageError(msg`Can't access ${named}: ${error.message}`);
}

function statusFor(error: unknown, io: Io): number {
  if (error instanceof CommanderError || error instanceof InvalidOption) return statusOfParsing(error, io);
  if (comesFromFullDisk(error)) {
    io.err(`lockstep: ${localize(io, FULL_DISK)}`);
    return EXIT.usage;
  }
  if (error instanceof SizeLimitError || error instanceof RefusedOutput)
    return statusFor(new UsageError(textOfError(error)), io);
  if (error instanceof UsageError) {
    const texts = error instanceof UsageErrors ? error.lines : [error.text];
    const [first = '', ...rest] = texts.map((text) => localize(io, text));
    io.err(fitted(io, `lockstep: ${first}`));
    for (const line of rest) io.err(fitted(io, line));
    return EXIT.usage;
  }
  const [message, details] = describeFault(error);
  const file = writeErrorDetails(details);
  const [lab] = brokenLabs.entries().find(([, cause]) => cause === error) ?? [];
  if (lab !== undefined && file !== undefined) {
    // The lab may be the teacher's own, so don't ask for a report. `run` prints the mistake.
    io.err(`lockstep: ${localize(io, msg`Fix the lab ${lab} first. The details are in ${file}.`)}`);
    return EXIT.fault;
  }
  const where = file === undefined ? '' : ` The details are in ${file}; please report them.`;
  io.err(`lockstep: ${message}${where}`);
  return EXIT.fault;
}

function statusOfParsing(error: CommanderError | InvalidOption, io: Io): number {
  const lines = error instanceof CommanderError ? linesOfError(error) : [error.text];
  if (lines.length > 0) io.err(`lockstep: ${lines.map((line) => localize(io, line)).join('\n')}`);
  return error instanceof CommanderError && error.exitCode === 0 ? EXIT.ok : EXIT.usage;
}

function describeFault(error: unknown): [message: string, details: string] {
  if (error instanceof InternalError) return [error.message, error.details];
  const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
  const [first = ''] = messageOf(error).split('\n');
  return [
    `Something went wrong inside Lockstep itself: ${visibleText(first.slice(0, 300))}.`.replace(/\.\.$/, '.'),
    details,
  ];
}
