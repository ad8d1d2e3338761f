import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { concurrentClerks, concurrentClerkKeys } from '../../src/concurrent-clerks.ts';
import { drawnChanges } from '../../src/drawn-changes.ts';
import type { ManagedGroups } from '../../src/drawn-changes.ts';
import { beginDrawnTransactions } from '../../src/drawn-transactions.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { history, placeholderGroups } from '../../src/placeholder-groups.ts';
import { beginLoads, ClerkCache, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS, PER_CONFIGURATION_MS } from '../shared/limits.ts';
import { recover } from '../shared/quiet.ts';
import { checkRepaired } from './after-repair.ts';
import type { Run } from './after-repair.ts';
import { repair, injectFault } from './faults.ts';
import { networkOf, pausesOf } from './plan.ts';
import type { Length, Load, Plan, Round } from './plan.ts';

/** The pause between changes. Every controller snapshot holds all configurations, so more changes make a run slower. */
const PAPER_MS = 100;

/** Group ids for tests without real groups. There are more of them than shards. */
const ON_PAPER = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 20, 100, 1000];

async function beginChanges(
  cluster: Cluster,
  { world, seeds }: Plan,
  onLatest: (number: number) => void,
): Promise<StartedTask[]> {
  const { administrators } = cluster.machines;
  const isReal = cluster.groups.length > 0;
  const groups = isReal ? cluster.groups.map(({ id }) => id) : ON_PAPER;
  const restMs = isReal ? pausesOf(world).changesMs : PAPER_MS * administrators.length;
  const started: StartedTask[] = [];
  for (const [i, administrator] of administrators.entries()) {
    const managed: ManagedGroups = {
      groups: groups.filter((_, place) => place % administrators.length === i),
      serversOf: (ids) => (isReal ? cluster.serversOf(ids) : placeholderGroups(...ids)),
      isLasting: isReal && i === 0 && world.isLasting,
      onLatest,
    };
    const task = drawnChanges(managed, seeds[i] ?? i, restMs);
    started.push(await cluster.begin(administrator, 'changes', task));
  }
  return started;
}

/** Keys that a plain object or a truthiness check mishandles. */
const ODD_KEYS = ['', '__proto__', 'ключ/鍵'];

function keysOf({ keys }: Plan['world']): string[] {
  const plain = Array.from({ length: keys }, (_, i) =>
    keyOf(i % ALL_SHARDS.length, Math.floor(i / ALL_SHARDS.length)),
  );
  return keys === ALL_SHARDS.length ? [...plain, ...ODD_KEYS] : plain;
}

function allKeysOf({ world, rounds }: Plan): string[] {
  return [...keysOf(world), ...rounds.flatMap((_, round) => concurrentClerkKeys(round))];
}

async function beginLoad(cluster: Cluster, { world, seeds }: Plan, load: Load): Promise<StartedTask[]> {
  if (load === 'changes') return [];
  const { hasReaders, width, visits } = world;
  const { restMs } = pausesOf(world);
  const keys = keysOf(world);
  return load === 'operations'
    ? beginLoads(cluster, seeds, { keys, restMs, width, hasReaders, visits })
    : beginDrawnTransactions(cluster, seeds, { keys, restMs });
}

/** Has many clerks send requests at once. Their machine may crash before they get their answers. */
async function beginCrowd(cluster: Cluster, round: Round, place: number, load: Load): Promise<StartedTask> {
  // The first client always survives.
  const isLeft = round.isLeft && cluster.clients.length > 1;
  const client = cluster.client(isLeft ? cluster.clients.length - 1 : place);
  const begun = await cluster.begin(
    client,
    'many at once',
    concurrentClerks(cluster, place, load === 'transactions'),
  );
  if (isLeft) {
    await cluster.sleep(round.afterMs);
    cluster.crash(client);
    cluster.restart(client);
  }
  return begun;
}

/** Runs the clients and administrators through the plan's faults, and then checks the repaired cluster. */
export async function play(cluster: Cluster, plan: Plan, { load, part }: Length): Promise<void> {
  await checkRepaired(cluster, plan, { ...(await playFaults(cluster, plan, load)), load, part });
}

/** Like {@link play}, but only reads the result, so it adds no faults and measures no costs. */
export async function playAndRead(cluster: Cluster, plan: Plan, load: Load): Promise<void> {
  const { backlogMs } = await playFaults(cluster, plan, load);
  if (load === 'changes') await cluster.administer('a look at all configurations', history);
  else await cluster.run(cluster.client(0), 'a look at everything', readAll(allKeysOf(plan)), backlogMs);
}

async function playFaults(
  cluster: Cluster,
  plan: Plan,
  load: Load,
): Promise<Pick<Run, 'clerks' | 'backlogMs'>> {
  const { world, rounds } = plan;
  const clerks = new ClerkCache();
  let configurations = 0;
  const changing = await beginChanges(
    cluster,
    plan,
    (number) => (configurations = Math.max(configurations, number)),
  );
  const started = [...changing, ...(await beginLoad(cluster, plan, load))];
  if (load !== 'changes')
    started.push(
      await cluster.begin(cluster.client(0), 'an early look', async (machine) => {
        await clerks.of(machine).get(keyOf(0));
      }),
    );
  for (const [place, round] of rounds.entries()) {
    if (world.endsCalmly && place === rounds.length - 1) await cluster.stopAdministrators();
    // Don't combine a crowd with a deposed leader. A clerk that can reach only one server retries constantly, and
    // many such clerks would swamp the run.
    const isCrowded = round.isCrowded && round.kind !== 'deposed leader' && load !== 'changes';
    if (isCrowded) started.push(await beginCrowd(cluster, round, place, load));
    started.push(...(await injectFault(cluster, round, place, load)));
    if (!round.heals) continue;
    repair(cluster);
    cluster.network.use(networkOf(world));
  }
  repair(cluster);
  await cluster.stopAdministrators();
  await cluster.stop();
  // A group that has waited for another one since the start may have missed every configuration.
  const backlogMs = BACKLOG_MS + (load === 'changes' ? 0 : configurations * PER_CONFIGURATION_MS);
  await cluster.ended(started, 'all faults had been healed', backlogMs);
  await recover(cluster, { keys: allKeysOf(plan), withinMs: backlogMs });
  return { clerks, backlogMs };
}
