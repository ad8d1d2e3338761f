import type { DynamoData, DynamoUpdate } from '@lockstep/api';
import { eventsOf, put } from './versions.ts';
import type { Dot, Version, Versions } from './versions.ts';

/*
 * Conflict-free data types (Shapiro et al., 2011). Each one is stored as concurrent versions, just like an ordinary
 * key. The types differ only in which versions an update replaces, and in how a read combines them.
 */

/** Applies an update with a new dot. An `erase` doesn't need one; see {@link replacedBy}. */
export function update(known: Versions, event: Dot, change: DynamoUpdate): Versions {
  const replaced = replacedBy(change.kind === 'add' ? summable(known, event) : known, event.actor, change);
  return put(known, eventsOf(replaced), event, contentOf(change, replaced));
}

/**
 * Returns the subtotals that a new subtotal may include. After a server has handed off a key, it may know an old
 * subtotal but not the newer one that includes it. Adding the old one again would count it twice. Only the server's
 * latest subtotal is guaranteed to be current.
 */
function summable(known: Versions, { actor, count }: Dot): Versions {
  const [all = 0] = known.clock[actor] ?? [];
  if (all >= count - 1) return known;
  return { ...known, versions: known.versions.filter((version) => version.count === count - 1) };
}

/** Returns the known versions that an update replaces. */
export function replacedBy({ versions }: Versions, actor: string, change: DynamoUpdate): readonly Version[] {
  switch (change.kind) {
    case 'add':
      // Each actor has its own subtotal, which no other actor changes.
      return versions.filter((version) => version.actor === actor);
    case 'assign':
      return versions;
    default:
      return versions.filter(({ value }) => value === change.member);
  }
}

function contentOf(change: DynamoUpdate, replaced: readonly Version[]): Version['value'] {
  if (change.kind === 'add') return change.amount + sumOf(replaced);
  if (change.kind !== 'assign') return change.member;
  return [Math.max(0, ...replaced.map(ageOf)) + 1, change.value];
}

/** Combines the versions. A register returns the value with the longest history, and the first one wins a tie. */
export function dataOf({ versions }: Versions): DynamoData {
  const members = versions.flatMap(({ value }) => (typeof value === 'string' ? [value] : []));
  const [latest] = versions.toSorted((a, b) => ageOf(b) - ageOf(a));
  return {
    count: sumOf(versions),
    members: [...new Set(members)],
    value: typeof latest?.value === 'object' ? latest.value[1] : undefined,
  };
}

function sumOf(versions: readonly Version[]): number {
  return versions.reduce((sum, { value }) => sum + (typeof value === 'number' ? value : 0), 0);
}

function ageOf({ value }: Version): number {
  return typeof value === 'object' ? value[0] : 0;
}
