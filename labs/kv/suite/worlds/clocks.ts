import { disk } from '@lockstep/test-harness/faults';
import { withResetClocks } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { reliable } from '../shared/networks.ts';
import { beginLoad, drawStorm, storm, type StormPlan } from '../shared/storm.ts';

const OPTIONS = { clients: 2, servers: 3, keys: 3, restMs: 100, isCrashing: true, endsQuietly: true };

/** Restarts the clients in the middle of their operations, and then the servers. */
export const clockWorlds = withResetClocks<Cluster, StormPlan>({
  id: 'kv/B/clock-worlds',
  points: 1,
  servers: OPTIONS.servers,
  network: reliable,
  disk: () => disk({ writeMs: [2, 20], order: 'reordered' }),
  settings: { clients: OPTIONS.clients },
  plan: (draw) => drawStorm(draw, OPTIONS),
  async run(cluster, plan) {
    await beginLoad(cluster, plan.seeds, { ...OPTIONS, restMs: 20 });
    await cluster.sleep(cluster.draw.integer(1_000, 1_500));
    cluster.crash(...cluster.clients);
    cluster.restart(...cluster.clients);
    await cluster.sleep(1);
    await storm(cluster, plan, OPTIONS);
  },
});
