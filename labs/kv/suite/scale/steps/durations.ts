import type { NodeId } from '@lockstep/api';
import { compose, disk, promptDisk, slowDirection, slowLinks } from '@lockstep/test-harness/faults';
import type { StartedTask } from '../../../src/cluster.ts';
import { STORE_SCOPE } from '../../../src/scopes.ts';
import { ELECTION_MS } from '../../shared/choices.ts';
import { RETRIES_PER_SECOND } from '../../shared/limits.ts';
import { boundIdleTimers, boundLog, boundOperation } from '../costs.ts';
import { lateCopies } from '../networks.ts';
import { EXECUTED_MS, QUIET_MS } from '../stage.ts';
import type { Stage, Step } from '../stage.ts';

/**
 * Heartbeats are expensive to simulate. So a cluster with several servers runs for only this long, and is paused for
 * the rest of the wait.
 */
const RUNNING_MS = 20_000;

/** Lets time pass on the servers' clocks. */
async function pass({ cluster, isAlone }: Stage, ms: number): Promise<void> {
  const { world, servers } = cluster;
  const runningMs = servers.length === 1 ? 4 * RUNNING_MS : (3 * RUNNING_MS) / servers.length;
  const pausedMs = isAlone ? 0 : Math.max(0, Math.round(ms - runningMs));
  if (pausedMs > 0) {
    for (const server of servers) world.pause(server);
    await cluster.sleep(pausedMs);
    for (const server of servers) world.resume(server);
  }
  await cluster.sleep(ms - pausedMs);
}

/**
 * Makes a write with a new clerk. If a server expires clerks based on timestamps in its log, this triggers the
 * expiry.
 */
function visit(stage: Stage, key: string): Promise<void> {
  return stage.run(stage.two, 'an append by a new clerk', (machine) =>
    stage.append(machine, key, machine.makeClerk()),
  );
}

/** The cluster is idle for a long time. Then old duplicates arrive, and their clerk sends new requests. */
export const idleTime: Step = async (stage, ms) => {
  const { cluster, one } = stage;
  const key = stage.freshKey();
  const copyAt = cluster.world.now + ms + ELECTION_MS;
  cluster.network.use(lateCopies(one, ms + ELECTION_MS));
  await stage.run(one, 'an append and a rejected put', async (machine) => {
    await stage.append(machine, key);
    // The key will have this version when the duplicate arrives.
    await stage.write(machine, () => stage.clerk(machine).putIf(key, cluster.token(), 2));
  });
  stage.repair();
  await pass(stage, ms);
  await boundIdleTimers(stage);
  await stage.readKeys([key]);
  await visit(stage, key);
  await cluster.sleep(Math.max(0, copyAt + EXECUTED_MS - cluster.world.now));
  await stage.run(one, 'an append', (machine) => stage.append(machine, key));
  await stage.readKeys([key]);
  await boundOperation(stage, (clerk) => clerk.get(key), true);
};

/** Starts a get, and the first write of a new clerk. */
function beginWaiting(stage: Stage, key: string): Promise<StartedTask> {
  return stage.cluster.begin(stage.one, 'operations that have to wait', async (machine) => {
    await Promise.all([stage.clerk(machine).get(key), stage.append(machine, key, machine.makeClerk())]);
  });
}

/** Operations wait through a long outage. One of them has been executed, but its reply was lost. */
export const outage: Step = async (stage, ms, { variation }) => {
  const { cluster, one } = stage;
  const key = stage.freshKey();
  const unanswered = await stage.beginUnanswered(one, 'a write without a reply', (machine) =>
    variation < 3
      ? stage.append(machine, key)
      : stage.write(machine, () => stage.clerk(machine).putIf(key, cluster.token(), 0)),
  );
  cluster.network.use(stage.network({ hangs: true }));
  cluster.network.disconnect(one);
  const waiting = await beginWaiting(stage, key);
  if (stage.isAlone || variation % 2 === 0) {
    await pass(stage, ms);
    await visit(stage, key);
  } else {
    stage.boundSnapshots();
    cluster.crash(...cluster.servers);
    await cluster.sleep(ms);
  }
  stage.repair();
  await stage.recover([unanswered, waiting], `recovery after an outage of ${ms} ms`);
  await stage.readKeys([key]);
};

/** The operations of {@link beginWaiting}. */
const WAITING = 2;
/** By then, a leader without a majority has probably stepped down. */
const STEP_DOWN_MS = 1500;

/**
 * The client can reach some servers, but they don't form a majority. They refuse its requests, or never finish them.
 */
export const noMajority: Step = async (stage, ms, { variation }) => {
  const { cluster, one } = stage;
  const { world, servers } = cluster;
  if (servers.length === 1) return;
  const key = stage.freshKey();
  const leader = await cluster.waitForLeader();
  cluster.network.use(stage.network({ hangs: true }));
  for (const [i, server] of servers.entries()) cluster.cut([server], servers.slice(i + 1));
  const waiting = await beginWaiting(stage, key);
  if (ms > STEP_DOWN_MS + ELECTION_MS) {
    await cluster.sleep(STEP_DOWN_MS);
    const before = world.counters(one, STORE_SCOPE).calls;
    await cluster.sleep(ELECTION_MS);
    const calls = (world.counters(one, STORE_SCOPE).calls - before) / WAITING;
    world.bound('calls per second while an operation waits', calls, {
      atMost: servers.length * RETRIES_PER_SECOND,
      of: 'calls',
    });
    const survivor = variation % 2 === 0 ? leader : cluster.at(servers.indexOf(leader) + 1);
    stage.boundSnapshots();
    cluster.crash(...servers.filter((server) => server !== survivor));
    await cluster.sleep(ms - STEP_DOWN_MS - ELECTION_MS);
  } else await cluster.sleep(ms);
  stage.repair();
  await stage.recover([waiting], `recovery after ${ms} ms without a majority`);
  await stage.readKeys([key]);
  await boundLog(stage);
};

/**
 * Runs each kind of operation while something is slow. They run one at a time, so that no request waits for another.
 */
async function whileSlow(stage: Stage, what: string): Promise<void> {
  const { cluster } = stage;
  const key = stage.freshKey();
  await stage.run(stage.one, what, async (machine) => {
    const clerk = machine.makeClerk();
    await stage.write(machine, () => clerk.putIf(key, cluster.token(), 0));
    await stage.clerk(machine).get(key);
    await stage.append(machine, key);
    await clerk.get(key);
  });
}

/** Every call of a client has this round trip. */
export const slowClient: Step = async (stage, ms, faults) => {
  await stage.weaken(faults);
  stage.cluster.network.use(compose(stage.network(faults), slowLinks([stage.one], ms / 2)));
  await whileSlow(stage, `a round trip of ${ms} ms`);
  // Let the last messages arrive.
  await stage.cluster.sleep(ms);
};

/** Every committed entry reaches the service this much later. */
export const slowApply: Step = async (stage, ms) => {
  const delay = (lagMs: number): void => {
    for (const below of stage.cluster.servers.map((server) => stage.cluster.below(server)))
      if (below !== undefined) below.applyLagMs = lagMs;
  };
  delay(ms);
  await whileSlow(stage, `entries that are applied ${ms} ms late`);
  delay(0);
  await stage.cluster.sleep(ms);
};

/** Delays every call between servers by `ms`, or makes every disk write take half of `ms`. */
export const slowRaft: Step = async (stage, ms, faults) => {
  const { world, servers, network } = stage.cluster;
  const from = (one: NodeId): NodeId[] => servers.filter((other) => other !== one);
  if (faults.variation < 2)
    for (const server of servers) world.useDisk(server, disk({ writeMs: [ms / 2, ms / 2] }));
  else {
    const links = servers.flatMap((one) => from(one).map((other) => slowDirection(one, other, ms / 2)));
    network.use(compose(stage.network(faults), ...links));
  }
  await whileSlow(stage, 'slow disks or slow links between the servers');
  for (const server of servers) world.useDisk(server, promptDisk());
  stage.repair();
  await world.sleep(Math.min(QUIET_MS, 2 * ms));
};
