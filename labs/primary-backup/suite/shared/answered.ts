import type { Violation } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { awaitedByClients } from '../../src/unfinished.ts';
import { broken } from '../../src/words.ts';

/** The sentences about a wait that the live server has to end. */
type Awaited = `availability/${'live' | 'no output' | 'not taken'}` | `disk requests/${'none' | 'no read'}`;

/** Waits for the live server or its guest. The failure names the wait, and the first thing that the server owes. */
export function untilServed(
  cluster: Cluster,
  awaited: Awaited,
  condition: () => boolean,
  limits: { readonly withinMs: number; readonly everyMs?: number },
): Promise<boolean> {
  return cluster.world.until(condition, {
    ...limits,
    violation: () =>
      broken(awaited, { waited: limits.withinMs, why: awaitedByClients(cluster) }, { kind: 'liveness' }),
  });
}

/** Waits for the gauge guest's answer to a packet that isn't resent. */
export async function untilAnswered(cluster: Cluster, number: number, withinMs: number): Promise<void> {
  await untilServed(cluster, 'availability/live', () => cluster.gauge.answers.has(number), { withinMs });
}

/** Reports that the gauge guest hasn't answered all packets from 1 to `total`. */
export function unanswered(cluster: Cluster, total: number, waited: number): Violation {
  const count = [...cluster.gauge.answers.keys()].filter((number) => number <= total).length;
  const values = { count, total, waited, why: awaitedByClients(cluster) };
  return broken('availability/unanswered', values, { kind: 'liveness' });
}
