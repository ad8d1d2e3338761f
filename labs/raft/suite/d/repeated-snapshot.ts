import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { reliable } from '../shared/networks.ts';
import { agreeOnMany, MISSED } from '../shared/snapshots.ts';
import { STORED_MS } from '../shared/timing.ts';

const SITUATION = 'a snapshot came again when its follower had applied later entries';

/** Unlike in `E/old-snapshot`, no server restarts, so the test suits code that can't boot from a snapshot yet. */
export const repeatedSnapshot = defineTest<Cluster>({
  id: 'raft/D/repeated-snapshot',
  title: 'A snapshot arrives twice',
  about:
    'A disconnected follower misses forty entries, and receives a snapshot. It then helps to commit more ' +
    'entries, which the third server misses. Then the snapshot arrives again, and the leader is ' +
    "disconnected. The copy must neither roll back the follower's service nor erase those entries (Raft §7).",
  points: 0,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { [SITUATION]: 'always' },
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    await cluster.agree('first');
    const behind = cluster.after(await cluster.checkOneLeader(), 1);
    cluster.disconnect(behind);
    await agreeOnMany(cluster, MISSED, cluster.size - 1);

    const copies: (() => void)[] = [];
    world.watch((arrival) => {
      if (arrival.type === 'request' && arrival.node === behind) copies.push(arrival.copy());
    });
    cluster.connect(behind);
    await cluster.agree('caught up');
    world.watch(undefined);
    const leader = await cluster.checkOneLeader();
    const third = cluster.servers.find((node) => node !== leader && node !== behind) ?? '';
    cluster.disconnect(third);
    await agreeOnMany(cluster, SNAPSHOT_INTERVAL + 5, cluster.size - 1);

    if ((world.driver(behind)?.service.installed ?? 0) > 0) cluster.reached(SITUATION);
    for (const deliver of copies) deliver();
    await cluster.sleep(STORED_MS);
    cluster.disconnect(leader);
    cluster.connect(third);
    await cluster.agree('last');
  },
});
