/*
 * The last thing that happens to a group before a quiet period. The groups are partitioned from each other meanwhile,
 * so their work stays where it was interrupted.
 */
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS, QUIET_MS } from '../../src/numbers.ts';
import { endsWithin } from '../shared/steps.ts';

/** The log limit of a test that decides when its servers take snapshots. Only {@link forceSnapshot} reaches it. */
export const LONG_LOG_BYTES = 50_000;

/** Long enough for the followers to apply an entry. */
const APPLIED_MS = 200;
/** Long enough for a pause that keeps doubling to outlast the quiet period. */
const LONG_PARTITION_MS = 15_000;

/** With this clock rate a server usually times out first, so a few elections are enough for it to win one. */
const FAST = 2;
const MAX_ELECTIONS = 4;

/** The name of a last event. */
export type LastEvent =
  | 'messages are lost'
  | 'leader crashes'
  | 'group restarts'
  | 'group restarts from a snapshot'
  | 'lagging server leads'
  | 'leader returns'
  | 'controller restarts'
  | 'partition lasts';

/** The group that a last event hits. */
export interface Victim {
  readonly servers: readonly NodeId[];
  /** A key of this group that takes no part in the interrupted work. */
  readonly spareKey: string;
}

interface Scene extends Victim {
  readonly cluster: Cluster;
  /** Changes the configuration, in some rounds. Each event calls this while its group is at its weakest. */
  readonly meanwhile: () => Promise<void>;
}

const EVENTS: Record<LastEvent, (scene: Scene) => Promise<void>> = {
  'messages are lost': ({ meanwhile }) => meanwhile(),
  async 'leader crashes'({ cluster, servers, meanwhile }) {
    cluster.crash(await cluster.waitForLeader(servers));
    await meanwhile();
    await cluster.waitForLeader(servers);
  },
  async 'group restarts'({ cluster, servers, meanwhile }) {
    cluster.crash(...servers);
    await meanwhile();
    cluster.restart(...servers);
  },
  /** The snapshot ends at the log's end, so no entry is applied again. */
  async 'group restarts from a snapshot'(scene) {
    await forceSnapshot(scene.cluster, scene);
    await EVENTS['group restarts'](scene);
  },
  /** The next leader has seen none of the work's entries, only a snapshot. */
  async 'lagging server leads'(scene) {
    const { cluster, servers, meanwhile } = scene;
    const lagging = servers.filter((server) => !cluster.world.isUp(server));
    await meanwhile();
    await forceSnapshot(cluster, scene);
    cluster.restart(...lagging);
    for (const server of lagging) await elect(cluster, servers, server);
  },
  /** The leader's tasks go on while it's cut off from its peers, so they wait for entries that never commit. */
  async 'leader returns'(scene) {
    const { cluster, servers, meanwhile } = scene;
    const leader = await cluster.waitForLeader(servers);
    const peers = servers.filter((server) => server !== leader);
    const outside = cluster.servers.filter((server) => !servers.includes(server));
    cluster.cut([leader], peers);
    cluster.mend([leader], outside);
    await meanwhile();
    await cluster.waitForLeader(peers);
    await forceSnapshot(cluster, scene);
    separateGroups(cluster);
    cluster.mend([leader], peers);
    await elect(cluster, servers, leader);
  },
  async 'controller restarts'({ cluster, servers, meanwhile }) {
    cluster.cut(servers, cluster.controllers);
    await meanwhile();
    cluster.crash(...cluster.controllers);
    await cluster.sleep(QUIET_MS);
    cluster.restart(...cluster.controllers);
  },
  async 'partition lasts'({ cluster, servers, meanwhile }) {
    cluster.cut(servers, cluster.controllers);
    await meanwhile();
    await cluster.sleep(LONG_PARTITION_MS);
  },
};

/** Does what an event needs before the work begins. */
export async function prepare(cluster: Cluster, event: LastEvent, { servers }: Victim): Promise<void> {
  if (event !== 'lagging server leads') return;
  const leader = await cluster.waitForLeader(servers);
  cluster.crash(cluster.draw.pick(servers.filter((server) => server !== leader)));
}

/** Lets an event happen. The quiet period ends whatever faults it leaves. */
export function strike(
  cluster: Cluster,
  event: LastEvent,
  victim: Victim,
  meanwhile: Scene['meanwhile'],
): Promise<void> {
  return EVENTS[event]({ ...victim, cluster, meanwhile });
}

/** Partitions all groups from each other. */
export function separateGroups(cluster: Cluster): void {
  for (const [place, { servers }] of cluster.groups.entries())
    for (const other of cluster.groups.slice(0, place)) cluster.cut(servers, other.servers);
}

/** Fills a group's log with one write. Part B lets a group hold that write back while a shard is missing. */
export async function forceSnapshot(cluster: Cluster, { spareKey }: Victim): Promise<void> {
  if (cluster.world.settings['maxLogBytes'] !== LONG_LOG_BYTES) return;
  const writing = await cluster.begin(cluster.client(0), 'a write that fills the log', async (machine) => {
    await machine.makeClerk().put(spareKey, cluster.token(LONG_LOG_BYTES));
  });
  await endsWithin(cluster, [writing], 2 * QUIET_MS, 10);
  await cluster.sleep(APPLIED_MS);
}

/** Lets a server catch up, and tries to get it elected. No clock is slowed, so every election keeps its deadline. */
async function elect(cluster: Cluster, servers: readonly NodeId[], server: NodeId): Promise<void> {
  await cluster.sleep(ELECTION_MS);
  for (let election = 0; election < MAX_ELECTIONS; election++) {
    const leader = await cluster.waitForLeader(servers);
    if (leader === server) return;
    const peers = servers.filter((one) => one !== leader);
    cluster.world.bendClock(server, { rate: FAST });
    await cluster.sleep(APPLIED_MS);
    cluster.cut([leader], peers);
    await cluster.waitForLeader(peers);
    cluster.world.bendClock(server, { rate: 1 });
    cluster.mend([leader], peers);
    await cluster.sleep(APPLIED_MS);
  }
}
