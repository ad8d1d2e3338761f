import { msg } from '@lockstep/sentences';
import { formatMs } from '@lockstep/test-harness/text';
import { visibleText, type Prints } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../terminal/io.ts';

/** Prints the last lines that the code printed in a failing run. */
export function showPrints(io: Io, { total, last }: Prints): void {
  const title =
    total > last.length
      ? localize(io, msg`Your code's last ${last.length} of ${total} printed lines (add --logs to see all):`)
      : localize(io, 'Your code printed:');
  io.out(`\n  ${title}`);
  const width = formatMs(last.at(-1)?.atMs ?? 0).length;
  for (const { atMs, node, text } of last)
    io.out(
      `  ${io.colors.dim(formatMs(atMs).padStart(width))}  ${visibleText(`${node || localize(io, 'test')}  ${text}`)}`,
    );
}
