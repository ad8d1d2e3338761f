import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { history } from '../../src/placeholder-groups.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { joinAndLeaveLoop } from '../shared/join-and-leave.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PATIENT_MS } from '../shared/settings.ts';

/** Tests that changes take effect without the administrator that made them. */
export const administratorCutOff = defineTest<Cluster>({
  id: 'shardkv/D/administrator-cut-off',
  title: 'An administrator is disconnected in the middle of its changes',
  about:
    'An administrator adds and removes a group while another group is down, so handovers stall. Then the ' +
    'administrator is disconnected. A second administrator must see all of those changes and be able to ' +
    'make its own. The pending handovers must finish, and the first administrator must not cause any ' +
    'damage when it returns.',
  points: 2,
  servers: 3,
  course: [
    'TestRecoverCtrler5B',
    'TestPartitionControllerJoin5C',
    'TestPartitionRecoveryReliableNoClerk5C',
    'TestPartitionRecoveryUnreliableNoClerk5C',
    'TestPartitionRecoveryReliableClerks5C',
    'TestPartitionRecoveryUnreliableClerks5C',
  ],
  network: reliable,
  settings: { administrators: 2 },
  timeLimitMs: PATIENT_MS,
  async run(cluster) {
    const [client, first, second] = [cluster.client(0), cluster.administrator(0), cluster.administrator(1)];
    const { servers } = cluster.group(1);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    for (let round = 0; round < 3; round++) {
      const coming = await cluster.begin(
        first,
        'joins and leaves',
        joinAndLeaveLoop(cluster, 3, 40 + 13 * round),
      );
      await cluster.sleep(200 + 31 * round);
      cluster.crash(...servers);
      await cluster.sleep(QUIET_MS / 3);
      cluster.network.disconnect(first);
      await cluster.sleep(QUIET_MS / 3);
      cluster.restart(...servers);
      await cluster.run(second, 'the second administrator goes on', async (machine) => {
        const one = machine.makeAdministrator();
        await one.query();
        await one.join(cluster.serversOf([2]));
      });
      await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
      cluster.network.connect(first);
      await cluster.sleep(QUIET_MS / 3);
      await cluster.stopAdministrators();
      await cluster.ended([coming], 'the network had healed');
      await cluster.run(client, 'looks and appends', readAndAppend(cluster), BACKLOG_MS);
      await cluster.run(second, 'the second administrator cleans up', async (machine) => {
        const one = machine.makeAdministrator();
        await one.leave([2, 3]);
        await history(one);
      });
    }
    await cluster.run(client, 'a last look', readAll(), BACKLOG_MS);
  },
});
