import { msg } from '@lockstep/sentences';
import type { GradebookChange } from '@lockstep/grader';
import { fit, visibleText } from '@lockstep/test-harness/text';
import { localize, type Io } from '../../terminal/io.ts';
import { renderTable } from '../../terminal/table.ts';

/** Shows how an import will change the points in the gradebook. */
export function showChanges(io: Io, changes: readonly GradebookChange[]): void {
  const changed = changes.filter((one) => one.after !== undefined && !isSame(one));
  const rest = changes.filter(isSame).length;
  if (changed.length > 0) {
    const columns = [
      { title: localize(io, 'student') },
      { title: localize(io, 'old points'), align: 'right' as const },
      { title: localize(io, 'new points'), align: 'right' as const },
    ];
    const rows = changed.map(({ student, before, after = '' }) => [
      fit(visibleText(student), 40),
      visibleText(before) || '–',
      after,
    ]);
    io.err(renderTable({ ...io, colors: io.errColors }, columns, rows));
  }
  if (rest > 0) io.err(localize(io, msg`Students whose points stay the same: ${rest}.`));
}

function isSame({ before, after }: GradebookChange): boolean {
  return before === after || (before !== '' && Number(before.replace(',', '.')) === Number(after));
}
