import { SHARDS } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import type { StartedTask, Cluster } from '../../../src/cluster.ts';
import { keyOf } from '../../../src/keys.ts';
import { IDLE_MS } from '../../../src/numbers.ts';
import { operationsOf, weightOf } from '../../shared/operations.ts';
import { demands } from '../../shared/rules.ts';
import type { Owners } from '../owners.ts';
import { isHeavy, slownessOf } from '../plan.ts';
import { forEach, upTo } from '../stage.ts';
import type { Stage } from '../stage.ts';
import { beginInterrupted } from './transactions.ts';

/** Usually long enough for a group to learn of a configuration, and for a restarted group to elect a leader. */
const LEARNED_MS = 250;
const ELECTED_MS = 700;
/**
 * We pause a client that has more unanswered transactions than this, because the retries would take up most of the
 * run.
 */
const MAX_RETRYING = 10;

/**
 * Partitions all groups from each other while shards have to move. Handovers, transactions, clerks and an
 * administrator all wait through the same outage, and must finish soon after it.
 *
 * @returns the calls per second of the busiest server, or 0 if the servers weren't idle for long enough.
 */
export async function outage(stage: Stage, owners: Owners): Promise<number> {
  const { cluster, step, hasTransactions } = stage;
  const [client, unanswered, transacting] = [cluster.client(0), cluster.client(1), cluster.client(2)];
  const interrupted = hasTransactions ? await beginInterrupted(stage, owners) : undefined;
  partition(stage, owners);
  const isPaused = hasTransactions && (step.interrupted > MAX_RETRYING || !step.isSilent);
  if (isPaused) cluster.world.pause(transacting);
  const moved = await reassign(stage, owners);
  const locked = interrupted?.keys ?? [];
  const waiting = [
    await beginWaiting(stage, owners, locked.slice(0, 2)),
    ...(interrupted === undefined ? [] : [interrupted.begun]),
  ];
  if (step.reboots || step.restarts > 1) await reboot(cluster, step.restarts);
  if (step.losesController) waiting.push(await loseController(cluster));
  const calls = await wait(stage);
  await stage.pauseInOutage(unanswered, ...(isPaused ? [transacting] : []));

  const isLacking = heal(stage);
  cluster.world.resume(transacting);
  stage.allowBacklog(step.configurations + moved.length);
  const baseMs = stage.recoveryMs;
  // Double the time limit while a server is missing, because any hop may include a call that times out.
  const withinMs =
    stage.limitMs({ baseMs, operations: locked.length + weightOf(stage) }) * (isLacking ? 2 : 1);
  const looking = await cluster.begin(client, 'a look at the shards that have moved', async (machine) => {
    const clerk = machine.makeClerk();
    await forEach([...moved.map((shard) => keyOf(shard)), ...locked], (key) => clerk.get(key));
  });
  const mayStall = step.minority === 'alone' && !demands(stage.part, 'avoids isolated servers');
  if (mayStall && !(await stage.endsWithin([...waiting, looking], withinMs))) cluster.network.heal();
  await cluster.ended([...waiting, looking], 'the outage was over', withinMs);
  cluster.network.heal();
  cluster.restart(...cluster.servers);
  // A group that has seen no new configuration for a long time must still notice the next one.
  await owners.handOver(stage, isHeavy(step) ? owners.opposite(step.shard) : step.shard);
  return calls;
}

/**
 * Waits out the outage, and returns the highest call rate while no requests arrive. At first, all clients are cut off
 * and calls fail quickly, which is the case with the most retries.
 *
 * The limit applies while servers are waiting for a group that is down. One-way links are cut in both directions
 * while we count calls. Otherwise a server might answer each incoming request with a call of its own.
 */
async function wait(stage: Stage): Promise<number> {
  const { cluster, step } = stage;
  const firstMs = step.outageMs < IDLE_MS ? 0 : IDLE_MS;
  stage.useNetwork({ isSilent: false });
  const open = firstMs === 0 ? [] : oneWayLinks(stage);
  for (const [from, to] of open) cluster.network.block(from, to);
  const first = await stage.idle(firstMs);
  for (const [from, to] of open) cluster.network.unblock(from, to);
  stage.useNetwork();
  if (step.hasRequests) cluster.network.connect(cluster.client(0));
  const later = await stage.idle(step.outageMs - firstMs);
  return step.hasRequests || step.isOneWay ? first : Math.max(first, later);
}

/** Returns the links from each group's servers to the servers of all groups with higher ids. */
function upwardLinks({ groups }: Cluster): (readonly [from: NodeId, to: NodeId])[] {
  return groups.flatMap(({ servers }, place) => {
    const higher = groups.slice(place + 1).flatMap((group) => group.servers);
    return servers.flatMap((from) => higher.map((to) => [from, to] as const));
  });
}

/** Returns the links between groups that stay open during the outage. */
function oneWayLinks({ cluster, step }: Stage): (readonly [from: NodeId, to: NodeId])[] {
  return step.isOneWay ? upwardLinks(cluster) : [];
}

function partition({ cluster, step }: Stage, owners: Owners): void {
  for (const [lower, higher] of upwardLinks(cluster)) {
    cluster.network.block(higher, lower);
    if (!step.isOneWay) cluster.network.block(lower, higher);
  }
  cluster.network.disconnect(cluster.client(2));
  cluster.network.disconnect(cluster.client(0));
  if (step.down === 'none') return;
  const [, next] = owners.onward(step.shard);
  cluster.crash(...cluster.group(step.down === 'old owner' ? owners.of(step.shard) : next).servers);
}

/** Creates the step's configurations, and returns the shards that the last configurations reassign. */
async function reassign(stage: Stage, owners: Owners): Promise<number[]> {
  const { shard, configurations, waiting } = stage.step;
  const staying = (shard + SHARDS - 1) % SHARDS;
  await owners.move(
    stage,
    upTo(configurations).map(() => [staying, owners.of(staying)]),
  );
  // Move a large shard on its own, because a group may take a snapshot for each shard that leaves.
  const moved = upTo(isHeavy(stage.step) ? 1 : waiting).map((i) => (shard + i) % SHARDS);
  await owners.move(
    stage,
    moved.map((one) => owners.onward(one)),
  );
  await stage.cluster.sleep(LEARNED_MS + 4 * slownessOf(stage.step));
  return moved;
}

/** Starts an operation on the step's shard, and reads of keys that may be locked. */
function beginWaiting(stage: Stage, owners: Owners, locked: readonly string[]): Promise<StartedTask> {
  const { cluster, step } = stage;
  const [key, other] = [stage.key(step.shard, 'busy'), stage.key(owners.opposite(step.shard), 'also-busy')];
  const operations = operationsOf(stage);
  // With transactions, pick one of the first two operations, which use both keys. Other tests cover the single-key
  // operations.
  const operation = operations[step.shard % (stage.hasTransactions ? 2 : operations.length)];
  return cluster.begin(cluster.client(0), 'operations during the outage', async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all([operation?.(clerk, key, other), ...locked.map((one) => clerk.get(one))]);
    await clerk.get(key);
  });
}

/** Restarts the groups that are up. */
export async function reboot(cluster: Cluster, times: number): Promise<void> {
  const up = cluster.groups.flatMap(({ servers }) => servers).filter((server) => cluster.world.isUp(server));
  for (let i = 0; i < times; i++) {
    cluster.crash(...up);
    cluster.restart(...up);
    await cluster.sleep(ELECTED_MS);
  }
}

function loseController(cluster: Cluster): Promise<StartedTask> {
  cluster.crash(...cluster.controllers);
  return cluster.begin(cluster.administrator(1), 'a query during the outage', async (machine) => {
    await machine.makeAdministrator().query();
  });
}

/** Ends the outage, perhaps without one server of each group. Returns true if any server is still missing. */
function heal({ cluster, step }: Stage): boolean {
  cluster.network.heal();
  const all: (readonly NodeId[])[] = [cluster.controllers, ...cluster.groups.map(({ servers }) => servers)];
  const lacking = step.minority === 'back' ? [] : all.filter((servers) => servers.length > 2);
  cluster.restart(...cluster.servers);
  for (const servers of lacking) {
    const missing = cluster.leader(servers) ?? servers[0] ?? '';
    if (step.minority === 'down') cluster.crash(missing);
    else
      cluster.cut(
        [missing],
        servers.filter((server) => server !== missing),
      );
  }
  return lacking.length > 0;
}
