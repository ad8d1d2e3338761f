/* What correct code does too is no evidence. So we fail its runs at their very end, and read the explanations. */
import { engine, jobBase, testsOf } from '@lockstep/runs';
import { ChildKeeper, runJob, type Job, type Row } from '@lockstep/test-harness/runner';
import { firstMistake } from '@lockstep/test-harness/trace';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { createHash } from 'node:crypto';
import { afterAll, expect, test } from 'vitest';
import { needGo } from '../../go/test/example.ts';
import { correctDesigns, type Design } from '../src/search/designs.ts';

/** A missed deadline may have any cause, so the explainers hold nothing back. */
const plantedViolation = { kind: 'liveness', property: 'planted', message: 'planted' } as const;

/** The designs and tests that run in CI. */
const SAMPLE: Readonly<Record<string, readonly string[]>> = {
  'raft/worked': ['raft/B/rejoin', 'raft/E/vote-reply'],
  'primary-backup/worked': ['primary-backup/D/last'],
  'zab/worked': ['zab/B/one-voter'],
};

/** The full tier gives each design other tests. A stack only combines designs that have their own turn. */
const TESTS = { worked: 6, example: 3, go: 3, reference: 2, variant: 2, timing: 1, stack: 1 };

/** Recording is slow, so a longer run is skipped for another test's. */
const MAX_EVENTS = 8_000;

const designs = await correctDesigns(await engine.discoverLabs());
const keeper = new ChildKeeper();
afterAll(() => keeper.close());

/** Returns the mistakes that a run's explanation names, also as unrelated, and the errors of its explainers. */
function accusationsIn({ test: id, verdict }: Row): string[] {
  if (verdict.status === 'pass' || verdict.explanation === undefined) return [];
  const { explanation } = verdict;
  const rows = [explanation, ...(explanation.details ?? [])].filter(({ phrase }) =>
    /"explain\/(aside|no explanation)"/.test(JSON.stringify(phrase)),
  );
  return [firstMistake(verdict) ?? [], rows].flat().map(({ message }) => `${id}: ${message}`);
}

async function expectNoAccusation(design: Design, chosen?: readonly string[]): Promise<void> {
  const loaded = await design.load();
  const rank = (id: string): number =>
    createHash('sha256')
      .update(design.id + id)
      .digest()
      .readUInt32BE();
  const all = testsOf(loaded.lab).flatMap(({ id }) => (design.only?.test(id) === false ? [] : id));
  const shuffled = [...(chosen ?? all)].sort((a, b) => rank(a) - rank(b));
  const wanted = chosen?.length ?? TESTS[design.kind];
  // Each of a sharded store's groups runs its own Raft.
  const maxEvents = ['shardkv', 'reshard'].includes(loaded.lab.id) ? 4 * MAX_EVENTS : MAX_EVENTS;
  const run = async (id: string, settings?: Partial<Job>): Promise<Row | undefined> => {
    const runs = [{ test: id, seed: '1', plantedViolation, maxEvents }];
    const { rows, internalError } = await runJob({ ...jobBase(loaded), runs, ...settings }, () => undefined, {
      keeper,
    });
    expect(internalError).toBeUndefined();
    return rows.find(({ verdict }) => verdict.status === 'fail' && verdict.property === 'planted');
  };
  const passing: string[] = [];
  for (const id of shuffled) if (passing.length < wanted && (await run(id))) passing.push(id);
  expect(passing).toHaveLength(wanted);
  for (const id of passing) {
    // Only a run with lines records where goroutines wait.
    const row = await run(id, { record: true, inspect: true, recordLines: design.kind === 'go' });
    expect(row && accusationsIn(row).join('\n')).toBe('');
  }
}

test.each(Object.entries(SAMPLE))('no explainer or advisory judge accuses %s', async (id, tests) => {
  const design = designs.find((one) => one.id === id);
  if (design === undefined) throw new Error(`There is no design ${id}.`);
  await expectNoAccusation(design, tests);
});

for (const design of inThisTurn(designs))
  test(`nothing accuses ${design.id} in other tests`, { tags: 'full' }, async (context) => {
    if (design.kind === 'go') needGo(context);
    await expectNoAccusation(design);
  });
