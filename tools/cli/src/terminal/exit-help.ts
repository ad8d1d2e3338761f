import type { Command } from 'commander';
import { EXIT } from './exit.ts';

type Meanings = Readonly<Partial<Record<keyof typeof EXIT, string>>>;

const COMMON: Meanings = {
  ok: 'success',
  usage: 'the command line or an input is invalid',
  fault: 'internal error',
};

/** The statuses that a command has besides the common ones, or that mean something more specific for it. */
const OWN: Readonly<Record<string, Meanings>> = {
  lockstep: {
    failed: 'the command found a failure; see its own help',
    unknown: 'the outcome is unknown',
    interrupted: 'interrupted',
  },
  'lockstep tour': { interrupted: 'interrupted' },
  'lockstep demo': { interrupted: 'interrupted' },
  'lockstep view': { interrupted: 'interrupted' },
  'lockstep test': {
    ok: 'all tests passed',
    failed: 'a test failed',
    usage: 'the command line or the submission is invalid',
    unknown: "the tests passed, but a chosen test of MIT's has no counterpart",
    interrupted: 'interrupted',
  },
  'lockstep replay': {
    ok: 'the run passes',
    failed: "the run fails, or doesn't reach its test's situation",
    unknown: "the run passes, but doesn't match --graded",
    interrupted: 'interrupted',
  },
  'lockstep explore': {
    ok: 'the search found no failure, or it found every bug that it was given',
    failed: 'the search found a failure, or it missed a bug that it was given',
    interrupted: 'interrupted',
  },
  'lockstep submit': { ok: 'the archive was written', failed: 'the grader would refuse the submission' },
  'lockstep compare': {
    ok: 'every implementation passed the test',
    failed: 'an implementation failed the test',
    interrupted: 'interrupted',
  },
  'lockstep guest run': {
    ok: 'the program halted with code 0',
    failed: 'the program halted with another code, or with an exception',
    unknown: 'the program did not halt',
  },
  'lockstep grade': {
    ok: 'the class was graded',
    failed: 'a score differs from --expect',
    fault: "internal error, or a submission couldn't be graded",
    interrupted: 'interrupted',
  },
  'lockstep results oral': { interrupted: 'interrupted' },
  'lockstep bugs': {
    ok: 'every bug and variant got the expected verdict',
    failed: 'a bug was missed, a correct variant failed, or a bug file is outdated',
    interrupted: 'interrupted',
  },
  'lockstep mutants': {
    ok: 'every mutant was caught or is explained',
    failed: 'a mutant survived without an explanation, or an explanation is wrong',
    interrupted: 'interrupted',
  },
  'lockstep run': { ok: 'the cluster was stopped', failed: 'a server keeps crashing' },
  'lockstep standby': { unknown: 'no data was received' },
  'lockstep chaos': {
    ok: 'the history is linearizable, and the store recovered',
    failed: 'the history is not linearizable, or the store did not start or recover',
    unknown: 'no fault was injected, no read or no write got a reply, or the check hit a limit',
    interrupted: 'interrupted',
  },
  'lockstep check': {
    ok: 'the history is linearizable',
    failed: 'the history is not linearizable',
    unknown: 'the check hit its time or memory limit',
  },
  'lockstep mr run': { ok: 'the job is done', failed: 'the job failed', interrupted: 'interrupted' },
};

function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

/** Returns the statuses that a command can exit with, in ascending order. */
export function exitStatuses(command: Command): (readonly [status: number, meaning: string])[] {
  const meanings: Readonly<Record<string, string | undefined>> = { ...COMMON, ...OWN[fullName(command)] };
  return Object.entries(EXIT).flatMap(([name, status]) => {
    const meaning = meanings[name];
    return meaning === undefined ? [] : [[status, meaning] as const];
  });
}

/** Returns the list of exit statuses that ends a command's `--help`. A group such as `mr` leaves it to its commands. */
export function exitHelp(command: Command, translate: (text: string) => string): string {
  if (command.parent !== null && command.commands.length > 0) return '';
  const lines = exitStatuses(command).map(
    ([status, meaning]) => `  ${String(status).padEnd(3)}  ${translate(meaning)}`,
  );
  return ['', translate('Exit status:'), ...lines].join('\n');
}
