/* The import path `unfinished`. A report adds the details from the record, whichever test fails. */
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Cluster } from '../cluster.ts';
import type { MachineBoundary } from '../machine.ts';
import { awaitedByClients } from '../unfinished.ts';
import { say } from '../words.ts';
import type { Cause } from './causes.ts';

export { unfinishedWork } from '../unfinished.ts';

/** Says what a client has been waiting for since `sinceMs`. */
export function whyNoAnswer(cluster: Cluster, sinceMs: number): Cause {
  return { why: awaitedByClients(cluster), lead: { kind: 'stall', sinceMs } };
}

/** Describes the servers that have restored a snapshot since `sinceMs`. */
export function describeSpares({ live, world }: Cluster, sinceMs: number): Sentence[] {
  return world.servers.flatMap((server) => {
    const restored = server === live ? undefined : world.driver(server)?.machine.restored;
    return restored === undefined || restored.atMs < sinceMs ? [] : describeRestores(server, restored);
  });
}

/** Describes a server that has restored a snapshot, but hasn't become the backup. */
export function describeRestores(
  server: string,
  { times, repeats, atMs }: Pick<MachineBoundary['restored'], 'times' | 'repeats' | 'atMs'>,
): Sentence[] {
  const restores = say('copied in vain', { server, times, at: formatMs(atMs) });
  return repeats === 0 ? [restores] : [restores, say('restored again', { repeats })];
}
