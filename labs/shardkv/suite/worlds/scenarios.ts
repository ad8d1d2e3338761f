import { deviations, labrpc } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { underSchedule } from '@lockstep/test-harness/explore';
import type { ScenarioPlan } from '@lockstep/test-harness/explore';
import { defineTest, Interrupted } from '@lockstep/test-harness/suite';
import type { NodeId } from '@lockstep/api';
import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { DEGRADED_MS, SETTLE_MS } from '../shared/limits.ts';
import { recover } from '../shared/quiet.ts';

/*
 * Tiny tests for exploration: one shard is handed over, or one transaction spans two groups. Each message may be
 * prompt, late or lost, and any machine may crash after any effect. The judges do the checking; the script only
 * requires service after everything has healed.
 */

/** With the 20 ms delay, a few messages overtake the delayed one. The 800 ms delay leaves time for an election. */
const network = (): NetworkModel => deviations([20, 800]);

/** By this time, pending operations have either finished or are blocked by a failure. */
const COURSE_MS = 400;

const POLL_MS = 10;

/** Two keys of a shard that moves, and one of a shard that stays. */
const [MOVING, STAYING] = [0, 1];
const KEYS: readonly string[] = [keyOf(MOVING), keyOf(MOVING, 1), keyOf(STAYING)];

/** Starts a task on a machine, if it is up. */
async function attempt(cluster: Cluster, machine: NodeId, what: string, task: Task): Promise<StartedTask[]> {
  try {
    return [await cluster.begin(machine, what, task)];
  } catch (error) {
    if (error instanceof Interrupted) return [];
    throw error;
  }
}

/** Waits a limited time for tasks to finish, because a crashed machine may stay down until the schedule ends. */
async function settled(cluster: Cluster, started: readonly StartedTask[]): Promise<void> {
  const isOver = (): boolean => started.every((task) => cluster.isOver(task));
  for (let waitedMs = 0; waitedMs < SETTLE_MS && !isOver(); waitedMs += POLL_MS) await cluster.sleep(POLL_MS);
}

const arrange: (cluster: Cluster) => Task = (cluster) => async (machine) => {
  const one = machine.makeAdministrator();
  const { number } = await one.query();
  if (number === 0) await one.join(cluster.serversOf([1, 2]));
};

/** Runs a scenario with the plan's faults, then heals everything and checks that all keys are served. */
async function explored(cluster: Cluster, plan: ScenarioPlan, body: () => Promise<void>): Promise<void> {
  await underSchedule(cluster.world, plan, async () => {
    await settled(cluster, await attempt(cluster, cluster.administrator(), 'groups join', arrange(cluster)));
    await attempt(cluster, cluster.client(0), 'first appends', appends(cluster));
    await cluster.sleep(COURSE_MS / 2);
    await body();
    await cluster.sleep(COURSE_MS);
  });
  cluster.network.use(labrpc());
  cluster.restart(...cluster.servers, ...cluster.clients, ...cluster.machines.administrators);
  // Let the last messages of crashed machines arrive.
  await cluster.sleep(ELECTION_MS);
  await cluster.run(cluster.administrator(1), 'groups join at the latest now', arrange(cluster));
  await recover(cluster, { keys: KEYS });
  await cluster.run(cluster.client(1), 'a last look', readAndAppend(cluster), DEGRADED_MS);
}

function appends(cluster: Cluster): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(KEYS.map((key) => clerk.append(key, cluster.token())));
  };
}

function readAndAppend(cluster: Cluster): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(KEYS.map((key) => clerk.get(key)));
    await appends(cluster)(machine);
    await Promise.all(KEYS.map((key) => clerk.get(key)));
  };
}

/** Moves the shard to the other group while a client uses it. */
async function handOver(cluster: Cluster): Promise<void> {
  await attempt(cluster, cluster.administrator(), 'the shard moves', async (machine) => {
    const one = machine.makeAdministrator();
    const { number, shards } = await one.query();
    if (number > 0) await one.move(MOVING, 3 - (shards[MOVING] ?? 1));
  });
  await attempt(cluster, cluster.client(0), 'looks and appends', readAndAppend(cluster));
}

const machines = { groups: 2, clients: 2, administrators: 2 };

const small = defineTest<Cluster, ScenarioPlan>({
  id: 'shardkv/scenario/hand-over',
  title: 'One handover between single-server groups',
  about:
    'One shard is handed over while a client uses it. Any server or client may crash at any point, and ' +
    'may or may not restart. Messages may be late or lost.',
  points: 0,
  servers: 1,
  network,
  settings: { ...machines, groupSize: 1 },
  plan: () => ({ crashes: [] }),
  run: (cluster, plan) => explored(cluster, plan, () => handOver(cluster)),
});

const replicated = defineTest<Cluster, ScenarioPlan>({
  id: 'shardkv/scenario/replicated-hand-over',
  title: 'One handover between groups of three servers',
  about:
    'One shard is handed over between two groups that have three servers each. If one server crashes, ' +
    'the others continue.',
  points: 0,
  servers: 1,
  network,
  settings: { ...machines, groupSize: 3 },
  plan: () => ({ crashes: [] }),
  run: (cluster, plan) => explored(cluster, plan, () => handOver(cluster)),
});

const transaction = defineTest<Cluster, ScenarioPlan>({
  id: 'shardkv/scenario/transaction',
  title: 'Two transactions across two groups',
  about:
    'Two clients each run a transaction that writes keys in two groups. The clients list the keys in ' +
    'opposite orders. Any machine may crash at any point, and messages may be late or lost.',
  points: 0,
  servers: 1,
  network,
  settings: { ...machines, groupSize: 1 },
  plan: () => ({ crashes: [] }),
  run: (cluster, plan) =>
    explored(cluster, plan, async () => {
      for (const [place, keys] of [KEYS, KEYS.toReversed()].entries()) {
        await attempt(cluster, cluster.client(place), 'a transaction', async (machine) => {
          const writes = keys.map((key) => ({ key, value: cluster.token() }));
          await machine.makeClerk().transact(keys, writes.slice(0, 2));
        });
      }
    }),
});

/** See `Lab.scenarios`. */
export const scenarios = [small, replicated, transaction];
