import { describe, expect, it } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import { NodeClock } from '../../src/world/node-clock.ts';
import { toyRun } from './toy.ts';
import type { ToyNode, ToyProgram } from './toy.ts';

const read =
  <T>(name: string) =>
  (node: ToyNode): T =>
    (node[name] as () => T)();
const passes = { status: 'pass' };

describe("a node's clock", () => {
  it('never runs backward', () => {
    const clock = new NodeClock();
    const readings: number[] = [];
    for (let now = 0; now < 1000; now += 10) {
      if (now === 300) clock.bend(now, -100, undefined);
      if (now === 500) clock.bend(now, 50, 0.5);
      if (now === 700) clock.bend(now, 0, 2);
      readings.push(clock.read(now));
    }
    for (const [i, reading] of readings.entries())
      expect(reading).toBeGreaterThanOrEqual(readings[i - 1] ?? 0);
  });

  it('is described with all digits of its rate, because they go into the trace hash', async () => {
    const bend = toyRun(
      () => ({}),
      async (world) => world.bendClock('n1', { skewMs: 0.1 + 0.2, rate: 1 / 3 }),
      { options: { record: true } },
    );
    const { trace } = await runSimulation(bend);
    const skewed = 'clock skewed by 0.30000000000000004 ms, now running at rate 0.3333333333333333';
    expect(JSON.stringify(trace)).toContain(skewed);
  });

  it('measures its own milliseconds: at double rate a second takes half a second', async () => {
    const program: ToyProgram = (host) => {
      let woke = 0;
      return {
        sleep: () => void host.clock.sleep(1000).then(() => (woke = host.clock.now())),
        woke: () => woke,
      };
    };
    const options = toyRun(program, async (world) => {
      world.bendClock('n1', { rate: 2 });
      const start = world.now;
      await world.invoke('n1', 'sleep', read('sleep'));
      while ((await world.invoke('n1', 'woke', read<number>('woke'))) === 0) await world.sleep(1);
      expect(world.now - start).toBeGreaterThanOrEqual(500);
      expect(world.now - start).toBeLessThan(503);
    });
    expect((await runSimulation(options)).verdict).toEqual(passes);
  });
});

describe('timers', () => {
  it('that are due together on one node run in the order they were set', async () => {
    const order: number[] = [];
    const program: ToyProgram = (host) => {
      if (host.id !== 'n1') return {};
      for (let i = 0; i < 50; i++) host.clock.after(10, () => order.push(i));
      const cancelled = host.clock.after(10, () => order.push(-1));
      cancelled.cancel();
      cancelled.cancel();
      return {};
    };
    await runSimulation(toyRun(program, (world) => world.sleep(100)));
    expect(order).toEqual(Array.from({ length: 50 }, (_, i) => i));
  });

  it('that are due together on different nodes run in an order that the seed chooses', async () => {
    const orders = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      const order: string[] = [];
      const program: ToyProgram = (host) => {
        host.clock.after(10, () => order.push(host.id));
        return {};
      };
      await runSimulation(toyRun(program, (world) => world.sleep(100), { seed: String(seed) }));
      orders.add(order.join(' '));
    }
    expect(orders.size).toBe(6);
  });
});

describe('a machine', () => {
  const counting: ToyProgram = (host) => {
    let ticks = 0;
    const tick = (): void => {
      ticks++;
      host.clock.after(1, tick);
    };
    tick();
    host.serve({ work: () => ticks });
    return { ticks: () => ticks };
  };

  it('does nothing while it is paused, and then continues', async () => {
    const options = toyRun(counting, async (world) => {
      await world.sleep(100);
      const before = await world.invoke('n1', 'ticks', read<number>('ticks'));
      world.pause('n1');
      await world.sleep(1000);
      world.resume('n1');
      const after = await world.invoke('n1', 'ticks', read<number>('ticks'));
      expect(after - before).toBeLessThan(3);
      await world.sleep(100);
      expect((await world.invoke('n1', 'ticks', read<number>('ticks'))) - after).toBeGreaterThan(80);
    });
    expect((await runSimulation(options)).verdict).toEqual(passes);
  });

  it('handles one event at a time, so a flood of calls queues up', async () => {
    const calls = 1000;
    const ends: number[] = [];
    const program: ToyProgram = (host) => {
      if (host.id === 'n2') host.serve({ work: () => 1 });
      return {
        flood: () => {
          const start = host.clock.now();
          for (let i = 0; i < calls; i++) {
            void host
              .peer<{ work(n: number): number }>('n2')
              .work(i)
              .then(() => ends.push(host.clock.now() - start));
          }
        },
      };
    };
    const options = toyRun(program, async (world) => {
      await world.invoke('n1', 'flood', read('flood'));
      await world.sleep(1000);
    });
    expect((await runSimulation(options)).verdict).toEqual(passes);
    expect(ends.length).toBe(calls);
    // Each request takes n2 5 µs, so the last reply can't come before 5 ms.
    expect(Math.max(...ends)).toBeGreaterThan(5);
    expect(Math.max(...ends)).toBeLessThan(20);
  });

  it('takes longer for more bytes: a gigabit a second, each way', async () => {
    const took: number[] = [];
    const program: ToyProgram = (host) => {
      host.serve({ put: () => 1 });
      return {
        send: () => {
          const start = host.clock.now();
          void host
            .peer<{ put(data: string): number }>('n2')
            .put('x'.repeat(1_000_000))
            .then(() => took.push(host.clock.now() - start));
        },
      };
    };
    const options = toyRun(program, async (world) => {
      await world.invoke('n1', 'send', read('send'));
      await world.sleep(1000);
    });
    await runSimulation(options);
    // 8 ms to leave n1, and 8 ms to enter n2.
    expect(took[0]).toBeGreaterThan(16);
    expect(took[0]).toBeLessThan(17);
  });

  it('that is slowed takes longer for everything, by that factor', async () => {
    const took: number[] = [];
    const program: ToyProgram = (host) => {
      host.serve({ work: () => 1 });
      return {
        flood: () => {
          const start = host.clock.now();
          const all = Array.from({ length: 100 }, (_, i) =>
            host.peer<{ work(n: number): number }>('n2').work(i),
          );
          void Promise.all(all).then(() => took.push(host.clock.now() - start));
        },
      };
    };
    const options = toyRun(program, async (world) => {
      await world.invoke('n1', 'flood', read('flood'));
      await world.sleep(500);
      world.slow('n2', 100);
      await world.invoke('n1', 'flood', read('flood'));
      await world.sleep(500);
    });
    await runSimulation(options);
    expect(took[1]).toBeGreaterThan(20 * (took[0] ?? Infinity));
  });
});
