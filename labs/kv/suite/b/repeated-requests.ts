import type { KvClerk, NodeId } from '@lockstep/api';
import { compose, disk, duplication, labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Client, Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { broken } from '../../src/words.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { delayApply, nextRaftMessage, succession } from '../shared/leaders.ts';
import type { Succession } from '../shared/leaders.ts';
import { LEADER_MS, SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** A duplicate arrives within this time, which is shorter than a disk write. */
const COPY_MS = 25;
const WRITE_MS = [30, 40] as const;
const COPIED = 8;
const UNDER_WAY = 'an append was under way when its copy had come';

const copies = defineTest<Cluster>({
  id: 'kv/B/copied-requests',
  title: 'A duplicate arrives before the original is applied',
  about:
    'Every message is delivered again within 25 ms, and disk writes take longer than that. So a ' +
    "duplicate arrives while the original is in the log but not yet applied. At that point, the server's " +
    "state doesn't show that the request is a duplicate.",
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), duplication(1, COPY_MS)),
  disk: () => disk({ writeMs: WRITE_MS }),
  settings: { clients: 2 },
  situations: { [UNDER_WAY]: 'always' },
  avoidable: true,
  async run(cluster) {
    await cluster.waitForLeader();
    const begun = [];
    for (const client of cluster.clients) {
      begun.push(
        await cluster.begin(client, 'appends and puts', async (machine) => {
          const clerk = machine.makeClerk();
          for (let i = 0; i < COPIED; i++) {
            const from = machine.now;
            await clerk.append('k0', cluster.token());
            if (machine.now - from > COPY_MS + 1) cluster.reached(UNDER_WAY);
            await clerk.put('k1', cluster.token());
          }
        }),
      );
    }
    await cluster.ended(begun, SETTLE_MS, 'no server ever failed');
    await cluster.run(cluster.client(0), 'a last look', readAll(2));
  },
});

const ROUNDS = 3;
const APPENDS = 3;
/** Slow enough for the test to notice a new leader before it commits anything. */
const VOTER_WRITE_MS = [20, 30] as const;
/**
 * How long the new leader is kept from committing. A clerk may need this long to give up on the old leader and find
 * the new one.
 */
const STUCK_MS = 900;
/**
 * Some replicated logs commit the previous leader's entries before they start to lead. We delay those entries until
 * the retries have arrived. The delay is long enough even if the new leader's clock runs fast.
 */
const LAG_MS = 2 * STUCK_MS;
const INHERITED = 'another server led, and could commit nothing, while appends were under way';

/** Makes concurrent appends with one clerk. */
function appends(
  clerkOf: (client: Client) => KvClerk,
  key: string,
  token: () => string,
  count: number,
): Task {
  return async (client) => {
    const clerk = clerkOf(client);
    await Promise.all(Array.from({ length: count }, () => clerk.append(key, token())));
  };
}

/**
 * Waits for the next leader and blocks its incoming messages, so that its log stays uncommitted for a while. The
 * clocks are reset early, because a server with a fast clock and an outdated log would keep starting elections that
 * it can't win.
 */
async function stuck(cluster: Cluster, { others, restore }: Succession): Promise<void> {
  let reads = 0;
  const poll = (): NodeId | undefined => {
    const next = cluster.leader(others);
    if (next === undefined && ++reads === ELECTION_MS) restore();
    return next;
  };
  const next = await cluster.world.until(poll, {
    withinMs: LEADER_MS,
    everyMs: 1,
    violation: () =>
      broken('leader election/neither', { servers: others, limit: LEADER_MS / 1000 }, { kind: 'liveness' }),
  });
  for (const other of others) if (other !== next) cluster.network.block(other, next);
  await cluster.sleep(STUCK_MS);
}

const inherited = defineTest<Cluster, number[]>({
  id: 'kv/B/inherited-requests',
  title: 'A retry reaches a new leader whose log already has the request',
  about:
    'The leader replicates some writes and is disconnected. The new leader has the writes in its log ' +
    "but can't commit them yet. The client then resends them to the new leader. Both copies end up " +
    'committed, so applying the second one must change nothing (Raft §8).',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 1 },
  situations: { [INHERITED]: 'always' },
  avoidable: true,
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(1, 2)),
  async run(cluster, places) {
    let kept: KvClerk | undefined;
    const clerkOf = (client: Client): KvClerk => (kept ??= client.makeClerk());
    const client = cluster.client(0);
    const task = (key: string, count: number): Task => appends(clerkOf, key, () => cluster.token(), count);
    for (const [round, place] of places.entries()) {
      await cluster.run(client, 'a first append', task('k0', 1));
      const scene = await succession(cluster, place);
      const { leader, successor, others } = scene;
      const started = await cluster.begin(client, 'appends', task(`k${2 * round + 2}`, APPENDS));
      await nextRaftMessage(cluster, successor);
      cluster.network.disconnect(leader);
      delayApply(cluster, others, LAG_MS);
      for (const server of others) cluster.world.useDisk(server, disk({ writeMs: VOTER_WRITE_MS }));
      await stuck(cluster, scene);
      if (!cluster.hasEnded(started)) cluster.reached(INHERITED);
      for (const server of others) cluster.world.useDisk(server, disk());
      delayApply(cluster, others, 0);
      scene.restore();
      cluster.network.heal();
      await cluster.ended([started], SETTLE_MS, 'the network had healed');
      await cluster.sleep(ELECTION_MS / 2);
    }
    await cluster.run(client, 'a last look', readAll(2 * ROUNDS + 1));
  },
});

/** Long enough to commit one write. */
const COMMIT_MS = 100;
/** Long enough for a server to boot, and too short for it to win an election. */
const BOOT_MS = 20;

const replayed = defineTest<Cluster>({
  id: 'kv/B/replayed-request',
  title: 'A retry reaches a leader that has just restarted',
  about:
    'An append commits, but its reply is lost, and all servers restart. The retry arrives while the ' +
    "original is in the leader's log, but hasn't been applied again. The append must take effect only " +
    'once (Raft §8).',
  points: 0,
  servers: 3,
  network: reliable,
  async run(cluster) {
    const { servers, network, world } = cluster;
    const clerk = cluster.clerk(cluster.client(0), { withinMs: LEADER_MS + LAG_MS + SETTLE_MS });
    await clerk.append('k0', cluster.token());
    for (const server of servers) network.block(server, cluster.client(0));
    const retried = world.spawn(async () => {
      await clerk.append('k0', cluster.token());
    });
    await cluster.sleep(COMMIT_MS);
    cluster.crash(...servers);
    cluster.restart(...servers);
    network.heal();
    await cluster.sleep(BOOT_MS);
    delayApply(cluster, servers, STUCK_MS);
    await cluster.waitForLeader();
    await cluster.sleep(STUCK_MS);
    delayApply(cluster, servers, 0);
    await retried;
    await clerk.get('k0');
  },
});

/** Tests of requests that end up in the log twice. */
export const repeatedRequests = [copies, replayed, inherited];
