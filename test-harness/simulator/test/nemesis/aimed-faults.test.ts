import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { disk } from '../../src/faults/index.ts';
import { runSimulation } from '../../src/node/index.ts';
import { aimFaults, SINGLE_FAULTS, type SingleFault } from '../../src/services/index.ts';
import { shapeOf } from '../../src/world/arrivals.ts';
import { toyRun } from '../world/toy.ts';

const { crash, loss, delay, swapped, oldRequests } = SINGLE_FAULTS;

interface Register {
  take(args: { numbers: number[] }): Promise<void>;
}

/**
 * n1 pings n2 and then has it store a number, with the same method. Returns what each performance left on n2's disk,
 * and the numbers in the order of their arrival.
 */
async function perform(faults: readonly SingleFault[], { waitsForDisk = true, trials = 100 } = {}) {
  const stored: boolean[] = [];
  const arrived: number[] = [];
  const times: number[] = [];
  let hits = 0;
  const run = toyRun(
    (host) => {
      const take: Register['take'] = async ({ numbers: [number] }) => {
        if (number === undefined) return;
        arrived.push(number);
        times.push(host.clock.now());
        const written = host.disk.write({ [`number ${number}`]: true });
        if (waitsForDisk) await written;
      };
      host.serve({ take });
      const call = (numbers: number[]): Promise<void> =>
        host
          .peer<Register>('n2')
          .take({ numbers }, { timeoutMs: 100 })
          .catch(() => call(numbers));
      const send = async (number: number, done: () => void) => {
        await call([]);
        await call([number]);
        done();
      };
      return { send: (...args: Parameters<typeof send>) => void send(...args) };
    },
    async (world) => {
      let number = 0;
      hits = await aimFaults(world, {
        groupOf: (node) => (node === 'n2' ? [node] : []),
        faults,
        trials,
        withinMs: 500,
        lingerMs: 20,
        prepare: async () => {
          const before = world.diskBytes('n2');
          let isDone = false;
          const send = (driver: Record<string, unknown>) =>
            (driver['send'] as (n: number, done: () => void) => void)(++number, () => (isDone = true));
          return {
            roleOf: (node) => node,
            begin: () => world.invoke('n1', 'send', send),
            isDone: () => isDone,
            check: () => world.sleep(500).then(() => void stored.push(world.diskBytes('n2') > before)),
          };
        },
      });
    },
    { servers: 2, disk: () => disk({ writeMs: [5, 5], survival: 0 }) },
  );
  expect((await runSimulation(run)).verdict).toEqual({ status: 'pass' });
  return { hits, stored, arrived, times };
}

test('each kind of message is hit once, and an empty request and its reply are kinds of their own', async () => {
  expect(await perform([loss])).toMatchObject({ hits: 4, stored: [true, true, true, true, true] });
});

test('a crash right after a reply exposes a write that the reply did not wait for', async () => {
  expect((await perform([crash('sender')])).stored).toEqual([true, true, true]);
  expect((await perform([crash('sender')], { waitsForDisk: false })).stored).toEqual([true, true, false]);
});

test('a crash is aimed at finished writes too, but never at a client', async () => {
  expect((await perform([crash('receiver')])).hits).toBe(3);
});

test('a duplicate arrives right after its original', async () => {
  expect((await perform([SINGLE_FAULTS.duplicate])).arrived).toEqual([1, 2, 3, 3]);
});

test('a delayed request arrives after its retry', async () => {
  expect((await perform([delay(200)])).arrived).toEqual([1, 2, 3, 4, 4, 5, 5]);
});

test("an earlier performance's request arrives again right after the one that is hit", async () => {
  const { arrived } = await perform([oldRequests]);
  expect(arrived.slice(0, 5)).toEqual([1, 1, 1, 2, 3]);
  expect(arrived.slice(5).toSorted((a, b) => a - b)).toEqual([1, 1, 2, 2]);
});

test('a swapped request waits for the next one of its kind, which is its retry', async () => {
  const { arrived, times } = await perform([swapped(() => Promise.resolve(), 400)]);
  expect(arrived).toEqual([1, 2, 3, 3]);
  expect((times[3] ?? 0) - (times[2] ?? 0)).toBeLessThan(1);
});

test('the number of trials is limited', async () => {
  expect((await perform([loss, crash('receiver')], { trials: 3 })).hits).toBe(3);
});

test('numbers, ids and the lengths of lists never change the shape of a message', async () => {
  const entries = fc.array(fc.record({ term: fc.nat(), kind: fc.constant('put') }), { minLength: 1 });
  const message = fc.record({ term: fc.nat(), from: fc.nat().map((n) => `n${n}`), entries });
  const shapes = (await fc.sample(message, { seed: 1 })).map((one) => shapeOf(structuredClone(one), 4));
  expect(new Set(shapes)).toEqual(new Set(['{term:,from:,entries:[{term:,kind:put}…]}']));
});
