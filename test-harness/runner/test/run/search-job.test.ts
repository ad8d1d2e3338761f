import { expect, test } from 'vitest';
import { runJob, searchCode, searchedSeed } from '../../src/index.ts';
import type { RequestedRun, Job, JobOutcome, Row } from '../../src/index.ts';
import { jobFor } from './echo.ts';
import { withIdleChild } from './kept-children.ts';

const run = (job: Job): Promise<JobOutcome> =>
  withIdleChild((keeper) => runJob(job, () => undefined, { keeper }));

/** The code fails in runs that are longer than this. */
const lasting = (ms: number): Promise<Job> =>
  jobFor(`export default () => setTimeout(() => { throw new Error('worn out'); }, ${ms});`, {
    runs: [],
    record: false,
  });

test('a search stops at the first failing run, and finds the same one each time', async () => {
  const job = await lasting(97);
  const search = { seed: 's', runs: 500 };
  const [first, second] = [await run({ ...job, search }), await run({ ...job, search })];
  const { number, overrides, row } = first.search?.found ?? {};
  expect(second.search).toMatchObject({ runs: first.search?.runs, found: { number, overrides } });
  expect(first.search?.runs).toBeLessThan(500);

  const seed = searchedSeed('s', number ?? -1);
  const again = await run({
    ...job,
    runs: [{ test: 'echo/search/length', seed, overrides: overrides ?? {} }],
  });
  expect(again.rows[0]).toMatchObject({ verdict: row?.verdict, traceHash: row?.traceHash });
  expect(row?.verdict.status).toBe('fail');
});

test('a search of correct code executes exactly the requested number of runs', async () => {
  expect(await run({ ...(await lasting(200)), search: { seed: 's', runs: 40 } })).toEqual({
    rows: [],
    cpuMs: expect.any(Number) as number,
    search: { runs: 40 },
  });
});

test('a violation is attributed to the right run, even if another child was interrupted', async () => {
  const failing: string[] = [];
  let children = 0;
  const verdicts = { pass: { status: 'pass' }, fail: { status: 'fail', kind: 'crash' } };
  const rowOf = ({ seed }: RequestedRun, status: 'pass' | 'fail'): Row =>
    ({ seed, verdict: verdicts[status] }) as Row;
  const { found } = await searchCode(
    await lasting(200),
    { seed: '1', jobs: 2, isOver: () => true },
    ({ runs }) => {
      // The first child is stopped after one run; the last run of the other one fails.
      if (children++ === 0)
        return Promise.resolve({ rows: runs.slice(0, 1).map((run) => rowOf(run, 'pass')) });
      failing.push(runs.at(-1)?.seed ?? '');
      return Promise.resolve({
        rows: runs.map((run, i) => rowOf(run, i === runs.length - 1 ? 'fail' : 'pass')),
      });
    },
  );
  expect([found?.run.seed]).toEqual(failing);
  expect(found?.result.seed).toBe(found?.run.seed);
});

test('new branches of the code count as features, however the runs are distributed', async () => {
  // Each delay has its own branch, which only longer runs reach.
  const delays = [10, 30, 50, 70, 90];
  const branches = delays.map((ms) => `setTimeout(() => { host.log.info('${ms}'); }, ${ms});`);
  const job = await jobFor(`export default (host: any) => { ${branches.join('\n')} };`, {
    runs: [],
    record: false,
  });
  const searched = async (jobs: number): Promise<readonly (readonly [number, number])[]> => {
    const { state } = await searchCode(job, { seed: '1', jobs, isOver: () => true }, runJob);
    return state.features;
  };
  const features = await searched(1);
  const counts = new Set(features.map(([, runs]) => runs));
  expect(counts.size).toBe(1 + delays.length);
  expect(await searched(2)).toEqual(features);
});
