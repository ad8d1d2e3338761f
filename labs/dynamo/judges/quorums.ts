import type { Judge, Mark, WorldView } from '@lockstep/test-harness/suite';
import type { DynamoSeen } from '../src/seen.ts';
import { broken } from '../src/words.ts';

/** A request that hasn't been answered yet. */
interface Request {
  readonly key: string;
  readonly mark: Mark;
  readonly quorum: number;
  /** True if the request adds data, so a server that accepts it must write to its disk. */
  readonly needsDisk: boolean;
}

/**
 * A server may answer only after a quorum has responded or has stored the write (Dynamo §4.5). The judge doesn't know
 * the protocol, so it counts every server that could have received the request and replied.
 */
export function quorums(world: WorldView, usualQuorum: number): Judge<DynamoSeen> {
  const causality = world.causality();
  const pending = new Map<string, Request>();
  return {
    property: 'quorum',
    observe(seen, { node = '' }) {
      const name = 'id' in seen ? seen.id : seen.request;
      if (name === undefined) return undefined;
      const request = pending.get(name);
      if (request === undefined) {
        if (seen.kind === 'written' || mayDoNothing(seen)) return undefined;
        const quorum = 'quorum' in seen ? seen.quorum : usualQuorum;
        pending.set(name, { key: seen.key, mark: causality.mark(node), quorum, needsDisk: addsData(seen) });
        return undefined;
      }
      pending.delete(name);
      const { key, mark, quorum, needsDisk } = request;
      const { length: count } = world.servers.filter(
        (server) =>
          causality.hasHeard(node, server, mark) && (!needsDisk || causality.hasStored(server, mark)),
      );
      if (count >= quorum) return undefined;
      return broken(needsDisk ? 'quorum/write' : 'quorum/replies', { node, key, quorum, count });
    },
  };
}

function mayDoNothing(seen: DynamoSeen): boolean {
  if (seen.kind === 'writing') return seen.isRemoval && seen.seen.length === 0;
  return seen.kind === 'updating' && seen.update.kind === 'add' && seen.update.amount === 0;
}

function addsData(seen: DynamoSeen): boolean {
  if (seen.kind === 'writing') return !seen.isRemoval;
  return seen.kind === 'updating' && seen.update.kind !== 'erase';
}
