import { expect, test } from 'vitest';
import { runSimulation } from '../../src/node/index.ts';
import type { AwaitedEvent, ScriptWorld } from '../../src/suite/index.ts';
import { drawEventFaults, injectEventFaults } from '../../src/services/index.ts';
import type { EventFault } from '../../src/services/index.ts';
import { toyRun } from './toy.ts';
import type { ToyNode } from './toy.ts';

/** Has n1 send numbers in sequence, and returns them in the order in which n2 receives them. */
async function heard(
  numbers: readonly number[],
  meddle: (world: ScriptWorld<ToyNode>, sending: Promise<void>) => Promise<void>,
): Promise<readonly number[]> {
  const arrived: number[] = [];
  const run = toyRun(
    (host) => {
      host.serve({ take: (number: number) => void arrived.push(number) });
      return { send: (number: number) => void host.peer<{ take(n: number): void }>('n2').take(number) };
    },
    async (world) => {
      const sending = (async (): Promise<void> => {
        for (const number of numbers) {
          if (world.isUp('n1'))
            await world.invoke('n1', 'send', (driver) => (driver['send'] as (n: number) => void)(number));
          await world.sleep(5);
        }
      })();
      await meddle(world, sending);
      await sending;
      await world.sleep(5);
    },
    { servers: 2 },
  );
  expect((await runSimulation(run)).verdict).toEqual({ status: 'pass' });
  return arrived;
}

/** The first kind of event is the request, and the second is the reply. */
const [REQUEST, ANSWER] = [0, 1] as const;
const second: AwaitedEvent = { kind: REQUEST, count: 2, withinMs: 100 };

test('a held message arrives when it is released, after later messages', async () => {
  const meddle = async (world: ScriptWorld<ToyNode>, sending: Promise<void>): Promise<void> => {
    const met = await world.event(['n1', 'n2'], { ...second, keeps: 'it' });
    expect(met).toMatchObject({ node: 'n2', from: 'n1' });
    await sending;
    met?.release();
  };
  expect(await heard([1, 2, 3], meddle)).toEqual([1, 3, 2]);
});

test('a copied message arrives on time, and again when the copy is released', async () => {
  const meddle = async (world: ScriptWorld<ToyNode>, sending: Promise<void>): Promise<void> => {
    const met = await world.event(['n2'], { ...second, keeps: 'a copy' });
    await sending;
    met?.release();
  };
  expect(await heard([1, 2, 3], meddle)).toEqual([1, 2, 3, 2]);
});

test('waiting for an event times out if it never happens', async () => {
  const meddle = async (world: ScriptWorld<ToyNode>): Promise<void> => {
    expect(await world.event(['n2'], { ...second, count: 9, withinMs: 30 })).toBeUndefined();
    // Only n1 receives replies.
    expect(await world.event(['n2'], { kind: ANSWER, count: 1, withinMs: 30 })).toBeUndefined();
  };
  expect(await heard([1, 2, 3], meddle)).toEqual([1, 2, 3]);
});

test('a strike lasts for the given number of later strikes', async () => {
  const strike: EventFault = { kind: REQUEST, count: 1, fault: 'cut', whom: 'receiver', lasts: 0 };
  const strikes: readonly EventFault[] = [
    // Lost.
    { ...strike, fault: 'hold' },
    // The link is restored once 4 has arrived.
    { ...strike, fault: 'hold', lasts: 2 },
    strike,
    strike,
  ];
  const meddle = (world: ScriptWorld<ToyNode>): Promise<void> =>
    injectEventFaults(world, world.servers, strikes);
  expect(await heard([1, 2, 3, 4, 5], meddle)).toEqual([3, 4, 2, 5]);
});

test('everything is repaired after any sequence of strikes', async () => {
  const meddle = async (world: ScriptWorld<ToyNode>): Promise<void> => {
    await injectEventFaults(world, world.servers, drawEventFaults(world.draw, 20));
    for (const node of world.servers) {
      expect(world.isUp(node)).toBe(true);
      expect(world.network.isConnected(node)).toBe(true);
    }
  };
  await heard(
    Array.from({ length: 100 }, (_, i) => i),
    meddle,
  );
});
