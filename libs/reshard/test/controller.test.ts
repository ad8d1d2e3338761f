import { shardOf } from '@lockstep/api';
import type { ShardConfiguration } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { createClerk, createController } from '../src/index.ts';
import { configuration, FakeCluster } from './fake-cluster.ts';

const [x, y] = [shardOf('x'), shardOf('y')];
const join = configuration(2, { [x]: 2, [y]: 2 });

/** The calls of that join: a read and a write of the plan, three steps for each shard, and another read and write. */
const CALLS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** Starts a cluster in which x holds "old". */
async function start() {
  const cluster = new FakeCluster();
  const controller = createController(...cluster.client());
  await controller.initialize(configuration(1));
  const clerk = createClerk(...cluster.client());
  await clerk.putIf('x', 'old', 0);
  return { cluster, controller, clerk };
}

/** Starts a change on a new controller, and stops it before the given call. Returns a function that resumes it. */
async function stopBefore(call: number, cluster: FakeCluster, next: ShardConfiguration) {
  const stopped = Promise.withResolvers<void>();
  const resumed = Promise.withResolvers<void>();
  let calls = 0;
  const beforeCall = () => {
    if (++calls < call) return undefined;
    stopped.resolve();
    return resumed.promise;
  };
  const change = createController(...cluster.client(beforeCall)).changeTo(next);
  await stopped.promise;
  // Let the calls that weren't stopped finish.
  await new Promise((resolve) => setImmediate(resolve));
  return () => {
    resumed.resolve();
    return change;
  };
}

describe('a controller', () => {
  it('moves shards, and a clerk follows them', async () => {
    const { cluster, controller, clerk } = await start();
    await controller.changeTo(join);
    expect(await controller.query()).toEqual(join);
    expect(cluster.serving('x')).toEqual(['n2']);
    expect(await clerk.get('x')).toEqual({ value: 'old', version: 1 });
  });

  it("completes a change even if it never learns a write's outcome", async () => {
    const { cluster, controller } = await start();
    cluster.losesOutcomes = true;
    await controller.changeTo(join);
    expect(await controller.query()).toEqual(join);
  });

  it("finishes a rival's change instead of its own", async () => {
    const { cluster, controller } = await start();
    const resume = await stopBefore(2, cluster, configuration(2, { [x]: 3 }));
    await stopBefore(3, cluster, join);
    await resume();
    expect(await controller.query()).toEqual(join);
    expect(cluster.serving('x')).toEqual(['n2']);
  });

  it('stops waiting for a group once a successor has completed the change', async () => {
    const { cluster, controller } = await start();
    const resume = await stopBefore(3, cluster, join);
    await controller.recover();
    cluster.down.add('n1');
    await expect(resume()).resolves.toBeUndefined();
  });

  it.each([
    ['skips a number', configuration(3), 'must have the number 2, not 3'],
    ['gives a shard to an unknown group', configuration(2, { 5: 9 }), 'no servers for shard 5'],
  ])('rejects a configuration that %s, and stores nothing', async (_, next, message) => {
    const { cluster, controller } = await start();
    const before = cluster.state();
    await expect(controller.changeTo(next)).rejects.toThrow(message);
    expect(cluster.state()).toEqual(before);
  });

  it("doesn't initialize a store twice", async () => {
    const { controller } = await start();
    await controller.changeTo(join);
    await controller.initialize(configuration(1));
    expect(await controller.query()).toEqual(join);
  });
});

describe('a successor', () => {
  it("changes nothing if its predecessor hadn't stored its change", async () => {
    const { cluster, controller } = await start();
    const before = cluster.state();
    await stopBefore(2, cluster, join);
    await controller.recover();
    expect(cluster.state()).toEqual(before);
  });

  it.each(CALLS.slice(2))('completes a change that stopped before call %i', async (call) => {
    const { cluster, controller, clerk } = await start();
    await stopBefore(call, cluster, join);
    expect(await controller.query()).toEqual(configuration(1));
    await controller.recover();
    expect(await controller.query()).toEqual(join);
    expect([cluster.serving('x'), cluster.serving('y')]).toEqual([['n2'], ['n2']]);
    expect(await clerk.get('x')).toEqual({ value: 'old', version: 1 });
  });

  it.each(CALLS)(
    "isn't disturbed by a predecessor that resumes at call %i, two changes later",
    async (call) => {
      const { cluster, controller, clerk } = await start();
      const resume = await stopBefore(call, cluster, join);
      await controller.changeTo(join);
      await controller.changeTo(configuration(3));
      await clerk.putIf('x', 'new', 1);
      const before = cluster.state();
      await resume();
      expect(cluster.state()).toEqual(before);
    },
  );
});
