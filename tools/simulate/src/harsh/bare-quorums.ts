import type { NodeId } from '@lockstep/api';
import type { Arrival } from '@lockstep/simulator/suite';
import type { EpisodeContext } from './stage.ts';

/** The requests of one broadcast arrive within this time. */
const BROADCAST_MS = 15;

/**
 * Lets each broadcast reach only a bare majority in time. The system goes on at full speed, but its quorums barely
 * overlap, and the other servers get old requests after newer ones. Random loss rarely does that twice in a row.
 *
 * @param delaysMs are used in turn.
 * @returns a listener. If it holds a request back, it returns a promise of the delivery.
 */
export function bareQuorums(
  context: EpisodeContext,
  delaysMs: readonly number[],
): (arrival: Arrival) => Promise<void> | undefined {
  const { world } = context;
  const { servers } = world;
  const broadcasts = new Map<string, { readonly atMs: number; readonly reached: NodeId[] }>();
  let held = 0;
  return (arrival) => {
    const { node, from = '', type, method } = arrival;
    if (delaysMs.length === 0 || type !== 'request' || node === from || !servers.includes(node))
      return undefined;
    const key = `${from} ${method}`;
    let broadcast = broadcasts.get(key);
    if (
      broadcast === undefined ||
      broadcast.reached.includes(node) ||
      world.now > broadcast.atMs + BROADCAST_MS
    )
      broadcasts.set(key, (broadcast = { atMs: world.now, reached: servers.filter((id) => id === from) }));
    const hasMajority = broadcast.reached.length > servers.length / 2;
    broadcast.reached.push(node);
    if (!hasMajority) return undefined;
    const ms = Math.min(delaysMs[held++ % delaysMs.length] ?? 0, context.leftMs());
    const deliver = arrival.hold();
    return world.spawn(() => world.sleep(ms).then(deliver));
  };
}
