import type { ShardClerk } from '@lockstep/api';
import { ALL_SHARDS } from '../../../src/keys.ts';
import { ClerkCache } from '../../../src/tasks.ts';
import { broken } from '../../../src/words.ts';
import { operationsOf, weightOf } from '../../shared/operations.ts';
import { demands } from '../../shared/rules.ts';
import type { Owners } from '../owners.ts';
import { slownessOf } from '../plan.ts';
import { forEach, upTo } from '../stage.ts';
import type { Stage } from '../stage.ts';

/**
 * Makes operations of every kind wait for an unreachable group, while the same clerk starts one operation of every
 * kind on other shards. All of them must finish once the group is reachable.
 */
export async function overlapOperations(stage: Stage, owners: Owners): Promise<void> {
  const { cluster, step } = stage;
  const [client, clerks, operations] = [cluster.client(0), new ClerkCache(), operationsOf(stage)];
  const group = owners.of(step.shard);
  // Give the waiting transactions their own reachable shard, because a design may lock whole shards.
  const others = ALL_SHARDS.map((distance) => (step.shard + distance) % ALL_SHARDS.length)
    .slice(1)
    .toSorted((one, other) => Number(owners.of(one) === group) - Number(owners.of(other) === group))
    .slice(0, 3);
  const [shared = 0, ...free] = others;
  await owners.move(
    stage,
    others.filter((shard) => owners.of(shard) === group).map((shard) => owners.onward(shard)),
  );
  await stage.run(client, 'a look', 1 + others.length, (machine) =>
    forEach([step.shard, ...others], (shard) => clerks.of(machine).get(stage.key(shard, 'free'))),
  );

  // The script can't tell when a handover has finished. So if any shard has moved, cut off only the link between the
  // group and the client.
  const { servers } = cluster.group(group);
  const rest = cluster.world.nodes.filter((node) => !servers.includes(node));
  cluster.cut(servers, owners.haveMoved ? [client] : rest);
  const losesController = step.losesController && !owners.haveMoved;
  if (losesController) cluster.cut([client], cluster.controllers);
  const count = Math.max(operations.length, step.inFlight, stage.hasTransactions ? step.interrupted : 0);
  const [near, far] = [stage.keys(step.shard, 'blocked', count), stage.keys(shared, 'blocked', count)];
  const operate = (clerk: ShardClerk, i: number): Promise<unknown> | undefined =>
    operations[i % operations.length]?.(clerk, near[i] ?? '', far[i] ?? '');
  const blocked = await cluster.begin(client, `${count} operations on group ${group}`, async (machine) => {
    await Promise.all(upTo(count).map(async (i) => operate(clerks.of(machine), i)));
  });
  // By now some calls have failed, and the clerk may be asking the controller.
  await cluster.sleep(step.effects * 10 + 2 * slownessOf(step));

  const [one = '', other = ''] = free.map((shard) => stage.key(shard, 'free'));
  const unblocked = await cluster.begin(client, 'operations on other groups', (machine) =>
    forEach(operations, (operation) => operation(clerks.of(machine), one, other), 1),
  );
  const unblockedMs = stage.limitMs({ operations: weightOf(stage) * operations.length });
  const isStalled = !(await stage.endsWithin([unblocked], unblockedMs));
  if (isStalled && losesController && demands(stage.part, 'serves without the controller')) {
    // Find out whether they are waiting for the controller, or for the blocked operations.
    cluster.mend([client], cluster.controllers);
    if (await stage.endsWithin([unblocked], unblockedMs))
      cluster.world.fail(broken('progress/needs the controller', { client }, { kind: 'liveness' }));
  }
  cluster.network.heal();
  const withinMs = stage.limitMs({ operations: weightOf(stage) * count, baseMs: stage.recoveryMs });
  await cluster.ended([blocked], 'all groups were up', withinMs);
  await cluster.ended([unblocked], 'all groups were up', unblockedMs);
}
