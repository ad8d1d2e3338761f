import type { NodeId } from '@lockstep/api';
import type { NetworkControl } from '../suite/types.ts';

/** Blocks all links between two sets of machines in both directions, and leaves other links alone. */
export function cut(network: NetworkControl, some: readonly NodeId[], others: readonly NodeId[]): void {
  for (const one of some) {
    for (const other of others) {
      network.block(one, other);
      network.block(other, one);
    }
  }
}

/** Undoes {@link cut}. */
export function mend(network: NetworkControl, some: readonly NodeId[], others: readonly NodeId[]): void {
  for (const one of some) {
    for (const other of others) {
      network.unblock(one, other);
      network.unblock(other, one);
    }
  }
}
