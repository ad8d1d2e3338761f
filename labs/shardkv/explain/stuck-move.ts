/* Finds the handover that keeps a group in an old configuration. It's often for another shard than the client's. */
import type { Group } from '../src/settings.ts';
import type { ShardRun } from './configurations.ts';
import { namesShard } from './shard-log.ts';

/** Configuration `number` moves a shard from one group to another. */
export interface Move {
  readonly number: number;
  readonly shard: number;
  readonly from: Group;
  readonly to: Group;
}

/** A group, and an unfinished move of the last configuration in its log. */
export interface StuckMove {
  readonly group: Group;
  readonly move: Move;
}

/** Returns the move that holds up a group. If the shard's sender is in an older configuration, returns the sender's. */
export function stuckMove(store: ShardRun, group: Group): StuckMove | undefined {
  const number = store.reachedBy(group);
  const unfinished = movesIn(store, number).filter((move) => !hasArrived(store, move));
  const incoming = unfinished.find(({ to }) => to === group);
  const move = incoming ?? unfinished.find(({ from }) => from === group);
  if (move === undefined) return undefined;
  const isSenderBehind = store.reachedBy(move.from) < number;
  return (isSenderBehind ? stuckMove(store, move.from) : undefined) ?? { group, move };
}

function movesIn(store: ShardRun, number: number): Move[] {
  const ownersIn = (wanted: number): readonly number[] =>
    store.configurations.find((configuration) => configuration.number === wanted)?.shards ?? [];
  const before = ownersIn(number - 1);
  return ownersIn(number).flatMap((id, shard) => {
    const [from, to] = [store.groupNumbered(before[shard]), store.groupNumbered(id)];
    return from === undefined || to === undefined || from === to ? [] : [{ number, shard, from, to }];
  });
}

/** True if the new owner has logged an entry about the shard since it reached the move's configuration. */
function hasArrived(store: ShardRun, { number, shard, to }: Move): boolean {
  const reached = store.loggedBy(to).find(({ configuration }) => configuration.number >= number)?.entry;
  if (reached === undefined) return false;
  return store
    .logOfGroup(to)
    .some(
      (entry) =>
        entry.index > reached.index && !store.operationsAt.has(entry) && namesShard(entry.command, shard),
    );
}
