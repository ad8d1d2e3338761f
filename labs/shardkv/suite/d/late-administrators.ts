import { SHARDS } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LOG_BYTES, QUIET_MS } from '../../src/numbers.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { reliable } from '../shared/networks.ts';

const COMPACTED = 'the controller had taken snapshots when it restarted';

/** Tests that the controller's snapshots include its sessions. */
export const lateAdministrators = defineTest<Cluster>({
  id: 'shardkv/D/late-administrators',
  title: 'An administrator retries a very old change',
  about:
    "An administrator's changes are applied, but the replies are lost. Another administrator undoes " +
    'them, and makes enough changes for the controller to compact its log. The retries must then have no ' +
    'effect, even after the controller has restarted from its snapshots. A restarted administrator ' +
    'counts as a new one.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 0, administrators: 3, maxLogBytes: LOG_BYTES / 4 },
  situations: { [COMPACTED]: 'always' },
  async run(cluster) {
    const [deaf, mortal, other] = [0, 1, 2].map((place) => cluster.administrator(place));
    if (deaf === undefined || mortal === undefined || other === undefined) return;
    await cluster.administer('a join', (one) => one.join(placeholderGroups(1)));
    for (let round = 2; round < 5; round++) {
      for (const server of cluster.controllers) {
        cluster.network.block(server, deaf);
        cluster.network.block(server, mortal);
      }
      const begun = await cluster.begin(deaf, 'a join that is not heard', async (machine) => {
        await machine.makeAdministrator().join(placeholderGroups(round));
      });
      await cluster.begin(mortal, 'a move that is not heard', async (machine) => {
        await machine.makeAdministrator().move(round, 1);
      });
      await cluster.sleep(QUIET_MS / 2);
      cluster.crash(mortal);
      await cluster.run(other, 'the other undoes it', async (machine) => {
        const one = machine.makeAdministrator();
        await one.leave([round]);
        for (let shard = 0; shard < SHARDS; shard++) await one.move(shard, 1);
        await one.query();
      });
      if (round === 3) {
        if (cluster.controllers.every((server) => cluster.snapshots(server) > 0)) cluster.reached(COMPACTED);
        cluster.crash(...cluster.controllers);
        cluster.restart(...cluster.controllers);
      }
      cluster.network.heal();
      cluster.restart(mortal);
      await cluster.ended([begun], 'replies could get through again');
      await cluster.run(other, 'a look at all configurations', (machine) =>
        history(machine.makeAdministrator()),
      );
    }
    cluster.boundLogs(LOG_BYTES / 4);
  },
});
