import { jobBase } from '@lockstep/runs';
import { ChildKeeper, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { afterAll, expect, test } from 'vitest';
import { needGo } from '../../go/test/example.ts';
import { correctDesigns } from '../src/search/designs.ts';
import { readFailedSeeds } from '../src/search/failed-seeds.ts';

const designs = await correctDesigns(await discoverLabs());
const keeper = new ChildKeeper();
afterAll(() => keeper.close());

for (const { design: id, ...run } of readFailedSeeds().sort((a, b) => a.design.localeCompare(b.design)))
  test(`${id} passes ${run.test} with seed ${run.seed}, which it once failed`, async (context) => {
    const design = designs.find((one) => one.id === id);
    if (design === undefined) throw new Error('There is no such design. Correct its id in failed-seeds.tsv.');
    if (design.kind === 'go') needGo(context);
    const outcome = await runJob({ ...jobBase(await design.load()), runs: [run] }, () => undefined, {
      keeper,
    });
    const verdicts = outcome.rows.map(({ verdict }) =>
      verdict.status === 'pass' || design.breaks?.includes(verdict.property) === true
        ? 'pass'
        : verdict.message,
    );
    expect(verdicts, outcome.internalError).toEqual(['pass']);
  });
