import { expect, test } from 'vitest';
import { runJob, unexecutedLines } from '../../src/index.ts';
import { jobFor } from './echo.ts';
import { withIdleChild } from './kept-children.ts';

const CODE = {
  'echo.ts': `import { name } from './words.ts';

interface Told { readonly id: string }

export default function make(host: Told): object {
  if (host.id === name(0)) {
    console.log('first');
  } else if (host.id === 'n9') {
    console.log('ninth');

    // Nobody comes here.
    console.log('last');
  }
  const later = (): void => {
    console.log('never');
  };
  return { later, never: () => 1 };
}
`,
  'words.ts': `export function name(i: number): string {
  if (i > 0) return 'n2';
  if (i < 0)
    return 'n0';
  return 'n1';
}
`,
};

test('unexecuted lines are named, and finding them changes no run', async () => {
  const job = await jobFor(CODE, { record: false });
  const [plain, outcome] = await withIdleChild(async (keeper) => [
    await runJob(job, () => undefined, { keeper }),
    await runJob({ ...job, tellPlaces: true }, () => undefined, { keeper }),
  ]);
  expect(outcome?.rows.map(({ traceHash }) => traceHash)).toEqual(
    plain?.rows.map(({ traceHash }) => traceHash),
  );
  const executed = new Set(outcome?.rows.flatMap(({ places = [] }) => places));
  expect(unexecutedLines(job.implementation, executed)).toEqual([
    { file: 'echo.ts', from: 9, to: 12 },
    { file: 'echo.ts', from: 15, to: 15 },
    { file: 'words.ts', from: 2, to: 2, isBegun: true },
    { file: 'words.ts', from: 4, to: 4 },
  ]);
});
