import { SHARDS } from '@lockstep/api';
import type { StartedTask, Cluster } from '../../../src/cluster.ts';
import { ClerkCache } from '../../../src/tasks.ts';
import { CALLS_AT_REST } from '../../shared/limits.ts';
import { operationsOf } from '../../shared/operations.ts';
import { demands } from '../../shared/rules.ts';
import type { PartId } from '../../shared/rules.ts';
import { checkWithoutController } from './no-controller.ts';
import { outage } from './outage.ts';
import { overlapOperations } from './overlap.ts';
import { Owners } from '../owners.ts';
import type { Plan } from '../plan.ts';
import { checkLogs, forEach, Stage } from '../stage.ts';
import { REST_MS, whileWorking } from '../traffic.ts';
import type { Traffic } from '../traffic.ts';
import { runTransactions } from './transactions.ts';

/**
 * Runs the steps on a cluster with real groups. Costs are checked last, so that a cost failure can't hide a wrong
 * answer.
 */
export async function playStore(
  cluster: Cluster,
  { rounds: steps, maxLogBytes }: Plan,
  part: PartId,
): Promise<void> {
  const owners = await Owners.ofAllGroups(cluster);
  let calls = 0;
  let stage: Stage | undefined;
  for (const step of steps) {
    stage = new Stage(cluster, step, { previous: stage, part });
    if (!owners.haveMoved) await checkWithoutController(stage, owners);
    calls = Math.max(calls, await playStep(stage, owners));
  }
  if (demands(part, 'stays quiet while a group is down'))
    cluster.world.bound('calls per second while a group is down', calls, {
      atMost: CALLS_AT_REST,
    });
  const resting = await stage?.restingCalls();
  if (resting !== undefined)
    cluster.world.bound('calls per second after shards have moved', resting, {
      atMost: CALLS_AT_REST,
      of: 'calls',
    });
  await checkLogs(cluster, maxLogBytes);
}

/** Loads one shard, moves it through an outage, and reads everything back. Returns the idle calls per second. */
async function playStep(stage: Stage, owners: Owners): Promise<number> {
  const { cluster, step, hasTransactions } = stage;
  const { shard, inFlight } = step;
  const [client, unanswered] = [cluster.client(0), cluster.client(1)];
  const traffic: Traffic = {
    clerk: new ClerkCache(),
    operations: operationsOf(stage),
    keys: [stage.key(shard, 'load'), stage.key((shard + SHARDS / 2) % SHARDS, 'load')],
  };
  await overlapOperations(stage, owners);
  const retried = stage.keys(shard, 'retried', inFlight);
  const retrying = await beginRetried(stage, retried);
  await whileWorking(stage, traffic, async () => {
    // Pause between moves. Otherwise a lagging controller server may still name the old owner, and two moves could
    // collapse into one.
    const isSpaced = cluster.controllers.length > 1 && step.handovers > 1;
    const spread = (): Promise<void> => cluster.sleep(REST_MS);
    for (let i = 0; i < step.handovers; i++)
      await owners.handOver(stage, shard, isSpaced ? spread : undefined);
  });
  const written = await fill(stage);
  if (hasTransactions) await runTransactions(stage, owners);
  await whileWorking(stage, traffic, () => owners.handOver(stage, shard, () => interrupt(stage, owners)));
  const calls = await outage(stage, owners);
  cluster.world.resume(unanswered);
  const baseMs = stage.recoveryMs;
  await cluster.ended([retrying], 'all groups were up', stage.limitMs({ operations: inFlight, baseMs }));
  await stage.recover();
  const keys = [...retried, ...written];
  await stage.run(client, 'a look at everything', keys.length, async (machine) => {
    const clerk = machine.makeClerk();
    await forEach(keys, (key) => clerk.get(key));
  });
  return calls;
}

/** Starts writes whose replies are lost. The clerk retries them only after everything else in the step. */
async function beginRetried(stage: Stage, keys: readonly string[]): Promise<StartedTask> {
  const { cluster, hasTransactions } = stage;
  const [machine, clerks] = [cluster.client(1), new ClerkCache()];
  await stage.run(machine, 'a look', 1, async (one) => void (await clerks.of(one).get(keys[0] ?? '')));
  return stage.beginUnanswered(machine, `${keys.length} writes at once`, async (one) => {
    const clerk = clerks.of(one);
    await Promise.all(
      keys.map((key, place) => {
        const value = cluster.token();
        if (place % 2 === 0) return clerk.append(key, value);
        return hasTransactions ? clerk.transact([key], [{ key, value }]) : clerk.putIf(key, value, 0);
      }),
    );
  });
}

/**
 * Crashes and restarts a leader in the middle of the step's handover. The leader belongs to either the old or the
 * new owner.
 */
async function interrupt({ cluster, step }: Stage, owners: Owners): Promise<void> {
  const { length } = cluster.groups;
  const owner = owners.of(step.shard);
  const leader = cluster.leader(
    cluster.group(step.isOneWay ? ((owner + length - 2) % length) + 1 : owner).servers,
  );
  if (leader === undefined || step.reboots) return;
  await cluster.crashAtWork(leader, step.effects, REST_MS);
  cluster.restart(leader);
}

/** Writes the step's keys, clerks and large value into its shard. Returns the keys. */
export async function fill(stage: Stage): Promise<string[]> {
  const { cluster, step } = stage;
  const { shard, clients, isLossy } = step;
  const many = stage.keys(shard, 'many', step.keys);
  const visited = stage.keys(shard, 'visited', Math.min(clients, 8));
  const large = stage.key(shard, 'large', step.keyBytes);
  const value = stage.value(step.valueBytes);
  stage.useNetwork({ isLossy });
  const what = `writes to ${many.length} keys, by ${clients} new clerks, and of ${step.valueBytes} bytes`;
  await stage.run(cluster.client(0), what, many.length + clients, async (machine) => {
    const clerk = machine.makeClerk();
    await forEach(many, (key) => clerk.append(key, cluster.token()));
    // Write each key sequentially, because a long chain of overlapping writes is slow to check.
    await forEach([...visited.entries()], async ([place, key]) => {
      for (let i = place; i < clients; i += visited.length)
        await machine.makeClerk().put(key, cluster.token());
    });
    await clerk.put(large, value);
  });
  stage.useNetwork();
  return [...many, ...visited, large];
}
