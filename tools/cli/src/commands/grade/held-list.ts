import { msg, type Text } from '@lockstep/sentences';
import { fullName, type Results } from '@lockstep/grader';
import {
  describeHeld,
  describeWouldGet,
  groupHeld,
  heldRows,
  howToSettle,
  type HeldGroup,
} from '@lockstep/grader/settle/held';
import { visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';

/** How many students to print for a reason that they all share. The report has the rest. */
const SHOWN = 8;

/** For these reasons, the teacher looks up each student, and so needs all their names. */
const ONE_BY_ONE: readonly HeldGroup['reason'][] = ['marked-late', 'disputed-lateness', 'missing', 'draft'];

/** Prints the held grades, grouped by reason, each with the step that settles it. */
export function showHeld(
  io: Io,
  { submissions, assignment }: Pick<Results, 'submissions' | 'assignment'>,
): void {
  const groups = groupHeld(submissions);
  if (groups.length === 0) return;
  io.out(io.colors.bold(io.colors.yellow(localize(io, describeHeld(heldRows(submissions))))));
  for (const line of howToSettle(groups, assignment)) io.out(localize(io, line));
  for (const [i, group] of groups.entries()) {
    io.out(`\n${io.colors.bold(`${i + 1}. ${localize(io, group.title)}`)}`);
    for (const line of linesOf(io, group)) io.out(`   ${visibleText(line)}`);
  }
  io.out('');
}

function linesOf(io: Io, { reason, text, grades, advice, accept }: HeldGroup): string[] {
  const shown = text === undefined || ONE_BY_ONE.includes(reason) ? grades : grades.slice(0, SHOWN);
  const more = grades.length - shown.length;
  const linesIn = (one: Text): string[] => localize(io, one).split('\n');
  return [
    ...(text === undefined ? [] : linesIn(text)),
    ...shown.flatMap(({ row, texts }) => [
      `- ${fullName(row)} ${localize(io, describeWouldGet(row))}`,
      ...texts.flatMap(linesIn).map((line) => `  ${line}`),
    ]),
    ...(more > 0 ? [`- ${localize(io, msg`${more} more in the report`)}`] : []),
    `${localize(io, 'To settle:')} ${localize(io, advice)}`,
    ...(accept === undefined ? [] : [`${localize(io, 'Or accept these points:')} ${accept}`]),
  ];
}
