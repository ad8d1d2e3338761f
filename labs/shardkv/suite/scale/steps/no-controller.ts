import { SHARDS } from '@lockstep/api';
import { ALL_SHARDS } from '../../../src/keys.ts';
import { ClerkCache } from '../../../src/tasks.ts';
import { say } from '../../../src/words.ts';
import { LONGEST_PAUSE_MS } from '../../shared/limits.ts';
import { operationsOf, weightOf } from '../../shared/operations.ts';
import { demands } from '../../shared/rules.ts';
import { pauseAll } from '../../shared/steps.ts';
import type { Owners } from '../owners.ts';
import { slownessOf } from '../plan.ts';
import { forEach, upTo } from '../stage.ts';
import type { Stage } from '../stage.ts';

/** Long enough for overdue timers to fire, and for a call to the controller to fail. */
const NOTICED_MS = 150;
/**
 * A clerk may count its operations instead of the time. To catch that, we send this many operations to each shard if
 * links and disks are fast.
 */
const TURNS = 9;

/**
 * Has a clerk use every shard that it knows, after the controller has been unreachable for hours. Run this
 * before any shard moves. Only then can the script be sure that the clerk and the groups are up to date.
 */
export async function checkWithoutController(stage: Stage, owners: Owners): Promise<void> {
  const { cluster, step } = stage;
  const { controllers, world } = cluster;
  const [client, clerks, operations] = [cluster.client(0), new ClerkCache(), operationsOf(stage)];
  const keys = ALL_SHARDS.map((shard) => stage.key(shard, 'known'));
  await stage.run(client, 'a look', SHARDS, (machine) => forEach(keys, (key) => clerks.of(machine).get(key)));

  const others = world.nodes.filter((node) => !controllers.includes(node));
  cluster.cut(controllers, others);
  await pauseAll(cluster, LONGEST_PAUSE_MS);
  if (step.reboots) {
    const { servers } = cluster.group(owners.of(step.shard));
    cluster.crash(...servers);
    cluster.restart(...servers);
  }
  await cluster.sleep(NOTICED_MS);

  const [near = '', far = ''] = [step.shard, owners.opposite(step.shard)].map((shard) => keys[shard]);
  const turns = slownessOf(step) === 0 ? TURNS : 1;
  const begun = await cluster.begin(
    client,
    'work of the same clerk without a controller',
    async (machine) => {
      const clerk = clerks.of(machine);
      await forEach(operations, (operation) => operation(clerk, near, far), 1);
      await forEach(upTo(turns * SHARDS), (i) => clerk.get(keys[i % SHARDS] ?? ''), SHARDS);
    },
  );
  const withinMs = stage.limitMs({ operations: weightOf(stage) * operations.length + turns * SHARDS });
  if (demands(stage.part, 'serves without the controller'))
    await cluster.ended([begun], say('knows its groups', {}), withinMs);
  else await stage.endsWithin([begun], withinMs);
  cluster.network.heal();
  await cluster.ended([begun], 'the network had healed', stage.recoveryMs + withinMs);
}
