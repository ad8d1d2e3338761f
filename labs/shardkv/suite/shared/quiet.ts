/*
 * A lock or a missing shard doesn't show from outside, so a quiet period ends with a read. That read goes to one group
 * only. A request to another group could make it resume work that it should have resumed by itself.
 */
import { shardOf, type NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { QuietStall } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { ONE_OF_EACH } from '../../src/keys.ts';
import { readAll } from '../../src/tasks.ts';
import { broken, say } from '../../src/words.ts';
import { BACKLOG_MS } from './limits.ts';
import { endsWithin } from './steps.ts';

/** The reads that follow a quiet period. */
export interface Probe {
  readonly begun: StartedTask;
  readonly sinceMs: number;
  readonly isAnswered: boolean;
}

/** Reads keys with a new clerk, which asks only their current owner. */
export async function probe(cluster: Cluster, keys: readonly string[], withinMs: number): Promise<Probe> {
  const sinceMs = cluster.world.now;
  const begun = await cluster.begin(cluster.client(0), 'a look after the quiet period', readAll(keys));
  return { begun, sinceMs, isAnswered: await endsWithin(cluster, [begun], withinMs, 10) };
}

/** Returns the leaders that have submitted nothing in their term. They can't commit their predecessors' entries. */
function idleLeaders(cluster: Cluster): NodeId[] {
  return leadersOf(
    cluster,
    cluster.groups.map(({ id }) => id),
  ).filter((leader) => cluster.below(leader)?.startedTerm !== cluster.below(leader)?.status.term);
}

function leadersOf(cluster: Cluster, groups: readonly number[]): NodeId[] {
  return groups.flatMap((group) => cluster.leader(cluster.group(group).servers) ?? []);
}

/**
 * Fails the run because a probe got no answer.
 *
 * @param groups the groups that could have done the missing work, the likeliest first.
 */
export function failProbe(
  cluster: Cluster,
  { begun, sinceMs }: Probe,
  what: Sentence,
  groups: readonly number[],
): never {
  const actors = leadersOf(cluster, groups);
  const idle = idleLeaders(cluster).find((leader) => actors.includes(leader));
  const advice = idle === undefined ? '' : say('idle leader', { leader: idle });
  const lead: QuietStall = { kind: 'stall', sinceMs, waiting: [begun.client], actors };
  return cluster.world.fail(broken('recovery/probe', { what, advice }, { kind: 'liveness', lead }));
}

/** Fails the run because one group didn't serve its keys, which only the other groups can have held up. */
export function failBlocked(cluster: Cluster, reads: Probe, group: number, others: readonly number[]): never {
  const seconds = Math.round((cluster.world.now - reads.sinceMs) / 1000);
  return failProbe(cluster, reads, say('probe/blocked', { group, seconds }), [...others, group]);
}

/** See {@link recover}. */
export interface Recovery {
  /** The keys that the test has used. */
  readonly keys?: readonly string[];
  readonly withinMs?: number;
}

/**
 * The quiet period of a general test. In some seeds, a minority of each group stays away. Then the seed picks the
 * group that must serve its keys. All servers are back at the end.
 */
export async function recover(
  cluster: Cluster,
  { keys = ONE_OF_EACH, withinMs = BACKLOG_MS }: Recovery = {},
): Promise<void> {
  // In these tests a long log is a cost, which they measure themselves. It must not count as a lack of progress too.
  cluster.quietLogLimit = undefined;
  const { shards } = await cluster.configuration();
  const without = cluster.draw.chance(0.5) ? cluster.drawMinority() : [];
  await cluster.quiet({ without, withinMs });
  if (cluster.groups.length === 0) {
    await cluster.run(
      cluster.administrator(),
      'a query after the quiet period',
      async (machine) => void (await machine.makeAdministrator().query()),
      withinMs,
    );
  } else await askOneGroup(cluster, shards, keys, withinMs);
  if (without.length > 0) await cluster.quiet({ withinMs });
}

async function askOneGroup(
  cluster: Cluster,
  owners: readonly number[],
  keys: readonly string[],
  withinMs: number,
): Promise<void> {
  const byOwner = Map.groupBy(keys, (key) => owners[shardOf(key)] ?? 0);
  const [group, own] = cluster.draw.pick([...byOwner]);
  const reads = await probe(cluster, own, withinMs);
  if (reads.isAnswered) return;
  const others = cluster.groups.map(({ id }) => id).filter((id) => id !== group);
  if (idleLeaders(cluster).length === 0) failBlocked(cluster, reads, group, others);
  // Only the tests in `suite/quiet` demand a no-op after an election. Here, a request may take its place.
  await cluster.run(cluster.client(0), 'a look at all groups', readAll(), withinMs);
  await cluster.ended([reads.begun], say('must be served', {}), withinMs);
}
