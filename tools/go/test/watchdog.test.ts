import { expect, test } from 'vitest';
import { runSimulation } from '../../../test-harness/simulator/src/node/index.ts';
import type { ScriptWorld } from '../../../test-harness/simulator/src/suite/index.ts';
import { toyRun } from '../../../test-harness/simulator/test/world/toy.ts';
import type { GoRun } from '../src/run/judging.ts';
import { Watchdog } from '../src/run/watchdog.ts';

/** Returns the second in which a call that blocks from the start is reported. */
async function reportedAt(disturb: (world: ScriptWorld) => unknown) {
  let now = () => 0;
  let second: number | undefined;
  const run = toyRun(
    (host) => {
      const observe = () => void (second = Math.round(now() / 1000));
      new Watchdog({ host, observe }, { servers: new Map() } as GoRun).expect('no deadlock/Start');
      return {};
    },
    async (world) => {
      now = () => world.now;
      await world.sleep(1000);
      await disturb(world);
      await world.sleep(60_000);
    },
    { servers: 1 },
  );
  await runSimulation(run);
  return second;
}

test('a call that blocks for 15 seconds is a deadlock', async () => {
  expect(await reportedAt(() => undefined)).toBe(15);
});

test('an early timeout starts the wait again', async () => {
  expect(await reportedAt((world) => world.timeOut('n1'))).toBe(16);
});

test('a pause past the deadline starts the wait again', async () => {
  const pause = async (world: ScriptWorld) => {
    world.pause('n1');
    await world.sleep(20_000);
    world.resume('n1');
  };
  expect(await reportedAt(pause)).toBe(36);
});
