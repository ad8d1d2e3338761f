import { expect, test } from 'vitest';
import { search } from '../../src/explore/index.ts';
import type { SearchOptions, SearchRun } from '../../src/explore/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { drawScales } from '../../src/services/index.ts';
import type { RunResult } from '../../src/suite/run.ts';
import type { Draw } from '../../src/suite/index.ts';
import { toyRun } from '../world/toy.ts';
import type { ToyProgram } from '../world/toy.ts';

const SERVERS = 4;

/** A server shows whether it has been given a 7. */
const lucky: ToyProgram = (_host, _servers, observe) => ({
  give: (number: number) => observe({ kind: 'status', isLucky: number === 7 } as { kind: string }),
});

/** Each server is given a number from 0 to 9: one plan in ten thousand has four sevens. */
async function makeRun({ test: id, seed, overrides }: SearchRun): Promise<RunResult> {
  const run = toyRun(
    lucky,
    async (world, plan) => {
      const numbers = plan as number[];
      for (const [i, node] of world.servers.entries())
        await world.invoke(node, 'give', (driver) =>
          (driver['give'] as (n: number) => void)(numbers[i] ?? 0),
        );
      if (numbers.every((number) => number === 7))
        world.fail({ kind: 'safety', property: 'luck', message: 'four sevens' });
    },
    {
      seed,
      servers: SERVERS,
      plan: (draw: Draw) => Array.from({ length: SERVERS }, () => draw.integer(0, 9)),
    },
  );
  return { ...(await runSimulation({ ...run, overrides, explore: true })), test: id };
}

const options = (most: number): SearchOptions => ({
  tests: ['toy/search/luck'],
  seed: '1',
  run: (runs) => Promise.all(runs.map(makeRun)),
  isOver: ({ runs }) => runs >= most,
});

test('a search that builds on new features finds a bug that shows in one run in ten thousand', async () => {
  const { found, state } = await search(options(3_000));
  expect(found?.result.verdict).toMatchObject({ status: 'fail', property: 'luck' });
  expect(state.news).toBeLessThan(state.runs / 10);
  // The reported details are enough to reproduce the run.
  if (found !== undefined) expect((await makeRun(found.run)).traceHash).toBe(found.result.traceHash);
});

test('a search gives the same result if it is interrupted and resumed', async () => {
  const whole = await search(options(256));
  const { state } = await search(options(128));
  const rest = await search({ ...options(256), from: structuredClone(state) });
  expect(rest).toEqual(whole);
});

test('among equally novel runs, a search mutates the short ones more often', async () => {
  const [one] = await options(1).run([{ test: 'toy/search/luck', seed: '1', overrides: {} }]);
  if (one?.exploration === undefined) throw new Error('a run was not explored');
  const { exploration, counters } = one;
  const events: Readonly<Record<string, number>> = { long: 1000, short: 10 };
  const made: string[] = [];
  const run = async (runs: readonly SearchRun[]): Promise<RunResult[]> =>
    runs.map(({ test: id }) => {
      made.push(id);
      const features = [made.length];
      return {
        ...one,
        counters: { ...counters, events: events[id] ?? 0 },
        exploration: { ...exploration, features },
      };
    });
  await search({ ...options(640), tests: ['long', 'short'], run });
  const count = (id: string): number => made.filter((other) => other === id).length;
  expect(count('short')).toBeGreaterThan(2 * count('long'));
});

test('a search finds a fault at one exact size only if the code gives that size away', async () => {
  const dimensions = {
    bytes: { least: 3, usual: 10, most: 1 << 22 },
    ms: { least: 0, usual: 1, most: 60_000 },
  };
  const runAtScale = async ({ test: id, seed, overrides }: SearchRun): Promise<RunResult> => {
    const run = toyRun(
      lucky,
      async (world, plan) => {
        await world.invoke('n1', 'give', (driver) => (driver['give'] as (n: number) => void)(7));
        if ((plan as { bytes: number }).bytes === 1_000_001)
          world.fail({ kind: 'safety', property: 'size', message: 'one byte too many' });
      },
      { seed, servers: 1, plan: (draw: Draw) => drawScales(draw, dimensions, 1) },
    );
    return { ...(await runSimulation({ ...run, overrides, explore: true })), test: id };
  };
  const blind = { ...options(256), run: (runs: readonly SearchRun[]) => Promise.all(runs.map(runAtScale)) };
  expect((await search(blind)).found).toBeUndefined();
  const { found } = await search({ ...blind, constants: [15_000, 1_000_000] });
  expect(found?.result.plan).toMatchObject({ bytes: 1_000_001 });
});
