import { expect, test } from 'vitest';
import { disk } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import type { Device, DeviceContext, ScriptWorld } from '../../src/suite/index.ts';
import { toyRun } from './toy.ts';
import type { ToyNode, ToyProgram } from './toy.ts';

/** n1 calls n2 every 2 ms. n2 starts writing on command. */
const program: ToyProgram = (host) => {
  host.serve({ beat: () => true });
  if (host.id === 'n1') {
    const beat = (): void => {
      void host.peer<{ beat(args: null): boolean }>('n2').beat(null);
      host.clock.after(2, beat);
    };
    beat();
  }
  return {
    write: () => void host.disk.write({ entry: 1 }),
    writeTwice: () => void host.disk.write({ entry: 1 }).then(() => host.disk.write({ end: 2 })),
  };
};

const slow = () => disk({ writeMs: [20, 20] });

test('an overlap is an event that reaches a server in the middle of a write', async () => {
  const seen: unknown[] = [];
  const result = await runSimulation(
    toyRun(
      program,
      async (world: ScriptWorld<ToyNode>) => {
        await world.sleep(10);
        seen.push(await world.overlap(['n2'], { count: 1, withinMs: 10 }));
        const from = world.now;
        await world.invoke('n2', 'write', (driver) => (driver['write'] as () => void)());
        seen.push(await world.overlap(['n1', 'n2'], { count: 3, withinMs: 100 }));
        expect(world.now - from).toBeGreaterThan(4);
        expect(world.now - from).toBeLessThan(7);
      },
      { servers: 2, disk: slow },
    ),
  );
  expect(result.verdict).toEqual({ status: 'pass' });
  expect(seen).toEqual([undefined, 'n2']);
});

test('a server is between two writes when only the first is durable', async () => {
  const { verdict, trace = [] } = await runSimulation(
    toyRun(
      program,
      async (world: ScriptWorld<ToyNode>) => {
        await world.invoke('n2', 'write', (driver) => (driver['writeTwice'] as () => void)());
        expect(await world.overlap(['n2'], { of: 'next write', count: 1, withinMs: 100 })).toBe('n2');
        world.crash('n2');
      },
      { servers: 2, disk: () => disk({ writeMs: [20, 20], survival: 0 }), options: { record: true } },
    ),
  );
  expect(verdict).toEqual({ status: 'pass' });
  const crash = trace.find(({ kind }) => kind === 'crash');
  expect(crash?.text).toBe('crash (1 pending write: lost, including end: 2)');
});

test("an overlap is recorded as the cause of the script's next action", async () => {
  const { trace = [] } = await runSimulation(
    toyRun(
      program,
      async (world: ScriptWorld<ToyNode>) => {
        await world.invoke('n2', 'write', (driver) => (driver['write'] as () => void)());
        await world.overlap(['n2'], { count: 1, withinMs: 100 });
        world.crash('n2');
      },
      { servers: 2, disk: slow, options: { record: true } },
    ),
  );
  const parent = trace.find(({ kind }) => kind === 'crash')?.parent ?? 0;
  expect(trace[parent - 1]).toMatchObject({ node: 'n2', text: 'receives beat while writing entry' });
});

test('a device call is a step, unless it waits for something to happen', async () => {
  const seen: unknown[] = [];
  const shelf: Device = {
    handlers: {
      fetch: (_: unknown, { defer }: DeviceContext) => defer(),
      watch: (_: unknown, { defer }: DeviceContext) => defer(),
    },
    waits: ['watch'],
  };
  const result = await runSimulation(
    toyRun(
      program,
      async (world: ScriptWorld<ToyNode>) => {
        for (const call of ['watch', 'fetch']) {
          await world.invoke('n2', call, (driver) => void (driver[call] as () => unknown)());
          seen.push(await world.overlap(['n2'], { count: 1, withinMs: 20 }));
        }
      },
      {
        servers: 2,
        devices: () => ({ shelf }),
        lab: {
          boot: async ({ host, deps }) => ({
            ...(await program(host, [], () => undefined)),
            ...(deps['shelf'] as object),
          }),
        },
      },
    ),
  );
  expect(result.verdict).toEqual({ status: 'pass' });
  expect(seen).toEqual([undefined, 'n2']);
});

test("a plan chooses the number of servers and each server's disk", async () => {
  const run = async (servers: number): Promise<unknown> => {
    let took = 0;
    const { verdict } = await runSimulation(
      toyRun(
        program,
        async (world) => {
          expect(world.servers).toHaveLength(servers);
          await world.invoke('n2', 'write', (driver) => (driver['write'] as () => void)());
          took = world.now;
          while ((await world.overlap(['n2'], { count: 1, withinMs: 5 })) !== undefined);
          took = world.now - took;
        },
        {
          servers: 5,
          plan: () => servers,
          world: (plan) => ({
            servers: plan as number,
            disk: (node) => disk(node === 'n2' ? { writeMs: [50, 50] } : {}),
          }),
        },
      ),
    );
    expect(took).toBeGreaterThan(45);
    return verdict;
  };
  expect(await run(2)).toEqual({ status: 'pass' });
  expect(await run(4)).toEqual({ status: 'pass' });
});

test("settings that the plan doesn't choose come from the test", async () => {
  const settings: unknown[] = [];
  await runSimulation(
    toyRun(
      program,
      async (world) => {
        settings.push(world.settings);
      },
      { settings: { isDurable: true, size: 1 }, world: () => ({ settings: { size: 7 } }) },
    ),
  );
  expect(settings).toEqual([{ isDurable: true, size: 7 }]);
});
