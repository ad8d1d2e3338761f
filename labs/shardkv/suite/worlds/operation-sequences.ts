import type { ShardClerk } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';

/** An operation whose arguments are already drawn. */
export type Operation = (clerk: ShardClerk) => Promise<unknown>;

/** A sequence of operations on a few keys of its own. */
export interface OperationSequence {
  /** Writes some of the keys. The others don't exist yet. */
  readonly setUp?: Operation;
  /** Changes nothing, so a design may answer it without the log. */
  readonly glance?: Operation;
  /** The operations that a partition interrupts. */
  readonly parked: readonly Operation[];
  /** Each probe makes several operations in a row, so a parked transaction must fall before, between or after them. */
  readonly probes: readonly Operation[];
  readonly check?: Operation;
}

const USES = ['read', 'read', 'write', 'both'] as const;
const SINGLES = ['get', 'put', 'append', 'putIf', 'putIf', 'transact', 'transact', 'transact'] as const;

/** Draws a story. The partition will separate `near` from `far`. */
export function drawOperationSequence(
  cluster: Cluster,
  near: string,
  far: string,
  third: string,
): OperationSequence {
  const { draw } = cluster;
  const keys = draw.chance(0.6) ? [third, near, far] : [near, far];
  const existing = keys.filter(() => draw.chance(0.5));
  // A condition may hold now, or only after another write.
  const versionOf = (key: string, ahead: number): number =>
    Number(existing.includes(key)) + Number(draw.chance(ahead));
  const transaction = (used: readonly string[], ahead: number): Operation => {
    const uses = used.map(() => draw.pick(USES));
    const reads = used.filter((_, i) => uses[i] !== 'write');
    const writes = used
      .filter((_, i) => uses[i] !== 'read')
      .map((key) => ({
        key,
        value: cluster.token(),
        ...(draw.chance(0.4) && { version: versionOf(key, ahead) }),
      }));
    return (clerk) => clerk.transact(reads, writes);
  };
  const single = (key: string, ahead = 0.25): Operation => {
    const [kind, value, version] = [draw.pick(SINGLES), cluster.token(), versionOf(key, ahead)];
    if (kind === 'transact') return transaction(draw.chance(0.2) ? [key, third] : [key], ahead);
    return (clerk) => clerk[kind](key, value, version);
  };
  const probe = (first: string, second: string): Operation => {
    const last = [single(second, 0), single(second, 1)];
    // A second reader that comes and goes must not release the first one's lock.
    const reader: Operation[] = draw.chance(0.15) ? [(clerk) => clerk.transact([first], [])] : [];
    return inOrder([...reader, single(first), (clerk) => Promise.all(last.map((one) => one(clerk)))]);
  };
  // This write fails, and must still fail when its duplicate finds the right version.
  const early = { key: draw.pick(keys), value: cluster.token(), version: 1 };
  const failing = draw.pick<Operation>([
    (clerk) => clerk.putIf(early.key, early.value, early.version),
    (clerk) => clerk.transact([], [early]),
  ]);
  return {
    setUp: inOrder([
      failing,
      ...existing.map(
        (key): Operation =>
          (clerk) =>
            clerk.put(key, cluster.token()),
      ),
    ]),
    glance: draw.pick<Operation>([
      (clerk) => clerk.transact([near], []),
      (clerk) => clerk.transact(keys, []),
    ]),
    parked: [transaction(keys, 0.25), ...draw.pick([[], [], [single(near)], [transaction(keys, 0.25)]])],
    probes: [probe(near, far), probe(far, near)],
    check: inOrder(keys.map((key) => (clerk) => clerk.get(key))),
  };
}

/** Joins operations, so that each starts when the previous one has returned. */
export function inOrder(operations: readonly Operation[]): Operation {
  return async (clerk) => {
    for (const operation of operations) await operation(clerk);
  };
}

/** Draws a story whose transaction is rejected. Its entries must still come from one instant. */
export function drawRejection(cluster: Cluster, near: string, far: string, third: string): OperationSequence {
  const { draw } = cluster;
  const keys = draw.chance(0.3) ? [third, near, far] : [near, far];
  // Each key is written only once, so this version never exists.
  const write = { key: draw.pick(keys), value: cluster.token(), version: 2 };
  const puts = draw.sample(keys, keys.length).map((key): Operation => {
    const value = cluster.token();
    return (clerk) => clerk.put(key, value);
  });
  return { parked: [(clerk) => clerk.transact(keys, [write])], probes: [inOrder(puts)] };
}
