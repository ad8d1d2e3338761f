import { isAvoidable, missedSituations } from '@lockstep/runs';
import { joinTexts, msg, type Text } from '@lockstep/sentences';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { allTests } from '../labs/choose.ts';
import { EXIT } from '../terminal/exit.ts';
import { localize, type Io } from '../terminal/io.ts';

/** Prints the last line of a run without a violation, and returns the exit status. A void run isn't a pass. */
export function showPass(io: Io, lab: LabInfo, row: Row, result: 'passes.' | 'passes now.'): number {
  const run = localize(io, msg`${row.test}, seed ${visibleText(row.seed)}: `);
  const missed = allTests(lab)
    .filter(({ id }) => id === row.test)
    .flatMap((test) => missedSituations(test, row).filter((name) => !isAvoidable(test, name)));
  if (missed.length === 0) io.out(io.colors.green(`✓ ${run}${localize(io, result)}`));
  else io.out(io.colors.yellow(`? ${run}${localize(io, describeVoid(missed))}`));
  return missed.length === 0 ? EXIT.ok : EXIT.failed;
}

/** Says which situations a run never reached. */
export function describeVoid(missed: readonly string[]): Text {
  return msg`void: never reached ${quotedSituations(missed)}`;
}

/** Lists the names of situations, each in quotes. */
export function quotedSituations(names: readonly string[]): Text {
  return joinTexts(
    names.map((name) => msg`"${name}"`),
    ', ',
  );
}
