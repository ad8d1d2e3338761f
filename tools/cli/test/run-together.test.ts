import { engine as realEngine, type Engine } from '@lockstep/runs';
import { ChildKeeper, type Job, type Row } from '@lockstep/test-harness/runner';
import { setImmediate as later } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { LabQueue, runTogether, type LabOutcome } from '../src/testing/plan/run-together.ts';

interface Settings {
  readonly children?: number;
  readonly bail?: boolean;
  /** Changes to the rows of some tests. */
  readonly rows?: Readonly<Record<string, object>>;
  readonly interrupt?: AbortController;
}

const FAILED = { verdict: { status: 'fail' } };
const RUNS_PER_LAB = 20;

const testsOf = (lab: string): string[] => Array.from({ length: RUNS_PER_LAB }, (_, i) => `${lab}/${i}`);
const idsOf = (rows: readonly { readonly test: string }[]): string[] => rows.map((row) => row.test);

/** Runs the labs on an engine that only makes up rows, and waits for the labs in order. */
async function run(
  labs: readonly string[],
  { children = 2, bail = false, rows = {}, interrupt }: Settings = {},
) {
  const keepers = Array.from({ length: children }, () => new ChildKeeper());
  const batches: { keeper: ChildKeeper | undefined; tests: string[] }[] = [];
  const runJob: Engine['runJob'] = async ({ runs }, onRow, { signal, keeper }) => {
    batches.push({ keeper, tests: idsOf(runs) });
    for (const asked of runs) {
      await later();
      if (signal?.aborted === true) break;
      onRow({ ...asked, verdict: { status: 'pass' }, traceHash: 'hash', ...rows[asked.test] } as Row);
      interrupt?.abort();
    }
    return { rows: [] };
  };
  const { signal } = interrupt ?? new AbortController();
  const queues = labs.map((lab) => {
    const requests = testsOf(lab).map((id) => ({ test: id, seed: '1' }));
    return new LabQueue({ ...realEngine, runJob }, { base: {} as Job, requests }, signal, bail);
  });
  const running = runTogether(queues, keepers);
  const told: Row[] = [];
  const outcomes: LabOutcome[] = [];
  for (const queue of queues) outcomes.push(await queue.outcome({ onRow: (row) => told.push(row) }));
  await running;
  const byChild = keepers.map((own) => batches.flatMap(({ keeper, tests }) => (keeper === own ? tests : [])));
  return { batches, byChild, told, outcomes };
}

describe('the runs of several labs', () => {
  test.each([1, 2, 3, 8, 100])('are each made and reported once by %i children', async (children) => {
    const labs = ['a', 'b', 'c'];
    const { outcomes, told } = await run(labs, { children });
    expect(outcomes.map(({ rows }) => idsOf(rows))).toEqual(labs.map(testsOf));
    expect(idsOf(told).sort()).toEqual(labs.flatMap(testsOf).sort());
  });

  test('are split evenly between two children, which share only the lab in the middle', async () => {
    const { byChild } = await run(['a', 'b', 'c', 'd', 'e']);
    expect(byChild.map((tests) => [...new Set(tests.map((id) => id[0]))].join(''))).toEqual(['abc', 'edc']);
    expect(byChild.map((tests) => tests.length)).toEqual([50, 50]);
  });

  test('with --bail, stop at a failure only in its own lab', async () => {
    const { outcomes } = await run(['a', 'b'], { bail: true, rows: { 'b/0': FAILED } });
    expect(outcomes.map(({ rows }) => idsOf(rows))).toEqual([testsOf('a'), ['b/0']]);
  });

  test.each([1, 2, 3, 8])('with --bail, stop at the same failure with %i children', async (children) => {
    const { outcomes } = await run(['a'], { children, bail: true, rows: { 'a/4': FAILED, 'a/5': FAILED } });
    expect(idsOf(outcomes[0]?.rows ?? [])).toEqual(testsOf('a').slice(0, 5));
  });

  test('go into one last batch once a run has killed its child', async () => {
    const { batches } = await run(['a'], { children: 1, rows: { 'a/0': { ...FAILED, traceHash: '' } } });
    expect(batches.map(({ tests }) => tests.length)).toEqual([10, 10]);
  });

  test('end at an interrupt, even in a lab that no child has begun', async () => {
    const { outcomes } = await run(['a', 'b', 'c'], { interrupt: new AbortController() });
    expect(outcomes.map(({ rows }) => rows.length)).toEqual([1, 0, 0]);
  });
});
