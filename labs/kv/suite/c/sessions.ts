import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS, LOG_BYTES } from '../shared/choices.ts';
import { reliable } from '../shared/networks.ts';
import { fill, unheard } from '../shared/sessions.ts';

const ROUNDS = 4;

/** Tests that sessions survive in snapshots. */
export const sessions = defineTest<Cluster, number[]>({
  id: 'kv/C/sessions',
  title: 'Retries across snapshots and restarts',
  about:
    "A client's writes are applied, but the replies are lost. Before its retries get through, the " +
    'servers take snapshots, restart from them, or receive them from the leader. So the snapshot must ' +
    'include the state that detects duplicates.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 2, maxLogBytes: LOG_BYTES },
  situations: { 'a server was sent a snapshot': 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(0, 2)),
  async run(cluster, places) {
    for (const [round, place] of places.entries()) {
      const away = cluster.at(place);
      await unheard(cluster, round, async () => {
        // The absent server gets the appends only through a snapshot. After that, the majority depends on it.
        cluster.network.disconnect(away);
        await cluster.run(cluster.client(1), 'enough for snapshots', fill(cluster));
        cluster.crash(...cluster.servers.filter((server) => server !== away));
        cluster.restart(...cluster.servers);
        await cluster.run(cluster.client(1), 'enough for more', fill(cluster));
        cluster.network.connect(away);
        await cluster.sleep(ELECTION_MS / 2);
        if ((cluster.below(away)?.installed ?? 0) > 0) cluster.reached('a server was sent a snapshot');
        cluster.crash(cluster.at(place + 1));
        await cluster.run(cluster.client(1), 'a sign of life', fill(cluster));
      });
      cluster.restart(...cluster.servers);
    }
    await cluster.run(cluster.client(1), 'a last look', readAll(2 * ROUNDS));
  },
});
