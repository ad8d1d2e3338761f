import {
  compose,
  duplication,
  labrpc,
  reordering,
  repetition,
  slowDirection,
} from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';
import { COORDINATOR } from '../../src/boot.ts';

/** Loses nothing, but a call to an unreachable machine may take seven seconds to fail. */
export const reliable = (): NetworkModel => labrpc({ longDelays: true });

/** Drops 10% of requests and replies, and delays the rest by up to 26 ms. */
export const unreliable = (): NetworkModel => labrpc({ unreliable: true, longDelays: true });

/** Duplicates half of the messages up to a second later, and reorders one in five. */
export const duplicating = (): NetworkModel =>
  compose(labrpc({ longDelays: true }), duplication(0.5, 1_000), reordering(0.2, 60));

/** Loses nothing, and delivers every message again exactly `afterMs` later. */
export const duplicatingAfter = (afterMs: number): NetworkModel => compose(reliable(), repetition(afterMs));

/** Loses nothing, and delays messages in one direction of one link by `ms`. */
export const slowLink = (from: string, to: string, ms: number): NetworkModel =>
  compose(labrpc(), slowDirection(from, to, ms));

/** Adds a constant delay to every message: one for the coordinator's links, and another between workers. */
export function distances(coordinatorMs: number, workersMs: number): NetworkModel {
  const delay: NetworkModel['request'] = (fate, { from, to }) => {
    fate.delayUs += 1_000 * (from === COORDINATOR || to === COORDINATOR ? coordinatorMs : workersMs);
  };
  const name = `${coordinatorMs} ms to the coordinator, ${workersMs} ms between workers`;
  return { name, request: delay, reply: delay, unreachable: () => undefined };
}
