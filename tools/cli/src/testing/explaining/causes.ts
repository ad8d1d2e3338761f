import { msg } from '@lockstep/sentences';
import { firstSentence } from '@lockstep/test-harness/text';
import { describeFailure, firstMistake, textShape, withShortNames, wrap } from '@lockstep/test-harness/trace';
import { replayCommand } from '../../failures/failure-view.ts';
import type { WrittenFailure } from '../../failures/write-failures.ts';
import { localize, type Io } from '../../terminal/io.ts';

/** The list's height, unless the names alone need more. */
const ROWS = 13;
const INDENT = '    ';

/** The tests that failed in the same way. */
interface Cause {
  readonly first: WrittenFailure;
  readonly others: number;
}

/**
 * Lists the distinct causes of a run's failures. Every cause is named. The earlier ones also get a sentence and a
 * command, as long as the list has room.
 *
 * @param failures beginning with the one to start with.
 * @param isExplained whether that one gets its own report.
 */
export function showCauses(io: Io, failures: readonly WrittenFailure[], isExplained = true): void {
  const causes = groupByCause(failures);
  if (causes.length <= Number(isExplained)) return;
  io.out('');
  io.out(io.colors.bold(localize(io, 'What went wrong:')));
  const titles = causes.map((cause) => wrap(titleOf(io, cause), io.columns - INDENT.length));
  let room = ROWS - titles.flat().length;
  for (const [i, { first }] of causes.entries()) {
    for (const [row, line] of (titles[i] ?? []).entries())
      io.out(row === 0 ? `  ${io.colors.red(io.ascii ? '*' : '•')} ${line}` : `${INDENT}${line}`);
    const details = i === 0 && isExplained ? [] : detailsOf(io, first);
    // A command is never wrapped, because the user will copy it. The terminal may need two rows for it.
    room -= details.reduce((rows, line) => rows + Math.ceil((INDENT.length + line.length) / io.columns), 0);
    if (room >= 0) for (const line of details) io.out(`${INDENT}${io.colors.dim(line)}`);
  }
}

function groupByCause(failures: readonly WrittenFailure[]): Cause[] {
  const causes = new Map<string, Cause>();
  for (const one of failures) {
    const { name } = describeFailure(one.failure);
    const { kind, property } = one.failure.verdict;
    // All exceptions have the same name, so only their messages tell them apart. So do all failed checks.
    const key = kind === 'crash' || property === 'check' ? `${name} ${shapeOf(one)}` : name;
    const known = causes.get(key);
    causes.set(key, known === undefined ? { first: one, others: 0 } : { ...known, others: known.others + 1 });
  }
  return [...causes.values()];
}

/** Returns what went wrong first, as a phrase if it has one, without the values that vary from run to run. */
function shapeOf({ failure: { verdict, seed } }: WrittenFailure): string {
  const { phrase, message } = firstMistake(verdict) ?? verdict;
  return JSON.stringify(phrase ?? message, (_, value: unknown) => {
    if (typeof value === 'number') return 0;
    return typeof value === 'string' ? textShape(firstSentence(withShortNames(value, seed))) : value;
  });
}

function titleOf(io: Io, { first: { failure }, others }: Cause): string {
  const { name } = describeFailure(failure, (text) => localize(io, text));
  const { id } = failure.test;
  return `${name}  ${others === 0 ? `(${id})` : localize(io, msg`(${id} and ${others} more)`)}`;
}

function detailsOf(io: Io, { failure, file }: WrittenFailure): string[] {
  const { summary } = describeFailure(failure, (text) => localize(io, text));
  return [
    ...wrap(summary, io.columns - INDENT.length),
    ...(file === undefined ? [] : [replayCommand(io, file)]),
  ];
}
