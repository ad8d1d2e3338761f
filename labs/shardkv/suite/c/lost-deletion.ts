import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { leadsAgain } from '../../src/leads-again.ts';
import { AT_ONCE, QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { DELETION_MS, EMPTY_BYTES, SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Tests that a handover is repeated until its deletion has committed. */
export const lostDeletion = defineTest<Cluster>({
  id: 'shardkv/C/lost-deletion',
  title: "A deletion doesn't commit",
  about:
    "A leader hands over its shards while it's cut off from its group, so it can't commit their deletion. " +
    'It is replaced, and elected again. By then the new owner is in a later configuration. The old copies ' +
    'must still be deleted.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 2, maxLogBytes: AT_ONCE },
  async run(cluster) {
    const [mine, others] = [cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2);
    const [shard = 0] = await shardsOf(cluster, 1);
    await cluster.clerk().put(keyOf(shard), cluster.token(EMPTY_BYTES));
    const leader = await cluster.waitForLeader(mine);
    const followers = mine.filter((server) => server !== leader);
    cluster.cut(mine, others);
    await cluster.leave(1);
    await cluster.sleep(QUIET_MS / 2);
    cluster.cut([leader], followers);
    cluster.mend([leader], others);
    await cluster.sleep(QUIET_MS);
    await cluster.waitForLeader(followers);
    await cluster.move(shard, 2);
    cluster.mend([leader], followers);
    await cluster.sleep(QUIET_MS / 2);
    await leadsAgain(cluster, mine, leader);
    cluster.network.heal();
    await cluster.clerk().get(keyOf(shard));
    const bytes = (): number => Math.max(...mine.map((server) => cluster.world.diskBytes(server)));
    const latest = cluster.world.now + SETTLE_MS + DELETION_MS;
    while (bytes() > EMPTY_BYTES && cluster.world.now < latest) await cluster.sleep(QUIET_MS / 2);
    cluster.world.bound('bytes on a server with no shards', bytes(), {
      atMost: EMPTY_BYTES,
      of: 'disk',
    });
  },
});
