import { assert, expect, it } from 'vitest';
import { circumstancesOf } from '../../src/failure/circumstances.ts';
import { describeFailure } from '../../src/failure/index.ts';
import type { RunResult } from '../../src/suite/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { Thinning, thinningFor } from '../../src/trace/thinning.ts';
import { toyRun } from './toy.ts';
import type { ToyProgram } from './toy.ts';

it('a message storm ends the run long before its budget is spent', async () => {
  const storm: ToyProgram = (host) => {
    host.serve({ echo: () => 1 });
    if (host.id !== 'n1') return {};
    const again = (): void => {
      for (let i = 0; i < 100; i++)
        void host
          .peer<{ echo(n: number): number }>('n2')
          .echo(i)
          .catch(() => undefined);
      host.clock.after(1, again);
    };
    again();
    return {};
  };
  const { verdict, counters } = await runSimulation(toyRun(storm, (world) => world.sleep(60_000)));
  expect(verdict).toMatchObject({
    kind: 'budget',
    property: 'bounded traffic',
    message: 'n1 sent more than 40000 messages within a second',
  });
  expect(counters.messages).toBeLessThan(100_000);
});

it('a run that stops floods ends a loop of calls, and leaves a run that is only long as it is', async () => {
  const runWith = (pauseMs: number, stopsFlood: boolean): Promise<RunResult> => {
    const caller: ToyProgram = (host) => {
      host.serve({ echo: () => 1 });
      const again = (): void => {
        void host.peer<{ echo(n: number): number }>('n2').echo(1);
        host.clock.after(pauseMs, again);
      };
      if (host.id === 'n1') again();
      return {};
    };
    return runSimulation({ ...toyRun(caller, (world) => world.sleep(7000 * pauseMs)), stopsFlood });
  };
  expect(await runWith(0.1, true)).toMatchObject({
    verdict: { status: 'fail' },
    counters: { events: 20_001 },
  });
  const long = await runWith(1, true);
  expect(long.counters.events).toBeGreaterThan(20_001);
  expect(long).toEqual(await runWith(1, false));
});

it("a thin recording keeps a storm's start, its end and the rarer calls, with their numbers", async () => {
  const storm: ToyProgram = (host) => {
    host.serve({ echo: () => 1, vote: () => 1 });
    const peer = host.peer<{ echo(n: number): number; vote(n: number): number }>('n2');
    const again = (n: number): void => {
      void peer.echo(n);
      if (n === 500) void peer.vote(n);
      if (n < 800) host.clock.after(0.5, () => again(n + 1));
    };
    if (host.id === 'n1') host.clock.after(1, () => again(0));
    return {};
  };
  const run = { ...toyRun(storm, (world) => world.sleep(900)), record: true };
  const { trace: full = [], traceHash, counters } = await runSimulation(run);
  const { trace: thin = [], ...rest } = await runSimulation({ ...run, thinUntil: counters.events - 50 });
  const parts = (trace: typeof full) => [
    trace.slice(0, 50),
    trace.filter(({ text }) => text.includes('vote')),
    trace.slice(-40),
  ];
  expect(rest.traceHash).toBe(traceHash);
  expect(thin.length).toBeLessThan(full.length / 3);
  expect(parts(thin)).toEqual(parts(full));
});

/** n1 calls `echo` each millisecond, and `vote` less often. */
const steady: ToyProgram = (host) => {
  host.serve({ echo: () => 1, vote: () => 1 });
  const peer = host.peer<{ echo(n: number): number; vote(n: number): number }>('n2');
  const again = (n: number): void => {
    void peer.echo(n);
    if (n % 3 === 0) void peer.vote(n);
    host.clock.after(1, () => again(n + 1));
  };
  if (host.id === 'n1') host.clock.after(1, () => again(0));
  return {};
};

it('a thin recording has every event of the range that was asked for', async () => {
  const run = { ...toyRun(steady, (world) => world.sleep(600)), record: true };
  const inRange = ({ trace = [] }: RunResult) => trace.filter(({ atUs }) => atUs > 300_000 && atUs < 320_000);
  const full = inRange(await runSimulation(run));
  const fullRange = { fromMs: 300, toMs: 320 };
  expect(inRange(await runSimulation({ ...run, thinUntil: Infinity, fullRange }))).toEqual(full);
  expect(inRange(await runSimulation({ ...run, thinUntil: Infinity })).length).toBeLessThan(full.length / 10);
});

it("a report estimates a flood's calls from a sample, and says so", async () => {
  const run = toyRun(steady, (world) => world.sleep(9000), { budget: { messages: 4000 } });
  const result = await runSimulation({
    ...run,
    record: true,
    inspect: true,
    thinUntil: Infinity,
    samplesFloods: true,
  });
  assert(result.verdict.status === 'fail');
  const { profile, rows } = describeFailure({
    verdict: result.verdict,
    circumstances: circumstancesOf(result),
  });
  const counts = profile?.rows.map(({ cells: [method, count] }) => [method, Math.round(Number(count) / 100)]);
  expect(counts).toEqual([
    ['echo', 30],
    ['vote', 10],
  ]);
  expect(rows.map(({ text }) => text).join()).toMatch(/typically 1\.0 ms apart.*events in detail.*estimates/);
});

it("a flood's calls are sampled, except in a safety failure", () => {
  const kept = (kind: 'safety' | 'liveness'): number => {
    const thinning = new Thinning(
      thinningFor(50_000, { status: 'fail', kind, property: '', message: '', atMs: 1 }),
    );
    const moments = Array.from({ length: 1000 }, (_, i) => ({ sequence: i, nowUs: i }));
    return moments.filter((moment) => thinning.weigh('echo', true, moment) > 0).length;
  };
  expect(kept('safety')).toBe(1000);
  expect(kept('liveness')).toBeLessThan(400);
});

it.each([
  [7000, [expect.stringMatching(/^n1 called echo 1000 times in 999\.\d ms of virtual time/)]],
  [2000, []],
])('a run of %i ms names the call that it repeats most only if it is long', async (ms, expected) => {
  const messages: string[] = [];
  await runSimulation({
    ...toyRun(steady, (world) => world.sleep(ms)),
    onRepeat: (what) => messages.push(String(what)),
  });
  expect(messages).toEqual(expected);
});
