import { firstMistake, summaryOf, textShape, visibleText, wrap } from '@lockstep/test-harness/trace';
import { replayCommand } from '../shared/failure-view.ts';
import { firstSentence } from '@lockstep/test-harness/text';
import { said, saidVerdict, type Io } from '../shared/io.ts';
import type { WrittenFailure } from './failures.ts';

/** With its title and the totals below it, a list of this height fits a terminal of 24 rows. */
const ROWS = 13;
/** A longer sentence is left to the failure's own report. */
const SENTENCE_ROWS = 3;
const INDENT = '    ';

/** The tests that failed in the same way. */
interface Cause {
  readonly first: WrittenFailure;
  readonly others: number;
}

/**
 * Lists the distinct causes of a run's failures, and says where to start. Every cause is named. The earlier ones also
 * get a sentence and a command, as long as the screen has room.
 *
 * @param failures in the handout's order. The first one has been shown in full.
 */
export function showCauses(io: Io, failures: readonly WrittenFailure[]): void {
  const causes = groupByCause(failures);
  const start = failures[0]?.failure.test.id;
  if (start === undefined) return;
  io.out('');
  io.out(io.colors.bold(said(io, 'What went wrong:')));
  const titles = causes.map((cause) => wrap(titleOf(io, cause), io.columns - INDENT.length));
  let room = ROWS - titles.flat().length;
  for (const [i, { first }] of causes.entries()) {
    for (const [row, line] of (titles[i] ?? []).entries())
      io.out(row === 0 ? `  ${io.colors.red(io.ascii ? '*' : '•')} ${line}` : `${INDENT}${line}`);
    const details = i === 0 ? [] : detailsOf(io, first);
    // A command is never wrapped, because the user will copy it. The terminal may need two rows for it.
    room -= details.reduce((rows, line) => rows + Math.ceil((INDENT.length + line.length) / io.columns), 0);
    if (room >= 0) for (const line of details) io.out(`${INDENT}${io.colors.dim(line)}`);
  }
  if (failures.length > 1) io.out(said(io, `Start with ${start}. Its report is above.`));
}

function groupByCause(failures: readonly WrittenFailure[]): Cause[] {
  const causes = new Map<string, Cause>();
  for (const one of failures) {
    const { kind, message } = firstMistake(one.failure.verdict) ?? one.failure.verdict;
    // All exceptions have the same headline, so only their messages tell them apart. So do all failed checks.
    const isVague = kind === 'crash' || one.failure.verdict.property === 'check';
    const key = `${summaryOf(one.failure.verdict)} ${isVague ? textShape(firstSentence(message)) : ''}`;
    const known = causes.get(key);
    causes.set(key, known === undefined ? { first: one, others: 0 } : { ...known, others: known.others + 1 });
  }
  return [...causes.values()];
}

function titleOf(io: Io, { first: { failure }, others }: Cause): string {
  const [name, { id }] = [visibleText(said(io, summaryOf(failure.verdict))), failure.test];
  return `${name}  ${others === 0 ? `(${id})` : said(io, `(${id} and ${others} more)`)}`;
}

function detailsOf(io: Io, { failure: { verdict }, file }: WrittenFailure): string[] {
  const sentence = firstSentence(visibleText(saidVerdict(io, firstMistake(verdict) ?? verdict)));
  const lines = wrap(sentence, io.columns - INDENT.length);
  return [
    ...(lines.length > SENTENCE_ROWS ? [] : lines),
    ...(file === undefined ? [] : [replayCommand(io, file)]),
  ];
}
