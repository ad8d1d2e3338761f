import type { KvClerk } from '@lockstep/api';
import { RAFT_SCOPE } from '@lockstep/test-harness/services';
import { ignoreUnknownOutcome } from '../../src/load.ts';
import { STORE_SCOPE } from '../../src/scopes.ts';
import { boundLowest, type BoundArguments } from '../shared/bound-lowest.ts';
import { HEARTBEAT_CALLS } from '../shared/choices.ts';
import {
  GET_CALLS,
  GET_WRITES,
  IDLE_TIMERS_PER_SECOND,
  LEASED_GET_CALLS,
  LOG_BASE_BYTES,
  LOG_FACTOR,
  OPERATION_BYTES,
  PUT_CALLS,
  PUT_MS,
} from '../shared/limits.ts';
import { QUIET_MS, WORKING_DRIFT } from './stage.ts';
import type { Stage } from './stage.ts';

const OPERATIONS = 12;
/** The maximum number of calls that Raft makes to each peer per second. */
const HEARTBEATS = 20;
/** A version that no key reaches. */
export const NO_VERSION = 1_000_000;

type Cost = Readonly<Record<'ms' | 'calls' | 'raftCalls' | 'diskWrites' | 'bytes', number>>;

function spent({ cluster: { world } }: Stage): Cost {
  const [raft, store] = [world.counters(undefined, RAFT_SCOPE), world.counters(undefined, STORE_SCOPE)];
  const { calls, diskWrites } = world.counters();
  return { ms: world.now, calls, raftCalls: raft.calls, diskWrites, bytes: store.bytes };
}

/** Measures the average cost of operations that are sent one at a time. */
async function costOf(stage: Stage, operate: (clerk: KvClerk) => Promise<unknown>): Promise<Cost> {
  let before = spent(stage);
  let after = before;
  await stage.run(stage.one, `${OPERATIONS} operations, 1 at a time`, async (machine) => {
    const once = (): Promise<void> => stage.write(machine, () => operate(stage.clerk(machine)));
    await once();
    before = spent(stage);
    for (let i = 0; i < OPERATIONS; i++) await once();
    after = spent(stage);
  });
  const each = (name: keyof Cost): number => rounded((after[name] - before[name]) / OPERATIONS);
  return {
    ms: each('ms'),
    calls: each('calls'),
    raftCalls: each('raftCalls'),
    diskWrites: each('diskWrites'),
    bytes: each('bytes'),
  };
}

function rounded(value: number): number {
  return Math.round(100 * value) / 100;
}

/** Checks the cost of one kind of operation. `isRead` adds the limits for gets that bypass the log. */
export function boundOperation(
  stage: Stage,
  operate: (clerk: KvClerk) => Promise<unknown>,
  isRead = false,
): Promise<void> {
  const { reads = 'log', clockDriftBound = 0 } = stage.settings;
  const { length: servers } = stage.cluster.servers;
  const peers = servers - 1;
  return boundLowest(stage.cluster, async () => {
    const cost = await costOf(stage, operate);
    const heartbeats = peers * (2 / OPERATIONS + (HEARTBEATS * cost.ms) / 1000);
    const calls = rounded(1 + PUT_CALLS * Math.max(2, peers) + heartbeats);
    const common: BoundArguments[] = [
      ['ms per operation', cost.ms, { atMost: PUT_MS }],
      ['calls per operation', cost.calls, { atMost: calls, of: 'calls' }],
      ['non-Raft bytes per operation', cost.bytes, { atMost: servers * OPERATION_BYTES }],
    ];
    if (!isRead || reads === 'log' || stage.isAlone) return common;
    const isLeased = reads === 'lease' && clockDriftBound <= WORKING_DRIFT;
    const raftCalls = rounded(
      (isLeased ? LEASED_GET_CALLS + HEARTBEAT_CALLS : GET_CALLS) * peers + heartbeats,
    );
    return [
      ...common,
      ['disk writes per get', cost.diskWrites, { atMost: GET_WRITES, of: 'writes' }],
      ['Raft calls per get', cost.raftCalls, { atMost: raftCalls, of: 'calls' }],
    ];
  });
}

/** Checks that earlier requests and terms have left no polling loops behind. */
export function boundIdleTimers(stage: Stage): Promise<void> {
  const { world, servers } = stage.cluster;
  const started = (): number[] => servers.map((server) => world.counters(server, STORE_SCOPE).timers);
  return boundLowest(stage.cluster, async () => {
    const before = started();
    await world.sleep(QUIET_MS);
    const most = Math.max(...started().map((timers, i) => timers - (before[i] ?? 0)));
    return [
      ['timers per second on an idle server', (most * 1000) / QUIET_MS, { atMost: IDLE_TIMERS_PER_SECOND }],
    ];
  });
}

/** Checks the size of Raft's log. In tests of the other read modes, a store that takes no snapshots yet also passes. */
export async function boundLog(stage: Stage): Promise<void> {
  const { cluster } = stage;
  const { maxLogBytes, reads = 'log' } = stage.settings;
  if (maxLogBytes === undefined || stage.isAlone || (reads !== 'log' && cluster.largestSnapshot === 0))
    return;
  const atMost = LOG_FACTOR * maxLogBytes + LOG_BASE_BYTES;
  await boundLowest(stage.cluster, () => {
    const largest = Math.max(...cluster.servers.map((server) => cluster.logBytes(server)));
    return Promise.resolve([['bytes of Raft state on disk', largest, { atMost, of: 'disk' }]]);
  });
}

/** Makes the servers take a snapshot. A rejected put fills the log without changing the state. */
export async function fillSnapshot(stage: Stage): Promise<void> {
  const { maxLogBytes } = stage.settings;
  if (maxLogBytes === undefined) return;
  const filler = '.'.repeat(Math.ceil(1.25 * maxLogBytes));
  await stage.run(stage.one, 'enough for a snapshot', (machine) =>
    ignoreUnknownOutcome(() => stage.clerk(machine).putIf('warm', filler, NO_VERSION)),
  );
}

/** Returns the size of the current state, or `undefined` if the servers don't save it. */
async function stateBytes(stage: Stage): Promise<number | undefined> {
  const { cluster, settings } = stage;
  if (!stage.isAlone && settings.maxLogBytes === undefined) return undefined;
  // These writes tell the servers that all earlier results have been received.
  await stage.warmUp();
  if (stage.isAlone) {
    await cluster.plannedRestart(cluster.at(0));
    return cluster.savedBytes(cluster.at(0));
  }
  const below = cluster.below(await cluster.waitForLeader());
  const before = below?.taken;
  await fillSnapshot(stage);
  return below?.taken === before ? undefined : below?.snapshotBytes;
}

/** Checks that `work` adds at most `bytes` to the state, not counting results that its clerk hasn't acknowledged. */
export async function boundGrowth(stage: Stage, bytes: number, work: () => Promise<void>): Promise<void> {
  const before = await stateBytes(stage);
  await work();
  await boundLog(stage);
  const after = await stateBytes(stage);
  if (before === undefined || after === undefined) return;
  stage.cluster.world.bound('bytes added to the saved state', after - before, {
    atMost: bytes,
    of: 'disk',
  });
}
