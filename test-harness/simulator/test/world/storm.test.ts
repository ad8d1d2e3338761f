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
