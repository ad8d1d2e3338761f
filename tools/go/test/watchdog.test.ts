import { expect, test } from 'vitest';
import { runSimulation } from '../../../test-harness/simulator/src/node/index.ts';
import type { ScriptWorld } from '../../../test-harness/simulator/src/suite/index.ts';
import { toyRun } from '../../../test-harness/simulator/test/world/toy.ts';
import { pendingGetStateOn, freshGoRun, type GoRun } from '../src/run/judging.ts';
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

/** Steps a server once a second, with these calls of `GetState` blocked. Returns the second of the report. */
async function reportedWith(polls: readonly (number | undefined)[]) {
  let second: number | undefined;
  const run = toyRun(
    (host) => {
      const observe = () => void (second = Math.round(host.clock.now() / 1000));
      const watchdog = new Watchdog({ host, observe }, freshGoRun());
      for (const [i, poll] of polls.entries()) host.clock.after(1000 * i, () => watchdog.stepped(poll));
      return {};
    },
    (world) => world.sleep(60_000),
    { servers: 1 },
  );
  await runSimulation(run);
  return second;
}

test('calls of GetState that block one after the other are no deadlock', async () => {
  expect(await reportedWith([...Array(30).keys(), undefined])).toBeUndefined();
});

test('the time of a deadlock counts from the call that never returns, however often the server steps', async () => {
  expect(await reportedWith([1, 2, 3, 3, 3])).toBe(17);
});

test('a test that waits for a blocked GetState goes on even if the next call blocks at once', () => {
  const run = freshGoRun();
  run.blocked.set('s0', 1);
  const poll = pendingGetStateOn(run, 's0');
  expect(poll.hasReturned()).toBe(false);
  run.blocked.set('s0', 2);
  expect(poll.hasReturned()).toBe(true);
});
