import { expect, it } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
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
