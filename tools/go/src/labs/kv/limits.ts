/* The limits of MIT's tests of kvraft. */
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-kv/cluster';
import type { KvSettings } from '@lockstep/lab-kv/settings';
import type { ScriptWorld, Violation } from '@lockstep/test-harness/suite';
import { persistedStateOf } from '../../run/judging.ts';
import { savedBytes } from '../../run/gob-size.ts';
import { TEST_LIMIT_MS } from '../../run/time-limit.ts';
import { broken } from '../../run/words.ts';
import type { StoreRun } from './run.ts';

/** The only `maxraftstate` that the tests use, besides -1. */
export const MAX_RAFT_STATE = 1000;
/** The test that ends with a large snapshot. */
export const LAGGING = '/lagging-server';
/** For a snapshot with one key and one clerk. */
const SNAPSHOT_BYTES = 500;
/** MIT's test of a small state has this many operations. We time fewer, which saves CPU time. */
const [THEIR_OPERATIONS, OUR_OPERATIONS] = [800, 300];
/** A third of a heartbeat interval. */
const PUT_MS = 100 / 3;
/** In 2026, the test's histogram ends here. */
const SLOWEST_PUT_MS = 500;
const PUTS = 300;
const VALUE_BYTES = 500;
/** The time that a server gets to catch up and take a snapshot. */
export const TRIM_MS = 5000;
const POLL_MS = 100;

/** Times sequential puts. Unlike the lab's own test, it starts the clock once the clerk has found the leader. */
export async function checkSpeed(cluster: Cluster, run: StoreRun): Promise<void> {
  let [ms, version]: [number, number | undefined] = [0, 0];
  let [endMs, slowestMs] = [0, 0];
  await cluster.waitForLeader();
  await cluster.run(cluster.client(0), 'three hundred puts', async (machine) => {
    const clerk = machine.makeClerk();
    await clerk.get('k0');
    const from = machine.now;
    for (let i = 0; i < PUTS && version !== undefined; i++) {
      const sinceMs = machine.now;
      version = await clerk.putIf('k0', cluster.token(), version);
      slowestMs = Math.max(slowestMs, machine.now - sinceMs);
    }
    ms = (machine.now - from) / PUTS;
    endMs = cluster.world.now;
    await clerk.get('k0');
  });
  if ((version as number | undefined) === undefined) cluster.world.fail(broken('contract/not OK', {}));
  const values = { ms: ms.toFixed(1), limit: PUT_MS.toFixed(1) };
  if (ms > PUT_MS)
    cluster.world.fail(
      broken('speed/slow', values, {
        kind: 'budget',
        lead: { kind: 'slow', measured: ms, limit: PUT_MS, endMs },
      }),
    );
  if (run.year.hasProcesses && slowestMs >= SLOWEST_PUT_MS)
    cluster.world.fail(
      broken('speed/slowest', { ms: Math.round(slowestMs), limit: SLOWEST_PUT_MS }, { kind: 'budget' }),
    );
}

/**
 * Writes and reads one key. MIT measures Raft's state wherever a round happens to end, and we have fewer rounds. So
 * this measures after each operation, and stops at a state that stays too large, for {@link checkSizes} to report.
 * The clerk waits meanwhile, because it's faster than at MIT, and would outrun a periodic snapshot.
 */
export async function useOneKey(cluster: Cluster, run: StoreRun): Promise<void> {
  const isTooLarge = (): boolean =>
    cluster.servers.some((node) => savedBytes(run.servers.get(node), 'state') > logLimit(run));
  let totalMs = 0;
  await cluster.waitForLeader();
  await cluster.run(cluster.client(0), 'three hundred operations', async (machine) => {
    const clerk = machine.makeClerk();
    await clerk.get('k1');
    for (let i = 0; i < OUR_OPERATIONS; i++) {
      const sinceMs = machine.now;
      await (i % 2 === 0 ? clerk.put('k1', i % 4 === 0 ? '0' : '1') : clerk.get('k1'));
      totalMs += machine.now - sinceMs;
      for (const untilMs = machine.now + TRIM_MS; isTooLarge(); await machine.sleep(POLL_MS))
        if (machine.now >= untilMs) return;
    }
  });
  const [ms, limit] = [totalMs / OUR_OPERATIONS, TEST_LIMIT_MS / THEIR_OPERATIONS];
  if (run.year.hasTimeLimit && ms > limit)
    cluster.world.fail(broken('progress/slow', { ms: ms.toFixed(1), limit }, { kind: 'budget' }));
}

function logLimit({ year }: StoreRun): number {
  return year.logFactor * MAX_RAFT_STATE;
}

/**
 * Lets a server catch up from a snapshot that is larger than the limit on Raft's state. MIT's clerks write that much,
 * and only then does it show if the state contains the snapshot.
 */
export async function sendLargeSnapshot(cluster: Cluster): Promise<void> {
  const leader = await cluster.waitForLeader();
  const lagging = cluster.servers.find((server) => server !== leader);
  cluster.splitServers((server) => server === lagging);
  await cluster.run(cluster.client(0), 'a hundred puts', async (machine) => {
    const clerk = machine.makeClerk();
    for (let i = 0; i < 100; i++)
      await clerk.putIf(`k${100 + i}`, cluster.token().padEnd(VALUE_BYTES, '.'), 0);
  });
  cluster.network.heal();
  await cluster.world.sleep(TRIM_MS);
}

/** Checks the size of each server's Raft state and snapshot, at the end of a test. */
export async function checkSizes({ world }: Cluster, run: StoreRun, test = ''): Promise<void> {
  const { maxLogBytes }: KvSettings = world.settings;
  if (maxLogBytes === undefined && !run.year.forbidsUnwantedSnapshots) return;
  for (const node of world.servers.filter((server) => world.isUp(server))) {
    await checkLog(world, run, node, maxLogBytes !== undefined, test.endsWith(LAGGING));
    const bytes = savedBytes(run.servers.get(node), 'snapshot');
    if (test.endsWith('/snapshot-size') && bytes > SNAPSHOT_BYTES)
      world.fail(broken('snapshot size/large', { node, bytes, limit: SNAPSHOT_BYTES }, { kind: 'budget' }));
  }
}

/** Checks the size of a server's Raft state, or that it has no snapshot if `maxraftstate` is -1. */
export async function checkLog(
  world: ScriptWorld,
  run: StoreRun,
  node: NodeId,
  hasSnapshots: boolean,
  hasLargeSnapshot = false,
): Promise<void> {
  if (!hasSnapshots && persistedStateOf(run, node).snapshot !== '')
    world.fail(broken('snapshot size/unwanted', { node }, { kind: 'budget' }));
  const limit = logLimit(run);
  const bytes = (): number => {
    const { state } = persistedStateOf(run, node);
    return Math.round(
      Math.max(savedBytes(run.servers.get(node), 'state'), hasLargeSnapshot ? largestValue(state) : 0),
    );
  };
  const violation = (): Violation =>
    broken('log size/large', { node, bytes: bytes(), limit, max: MAX_RAFT_STATE }, { kind: 'budget' });
  if (hasSnapshots)
    await world.until(() => bytes() <= limit, { withinMs: TRIM_MS, everyMs: POLL_MS, violation });
}

/**
 * Returns a low estimate of the longest string. `sizeInGob` must take each for a short command, because other tests
 * have far longer commands than MIT's, and a compacted log may keep one.
 */
function largestValue(state: string): number {
  const strings = state
    .replace(/^\w+ gob=.*/gm, '')
    .replace(/\\(?:u....|.)/g, '.')
    .split('"');
  return strings.reduce((most, { length }, i) => (i % 2 === 1 ? Math.max(most, length) : most), 0) / 4;
}
