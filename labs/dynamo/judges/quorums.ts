import type { Judge, Mark, WorldView } from '@lockstep/test-harness/suite';
import type { DynamoObservation } from '../src/seen.ts';
import { broken, say, withHints, type Property } from '../src/words.ts';

/** A request that waited this long, in ms, probably ran into a limit on its retries. */
const LONG_WAIT_MS = 1_000;

/** A request that hasn't been answered yet. */
interface Request {
  readonly key: string;
  readonly mark: Mark;
  readonly sinceMs: number;
  readonly quorum: number;
  /** True if the request adds data, so a server that accepts it must write to its disk. */
  readonly needsDisk: boolean;
}

/**
 * A server may answer only after a quorum has responded or has stored the write (Dynamo §4.5). The judge doesn't know
 * the protocol, so it counts every server that could have received the request and replied.
 */
export function quorums(world: WorldView, usualQuorum: number): Judge<DynamoObservation> {
  const causality = world.causality();
  const pending = new Map<string, Request>();
  return {
    property: 'quorum' satisfies Property,
    observe(seen, { node = '', atMs }) {
      const name = 'id' in seen ? seen.id : seen.request;
      if (name === undefined) return undefined;
      const request = pending.get(name);
      if (request === undefined) {
        if (seen.kind === 'written' || mayDoNothing(seen)) return undefined;
        const quorum = 'quorum' in seen ? seen.quorum : usualQuorum;
        pending.set(name, {
          key: seen.key,
          mark: causality.mark(node),
          sinceMs: atMs,
          quorum,
          needsDisk: addsData(seen),
        });
        return undefined;
      }
      pending.delete(name);
      const { key, mark, sinceMs, quorum, needsDisk } = request;
      const { length: count } = world.servers.filter(
        (server) =>
          causality.hasHeard(node, server, mark) && (!needsDisk || causality.hasStored(server, mark)),
      );
      if (count >= quorum) return undefined;
      const lead = { kind: 'request', key, sinceMs } as const;
      const seconds = Math.round((atMs - sinceMs) / 1000);
      return withHints(
        broken(needsDisk ? 'quorum/write' : 'quorum/replies', { node, key, quorum, count }, { lead }),
        atMs - sinceMs < LONG_WAIT_MS ? [] : [say('long wait', { seconds })],
      );
    },
  };
}

function mayDoNothing(seen: DynamoObservation): boolean {
  if (seen.kind === 'writing') return seen.isRemoval && seen.seen.length === 0;
  return seen.kind === 'updating' && seen.update.kind === 'add' && seen.update.amount === 0;
}

function addsData(seen: DynamoObservation): boolean {
  if (seen.kind === 'writing') return !seen.isRemoval;
  return seen.kind === 'updating' && seen.update.kind !== 'erase';
}
