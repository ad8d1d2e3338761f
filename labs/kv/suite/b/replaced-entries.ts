import type { KvClerk, NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { delayApply } from '../shared/leaders.ts';
import { LEADER_MS, SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Puts at each leader. With several, some of the two leaders' puts share an index even if one adds a no-op. */
const PUTS = 4;
/** The old leader's client gets this clock rate, so that its calls don't time out before the entries are applied. */
const SLOW = 0.4;
/** Long enough for the rest of the puts to follow the first into the log. */
const ACCEPT_MS = 100;
/** Long enough for the old leader to receive the new leader's entries. */
const CATCH_UP_MS = 250;
/** The old leader applies those entries this late, so that it can win an election first. */
const LAG_MS = 2 * CATCH_UP_MS;

/** A client machine, and a task that makes its puts. */
interface Writer {
  readonly client: NodeId;
  readonly puts: Task;
}

/** All puts are identical. The writer divides them among its clerks, and keeps the clerks for its next puts. */
function writer(client: NodeId, clerkCount: number): Writer {
  let clerks: KvClerk[] | undefined;
  const putsOf = (clerk: KvClerk): Promise<number>[] =>
    Array.from({ length: PUTS / clerkCount }, () => clerk.put('k0', ''));
  const puts: Task = async (machine) => {
    clerks ??= Array.from({ length: clerkCount }, () => machine.makeClerk());
    await Promise.all(clerks.flatMap(putsOf));
  };
  return { client, puts };
}

/** Waits until a server's log grows. It doesn't if the server has stepped down, which a cut-off leader may do. */
async function nextEntry(cluster: Cluster, server: NodeId): Promise<void> {
  const before = cluster.logBytes(server);
  const deadline = cluster.world.now + SETTLE_MS;
  while (cluster.logBytes(server) === before && cluster.world.now < deadline) await cluster.sleep(10);
}

/**
 * Cuts off the leader. Its successor commits the puts of `winner`, and the old leader accepts those of `loser` at the
 * same indexes. Then the network heals, and `onReturn` runs while the old leader's handlers wait.
 */
async function replaceEntries(
  cluster: Cluster,
  [winner, loser]: readonly [Writer, Writer],
  onReturn: (leader: NodeId) => Promise<void>,
): Promise<void> {
  // Each clerk opens its session now, if it needs one.
  for (const { client, puts } of [winner, loser]) await cluster.run(client, 'puts', puts);

  const leader = await cluster.waitForLeader();
  const others = cluster.servers.filter((server) => server !== leader);
  cluster.cut([leader], [...others, winner.client]);
  await cluster.run(winner.client, 'puts', winner.puts, LEADER_MS + SETTLE_MS);

  cluster.network.heal();
  cluster.cut([leader, loser.client], others);
  cluster.world.bendClock(loser.client, { rate: SLOW });
  const waiting = await cluster.begin(loser.client, 'puts', loser.puts);
  await nextEntry(cluster, leader);
  await cluster.sleep(ACCEPT_MS);

  cluster.network.heal();
  await onReturn(leader);
  cluster.world.bendClock(loser.client, { rate: 1 });
  await cluster.ended([waiting], SETTLE_MS, 'the network had healed');
  await cluster.run(winner.client, 'a last look', readAll(1));
}

/** Tests that a handler recognizes its own entry, and not just one that looks like it. */
export const replacedEntries = defineTest<Cluster>({
  id: 'kv/B/replaced-entries',
  title: 'An identical put takes the same index',
  about:
    'A leader is cut off and accepts some puts. Its successor has committed identical puts at the same ' +
    'indexes, from other clerks or from the same one. The old leader returns, and must not take those for ' +
    'its own (Raft §8). In the last round, it is elected again before it applies them.',
  points: 0,
  servers: 3,
  network: reliable,
  settings: { clients: 2 },
  async run(cluster) {
    const follow = (): Promise<void> => cluster.sleep(CATCH_UP_MS);
    const leadAgain = async (leader: NodeId): Promise<void> => {
      delayApply(cluster, [leader], LAG_MS);
      await cluster.sleep(CATCH_UP_MS);
      delayApply(cluster, [leader], 0);
      cluster.world.timeOut(leader);
      await cluster.sleep(LAG_MS);
    };
    const manyClerks = [writer(cluster.client(0), PUTS), writer(cluster.client(1), PUTS)] as const;
    const oneClerk = writer(cluster.client(0), 1);
    await replaceEntries(cluster, manyClerks, follow);
    await replaceEntries(cluster, [oneClerk, oneClerk], follow);
    await replaceEntries(cluster, manyClerks, leadAgain);
  },
});
