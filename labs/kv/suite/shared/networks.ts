import { compose, duplication, labrpc, reordering } from '@lockstep/test-harness/faults';
import type { NetworkModel } from '@lockstep/test-harness/faults';

/** Nothing is lost. */
export const reliable = (): NetworkModel => labrpc();

/** Drops 10% of requests and replies, and delays the rest by up to 26 ms. */
export const unreliable = (): NetworkModel => labrpc({ unreliable: true });

/**
 * Duplicates a third of all messages up to two seconds later, reorders one in five, and drops some. A late message
 * may reach a new leader or a restarted server.
 */
export const duplicating = (): NetworkModel =>
  compose(labrpc({ unreliable: true }), duplication(0.35, 2000), reordering(0.2, 60));
