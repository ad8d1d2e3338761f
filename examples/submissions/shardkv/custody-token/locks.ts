import type { Content, ShardPromise } from './content.ts';
import { nameOf } from './content.ts';
import type { Ticket } from './lanes.ts';

/**
 * Returns true if a promise holds its locks, meaning that no earlier promise conflicts with it. It keeps them,
 * because later promises queue behind it. Earlier promises count even while they are waiting, so none of them
 * starves.
 */
export function isGranted(content: Content, ticket: Ticket): boolean {
  const promise = content.promises.get(nameOf(ticket));
  if (promise === undefined) return false;
  for (const earlier of content.promises.values()) {
    if (earlier === promise) return true;
    if (conflict(earlier, promise)) return false;
  }
  return true;
}

/** Returns true if a transaction's lock prevents this read or write. */
export function isLocked(content: Content, key: string, isWrite: boolean): boolean {
  for (const promise of content.promises.values()) {
    if (touches(promise, key, isWrite) && isGranted(content, promise)) return true;
  }
  return false;
}

/** Returns true if no promise, granted or waiting, conflicts with a transaction that wants to run immediately. */
export function isFree(content: Content, wanted: Pick<ShardPromise, 'reads' | 'writes'>): boolean {
  for (const promise of content.promises.values()) if (conflict(promise, wanted)) return false;
  return true;
}

function conflict(
  one: Pick<ShardPromise, 'reads' | 'writes'>,
  other: Pick<ShardPromise, 'reads' | 'writes'>,
): boolean {
  return (
    other.writes.some(({ key }) => touches(one, key, true)) ||
    other.reads.some((key) => touches(one, key, false))
  );
}

function touches(promise: Pick<ShardPromise, 'reads' | 'writes'>, key: string, isWrite: boolean): boolean {
  return promise.writes.some((write) => write.key === key) || (isWrite && promise.reads.includes(key));
}
