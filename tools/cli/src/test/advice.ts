import { adviceOf } from '@lockstep/grader/runs/languages';
import type { Row } from '@lockstep/test-harness/runner';
import { plainName } from '@lockstep/test-harness/text';
import { nextCommand, shellWord } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';

/** Lists the tests in which the code missed a demand that its own course doesn't make. */
export function showAdvice(io: Io, rows: readonly Row[], impl = '.'): void {
  const advised = new Map(rows.filter((row) => adviceOf(row) !== undefined).map((row) => [row.test, row]));
  const [first] = advised.values();
  if (first === undefined) return;
  io.out('');
  io.out(
    io.colors.bold(
      said(io, "Advice (no points): these runs were safe, but missed a demand that MIT doesn't make."),
    ),
  );
  for (const row of advised.values())
    io.out(`  ${said(io, `${row.test}, seed ${row.seed}: `)}${said(io, plainName(adviceOf(row) ?? ''))}`);
  io.out(
    `  ${nextCommand(io, `view ${first.test} --seed ${shellWord(first.seed)} --impl ${shellWord(impl)}`)}`,
  );
}
