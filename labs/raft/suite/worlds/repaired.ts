import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import type { ServiceSettings } from '../../src/service.ts';
import { say } from '../../src/words.ts';
import {
  COMMAND_MS,
  COMMAND_WRITES,
  COMMANDS_EXTRA_BYTES,
  IDLE_BYTES,
  IDLE_CALLS,
  IDLE_WRITES,
  MORE_IDLE_CALLS,
  STATE_BYTES,
} from '../shared/limits.ts';
import { distant, reliable } from '../shared/networks.ts';
import { idleSecond } from '../shared/steps.ts';
import { checkBurst } from './bursts.ts';
import type { Burst } from './bursts.ts';

/* Once all faults are repaired, the cluster must meet the same limits as in the targeted tests. */

const IN_A_ROW = 6;
const LARGE_CHARACTERS = 10_000;
/** How often all servers boot at once, so that rival candidates meet. */
const BOOTS = 2;

/** By this time, every delayed or duplicated message has arrived. */
const LATEST_MS = 3 * ELECTION_MS;

interface Repaired {
  readonly snapshots: boolean;
  readonly bursts: readonly Burst[];
  /** How long a commit may take after servers have restarted. */
  readonly waitLimits: Parameters<Cluster['agree']>[2];
}

/** Checks a repaired cluster against the limits for a healthy one. */
export async function checkRepaired(
  cluster: Cluster,
  { snapshots, bursts, waitLimits }: Repaired,
  idleAtFirst: number,
): Promise<void> {
  const { world, size } = cluster;
  const { isRaft = true } = world.settings as ServiceSettings;
  // Wait for late requests first. A Paxos server answers a late request with every value that it has accepted since.
  // That would include the large commands below.
  if (!isRaft) await cluster.sleep(LATEST_MS);
  for (const burst of bursts) await checkBurst(cluster, snapshots ? { ...burst, characters: 1 } : burst);
  await cluster.agree('quiet', size, waitLimits);
  await checkIdle(cluster, idleAtFirst);
  await checkInARow(cluster, snapshots ? 1 : LARGE_CHARACTERS);
  await checkBoots(cluster, waitLimits);
  if (!snapshots || !isRaft) return;
  for (const node of cluster.servers)
    world.bound('bytes of Raft state on disk', cluster.stateBytes(node), {
      atMost: STATE_BYTES,
      of: 'disk',
      why: say('without the snapshot', {}),
    });
}

/** Checks that sequential commands don't wait for heartbeats, and that each is sent and written about once. */
async function checkInARow(cluster: Cluster, characters: number): Promise<void> {
  const { world, size } = cluster;
  const { applyMs = 0 } = world.settings as ServiceSettings;
  const leader = await cluster.checkOneLeader();
  const [from, before] = [world.now, world.counters()];
  for (let i = 0; i < IN_A_ROW; i++) {
    const started = await cluster.start(leader, `${i}`.repeat(characters));
    if (started === undefined) return;
    await cluster.untilApplied(leader, started.index, { withinMs: ELECTION_MS, everyMs: 1 });
  }
  const each = (world.now - from) / IN_A_ROW - applyMs;
  world.bound('ms per command', Math.round(each * 10) / 10, { atMost: COMMAND_MS });
  const used = world.counters();
  world.bound(`disk writes for ${IN_A_ROW} commands`, used.diskWrites - before.diskWrites, {
    atMost: COMMAND_WRITES * IN_A_ROW * size,
    of: 'writes',
  });
  world.bound('bytes in all messages', used.bytes - before.bytes, {
    atMost: size * IN_A_ROW * characters + COMMANDS_EXTRA_BYTES,
    of: 'bytes',
  });
}

/** Checks that an idle leader keeps its term and sends little. */
async function checkIdle(cluster: Cluster, idleAtFirst: number): Promise<void> {
  const { world } = cluster;
  const leader = await cluster.waitForLeader();
  cluster.checkOnLeaderCalled(leader);
  const [term, { bytes }] = [cluster.termOf(leader), world.counters()];
  const idle = await idleSecond(cluster);
  const followers = cluster.size - 1;
  world.bound('calls in an idle second', idle.calls, { atMost: IDLE_CALLS * followers, of: 'calls' });
  world.bound('extra calls per idle second', idle.calls - idleAtFirst, {
    atMost: MORE_IDLE_CALLS,
    of: 'calls',
  });
  world.bound('disk writes in an idle second', idle.diskWrites, { atMost: IDLE_WRITES, of: 'writes' });
  world.bound('bytes in all messages', world.counters().bytes - bytes, {
    atMost: IDLE_BYTES * followers,
    of: 'bytes',
  });
  checkUndisturbed(cluster, term);
}

/** Restarts all servers on a slow network, where split votes are common. The winner must keep its term. */
async function checkBoots(cluster: Cluster, waitLimits: Repaired['waitLimits']): Promise<void> {
  cluster.network.use(distant());
  for (let boots = 0; boots < BOOTS; boots++) {
    cluster.crash(...cluster.servers);
    cluster.restart(...cluster.servers);
    const term = cluster.termOf(await cluster.waitForLeader());
    await cluster.sleep(ELECTION_MS);
    checkUndisturbed(cluster, term);
  }
  cluster.network.use(reliable());
  await cluster.agree('all are back', cluster.size, waitLimits);
}

/** Nothing has failed, so no server may be in a higher term. */
function checkUndisturbed(cluster: Cluster, term: number): void {
  const { isRaft = true } = cluster.world.settings as ServiceSettings;
  if (isRaft) cluster.checkTermLasts(term);
}
