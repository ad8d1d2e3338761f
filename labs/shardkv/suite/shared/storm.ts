import { slowDisk } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw, Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ONE_OF_EACH } from '../../src/keys.ts';
import { LOG_BYTES } from '../../src/numbers.ts';
import { beginLoads, drawSeeds, readAll } from '../../src/tasks.ts';
import { BACKLOG_MS, LOSSY_MS } from './limits.ts';
import { recover } from './quiet.ts';

/** The groups that are members at each stage. The first stage is set up before the clients start. */
const STAGES: readonly (readonly number[])[] = [[1], [1, 2, 3], [2, 3], [1, 2], [3]];

interface StormPlan {
  readonly seeds: readonly number[];
  readonly pauses: readonly number[];
  /** For each stage: the group that loses power, and how many sends and writes its leader makes first. */
  readonly failures: readonly { readonly group: number; readonly effects: number }[];
}

function drawStorm(draw: Draw, clients: number, maxPauseMs: number): StormPlan {
  return {
    seeds: drawSeeds(draw, clients),
    pauses: STAGES.map(() => draw.integer(0, maxPauseMs)),
    failures: STAGES.map(() => ({ group: draw.integer(1, 3), effects: draw.integer(1, 30) })),
  };
}

/** The definition of one storm test. */
interface Row {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  readonly course: readonly string[];
  readonly clients: number;
  readonly network: () => NetworkModel;
  readonly lost?: string;
  /** If true, groups lose power in the middle of their work. */
  readonly isCrashing?: boolean;
  readonly isCompacted?: boolean;
  readonly maxPauseMs: number;
  /** If true, clients and administrators restart between the stages. */
  readonly restartsClients?: boolean;
  /** If true, a quiet period comes before the last reads. */
  readonly hasQuietPeriod?: boolean;
}

/** Creates a test in which clients use all shards while groups join and leave. */
export function stormTest({
  clients,
  isCrashing = false,
  isCompacted = false,
  maxPauseMs,
  ...row
}: Row): Test<Cluster> {
  const { lost, restartsClients = false, hasQuietPeriod = false, ...rest } = row;
  const faults = [
    ...(lost === undefined ? [] : [lost]),
    ...(isCrashing ? ['Whole groups lose power in the middle of their work. '] : []),
    ...(isCompacted ? ['Snapshots keep the logs short. '] : []),
  ];
  return defineTest<Cluster, StormPlan>({
    ...rest,
    about:
      `${clients === 1 ? 'One client uses' : `${clients} clients use`} keys in all shards while groups ` +
      `join and leave. ${faults.join('')}The history must be linearizable, each append must appear once, ` +
      'and every operation must complete.',
    servers: 3,
    ...(isCrashing ? { disk: slowDisk } : {}),
    settings: { clients, ...(isCompacted ? { maxLogBytes: LOG_BYTES } : {}) },
    plan: (draw) => drawStorm(draw, clients, maxPauseMs),
    async run(cluster, { seeds, pauses, failures }) {
      if (lost !== undefined) cluster.allowAtLeast(LOSSY_MS);
      await cluster.join(1);
      let started = await beginLoads(cluster, seeds);
      for (const [stage, joined] of STAGES.entries()) {
        await change(cluster, STAGES[stage - 1] ?? joined, joined);
        const failure = failures[stage];
        if (isCrashing && failure !== undefined) await powerFailure(cluster, failure, pauses[stage] ?? 0);
        else await cluster.sleep(pauses[stage] ?? 0);
        if (!restartsClients || stage % 2 === 0) continue;
        cluster.crash(...cluster.clients, cluster.administrator());
        cluster.restart(...cluster.clients, cluster.administrator());
        await cluster.sleep(1);
        started = await beginLoads(cluster, seeds);
      }
      await cluster.stop();
      await cluster.ended(started, 'all groups were up', BACKLOG_MS);
      if (hasQuietPeriod) await recover(cluster);
      await cluster.run(cluster.client(0), 'a last look', readAll(ONE_OF_EACH), BACKLOG_MS);
      if (isCompacted) cluster.boundLogs();
    },
  });
}

async function change(cluster: Cluster, before: readonly number[], after: readonly number[]): Promise<void> {
  const coming = after.filter((id) => !before.includes(id));
  const going = before.filter((id) => !after.includes(id));
  if (coming.length > 0) await cluster.join(...coming);
  if (going.length > 0) await cluster.leave(...going);
}

/** Crashes a whole group in the middle of its leader's work, and restarts it after `downMs`. */
async function powerFailure(
  cluster: Cluster,
  { group, effects }: { readonly group: number; readonly effects: number },
  downMs: number,
): Promise<void> {
  const { servers } = cluster.group(group);
  await cluster.crashAtWork(await cluster.waitForLeader(servers), effects);
  cluster.crash(...servers);
  await cluster.sleep(downMs);
  cluster.restart(...servers);
}
